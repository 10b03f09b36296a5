package dev.trimtab.store.raft;

import com.google.common.collect.Lists;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Eraser;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TransactionPart;
import dev.trimtab.core.log.backup.BackupPart;
import dev.trimtab.core.log.backup.BackupWriter;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.node.ClusterSettings;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * The store on a Raft log: that of a single node, or that of one member of a cluster.
 *
 * <p>Writes return when they are on the disk of a majority and applied on this node; reads are answered from this node's replica
 * and never wait for the log. See ADR 3 and ADR 58 for what is promised.
 */
public final class RaftConfigStore implements ConfigStore, BackupPart {
    private static final int LEASE_CHARS_MAX = 200;

    private final RaftSettings settings;
    private final ReplicatedLog log;
    private final DiskSpace space;
    private final StoreView view;
    private final TransactionFiles transactions;
    private final Replica replica;
    private final BatchProposer batches;
    private final HoldProposer holds;
    private final Reencryption reencryption;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param release called once, after the log is closed */
    RaftConfigStore(RaftSettings settings, ReplicatedLog log, Replica replica, DiskSpace space, Runnable release) {
        this.settings = settings;
        this.log = log;
        this.space = space;
        this.view = replica.view();
        this.transactions = replica.transactions();
        this.replica = replica;
        this.batches = new BatchProposer(log, settings.bounds());
        this.holds = new HoldProposer(log, settings.bounds());
        this.reencryption = new Reencryption(log, replica, space);
        this.release = release;
    }

