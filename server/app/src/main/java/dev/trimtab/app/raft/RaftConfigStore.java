package dev.trimtab.app.raft;

import dev.trimtab.app.start.StartException;
import dev.trimtab.core.backup.BackupPart;
import dev.trimtab.core.backup.BackupWriter;
import dev.trimtab.core.encryption.DataKey;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.CommittedTransaction;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.StoreState;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated store: a raft group of one or more members.
 *
 * <p>Writes return when they are on the disk of a majority and applied on this node; reads are answered from this node's replica
 * and never wait for the log. See ADR 0003 for what is promised.
 */
public final class RaftConfigStore implements ConfigStore, BackupPart {
    private static final Logger LOG = LoggerFactory.getLogger(RaftConfigStore.class);
    private static final int LEASE_CHARS_MAX = 200;
    /** Less than this is replayed sooner than anybody notices. */
    private static final int SNAPSHOT_WORTH_BYTES = 2 * 1024 * 1024;

    private final RaftSettings settings;
    private final DataFolder data;
    private final DiskSpace space;
    private final RaftNode node;
    private final StoreView view;
    private final TransactionFiles transactions;
    private final Proposer proposer;
    private final BatchProposer batches;
    private final boolean isRestored;
    private final Origin origin;
    private final AtomicBoolean closed = new AtomicBoolean();

    private RaftConfigStore(
            RaftSettings settings,
            DataFolder data,
            DiskSpace space,
            TransactionFiles transactions,
            RaftNode node,
            StoreView view,
            Proposer proposer) {
        this.settings = settings;
        this.data = data;
        this.space = space;
        this.transactions = transactions;
        this.node = node;
        this.view = view;
        this.proposer = proposer;
        this.origin = data.origin();
        this.isRestored = Files.exists(data.origin().file());
        this.batches = new BatchProposer(proposer, settings.bounds().transactionBytesMax());
    }

