package dev.trimtab.store.raft;

import dev.trimtab.store.node.ClusterSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.NavigableSet;

/** Tells from a running member's files whether its log and its snapshots still go back to an entry. */
record OldEntries(ClusterSettings cluster, Membership membership, DataFolder data, RatisMachine machine) {
    long fileBytes() {
        return RatisOptions.segmentBytes(cluster);
    }

    /** Entries that stay in the log after a snapshot. */
    long kept() {
        return RatisOptions.keptEntries(cluster);
    }

    boolean canDelete(long index, long applied) throws IOException {
        NavigableSet<Long> files = new RatisLogFiles(membership, data).firstIndexes();
        Long later = files.higher(index);
        return files.isEmpty() || files.first() > index || (later != null && later + kept() < applied);
    }

    /** See {@link ReplicatedLog#finishDeleting}. */
    boolean finishDeleting(long index) throws IOException {
        if (machine.snapshotIndex() <= index || Files.exists(membership.seed(data))) {
            return false;
        }
        Snapshots snapshots = machine.getStateMachineStorage();
        if (!machine.isSending()) {
            snapshots.deleteUpTo(index);
        }
        return snapshots.oldestIndex() > index
                && new RatisLogFiles(membership, data).firstIndexes().floor(index) == null;
    }
}
