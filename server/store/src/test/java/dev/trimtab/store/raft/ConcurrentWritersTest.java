package dev.trimtab.store.raft;

import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.transaction.ConcurrentWriters;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rare")
class ConcurrentWritersTest {
    private static final int CHANGES = 40;

    @TempDir
    private Path folder;

    @Test
    void everybodyIsToldWhatBecameOfEachChange() throws Exception {
        ConcurrentWriters.check(RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY)), 1, CHANGES);
    }
}
