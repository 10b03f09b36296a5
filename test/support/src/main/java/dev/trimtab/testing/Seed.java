package dev.trimtab.testing;

/** The seed of the tests that choose faults or inputs at random. {@code ./trimtab test} derives it from the commit. */
public final class Seed {
    /** {@code -Dtrimtab.faults.seed} repeats a run. */
    public static final long VALUE = Long.getLong("trimtab.faults.seed", 1);

    private Seed() {}
}
