package dev.trimtab.store.raft;

import dev.trimtab.core.encryption.DataKey;
import dev.trimtab.testing.Timeouts;
import java.nio.file.Path;

/** The settings of a store, with timeouts that a busy machine does not reach. */
final class TestSettings {
    private TestSettings() {}

    static RaftSettings singleNode(Path folder, DataKey key) {
        return RaftSettings.singleNode(folder, key).withTimeouts(Timeouts.AWAIT, Timeouts.COMMIT);
    }
}
