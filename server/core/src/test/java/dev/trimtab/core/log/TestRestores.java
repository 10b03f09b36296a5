package dev.trimtab.core.log;

import java.time.Instant;
import java.util.Random;

/** Does to a store in memory what a restore does to its numbers. */
public final class TestRestores {
    private TestRestores() {}

    public static void jump(ConfigStore store) {
        ((InMemoryConfigStore) store).jump(Instant.parse("2027-01-01T00:00:00Z"), new Random(1));
    }
}
