package dev.trimtab.core.log;

/** Fencing terms. Thread-safe; calls block. */
public interface LeaseStore extends Leadership {
    /**
     * A number greater than every number given before, for any lease; the fencing term of the new holder of {@code lease}. Durable on return.
     *
     * @param lease name of what is held, at most 200 characters
     * @param holder who holds it now, for people
     */
    long acquire(String lease, String holder);
}
