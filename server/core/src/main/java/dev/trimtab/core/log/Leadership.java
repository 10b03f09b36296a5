package dev.trimtab.core.log;

/** Checks whether this node may answer clients and change backends. Thread-safe; calls block. */
public interface Leadership {
    /**
     * Returns if this node leads: all that was acknowledged before the call is in its replica. A single node always does.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} if it is deposed, or cut off from the majority
     */
    default void confirmLeadership() {}
}
