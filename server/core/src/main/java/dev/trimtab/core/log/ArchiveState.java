package dev.trimtab.core.log;

import com.google.common.collect.Iterables;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The part of the {@link StoreState} that numbers the entries of the {@link ArchiveLog}. It grows with the targets only. Not thread-safe. */
public final class ArchiveState {
    private final Map<TargetId, Head> versions = new HashMap<>();
    private final Map<TargetId, Head> texts = new HashMap<>();
    private long lastIndex;
    private Consumer<LoggedTransaction> log = _ -> {
        throw new IllegalStateException("the archive has no place for its entries");
    };

    /** The number of a target's entries, and the way back through them. */
    private record Head(long count, Trail trail) {}

    /** Sets the receiver of the entries that are appended from here on. */
    public void logTo(Consumer<LoggedTransaction> entries) {
        log = entries;
    }

    /** Takes an {@link Append#ofArchive}. */
    CommitOutcome append(Append append) {
        TargetId target = Iterables.getOnlyElement(append.reads().keySet());
        Map<TargetId, Head> heads = append.id().equals(Append.OF_TEXT) ? texts : versions;
        Head before = heads.get(target);
        Head head = before == null ? new Head(1, new Trail()) : new Head(before.count + 1, before.trail);
        heads.put(target, head);
        lastIndex++;
        log.accept(new LoggedTransaction(
                new CommittedTransaction(
                        lastIndex, append.id(), Map.of(target, new Revision(head.count)), append.payload()),
                Map.of(target, head.trail.add(head.count, lastIndex))));
        return new CommitOutcome.Committed(0);
    }

    public long lastIndex() {
        return lastIndex;
    }

    /** See {@link ArchiveLog#newest}. */
    public long newest(ArchiveLog.Series series) {
        Head head = (series.isText() ? texts : versions).get(series.target());
        return head == null ? 0 : head.trail.newest();
    }

    boolean hasTexts() {
        return !texts.isEmpty();
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeLong(lastIndex);
        write(versions, out);
        if (hasTexts()) {
            write(texts, out);
        }
    }

    private static void write(Map<TargetId, Head> heads, DataOutput out) throws IOException {
        StoreFormat.writeList(List.copyOf(new TreeMap<>(heads).entrySet()), out, (head, to) -> {
            to.writeUTF(head.getKey().value());
            to.writeLong(head.getValue().count);
            head.getValue().trail.writeTo(to);
        });
    }

    void readFrom(DataInput in, boolean hasTexts) throws IOException {
        lastIndex = in.readLong();
        read(versions, in);
        if (hasTexts) {
            read(texts, in);
        }
    }

    private static void read(Map<TargetId, Head> heads, DataInput in) throws IOException {
        StoreFormat.readList(
                        in,
                        from -> Map.entry(
                                new TargetId(from.readUTF()), new Head(from.readLong(), Trail.readFrom(from))))
                .forEach(head -> heads.put(head.getKey(), head.getValue()));
    }
}
