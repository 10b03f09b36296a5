package dev.trimtab.testing;

/** The seed of the tests that choose faults or inputs at random. It is the same in every run, unless one is given. */
public final class Seed {
    /** {@code -Dtrimtab.faults.seed} chooses another one. */
    public static final long VALUE = Long.getLong("trimtab.faults.seed", 1);

    private Seed() {}
}
