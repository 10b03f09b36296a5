package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.append;

import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.encryption.TestKey;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/**
 * A process that commits one transaction after the other and says each acknowledged index, until it is killed.
 *
 * <p>Arguments: the data folder, and after how many transactions it takes a snapshot and deletes what it can; 0 for never.
 */
final class WriterProcess {

    private WriterProcess() {}

    public static void main(String[] arguments) {
        var out = new PrintStream(System.out, true);
        long untilDeletion = Long.parseLong(arguments[1]);
        try (var store = RaftConfigStore.open(
                TestSettings.singleNode(Path.of(arguments[0]), TestKey.KEY).withBounds(TestSettings.SMALL_FILES))) {
            out.println("open " + store.lastIndex());
            while (true) {
                if (--untilDeletion == 0) {
                    store.compact().join();
                    store.deleteBefore(store.lastIndex());
                }
                long revision = store.lastIndex();
                var outcome = store.commit(List.of(append(LEAF_1, revision, "v" + (revision + 1))))
                        .getFirst();
                out.println(
                        outcome instanceof CommitOutcome.Committed(long index) ? "committed " + index : "" + outcome);
            }
        }
    }
}
