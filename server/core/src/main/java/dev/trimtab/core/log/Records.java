package dev.trimtab.core.log;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** The records of the store by their keys. Not thread-safe. */
final class Records {
    static final int KEY_CHARS_MAX = 500;
    static final int VALUE_BYTES_MAX = 1 << 20;

    private static final List<RecordQuota> QUOTAS =
            ServiceLoader.load(RecordQuota.class, RecordQuota.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
    private static final RecordQuota OTHERS = new RecordQuota("", "accounts, sessions and other records", 64);

    private final NavigableMap<String, StoredRecord> records = new TreeMap<>();
    private final Map<RecordQuota, Long> bytes = new HashMap<>();
    private long version;

    /**
     * Refuses changes that are too large. Asked before they are proposed, never while the log is applied: a later server may have
     * other bounds and must come to the same state. Several writers at a time may therefore exceed a quota a little.
     */
    void checkBounds(List<RecordChange> changes) {
        Map<RecordQuota, Long> growth = new HashMap<>();
        for (RecordChange change : changes) {
            int size = change.value().map(value -> value.length).orElse(0);
            int sizeMax = quota(change.key()).valueBytesMax();
            if (change.key().length() > KEY_CHARS_MAX || size > sizeMax) {
                throw new Failure.Malformed(
                                Path.ROOT,
                                "a record has at most " + sizeMax + " bytes and a key of " + KEY_CHARS_MAX
                                        + " characters; this one has " + size + " and "
                                        + change.key().length())
                        .asException();
            }
            long before =
                    find(change.key()).map(record -> record.value().length).orElse(0);
            growth.merge(quota(change.key()), size - before, Long::sum);
        }
        growth.forEach((quota, more) -> {
            if (more > 0 && bytes.getOrDefault(quota, 0L) + more > quota.bytesMax()) {
                throw new Failure.Throttled(
                                "the store has no room for more " + quota.what() + ": at most " + quota.bytesMax()
                                        + " bytes together",
                                Duration.ofMinutes(1))
                        .asException();
            }
        });
    }

    /** The first record that is not as a change wants it. */
    Optional<CommitOutcome> conflict(List<RecordChange> changes) {
        return changes.stream()
                .filter(change -> change.base()
                        != find(change.key()).map(StoredRecord::version).orElse(RecordChange.ABSENT))
                .findFirst()
                .map(change -> new CommitOutcome.RecordConflict(change.key()));
    }

    void change(List<RecordChange> changes) {
        changes.forEach(change -> {
            version++;
            change.value()
                    .ifPresentOrElse(
                            value -> put(new StoredRecord(change.key(), version, value)), () -> remove(change.key()));
        });
    }

    /** The versions go on above this one. */
    void skipTo(long least) {
        version = Math.max(version, least);
    }

    private static RecordQuota quota(String key) {
        return QUOTAS.stream().filter(quota -> quota.covers(key)).findFirst().orElse(OTHERS);
    }

    private void put(StoredRecord record) {
        remove(record.key());
        records.put(record.key(), record);
        bytes.merge(quota(record.key()), (long) record.value().length, Long::sum);
    }

    private void remove(String key) {
        StoredRecord before = records.remove(key);
        if (before != null) {
            bytes.merge(quota(key), (long) -before.value().length, Long::sum);
        }
    }

    Optional<StoredRecord> find(String key) {
        return Optional.ofNullable(records.get(key));
    }

    List<StoredRecord> startingWith(String prefix) {
        return List.copyOf(records.subMap(prefix, true, prefix + Character.MAX_VALUE, false)
                .values());
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeLong(version);
        StoreFormat.writeList(List.copyOf(records.values()), out, (record, to) -> {
            to.writeUTF(record.key());
            to.writeLong(record.version());
            StoreFormat.writeBytes(record.value(), to);
        });
    }

    void readFrom(DataInput in) throws IOException {
        version = in.readLong();
        StoreFormat.readList(in, from -> new StoredRecord(from.readUTF(), from.readLong(), StoreFormat.readBytes(from)))
                .forEach(this::put);
    }
}
