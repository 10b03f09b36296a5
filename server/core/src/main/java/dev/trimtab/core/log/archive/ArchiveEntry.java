package dev.trimtab.core.log.archive;

import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.CommittedTransaction;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;

/**
 * An entry of the archive: a head of fixed size, a summary and a body. The last two are compressed each by itself, so a list of versions
 * unpacks no configuration. Format 1 has a shorter head, and each of its entries is a base. Source: ADR 244.
 */
record ArchiveEntry(CommittedTransaction logged) {
    private static final byte FORMAT = 2;
    private static final int KIND_AT = 1;
    private static final int STORED_AT = 2;
    private static final int TIME_AT = 10;
    private static final int TRANSACTION_AT = 18;
    private static final int SUMMARY_BYTES_AT = 26;
    private static final int FORMAT_1_HEAD_BYTES = 30;
    private static final int DOUBTED_AT = 30;
    private static final int PLACE_AT = 31;
    private static final int HEAD_BYTES = 59;

    private static final byte ORIGINAL = 1;
    private static final byte COPY = 2;
    private static final byte DELETED = 3;

    /**
     * The place of an entry in its run. A run is a base, which has a whole body, and the differences that follow it.
     *
     * @param number 0 for the base
     * @param parent the index of the entry to which the body is a difference
     * @param room the bytes that may still be added to the run
     */
    record Place(int number, long base, long parent, long room) {
        static final Place BASE = new Place(0, 0, 0, 0);
    }

    ArchiveEntry {
        if (logged.payload()[0] < 1 || logged.payload()[0] > FORMAT) {
            throw new IllegalStateException(
                    "entry " + logged.index() + " of the archive has the unknown format " + logged.payload()[0]);
        }
    }

    /** Returns a payload whose times are still to be filled by {@link #stamp}. */
    static byte[] payload(boolean isCopy, boolean isDoubted, Place place, byte[] summary, byte[] body) {
        return ByteBuffer.allocate(HEAD_BYTES + summary.length + body.length)
                .put(FORMAT)
                .put(isCopy ? COPY : ORIGINAL)
                .position(SUMMARY_BYTES_AT)
                .putInt(summary.length)
                .put((byte) (isDoubted ? 1 : 0))
                .putInt(place.number())
                .putLong(place.base())
                .putLong(place.parent())
                .putLong(place.room())
                .put(summary)
                .put(body)
                .array();
    }

    static byte[] stamp(byte[] payload, Instant stored, Instant time, long transaction) {
        return ByteBuffer.wrap(payload)
                .putLong(STORED_AT, stored.toEpochMilli())
                .putLong(TIME_AT, time.toEpochMilli())
                .putLong(TRANSACTION_AT, transaction)
                .array();
    }

    /** Returns what stays of a deleted entry: its times, by which later ones are found. */
    byte[] deleted() {
        return ByteBuffer.wrap(Arrays.copyOf(logged.payload(), SUMMARY_BYTES_AT))
                .put(0, FORMAT)
                .put(KIND_AT, DELETED)
                .array();
    }

    long index() {
        return logged.index();
    }

    ArchiveLog.Series series() {
        return ArchiveLog.Series.of(logged);
    }

    /** Whether it repeats the entry before it, with the same time, to renew or to accept that. */
    boolean isCopy() {
        return logged.payload()[KIND_AT] == COPY;
    }

    boolean isDeleted() {
        return logged.payload()[KIND_AT] == DELETED;
    }

    boolean isDoubted() {
        return hasLongHead() && logged.payload()[DOUBTED_AT] != 0;
    }

    /** When it was written. For a copy that is later than its {@link #time}. */
    Instant stored() {
        return Instant.ofEpochMilli(bytes().getLong(STORED_AT));
    }

    Instant time() {
        return Instant.ofEpochMilli(bytes().getLong(TIME_AT));
    }

    /** The server's newest transaction at its {@link #time}. */
    long transaction() {
        return bytes().getLong(TRANSACTION_AT);
    }

    Place place() {
        ByteBuffer head = bytes();
        return hasLongHead() && head.getInt(PLACE_AT) > 0
                ? new Place(head.position(PLACE_AT).getInt(), head.getLong(), head.getLong(), head.getLong())
                : new Place(0, index(), 0, 0);
    }

    byte[] summary() {
        return Arrays.copyOfRange(logged.payload(), summaryAt(), bodyAt());
    }

    byte[] body() {
        return Arrays.copyOfRange(logged.payload(), bodyAt(), logged.payload().length);
    }

    private int summaryAt() {
        return hasLongHead() ? HEAD_BYTES : FORMAT_1_HEAD_BYTES;
    }

    private int bodyAt() {
        return summaryAt() + bytes().getInt(SUMMARY_BYTES_AT);
    }

    private boolean hasLongHead() {
        return logged.payload()[0] == FORMAT && !isDeleted();
    }

    private ByteBuffer bytes() {
        return ByteBuffer.wrap(logged.payload());
    }
}
