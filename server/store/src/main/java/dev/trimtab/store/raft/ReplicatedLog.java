package dev.trimtab.store.raft;

import dev.trimtab.store.node.ClusterSettings;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** The port under {@link RaftConfigStore}: Atomix for a single node, Ratis for a cluster. Thread-safe. See ADR 58. */
interface ReplicatedLog extends AutoCloseable {
    /** The cluster version. Nothing may be written that a member of this version cannot read. */
    default int version() {
        return ClusterSettings.VERSION;
    }

    /**
     * Returns when the operation is durable on a majority and applied on this node.
     *
     * @param operation at most {@link RaftSettings.Bounds#operationBytesMax}
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} if it is not in the log, with {@code OutcomeUnknown} if it may be
     */
    StoreAnswer propose(StoreOperation operation);

    /** See {@link dev.trimtab.core.log.Leadership#confirmLeadership}. */
    void confirmLeadership();

    /** Log index of the newest complete snapshot, with which a restart begins; 0 if there is none. */
    long snapshotIndex();

    /** Takes a snapshot and deletes the log files before it. Returns at once. */
    CompletableFuture<Void> compact();

    /** Whether the log has gone on so far that {@link #compact} deletes the entry at {@code index}. */
    boolean canDelete(long index) throws IOException;

    /** Appends entries that change nothing, until every member {@link #canDelete} those before them. For the leader. */
    void fill() throws IOException;

    /** Deletes what has become superfluous up to {@code index}, and tells whether no file of the log and no snapshot is left from that time. */
    boolean finishDeleting(long index) throws IOException;

    /** Whether a member is sent a snapshot. Further ones would push that one out before it has arrived. */
    default boolean isSendingSnapshot() {
        return false;
    }

    /** Updates the copies of the keyring in snapshots. */
    default void copyKeyring() throws IOException {}

    /** Identifies the backup that this store was restored from; 0 if it was never restored. */
    long generation();

    /** Says who is told how many nanoseconds each fsync took. A log whose library forces by itself tells nothing. */
    default void onFsync(LongConsumer observer) {}

    /** Closes in bounded time. Operations that are under way have an unknown outcome. */
    @Override
    void close();
}
