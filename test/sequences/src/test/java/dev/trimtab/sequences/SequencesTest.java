package dev.trimtab.sequences;

import dev.trimtab.testing.Scale;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random sequences of all that people and programs can do. {@code -Dtrimtab.seed=N} begins with another seed. */
class SequencesTest {
    private static final int STEPS = 30;

    @TempDir
    private Path folder;

    private static LongStream seeds(int usual, int thorough) {
        long first = Long.getLong("trimtab.seed", 1);
        return LongStream.range(first, first + Scale.of(usual, thorough));
    }

    static LongStream everyShape() {
        return seeds(30, 600);
    }

    @ParameterizedTest
    @MethodSource
    void everyShape(long seed) {
        Scenarios.sequences("shapes", folder).draw(seed, STEPS);
    }

    static LongStream aether() {
        return seeds(15, 300);
    }

    @ParameterizedTest
    @MethodSource
    void aether(long seed) {
        Scenarios.sequences("aether", folder).draw(seed, STEPS);
    }

    static LongStream openConfig() {
        return seeds(10, 100);
    }

    @Tag("corpora")
    @ParameterizedTest
    @MethodSource
    void openConfig(long seed) {
        Scenarios.sequences("openconfig", folder).draw(seed, STEPS);
    }
}
