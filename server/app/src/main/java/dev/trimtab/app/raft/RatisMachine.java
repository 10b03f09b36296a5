package dev.trimtab.app.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;

/**
 * Runs the {@link ClusterReplica} as a state machine of Ratis.
 *
 * <p>An entry that cannot be applied stops this member for good: it must not go on without it and come to another state than the others.
 */
final class RatisMachine extends BaseStateMachine {
    /** What an entry costs in the log and in a replay, beside its content. */
    private static final int ENTRY_OVERHEAD_BYTES = 512;

    private static final Duration INSTALL_WAIT = Duration.ofSeconds(30);

    private final ClusterReplica state;
    private final Snapshots snapshots;
    private final Path seed;
    /** Held by the services that read the replica, or by the installation of a snapshot, which replaces the files under them. */
    private final Semaphore readers = new Semaphore(1);

    private final Semaphore installation = new Semaphore(1);
    private final AtomicLong bytesSinceSnapshot = new AtomicLong();
    private volatile boolean isInstalling;

    RatisMachine(DataFolder data, Membership membership, ClusterReplica state) {
        this.state = state;
        this.snapshots = new Snapshots(data, membership, state);
        this.seed = membership.seed(data);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        Optional<TermIndex> position = snapshots.load();
        if (position.isEmpty() && Files.exists(seed)) {
            state.read(seed);
            position = Optional.of(TermIndex.valueOf(1, ClusterReplica.SEED_INDEX));
            snapshots.take(position.get());
        }
        position.ifPresent(this::setLastAppliedTermIndex);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        try {
            if (state.version() == 0) {
                throw new IOException("the log has no snapshot to begin with");
            }
            Optional<StoreAnswer> answer = apply(state, entry);
            bytesSinceSnapshot.addAndGet(ENTRY_OVERHEAD_BYTES + (long) entry.getSerializedSize());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(answer.map(StoreAnswer::encode)
                    .map(bytes -> Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes)))
                    .orElse(Message.EMPTY));
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
            throw new IllegalStateException("entry " + entry.getIndex() + " could not be applied", e);
        }
    }

    static Optional<StoreAnswer> apply(ClusterReplica state, LogEntryProto entry) throws IOException {
        ByteBuffer content = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        return state.apply(entry.getTerm(), entry.getIndex(), ClusterEntry.decode(content));
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex position = getLastAppliedTermIndex();
        bytesSinceSnapshot.set(0);
        try {
            snapshots.take(position);
        } catch (UncheckedIOException e) {
            throw e.getCause(); // Ratis keeps the log and goes on
        }
        return position.getIndex();
    }

    /** Ratis has received a snapshot, and puts it in place next. */
    @Override
    public void pause() {
        try {
            if (!installation.tryAcquire(INSTALL_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the snapshot before it is not installed yet");
            }
            isInstalling = true;
            snapshots.forceReceived();
        } catch (IOException | InterruptedException e) {
            fail(e);
            throw new IllegalStateException("a snapshot cannot be installed", e);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        readers.acquireUninterruptibly();
        try {
            setLastAppliedTermIndex(snapshots.load().orElseThrow());
            bytesSinceSnapshot.set(0);
            isInstalling = false;
            installation.release();
        } catch (IOException | RuntimeException e) {
            fail(e);
            throw e;
        } finally {
            readers.release();
        }
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return isInstalling ? LifeCycle.State.PAUSED : LifeCycle.State.RUNNING;
    }

    /** Whether a snapshot waits for the readers to close, or is being installed. */
    boolean isInstalling() {
        return isInstalling;
    }

    /** Lets one set of services read the replica, until {@link #endReading}; false if a snapshot is being installed. */
    boolean beginReading() {
        return !isInstalling && readers.tryAcquire();
    }

    void endReading() {
        readers.release();
    }

    long bytesSinceSnapshot() {
        return bytesSinceSnapshot.get();
    }

    long snapshotIndex() {
        SnapshotInfo latest = snapshots.getLatestSnapshot();
        return latest == null ? 0 : latest.getIndex();
    }

    @Override
    public Snapshots getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        fail(cause);
    }

    private void fail(Throwable reason) {
        state.replica().view().fail(reason);
    }
}
