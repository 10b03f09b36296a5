package dev.trimtab.store.raft;

import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.IntSummaryStatistics;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file of the log, as Atomix 3.1.12 writes it: 64 bytes of header, then entries of length, CRC-32 and bytes; zeros to the end.
 *
 * <p>A write that a crash cut off leaves whole sectors of the file as they were before, zero; damage leaves them wrong. That is
 * how the two are told apart: an entry with a wrong checksum is torn when one of its sectors is all zero, and there are only a few entries
 * behind it, which may have been under way with it.
 *
 * @param id the number in its name
 * @param entryBytesMax most bytes of an entry
 */
record JournalSegment(long id, Path file, int entryBytesMax) {
    private static final Logger LOG = LoggerFactory.getLogger(JournalSegment.class);
    private static final int HEADER_BYTES = 64;
    static final int ENTRY_HEADER_BYTES = 8;
    private static final int SECTOR_BYTES = 512;
    /** A block as it is before anything is written to it. */
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(64 * 1024).asReadOnlyBuffer();
    /** Entries that are not forced yet: eight operations, and some by which Atomix keeps its sessions. */
    private static final int UNFORCED_MAX = 16;

    /** Whether nothing was ever in it. */
    boolean isUnwritten() throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return endOfData(channel, 0) == 0;
        }
    }

    /**
     * The index of its first entry, which the header says.
     *
     * @throws StartException for a header that is wrong
     */
    long firstIndex() throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer header = read(channel, 0, HEADER_BYTES);
            if (header.remaining() < HEADER_BYTES || header.getInt() != 1 || header.getLong() != id) {
                throw damaged("its header is wrong");
            }
            long index = header.getLong();
            if (index < 1) {
                throw damaged("its header is wrong");
            }
            return index;
        }
    }

    /**
     * Reads every entry.
     *
     * @param last whether it is the log's last segment, whose last entries may be torn: those are zeroed
     * @return their sizes
     * @throws StartException when an entry does not read and is not torn; the file is as it was
     */
    IntSummaryStatistics readEntries(boolean last) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long at = HEADER_BYTES;
            var entries = new IntSummaryStatistics();
            while (true) {
                int length = entryAt(channel, at);
                if (length <= 0) {
                    checkEnd(channel, at, last);
                    return entries;
                }
                at += ENTRY_HEADER_BYTES + length;
                entries.accept(length);
            }
        }
    }

    /** Length of the entry at {@code at}; 0 when there is none that reads. */
    private int entryAt(FileChannel channel, long at) throws IOException {
        ByteBuffer header = read(channel, at, ENTRY_HEADER_BYTES);
        if (header.remaining() < ENTRY_HEADER_BYTES) {
            return 0;
        }
        int length = header.getInt();
        return isPossible(length) ? entryIn(read(channel, at, ENTRY_HEADER_BYTES + length), 0) : 0;
    }

    private boolean isPossible(int length) {
        return length > 0 && length <= entryBytesMax;
    }

    /** The same for bytes of the file. */
    private int entryIn(ByteBuffer bytes, int at) {
        int length = bytes.getInt(at);
        int from = at + ENTRY_HEADER_BYTES;
        if (!isPossible(length) || length > bytes.limit() - from) {
            return 0;
        }
        var crc = new CRC32();
        crc.update(bytes.slice(from, length));
        return (int) crc.getValue() == bytes.getInt(at + Integer.BYTES) ? length : 0;
    }

    private void checkEnd(FileChannel channel, long at, boolean last) throws IOException {
        long end = endOfData(channel, at);
        if (end <= at) {
            return;
        }
        if (!last || !isTorn(channel, at) || !isUnforced(channel, at, end)) {
            throw damaged("the entry at byte " + at + " does not read");
        }
        LOG.atWarn()
                .addKeyValue("segment", file.getFileName())
                .addKeyValue("byte", at)
                .log("the end of the log was cut off by a crash and is dropped; it was never acknowledged");
        channel.write(ByteBuffer.allocate(Math.toIntExact(end - at)), at);
        channel.force(true);
    }

    private boolean isTorn(FileChannel channel, long at) throws IOException {
        ByteBuffer header = read(channel, at, ENTRY_HEADER_BYTES);
        int length = header.remaining() < ENTRY_HEADER_BYTES ? 0 : header.getInt();
        if (length != 0 && !isPossible(length)) {
            return false; // lost bytes make it smaller
        }
        long headerEnd = at + ENTRY_HEADER_BYTES;
        long to = length > 0 ? headerEnd + length : (headerEnd / SECTOR_BYTES + 1) * SECTOR_BYTES;
        ByteBuffer bytes = read(channel, at, Math.toIntExact(to - at));
        if (bytes.remaining() < to - at) {
            return true; // the file ends inside the entry
        }
        for (long from = at, sectorEnd; from < to; from = sectorEnd) {
            sectorEnd = Math.min(to, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            boolean isZeroAnyway = sectorEnd < at + Integer.BYTES; // the first bytes of a length
            if (!isZeroAnyway && isZero(bytes.slice(Math.toIntExact(from - at), Math.toIntExact(sectorEnd - from)))) {
                return true;
            }
        }
        return false;
    }

    /** Whether so few entries are behind the one at {@code at} that none of them can have been forced to the disk. */
    private boolean isUnforced(FileChannel channel, long at, long end) throws IOException {
        if (end - at > (long) UNFORCED_MAX * (entryBytesMax + ENTRY_HEADER_BYTES)) {
            return false;
        }
        ByteBuffer bytes = read(channel, at, Math.toIntExact(end - at));
        int entries = 0;
        for (int next = 0; next + ENTRY_HEADER_BYTES < bytes.limit(); ) { // where they begin is lost with the first
            int length = entryIn(bytes, next);
            entries += length > 0 ? 1 : 0;
            next += length > 0 ? ENTRY_HEADER_BYTES + length : 1;
        }
        return entries < UNFORCED_MAX;
    }

    /** Of a block or less; many bytes at a time, since most of a segment is not written yet. */
    private static boolean isZero(ByteBuffer bytes) {
        return bytes.mismatch(ZEROS.slice(0, bytes.remaining())) < 0;
    }

    /** Position after the last byte from {@code from} on that is not zero; at most {@code from} when there is none. */
    private static long endOfData(FileChannel channel, long from) throws IOException {
        long end = channel.size();
        while (end > from) {
            long start = Math.max(from, end - ZEROS.capacity());
            ByteBuffer bytes = read(channel, start, Math.toIntExact(end - start));
            if (!isZero(bytes)) {
                int last = bytes.limit() - 1;
                while (bytes.get(last) == 0) {
                    last--;
                }
                return start + last + 1;
            }
            end = start;
        }
        return from;
    }

    /** What the file holds from {@code at} on: {@code length} bytes, fewer only at its end. */
    static ByteBuffer read(FileChannel channel, long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) > 0) {
            // until it is full or the file ends
        }
        return bytes.flip();
    }

    /** Says that this segment stops the start. */
    StartException damaged(String how) {
        return new StartException("the log is damaged: " + file + ": " + how
                + "; nothing was changed: restore a backup, or let this member fetch the log from the others");
    }
}
