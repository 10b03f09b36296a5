package dev.trimtab.core.log;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The state that the log leads to and the rules that lead there; pure, so that every replica comes to the same.
 *
 * <p>It grows with the targets and not with their history: each committed transaction is handed on and not kept. Not thread-safe: its
 * owner gives it one thread or a lock.
 */
public final class StoreState {
    private static final int FORMAT = 4;

    /** Followed by the jumps. A state without any is written in the format before, which nodes of the earlier release read. */
    private static final int FORMAT_WITH_JUMPS = 5;

    /** Followed by the archive, and by the jumps if there are any. It is written once the archive has an entry. */
    private static final int FORMAT_WITH_ARCHIVE = 6;
    /** The same, once the archive has a device's own text. */
    private static final int FORMAT_WITH_TEXTS = 7;

    private final Consumer<LoggedTransaction> log;
    private final ArchiveState archive = new ArchiveState();
    private final Map<TargetId, Base> present = new HashMap<>();
    private final Map<TargetId, Trail> trails = new HashMap<>();
    private final TargetAnswers answers = new TargetAnswers();
    private final Map<String, Long> terms = new HashMap<>();
    private final Records records = new Records();
    private long lastIndex;
    private Jumps jumps = Jumps.NONE;

    /** @param log takes each committed transaction, in order */
    public StoreState(Consumer<LoggedTransaction> log) {
        this.log = log;
    }

    /** Refuses appends whose records are too large or too many, before they are in the log. */
    public void checkRecords(List<Append> batch) {
        records.checkBounds(
                batch.stream().flatMap(append -> append.records().stream()).toList());
    }

    /** Commits one append, or tells the first of its targets or records that is not as the append was built on. */
    public CommitOutcome commit(Append append) {
        if (append.isOfArchive()) {
            return archive.append(append);
        }
        return conflict(append.bases())
                .or(() -> conflict(append.reads()))
                .or(() -> records.conflict(append.records()))
                .orElseGet(() -> make(append));
    }

    private CommitOutcome make(Append append) {
        records.change(append.records());
        return append.bases().isEmpty() ? new CommitOutcome.Committed(0) : append(append);
    }

    private Optional<CommitOutcome> conflict(Map<TargetId, Base> builtOn) {
        for (var base : builtOn.entrySet()) {
            Base actual = present.getOrDefault(base.getKey(), Base.NONE);
            if (!actual.equals(base.getValue())) {
                return Optional.of(new CommitOutcome.Conflict(base.getKey(), actual.revision()));
            }
        }
        return Optional.empty();
    }

    private CommitOutcome append(Append append) {
        Map<TargetId, Revision> revisions = new TreeMap<>();
        append.bases().forEach((target, base) -> {
            Revision next = jumps.revisions(target).next(base.revision());
            revisions.put(target, next);
            present.put(target, new Base(next, append.id()));
        });
        append(new CommittedTransaction(
                jumps.transactions().next(lastIndex), append.id(), revisions, append.payload()));
        return new CommitOutcome.Committed(lastIndex);
    }

    private void append(CommittedTransaction transaction) {
        Map<TargetId, Earlier> earlier = new HashMap<>();
        transaction.revisions().forEach((target, revision) -> {
            Trail trail = trails.computeIfAbsent(target, _ -> new Trail());
            earlier.put(target, trail.add(revision.value(), transaction.index()));
        });
        lastIndex = transaction.index();
        log.accept(new LoggedTransaction(transaction, earlier));
    }

    /** Skips the numbers that a history which went on from this state may have used. Called before there is a log, never while one is applied. */
    public void jump(Instant now, RandomGenerator random) {
        jumps = jumps.and(lastIndex, Maps.transformValues(present, Base::revision), now, random);
        records.skipTo(jumps.newest());
    }

    public ArchiveState archive() {
        return archive;
    }

    public Jumps jumps() {
        return jumps;
    }

    public long lastIndex() {
        return lastIndex;
    }

    /** Index of the newest transaction that changed {@code target}; 0 when none did. */
    public long newest(TargetId target) {
        Trail trail = trails.get(target);
        return trail == null ? 0 : trail.newest();
    }

    /** Notes that secrets were erased; see {@link Erasure.Latest}. */
    public void noteErasure() {
        byte[] after = Longs.toByteArray(lastIndex);
        records.change(List.of(RecordChange.create(Erasure.RECORD, after)));
    }

