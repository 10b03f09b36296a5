package dev.trimtab.app.raft;

import dev.trimtab.core.encryption.DataKey;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.StoreState;
import io.atomix.primitive.PrimitiveType;
import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.Commit;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.primitive.service.ServiceContext;
import io.atomix.primitive.session.Session;
import io.atomix.primitive.session.SessionId;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state machine: what each entry of the log does depends on the entry and the state alone.
 *
 * <p>Atomix calls it from one thread, in the order of the log. An entry that cannot be applied (of a newer version, damaged,
 * not forced to the disk) stops this replica for good: it must not go on without it and come to another state than the others.
 */
final class StoreService implements PrimitiveService {
    private static final Logger LOG = LoggerFactory.getLogger(StoreService.class);

    private static final String SNAPSHOT = "snapshot";

    private final Serializer serializer;
    private final StoreView view;
    private final Origin origin;
    private final TransactionFiles transactions;
    private final JournalFlush flush;
    private final DataKey key;
    private StagedBatches staged = new StagedBatches();
    private boolean hasState;
    /** Of the first member that joined the group. */
    private OptionalLong originOfGroup = OptionalLong.empty();
    /** Of this member; empty if it goes on from a snapshot. */
    private OptionalLong originOfMember = OptionalLong.empty();

    StoreService(
            PrimitiveType<?, ?, ?> type,
            StoreView view,
            Origin origin,
            TransactionFiles transactions,
            JournalFlush flush,
            DataKey key) {
        this.serializer = Serializer.using(type.namespace());
        this.view = view;
        this.origin = origin;
        this.transactions = transactions;
        this.flush = flush;
        this.key = key;
    }

    /** The service's life begins with a snapshot's state, or else with the one before the log. */
    private void begin() throws IOException {
        if (!hasState) {
            StoreState state = origin.read(transactions::append);
            transactions.goOnAfter(state.lastIndex());
            transactions.relyOnLast(0);
            view.replace(0, state);
            originOfMember = OptionalLong.of(origin.checksum());
            hasState = true;
        }
    }

    @Override
    public byte[] apply(Commit<byte[]> commit) {
        if (view.failed()) {
            throw new IllegalStateException("this replica has stopped");
        }
        try {
            begin();
            return applied(commit).encode();
        } catch (IOException | RuntimeException | Error e) {
            view.fail(e);
            LOG.atError()
                    .addKeyValue("index", commit.index())
                    .setCause(e)
                    .log("the store has stopped: an entry could not be applied");
            throw new IllegalStateException("the entry could not be applied", e);
        }
    }

    private StoreAnswer applied(Commit<byte[]> commit) throws IOException {
        long index = commit.index();
        long session = commit.session().sessionId().id();
        var operation = StoreOperation.decode(key.decrypt(Proposer.PURPOSE, commit.value()));
        // Parts are forced one by one, although nothing is promised for them: whoever commits next would wait for all.
        flush.upTo(index);
        view.countApplied(commit.value().length);
        if (operation instanceof StoreOperation.Stage(int offset, byte[] part)) {
            return view.apply(index, _ -> {
                staged.stage(session, offset, part);
                return new StoreAnswer(index, List.of(), 0);
            });
        }
        StoreAnswer answer = view.apply(index, state -> change(state, index, session, operation));
        view.wakeWatchers();
        return answer;
    }

