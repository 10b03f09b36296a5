package dev.trimtab.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.log.encryption.FileKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adapters refuse a term that is lower than one they have seen. */
class RestoredTermsTest {
    private final FileKeys key = FileKeys.random();

    @Test
    void secondRestoreOfTheSameBackupGivesHigherTermsThanTheFirst(@TempDir Path first, @TempDir Path second)
            throws IOException {
        var backedUp = new StoreState(_ -> {});
        long before = backedUp.acquire("mastership/acme");
        long highest;
        try (var store = restore(backedUp, first)) {
            assertThat(store.acquire("mastership/acme", "node")).isGreaterThan(before + 1_000_000);
            highest = store.acquire("mastership/acme", "node");
        }

        try (var store = restore(backedUp, second)) {
            assertThat(store.acquire("mastership/acme", "node")).isGreaterThan(highest);
        }
    }

    private RaftConfigStore restore(StoreState state, Path folder) throws IOException {
        try (var data = DataFolder.open(folder, key)) {
            Files.write(folder.resolve(Origin.NAME), Origin.encode(state, data.keyring()));
        }
        return RaftConfigStore.open(TestSettings.singleNode(folder, key));
    }
}
