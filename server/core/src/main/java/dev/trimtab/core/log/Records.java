package dev.trimtab.core.log;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The records of the store by their keys. Not thread-safe. */
final class Records {
    static final int KEY_CHARS_MAX = 500;
    static final int VALUE_BYTES_MAX = 1 << 20;
    private static final int LEDGER_ENTRY_BYTES_MAX = 16 << 20;

    /** Each kind of record has its own quota, so that none can take the room of another. All are on the heap, and in each snapshot. */
    enum Quota {
        CHANGE_SETS("change-sets/", "change sets", 32),
        WORKFLOWS("workflows/", "workflow instances", 64),
        /** Adapters' objects follow from the configuration, which has its own bounds. Refusing it would orphan objects. */
        LEDGERS("ledgers/", "ledgers", Long.MAX_VALUE >> 21),
        PROVIDER_SESSIONS("provider-sessions/", "sessions of the identity provider", 128),
        SERVICES("services/", "values that people share with services", 128),
        OTHERS("", "accounts, sessions and other records", 64);

        private final String prefix;
        private final String what;
        private final long bytesMax;

        Quota(String prefix, String what, long mebibytes) {
            this.prefix = prefix;
            this.what = what;
            this.bytesMax = mebibytes << 20;
        }

        static Quota of(String key) {
            return Arrays.stream(values())
                    .filter(quota -> key.startsWith(quota.prefix))
                    .findFirst()
                    .orElseThrow();
        }

        int valueBytesMax() {
            return this == LEDGERS ? LEDGER_ENTRY_BYTES_MAX : VALUE_BYTES_MAX;
        }
    }

    private final NavigableMap<String, StoredRecord> records = new TreeMap<>();
    private final Map<Quota, Long> bytes = new EnumMap<>(Quota.class);
    private long version;

    /**
     * Refuses changes that are too large. Asked before they are proposed, never while the log is applied: a later server may have
     * other bounds and must come to the same state. Several writers at a time may therefore exceed a quota a little.
     */
    void checkBounds(List<RecordChange> changes) {
        Map<Quota, Long> growth = new EnumMap<>(Quota.class);
        for (RecordChange change : changes) {
            int size = change.value().map(value -> value.length).orElse(0);
            int sizeMax = Quota.of(change.key()).valueBytesMax();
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
            growth.merge(Quota.of(change.key()), size - before, Long::sum);
        }
        growth.forEach((quota, more) -> {
            if (more > 0 && bytes.getOrDefault(quota, 0L) + more > quota.bytesMax) {
                throw new Failure.Throttled(
                                "the store has no room for more " + quota.what + ": at most " + quota.bytesMax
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

    private void put(StoredRecord record) {
        remove(record.key());
        records.put(record.key(), record);
        bytes.merge(Quota.of(record.key()), (long) record.value().length, Long::sum);
    }

    private void remove(String key) {
        StoredRecord before = records.remove(key);
        if (before != null) {
            bytes.merge(Quota.of(key), (long) -before.value().length, Long::sum);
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