    /** Whether a folder has the data of a server. */
    public static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(DataFolder.FORMAT_FILE));
    }

    /**
     * Opens the store and returns when its log is replayed and a leader is known.
     *
     * @throws StartException with one sentence for people: folder not writable, in use or of another format, log or snapshot
     *     damaged, address in use, JVM options missing, no majority in time
     */
    public static RaftConfigStore open(RaftSettings settings) {
        RequiredOpens.check();
        DataFolder data = DataFolder.open(settings.dataFolder(), settings.key());
        try {
            return open(settings, data);
        } catch (RuntimeException e) {
            data.close();
            throw e;
        }
    }

    private static RaftConfigStore open(RaftSettings settings, DataFolder data) {
        int entryBytesMax =
                new JournalCheck(data.raft(), RaftNode.GROUP, settings.bounds().entryBytesMax()).run();
        TransactionFiles transactions = openTransactions(settings, data);
        var view = new StoreView(firstState(data.origin(), transactions));
        var space = new DiskSpace(data.raft(), settings.bounds());
        var flush = new JournalFlush(space);
        var type = new StorePrimitiveType(
                self -> new StoreService(self, view, data.origin(), transactions, flush, settings.key()));
        RaftNode node = RaftNode.open(
                settings.withBounds(settings.bounds().withEntryBytesMax(entryBytesMax)), data.raft(), type, flush);
        var proposer = new Proposer(node.client(), type, view, settings);
        var store = new RaftConfigStore(settings, data, space, transactions, node, view, proposer);
        try {
            space.begin();
            store.join();
            return store;
        } catch (RuntimeException e) {
            store.close(false);
            throw e;
        }
    }

    /** What readers see until the log has an entry. */
    private static StoreState firstState(Origin origin, TransactionFiles transactions) {
        try {
            return origin.read(transactions::append);
        } catch (IOException e) {
            throw new StartException("the restored backup cannot be read: " + e.getMessage(), e);
        }
    }

    private static TransactionFiles openTransactions(RaftSettings settings, DataFolder data) {
        try {
            return TransactionFiles.open(
                    data.transactions(), settings.key(), settings.bounds().segmentBytesMax());
        } catch (IOException e) {
            throw new StartException("the folder " + data.transactions() + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void join() {
        long began = System.nanoTime();
        long deadline = began + settings.startTimeout().toNanos();
        CompletableFuture<?> started = node.start();
        try {
            CompletableFuture.anyOf(started, view.failure())
                    .get(settings.startTimeout().toNanos(), TimeUnit.NANOSECONDS);
            proposer.openSession(deadline); // its entry comes after all others, so they are applied when it opens
            if (!settings.members().isEmpty()) {
                proposer.propose(new StoreOperation.Join(data.origin().checksum()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("the start was interrupted", e);
        } catch (ExecutionException | TimeoutException | IOException | RuntimeException e) {
            throw notJoined(e);
        }
        LOG.atInfo()
                .addKeyValue("member", settings.memberId())
                .addKeyValue("index", lastIndex())
                .addKeyValue("ms", (System.nanoTime() - began) / 1_000_000)
                .log("store open");
    }

    private StartException notJoined(Exception e) {
        if (space.isShort()) {
            return space.full();
        }
        if (view.failed()) {
            Throwable reason = view.failure().join();
            return new StartException(
                    "the store in " + settings.dataFolder() + " cannot be read: " + reason.getMessage()
                            + ": restore a backup",
                    reason);
        }
        String whom = settings.members().isEmpty()
                ? "the log did not become ready within "
                : "no majority of " + settings.members().keySet() + " answered within ";
        return new StartException(whom + settings.startTimeout().toSeconds() + " s", e);
    }

    /** Completes with the reason when nothing more can be written. The log has everything, so a restart may heal that. */
    public CompletableFuture<Throwable> failure() {
        return view.failure();
    }

    @Override
    public List<CommitOutcome> commit(List<Proposal> batch) {
        view.read(state -> {
            state.checkRecords(batch);
            return state;
        });
        space.requireRoom();
        return batches.commit(batch);
    }

    /** Fails with {@code Unavailable} while the disk is too full for changes */
    public void requireDiskSpace() {
        space.requireRoom();
    }

    @Override
    public long lastIndex() {
        return view.read(StoreState::lastIndex);
    }

    @Override
    public long firstIndex() {
        return transactions.firstIndex();
    }

    @Override
    public void deleteBefore(long index) {
        try {
            transactions.deleteBefore(index, node.snapshotIndex());
        } catch (IOException e) {
            throw new UncheckedIOException("old transactions cannot be deleted", e);
        }
    }

    @Override
    public List<CommittedTransaction> read(long from, int max) {
        return transactions.read(from, max, lastIndex());
    }

    @Override
    public List<CommittedTransaction> before(TargetId target, long index, int max) {
        long newest = view.read(state -> state.newest(target));
        return transactions.before(target, newest, index, max);
    }

    @Override
    public void record(List<TargetResult> results) {
        if (results.isEmpty()) {
            return;
        }
        var note = new StoreOperation.Note(results);
        if (results.size() > 1 && note.encode().length > proposer.operationBytesMax()) {
            int half = results.size() / 2;
            record(results.subList(0, half));
            record(results.subList(half, results.size()));
        } else {
            proposer.propose(note);
        }
    }

    @Override
    public List<TargetResult> results(long index) {
        return view.read(state -> state.results(index));
    }

    /** Tells this store from the one whose backup it was restored from; 0 if it was never restored. */
    public long generation() throws IOException {
        return origin.checksum();
    }

    @Override
    public Optional<TargetResult> applied(BackendId backend) {
        return view.read(state -> state.applied(backend));
    }

    @Override
    public void hold(BackendId backend, Set<Revision> revisions) {
        proposer.propose(new StoreOperation.Hold(backend, revisions));
    }

    @Override
    public Map<BackendId, Set<Revision>> held() {
        return view.read(StoreState::held);
    }

    @Override
    public long acquire(String lease, String holder) {
        if (lease.length() > LEASE_CHARS_MAX) {
            throw new IllegalArgumentException("the name of a lease has at most " + LEASE_CHARS_MAX + " characters");
        }
        return proposer.propose(new StoreOperation.Acquire(lease, holder, lowestTerm()))
                .term();
    }

    /**
     * After a restore, backends may know terms that the backup does not: those given after it was taken, or after an earlier restore of
     * it. The time in microseconds is above all of them.
     */
    private long lowestTerm() {
        return isRestored ? ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) : 1;
    }

    @Override
    public Optional<StoredRecord> find(String key) {
        return view.read(state -> state.record(key));
    }

    @Override
    public List<StoredRecord> records(String prefix) {
        return view.read(state -> state.records(prefix));
    }

    @Override
    public Watch watch(Runnable wakeUp) {
        Runnable end = view.watch(wakeUp);
        return end::run;
    }

    /**
     * {@inheritDoc}
     *
     * <p>The log is not in the backup: it holds what is in the state and the transactions.
     */
    @Override
    public Kept keep() {
        transactions.keep();
        return new Kept() {
            @Override
            public void write(BackupWriter out) throws IOException {
                out.add(
                        DataFolder.FORMAT_FILE,
                        (DataFolder.format(settings.key()) + "\n").getBytes(StandardCharsets.US_ASCII));
                SavedState saved = view.read(state -> SavedState.of(state, settings.key()));
                out.add(Origin.NAME, saved.content());
                transactions.write(saved.last(), DataFolder.TRANSACTIONS, out);
            }

            @Override
            public void close() {
                transactions.keepNoLonger();
            }
        };
    }

    @SuppressWarnings("ArrayRecordComponent") // written, never compared
    private record SavedState(long last, byte[] content) {
        static SavedState of(StoreState state, DataKey key) {
            try {
                return new SavedState(state.lastIndex(), Origin.encode(state, key));
            } catch (IOException e) {
                throw new UncheckedIOException("writing to memory failed", e);
            }
        }
    }

    /** Takes a snapshot and drops the files of the log that it makes superfluous; returns at once. */
    CompletableFuture<Void> compact() {
        return node.compact();
    }

    private void closeTransactions() {
        try {
            transactions.close();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("the newest transactions are written again at the next start");
        }
    }

    /** Closes in bounded time; what is under way then has an unknown outcome. A second call does nothing. */
    @Override
    public void close() {
        close(isSnapshotWanted());
    }

    /** Not in a group: a member that is a little behind would be sent the snapshot, and miss the transactions before it. */
    private boolean isSnapshotWanted() {
        return settings.members().isEmpty()
                && view.appliedBytes() >= SNAPSHOT_WORTH_BYTES
                && !view.failed()
                && !space.isShort();
    }

    private void close(boolean withSnapshot) {
        if (closed.compareAndSet(false, true)) {
            proposer.close();
            if (withSnapshot) {
                node.takeClosingSnapshot();
            }
            node.close();
            closeTransactions();
            data.close();
        }
    }
}