    public void record(TargetResult result) {
        answers.record(result);
    }

    /** See {@link ResultStore#hold}. */
    public void hold(BackendId backend, Set<Revision> revisions) {
        answers.hold(backend, revisions);
    }

    public Map<BackendId, Set<Revision>> held() {
        return answers.held();
    }

    /** See {@link ResultStore#results}. */
    public List<TargetResult> results(long index) {
        return answers.to(index);
    }

    public List<TargetResult> results(long index, TargetId target) {
        return answers.to(index, target);
    }

    /** See {@link ResultStore#applied}. */
    public Optional<TargetResult> applied(BackendId backend) {
        return answers.applied(backend);
    }

    /** See {@link ResultStore#undelivered}. */
    public List<TargetResult> undelivered(BackendId backend) {
        return answers.undelivered(backend);
    }

    /** See {@link LeaseStore#acquire}. */
    public long acquire(String lease) {
        return acquire(lease, 1);
    }

    /** The same with a term of at least {@code lowest}. */
    public long acquire(String lease, long lowest) {
        long term = Math.max(
                lowest,
                1 + terms.values().stream().mapToLong(Long::longValue).max().orElse(0));
        terms.put(lease, term);
        return term;
    }

    /** See {@link RecordStore#find}. */
    public Optional<StoredRecord> record(String key) {
        return records.find(key);
    }

    /** See {@link RecordStore#records}. */
    public List<StoredRecord> records(String prefix) {
        return records.startingWith(prefix);
    }

    /**
     * Writes everything that {@link #readFrom} needs to come to an equal state; the same state gives the same bytes.
     *
     * <p>Maps are written in the order of their keys, because a hash map's own order is no part of the state.
     */
    public void writeTo(DataOutput out) throws IOException {
        boolean hasJumps = jumps.newest() > 0;
        boolean hasArchive = archive.lastIndex() > 0;
        int withArchive = archive.hasTexts() ? FORMAT_WITH_TEXTS : FORMAT_WITH_ARCHIVE;
        out.writeInt(hasArchive ? withArchive : hasJumps ? FORMAT_WITH_JUMPS : FORMAT);
        out.writeLong(lastIndex);
        StoreFormat.writeBases(new TreeMap<>(present), out);
        StoreFormat.writeList(List.copyOf(new TreeMap<>(trails).entrySet()), out, (trail, to) -> {
            to.writeUTF(trail.getKey().value());
            trail.getValue().writeTo(to);
        });
        answers.writeTo(out);
        StoreFormat.writeList(List.copyOf(new TreeMap<>(terms).entrySet()), out, (term, to) -> {
            to.writeUTF(term.getKey());
            to.writeLong(term.getValue());
        });
        answers.writeHeld(out);
        records.writeTo(out);
        if (hasArchive) {
            archive.writeTo(out);
            out.writeBoolean(hasJumps);
        }
        if (hasJumps) {
            jumps.writeTo(out);
        }
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @param log takes each committed transaction from now on, and those that an older version kept in its state
     * @throws IOException also when the bytes are of a format that this version does not know
     */
    public static StoreState readFrom(DataInput in, Consumer<LoggedTransaction> log) throws IOException {
        int format = in.readInt();
        var state = new StoreState(log);
        if (format < FORMAT || format > FORMAT_WITH_TEXTS) {
            throw new IOException(
                    "state of format " + format + ", this version reads " + FORMAT + " to " + FORMAT_WITH_TEXTS);
        }
        state.lastIndex = in.readLong();
        state.present.putAll(StoreFormat.readBases(in));
        StoreFormat.readList(in, from -> Map.entry(new TargetId(from.readUTF()), Trail.readFrom(from)))
                .forEach(trail -> state.trails.put(trail.getKey(), trail.getValue()));
        state.answers.readFrom(in);
        StoreFormat.readList(in, from -> Map.entry(from.readUTF(), from.readLong()))
                .forEach(term -> state.terms.put(term.getKey(), term.getValue()));
        state.answers.readHeld(in);
        state.records.readFrom(in);
        boolean hasJumps = format == FORMAT_WITH_JUMPS;
        if (format >= FORMAT_WITH_ARCHIVE) {
            state.archive.readFrom(in, format == FORMAT_WITH_TEXTS);
            hasJumps = in.readBoolean();
        }
        state.jumps = hasJumps ? Jumps.readFrom(in) : Jumps.NONE;
        return state;
    }
}
