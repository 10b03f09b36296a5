package dev.trimtab.store.raft;

import com.google.common.collect.RangeSet;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.TargetHistory;
import dev.trimtab.engine.failure.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The archive of a {@link RaftConfigStore}. Its entries go through the same Raft log as the transactions, and into files of their own. */
record RaftArchive(RaftConfigStore store, ReplicatedLog log, Replica replica, DiskSpace space) implements ArchiveLog {
    private static final int CLUSTER_VERSION = 7;

    @Override
    public boolean isWritable() {
        return log.version() >= CLUSTER_VERSION;
    }

    @Override
    public void append(Series series, byte[] payload) {
        if (!isWritable()) {
            throw new Failure.FailedPrecondition("devices are archived when all nodes of the cluster are upgraded")
                    .asException();
        }
        space.requireRoomForArchive();
        store.commit(List.of(Append.ofArchive(series, payload)));
    }

    @Override
    public long lastIndex() {
        return replica.view().read(state -> state.archive().lastIndex());
    }

    @Override
    public long newest(Series series) {
        return replica.view().read(state -> state.archive().newest(series));
    }

    @Override
    public long firstIndex() {
        return replica.archive().firstIndex();
    }

    @Override
    public List<CommittedTransaction> read(long from, int max) {
        return replica.archive().read(from, max, lastIndex());
    }

    @Override
    public List<CommittedTransaction> before(Series series, long index, int max) {
        return replica.archive().before(series.target(), newest(series), index, max);
    }

    @Override
    public Optional<CommittedTransaction> newestWhere(Series series, Predicate<CommittedTransaction> isEarly) {
        return TargetHistory.newestWhere(series.target(), newest(series), isEarly, replica.archive()::logged);
    }

    @Override
    public void deleteBefore(long index) {
        try {
            replica.archive().deleteBefore(index, log.snapshotIndex());
        } catch (IOException e) {
            throw new UncheckedIOException("old versions of devices cannot be deleted", e);
        }
    }

    @Override
    public void replace(RangeSet<Long> places, Function<CommittedTransaction, Optional<byte[]>> change) {
        try {
            replica.archive().rewriteAside(places, entry -> change.apply(entry).map(entry::with));
        } catch (IOException e) {
            throw new UncheckedIOException("old versions of devices cannot be deleted", e);
        }
    }

    @Override
    public long diskBytes() {
        return space.diskBytes();
    }
}
