package dev.trimtab.store.raft;

import dev.trimtab.core.log.ConfigStoreContract;
import dev.trimtab.core.log.encryption.TestKey;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The contract of every store, on a raft group of one. */
class RaftConfigStoreTest implements ConfigStoreContract {
    @TempDir
    private Path folder;

    private @Nullable RaftConfigStore store;

    @BeforeEach
    void open() {
        var smallFiles = new RaftSettings.Bounds(16 * 1024, 64 * 1024, 1024 * 1024, 8);
        store = RaftConfigStore.open(
                TestSettings.singleNode(folder, TestKey.KEY).withBounds(smallFiles));
    }

    @AfterEach
    void close() {
        store().close();
    }

    @Override
    public RaftConfigStore store() {
        return Objects.requireNonNull(store);
    }

    /** Atomix waits 10 s until a snapshot is complete. */
    @Override
    public void prepareToDelete() {
        store().compact().orTimeout(60, TimeUnit.SECONDS).join();
    }
}
