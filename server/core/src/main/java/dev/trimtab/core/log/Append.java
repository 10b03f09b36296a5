package dev.trimtab.core.log;

import dev.trimtab.model.TargetId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A transaction as it is handed to the log. One without bases is no transaction and changes records only.
 *
 * @param id its own, which no other append has; later ones that build on it name it
 * @param bases the targets it changes, each with the state it was validated on; each gets its next revision
 * @param reads further targets that it depends on and does not change, each with the state that it saw
 * @param payload what it changes; opaque to the store and not to be modified by anybody
 * @param records changed with it, all or none of it; each key once
 * @param isUrgent whether its transaction locks somebody out or makes room; not stored
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
public record Append(
        UUID id,
        Map<TargetId, Base> bases,
        Map<TargetId, Base> reads,
        byte[] payload,
        List<RecordChange> records,
        boolean isUrgent) {
    /** The ids of all appends to the archive. They are in the log, so they never change. */
    private static final UUID OF_VERSION = new UUID(0, 1);

    static final UUID OF_TEXT = new UUID(0, 2);

    public Append {
        bases = Collections.unmodifiableMap(new TreeMap<>(bases));
        reads = Collections.unmodifiableMap(new TreeMap<>(reads));
        records = List.copyOf(records);
    }

    public Append(
            UUID id, Map<TargetId, Base> bases, Map<TargetId, Base> reads, byte[] payload, List<RecordChange> records) {
        this(id, bases, reads, payload, records, false);
    }

    /** One that changes no record. */
    public Append(UUID id, Map<TargetId, Base> bases, Map<TargetId, Base> reads, byte[] payload) {
        this(id, bases, reads, payload, List.of());
    }

    /** One that changes records only. */
    public static Append ofRecords(List<RecordChange> records) {
        return new Append(Base.UNKNOWN, Map.of(), Map.of(), new byte[0], records);
    }

    /** Returns an entry for the {@link ArchiveLog}. It names its target in {@code reads}, and depends on no state. */
    public static Append ofArchive(ArchiveLog.Series series, byte[] payload) {
        return new Append(
                series.isText() ? OF_TEXT : OF_VERSION, Map.of(), Map.of(series.target(), Base.NONE), payload);
    }

    boolean isOfArchive() {
        return (id.equals(OF_VERSION) || id.equals(OF_TEXT)) && bases.isEmpty();
    }

    /** Whether it is written although the disk is too full for other changes: it is urgent, or only removes records. */
    public boolean mayUseReserve() {
        return isUrgent
                || records.stream().anyMatch(RecordChange::isUrgent)
                || (bases.isEmpty()
                        && !isOfArchive()
                        && records.stream().allMatch(change -> change.value().isEmpty()));
    }
}