    private StoreAnswer change(StoreState state, long index, long session, StoreOperation operation) {
        return switch (operation) {
            case StoreOperation.Commit(var batch) -> committed(state, index, batch);
            case StoreOperation.CommitStaged(int length, byte[] part) -> {
                byte[] batch = staged.finish(session, length, part);
                yield committed(state, index, batch.length == 0 ? List.of() : StoreOperation.decodeBatch(batch));
            }
            case StoreOperation.Note(var results) -> {
                results.forEach(state::record);
                yield new StoreAnswer(index, List.of(), 0);
            }
            case StoreOperation.Hold(BackendId backend, var revisions) -> {
                state.hold(backend, revisions);
                yield new StoreAnswer(index, List.of(), 0);
            }
            case StoreOperation.Acquire acquire ->
                new StoreAnswer(index, List.of(), state.acquire(acquire.lease(), acquire.lowest()));
            case StoreOperation.Join(long other) -> {
                requireSameOrigin(other);
                yield new StoreAnswer(index, List.of(), 0);
            }
            case StoreOperation.Stage _ -> throw new IllegalStateException("a part of a batch changes no state");
        };
    }

    /** The first member decides: a later one that began with another state stops, and the others go on. */
    private void requireSameOrigin(long other) {
        if (originOfGroup.isEmpty()) {
            originOfGroup = OptionalLong.of(other);
        }
        if (originOfMember.isPresent() && !originOfMember.equals(originOfGroup)) {
            throw new IllegalStateException("it was restored from another backup than the other members of its group");
        }
    }

    private StoreAnswer committed(StoreState state, long index, List<Proposal> batch) {
        List<CommitOutcome> outcomes = batch.stream().map(state::commit).toList();
        transactions.flush(); // who sees the new index can read up to it
        return new StoreAnswer(index, outcomes, 0);
    }

    /**
     * Writes the snapshot, and before it what it relies on.
     *
     * <p>Every failure is an {@link Error}: Atomix logs an exception, takes the incomplete snapshot for a whole one and deletes the log
     * before it.
     */
    @Override
    public void backup(BackupOutput output) {
        if (view.failed()) {
            throw new IOError(new IOException("a stopped replica gives no snapshot"));
        }
        try {
            begin();
            transactions.relyOnLast(view.appliedIndex());
            write(output);
        } catch (IOException | RuntimeException e) {
            view.fail(e);
            LOG.atError().setCause(e).log("the store has stopped: no snapshot could be written");
            throw new IOError(e);
        }
    }

    private void write(BackupOutput output) throws IOException {
        try (var out = new DataOutputStream(key.encrypting(SNAPSHOT, SnapshotFrames.output(output)))) {
            out.writeLong(view.appliedIndex());
            staged.writeTo(out);
            view.read(state -> write(state, out));
        }
    }

    private static StoreState write(StoreState state, DataOutputStream out) {
        try {
            state.writeTo(out);
            return state;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restore(BackupInput input) {
        try (var in = new DataInputStream(key.decrypting(SNAPSHOT, SnapshotFrames.input(input)))) {
            long index = in.readLong();
            staged = StagedBatches.readFrom(in);
            var state = StoreState.readFrom(in, transactions::append);
            in.skip(Long.MAX_VALUE); // to the end, where the checksum is
            goOnWith(state);
            transactions.relyOnLast(index);
            view.replace(index, state);
        } catch (IOException | RuntimeException e) {
            var damaged = new IllegalStateException("the snapshot is damaged: " + e.getMessage(), e);
            view.fail(damaged);
            throw damaged;
        }
    }

    private void goOnWith(StoreState state) throws IOException {
        transactions.flush();
        transactions.goOnAfter(state.lastIndex());
        originOfMember = OptionalLong.empty();
        hasState = true;
    }

    @Override
    public void expire(SessionId session) {
        staged.drop(session.id());
    }

    @Override
    public void close(SessionId session) {
        staged.drop(session.id());
    }

    @Override
    public Serializer serializer() {
        return serializer;
    }

    @Override
    public void init(ServiceContext context) {
        // Nothing of the context is used: an entry brings all that it needs.
    }

    @Override
    public void tick(WallClockTimestamp timestamp) {
        // No clock: nothing here happens by itself.
    }

    @Override
    @SuppressWarnings("rawtypes") // as the library declares it
    public void register(Session session) {
        // A session matters when it stages a part.
    }
}
