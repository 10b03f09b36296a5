package dev.trimtab.core.log;

import java.util.Optional;

/**
 * A change of one {@link StoredRecord}, made only if nobody else has changed it.
 *
 * @param base the version that it replaces; {@link #ABSENT} where there must be no such record
 * @param value empty to remove the record
 * @param isUrgent whether it locks somebody out, and so may use the disk's reserve; not stored
 */
public record RecordChange(String key, long base, Optional<byte[]> value, boolean isUrgent) {
    /** The version of a record that does not exist. */
    public static final long ABSENT = 0;

    public RecordChange(String key, long base, Optional<byte[]> value) {
        this(key, base, value, false);
    }

    public RecordChange urgentIf(boolean locksOut) {
        return new RecordChange(key, base, value, locksOut);
    }

    public static RecordChange create(String key, byte[] value) {
        return new RecordChange(key, ABSENT, Optional.of(value));
    }

    public static RecordChange replace(StoredRecord present, byte[] value) {
        return new RecordChange(present.key(), present.version(), Optional.of(value));
    }

    public static RecordChange remove(StoredRecord present) {
        return new RecordChange(present.key(), present.version(), Optional.empty());
    }
}
