package dev.trimtab.core.log;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The binary format of the store's values, in log entries, snapshots and backups.
 *
 * <p>Every list is its length and then its elements; every text is {@link DataOutput#writeUTF}. There is no version in here:
 * whoever frames these values writes one first.
 */
public final class StoreFormat {
    /** Added to the status of a result that is followed by what it skipped. */
    private static final int SKIPS = 0x10;
    /** Added to the status of a result that is followed by the transaction that undid it. */
    private static final int UNDONE = 0x20;
    /** Added to the status of a confirmation that answers for its transaction alone. */
    private static final int ISOLATED = 0x40;

    private StoreFormat() {}

    /** Writes one element of a list. */
    @FunctionalInterface
    public interface Writer<T> {
        void write(T value, DataOutput out) throws IOException;
    }

    /** Reads one element of a list. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(DataInput in) throws IOException;
    }

    public static <T> void writeList(List<T> values, DataOutput out, Writer<T> writer) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            writer.write(value, out);
        }
    }

    public static <T> List<T> readList(DataInput in, Reader<T> reader) throws IOException {
        int size = readSize(in);
        List<T> values = new ArrayList<>(Math.min(size, 1024)); // a damaged length must not allocate before it is read
        for (int i = 0; i < size; i++) {
            values.add(reader.read(in));
        }
        return values;
    }

    public static void writeAppend(Append append, DataOutput out) throws IOException {
        writeId(append.id(), out);
        writeBases(append.bases(), out);
        writeBases(append.reads(), out);
        writeBytes(append.payload(), out);
        writeList(append.records(), out, StoreFormat::writeChange);
    }

    public static Append readAppend(DataInput in) throws IOException {
        return new Append(
                readId(in), readBases(in), readBases(in), readBytes(in), readList(in, StoreFormat::readChange));
    }

    private static void writeChange(RecordChange change, DataOutput out) throws IOException {
        out.writeUTF(change.key());
        out.writeLong(change.base());
        out.writeBoolean(change.value().isPresent());
        if (change.value().isPresent()) {
            writeBytes(change.value().get(), out);
        }
    }

    private static RecordChange readChange(DataInput in) throws IOException {
        return new RecordChange(
                in.readUTF(), in.readLong(), in.readBoolean() ? Optional.of(readBytes(in)) : Optional.empty());
    }

    public static void writeOutcome(CommitOutcome outcome, DataOutput out) throws IOException {
        switch (outcome) {
            case CommitOutcome.Committed(long index) -> {
                out.writeByte(0);
                out.writeLong(index);
            }
            case CommitOutcome.Conflict(TargetId target, Revision actual) -> {
                out.writeByte(1);
                out.writeUTF(target.value());
                out.writeLong(actual.value());
            }
            case CommitOutcome.RecordConflict(String key) -> {
                out.writeByte(2);
                out.writeUTF(key);
            }
        }
    }

    public static CommitOutcome readOutcome(DataInput in) throws IOException {
        int kind = in.readByte();
        return switch (kind) {
            case 0 -> new CommitOutcome.Committed(in.readLong());
            case 1 -> new CommitOutcome.Conflict(new TargetId(in.readUTF()), new Revision(in.readLong()));
            case 2 -> new CommitOutcome.RecordConflict(in.readUTF());
            default -> throw new IOException("outcome of unknown kind " + kind);
        };
    }

    public static void writeResult(TargetResult result, DataOutput out) throws IOException {
        out.writeUTF(result.backend().toString());
        out.writeLong(result.index());
        out.writeLong(result.revision().value());
        int status = switch (result.status()) {
            case APPLIED, DIFFERS -> 0;
            case REFUSED -> 1;
            case SUPERSEDED -> 2;
            case PENDING -> 3;
            case NOT_VERIFIED -> 4;
        };
        boolean skips = !result.skipped().equals(Skipped.NONE);
        out.writeByte(status
                | (skips ? SKIPS : 0)
                | (result.undoneBy() > 0 ? UNDONE : 0)
                | (result.isIsolated() ? ISOLATED : 0));
        Instant time = result.time();
        out.writeLong(time.getEpochSecond());
        out.writeInt(time.getNano());
        // The prefix is the stored code of "differs": a node of an earlier release would refuse another status.
        boolean lacksCode = result.status() == TargetResult.Status.DIFFERS
                && !result.message().startsWith(TargetResult.NOT_AS_SENT);
        out.writeUTF((lacksCode ? TargetResult.NOT_AS_SENT : "") + StoredReasons.text(result));
        if (result.undoneBy() > 0) {
            out.writeLong(result.undoneBy());
        }
        if (skips) {
            writeRuns(result.skipped().all(), out);
            writeRuns(result.skipped().refused(), out);
        }
    }

    public static TargetResult readResult(DataInput in) throws IOException {
        var backend = BackendId.parse(in.readUTF());
        long index = in.readLong();
        var revision = new Revision(in.readLong());
        int status = in.readByte();
        Instant time = Instant.ofEpochSecond(in.readLong(), in.readInt());
        StoredReasons stored = StoredReasons.of(in.readUTF());
        String message = stored.message();
        var result = new TargetResult(
                        backend, index, revision, status(status & ~(SKIPS | UNDONE | ISOLATED), message), time, message)
                .because(stored.reasons())
                .undoneBy((status & UNDONE) == 0 ? 0 : in.readLong());
        result = (status & ISOLATED) == 0 ? result : result.isolated();
        return (status & SKIPS) == 0 ? result : result.skipping(new Skipped(readRuns(in), readRuns(in)));
    }

    private static void writeRuns(ImmutableRangeSet<Long> runs, DataOutput out) throws IOException {
        writeList(runs.asRanges().asList(), out, (run, to) -> {
            to.writeLong(run.lowerEndpoint());
            to.writeLong(run.upperEndpoint());
        });
    }

    private static ImmutableRangeSet<Long> readRuns(DataInput in) throws IOException {
        return ImmutableRangeSet.copyOf(readList(in, from -> Range.closedOpen(from.readLong(), from.readLong())));
    }

    /** Writes a transaction without its payload, which can be large and is written as it is. */
    public static void writeLogged(LoggedTransaction logged, DataOutput out) throws IOException {
        CommittedTransaction transaction = logged.transaction();
        out.writeLong(transaction.index());
        writeId(transaction.id(), out);
        writeRevisions(transaction.revisions(), out);
        for (TargetId target : transaction.revisions().keySet()) {
            Earlier earlier = Objects.requireNonNull(logged.earlier().get(target));
            out.writeLong(earlier.previous());
            out.writeLong(earlier.jump());
        }
    }

    /** Reads what {@link #writeLogged} wrote, with the payload as the rest of {@code in}. */
    public static LoggedTransaction readLogged(DataInputStream in) throws IOException {
        long index = in.readLong();
        UUID id = readId(in);
        Map<TargetId, Revision> revisions = readRevisions(in);
        Map<TargetId, Earlier> earlier = new HashMap<>();
        for (TargetId target : revisions.keySet()) {
            earlier.put(target, new Earlier(in.readLong(), in.readLong()));
        }
        return new LoggedTransaction(new CommittedTransaction(index, id, revisions, in.readAllBytes()), earlier);
    }

    public static void writeBases(Map<TargetId, Base> bases, DataOutput out) throws IOException {
        out.writeInt(bases.size());
        for (var entry : bases.entrySet()) {
            out.writeUTF(entry.getKey().value());
            out.writeLong(entry.getValue().revision().value());
            writeId(entry.getValue().madeBy(), out);
        }
    }

    public static Map<TargetId, Base> readBases(DataInput in) throws IOException {
        Map<TargetId, Base> bases = new TreeMap<>();
        for (int left = readSize(in); left > 0; left--) {
            bases.put(new TargetId(in.readUTF()), new Base(new Revision(in.readLong()), readId(in)));
        }
        return bases;
    }

    static void writeRevisions(Map<TargetId, Revision> revisions, DataOutput out) throws IOException {
        out.writeInt(revisions.size());
        for (var entry : revisions.entrySet()) {
            out.writeUTF(entry.getKey().value());
            out.writeLong(entry.getValue().value());
        }
    }

    static Map<TargetId, Revision> readRevisions(DataInput in) throws IOException {
        Map<TargetId, Revision> revisions = new TreeMap<>();
        for (int left = readSize(in); left > 0; left--) {
            revisions.put(new TargetId(in.readUTF()), new Revision(in.readLong()));
        }
        return revisions;
    }

    public static void writeHeld(Set<Revision> revisions, DataOutput out) throws IOException {
        writeList(List.copyOf(new TreeSet<>(revisions)), out, (revision, to) -> to.writeLong(revision.value()));
    }

    public static Set<Revision> readHeld(DataInput in) throws IOException {
        return Set.copyOf(readList(in, from -> new Revision(from.readLong())));
    }

    private static TargetResult.Status status(int status, String message) throws IOException {
        return switch (status) {
            case 0 ->
                message.startsWith(TargetResult.NOT_AS_SENT)
                        ? TargetResult.Status.DIFFERS
                        : TargetResult.Status.APPLIED;
            case 1 -> TargetResult.Status.REFUSED;
            case 2 -> TargetResult.Status.SUPERSEDED;
            case 3 -> TargetResult.Status.PENDING;
            case 4 -> TargetResult.Status.NOT_VERIFIED;
            default -> throw new IOException("result of unknown status " + status);
        };
    }

    public static void writeId(UUID id, DataOutput out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    public static UUID readId(DataInput in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    static void writeBytes(byte[] bytes, DataOutput out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] readBytes(DataInput in) throws IOException {
        byte[] bytes = new byte[readSize(in)];
        in.readFully(bytes);
        return bytes;
    }

    private static int readSize(DataInput in) throws IOException {
        int size = in.readInt();
        if (size < 0) {
            throw new IOException("negative length " + size);
        }
        return size;
    }
}
