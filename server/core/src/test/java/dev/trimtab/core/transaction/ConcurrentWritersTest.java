package dev.trimtab.core.transaction;

import dev.trimtab.core.log.ConfigStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("rare")
class ConcurrentWritersTest {
    private static final int CHANGES = 60;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void everybodyIsToldWhatBecameOfEachChange(long seed) throws Exception {
        ConcurrentWriters.check(ConfigStore.inMemory(), seed, CHANGES);
    }
}
