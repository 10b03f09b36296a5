package dev.trimtab.store.raft;

import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.testing.Timeouts;
import java.nio.file.Path;

/** The settings of a store, with timeouts that a busy machine does not reach. */
public final class TestSettings {
    public static final RaftSettings.Bounds SMALL_FILES = new RaftSettings.Bounds(4 * 1024, 16 * 1024, 64 * 1024, 8);

    private TestSettings() {}

    public static RaftSettings singleNode(Path folder, KeyWrapper key) {
        return RaftSettings.singleNode(folder, key).withTimeouts(Timeouts.AWAIT, Timeouts.COMMIT);
    }
}
