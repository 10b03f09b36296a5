package dev.trimtab.adapter.kit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * A file in which a change costs its own size: the first line has everything, and each further line one change. When the changes outweigh
 * the first line, the file begins anew.
 *
 * <p>Each line begins with its checksum, so that after a crash a change is there as a whole or not at all. Not thread-safe.
 */
public final class Journal {
    private static final int CHECKSUM_LENGTH = 8;

    /** So that a small file does not begin anew at every other change. */
    private static final int ROOM_BYTES_MIN = 64 << 10;

    private final Path path;
    private final DurableFile file;
    /** How much may still be appended. Nothing after a start or a failure, when the file may end with half a line. */
    private long roomBytes;

    public Journal(Path path) {
        this.path = path;
        this.file = new DurableFile(path);
    }

    /**
     * Everything as it once was, then the changes since; empty if nothing was ever written.
     *
     * @throws IOException also when the file is damaged in a way that no crash explains
     */
    public List<String> read() throws IOException {
        Optional<byte[]> content = file.read();
        if (content.isEmpty()) {
            return List.of();
        }
        List<String> lines =
                new String(content.get(), StandardCharsets.UTF_8).lines().toList();
        List<String> intact =
                lines.stream().takeWhile(Journal::isIntact).map(Journal::text).toList();
        if (intact.isEmpty() || lines.stream().skip(intact.size()).anyMatch(Journal::isIntact)) {
            throw new IOException(path + " is damaged in line " + (intact.size() + 1));
        }
        return intact;
    }

    /**
     * Returns when a change is on the disk. Neither text has a line break.
     *
     * @param everything with the change in it; asked for only when the file begins anew
     */
    public void write(String change, Supplier<String> everything) throws IOException {
        byte[] line = line(change);
        long left = roomBytes - line.length;
        roomBytes = 0;
        if (left >= 0) {
            append(ByteBuffer.wrap(line));
            roomBytes = left;
        } else {
            byte[] first = line(everything.get());
            file.write(first);
            roomBytes = Math.max(first.length, ROOM_BYTES_MIN);
        }
    }

    private void append(ByteBuffer line) throws IOException {
        try (var out = FileChannel.open(path, StandardOpenOption.APPEND)) {
            while (line.hasRemaining()) {
                out.write(line);
            }
            out.force(true);
        }
    }

    private static byte[] line(String text) {
        return (checksum(text) + " " + text + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static boolean isIntact(String line) {
        return line.length() > CHECKSUM_LENGTH && line.startsWith(checksum(text(line)));
    }

    private static String text(String line) {
        return line.substring(CHECKSUM_LENGTH + 1);
    }

    private static String checksum(String text) {
        var checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