    /** Whether a folder has the data of a server. */
    public static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(DataFolder.FORMAT_FILE));
    }

    /**
     * Opens the store of a single node and returns when its log is replayed.
     *
     * @throws StartException with one sentence for people: folder not writable, in use, of another format or of a cluster, log or
     *     snapshot damaged, JVM options missing
     */
    public static RaftConfigStore open(RaftSettings settings) {
        RequiredOpens.check();
        DataFolder data = DataFolder.open(settings.dataFolder(), settings.key());
        try {
            if (Membership.isIn(data)) {
                throw new StartException(
                        "the data folder " + settings.dataFolder()
                                + " is that of a cluster member: start it with the settings of the cluster, or restore a backup into an empty folder for a single node");
            }
            var space = new DiskSpace(data.raft(), settings.bounds());
            AtomixLog log = AtomixLog.open(settings, data, space);
            return new RaftConfigStore(settings, log, log.replica(), space, data::close);
        } catch (RuntimeException e) {
            data.close();
            throw e;
        }
    }

    /** Says who is told how many nanoseconds each fsync of the log took. */
    public void onFsync(LongConsumer observer) {
        log.onFsync(observer);
    }

    /** Encrypts all that it writes. */
    public Keyring keyring() {
        return reencryption.keyring();
    }

    public Reencryption reencryption() {
        return reencryption;
    }

    /** Completes with the reason when nothing more can be written. The log has everything, so a restart may heal that. */
    public CompletableFuture<Throwable> failure() {
        return view.failure();
    }

    @Override
    public List<CommitOutcome> commit(List<Append> batch) {
        view.read(state -> {
            state.checkRecords(batch);
            return state;
        });
        space.requireRoomFor(batch);
        return batches.commit(batch);
    }

    /** Fails with {@code Unavailable} while the disk is too full for changes */
    public void requireDiskSpace() {
        space.requireRoom();
    }

    @Override
    public ArchiveLog archive() {
        return new RaftArchive(this, log, replica, space);
    }

    @Override
    public boolean isUpgraded() {
        return log.version() >= ClusterSettings.VERSION;
    }

    @Override
    public long lastIndex() {
        return view.read(StoreState::lastIndex);
    }

    @Override
    public Jumps jumps() {
        return view.read(StoreState::jumps);
    }

    @Override
    public long firstIndex() {
        return transactions.firstIndex();
    }

    @Override
    public void deleteBefore(long index) {
        try {
            transactions.deleteBefore(index, log.snapshotIndex());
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
    public List<TransactionPart> partsBefore(TargetId target, long index, int max) {
        long newest = view.read(state -> state.newest(target));
        return transactions.partsBefore(target, newest, index, max);
    }

    @Override
    public void erase(Eraser eraser, List<Long> indexes) {
        erase(eraser.erasure(), indexes);
    }

    private void erase(Erasure erasure, List<Long> indexes) {
        space.requireRoom();
        var erase = new StoreOperation.Erase(erasure, indexes, firstIndex());
        var places = erasure.places();
        if (erase.encode().length <= settings.bounds().operationBytesMax() || places.size() + indexes.size() <= 2) {
            log.propose(erase);
        } else if (places.size() > indexes.size()) {
            Lists.partition(places, (places.size() + 1) / 2).forEach(half -> erase(erasure.of(half), indexes));
        } else {
            Lists.partition(indexes, (indexes.size() + 1) / 2).forEach(half -> erase(erasure, half));
        }
    }

    @Override
    public void record(List<TargetResult> results) {
        if (results.isEmpty()) {
            return;
        }
        var note = new StoreOperation.Note(results);
        if (results.size() > 2 && note.encode().length > settings.bounds().operationBytesMax()) {
            int half = results.size() / 2;
            TargetResult first = results.get(half - 1);
            if (first.index() == results.get(half).index()
                    && first.backend().equals(results.get(half).backend())) {
                half++; // an acceptance and what is known of its delivery stay together
            }
            record(results.subList(0, half));
            record(results.subList(half, results.size()));
        } else {
            log.propose(note);
        }
    }

    @Override
    public List<TargetResult> results(long index) {
        return view.read(state -> state.results(index));
    }

    @Override
    public List<TargetResult> results(long index, TargetId target) {
        return view.read(state -> state.results(index, target));
    }

    /** Tells this store from the one whose backup it was restored from; 0 if it was never restored. */
    public long generation() {
        return log.generation();
    }

    @Override
    public Optional<TargetResult> applied(BackendId backend) {
        return view.read(state -> state.applied(backend));
    }

    @Override
    public List<TargetResult> undelivered(BackendId backend) {
        return view.read(state -> state.undelivered(backend));
    }

    @Override
    public void hold(BackendId backend, Set<Revision> revisions) {
        holds.hold(backend, revisions);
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
        return log.propose(new StoreOperation.Acquire(lease, holder, lowestTerm()))
                .term();
    }

    /**
     * After a restore, backends may know terms that the backup does not: those given after it was taken, or after an earlier restore of
     * it. The time in microseconds is above all of them.
     */
    private long lowestTerm() {
        return generation() != 0 ? ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) : 1;
    }

    @Override
    public void confirmLeadership() {
        log.confirmLeadership();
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
        replica.archive().keep();
        return new Kept() {
            @Override
            public void write(BackupWriter out) throws IOException {
                out.add(DataFolder.FORMAT_FILE, (DataFolder.FORMAT + "\n").getBytes(StandardCharsets.US_ASCII));
                SavedState saved = view.read(state -> SavedState.of(state, keyring()));
                out.add(Origin.NAME, saved.content());
                transactions.write(saved.last(), DataFolder.TRANSACTIONS, out);
                replica.archive().write(saved.lastArchived(), DataFolder.ARCHIVE, out);
            }

            @Override
            public void close() {
                transactions.keepNoLonger();
                replica.archive().keepNoLonger();
            }
        };
    }

    @SuppressWarnings("ArrayRecordComponent") // written, never compared
    private record SavedState(long last, long lastArchived, byte[] content) {
        static SavedState of(StoreState state, Keyring key) {
            try {
                return new SavedState(state.lastIndex(), state.archive().lastIndex(), Origin.encode(state, key));
            } catch (IOException e) {
                throw new UncheckedIOException("writing to memory failed", e);
            }
        }
    }

    /** Takes a snapshot and drops the files of the log that it makes superfluous; returns at once. */
    CompletableFuture<Void> compact() {
        return log.compact();
    }

    /** Closes in bounded time; what is under way then has an unknown outcome. A second call does nothing. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            log.close();
            release.run();
        }
    }
}
