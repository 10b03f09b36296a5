package dev.trimtab.access.audit;

import com.google.common.collect.Comparators;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.port.audit.AuditEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of the audit record, {@code audit-N.jsonl}, where N is the number of the first event in it. Only the newest is written; when it is
 * full, or the day is over, the next one begins, and those that are too old or too much are deleted. Not thread-safe.
 */
final class AuditFiles implements AutoCloseable {
    private static final long FILE_BYTES = 16L << 20;
    private static final int LINE_MAX = 1 << 20;

    private final Path folder;
    private final AuditSettings settings;
    private final InstantSource clock;
    private final AgeLimit age;
    private final StringBuilder buffer = new StringBuilder();

    /** Of the files that are no longer written, as far as that was needed. */
    private final Map<Path, Long> refusalBytes = new HashMap<>();

    private AuditLine last;
    private FileChannel newest;
    private LocalDate day;
    /** The latest time of an event in the buffer, and in the newest file. */
    private Instant latestBuffered = Instant.MIN;

    private Instant latestWritten;
    private Path newestFile;

    /** Number of the last event that is in a file. */
    private long written;

    private AuditFiles(Path folder, AuditSettings settings, InstantSource clock, AuditLine last, Path newest)
            throws IOException {
        this.folder = folder;
        this.settings = settings;
        this.clock = clock;
        this.age = new AgeLimit(clock);
        this.last = last;
        this.written = last.number();
        this.newest = append(newest);
        this.newestFile = newest;
        this.latestWritten = Files.getLastModifiedTime(newest).toInstant();
        this.day = day(latestWritten);
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    static AuditFiles open(Path folder, AuditSettings settings, InstantSource clock) throws IOException {
        Files.createDirectories(folder);
        List<Path> files = newestFirst(folder);
        if (files.isEmpty()) {
            return new AuditFiles(folder, settings, clock, AuditLine.NONE, file(folder, 1));
        }
        cutUnfinishedLine(files.getFirst());
        AuditLine last = AuditLine.NONE;
        for (Path file : files) {
            Optional<AuditLine> line = lastLine(file);
            if (line.isPresent()) {
                last = line.get();
                break;
            }
        }
        return new AuditFiles(folder, settings, clock, last, files.getFirst());
    }

    static Path file(Path folder, long first) {
        return folder.resolve("audit-%019d.jsonl".formatted(first));
    }

    /** The number of the first event in a file. */
    static long first(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()).replaceAll("\\D", ""));
    }

    private static FileChannel append(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** A server that was killed may have written half a line. */
    private static void cutUnfinishedLine(Path file) throws IOException {
        byte[] end = end(file);
        int unfinished = 0;
        while (unfinished < end.length && end[end.length - 1 - unfinished] != '\n') {
            unfinished++;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(channel.size() - unfinished);
        }
    }

    private static Optional<AuditLine> lastLine(Path file) throws IOException {
        List<String> lines =
                new String(end(file), StandardCharsets.UTF_8).lines().toList();
        return lines.reversed().stream()
                .map(AuditLine::parse)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static byte[] end(Path file) throws IOException {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(LINE_MAX, in.length())];
            in.seek(in.length() - end.length);
            in.readFully(end);
            return end;
        }
    }

    /** Adds an event, which the next {@link #flush} writes, and gives its line. */
    AuditLine add(Instant time, AuditEvent event, boolean recovered) {
        last = last.next(time, event, recovered);
        buffer.append(last.text());
        latestBuffered = Comparators.max(latestBuffered, time);
        return last;
    }

    /** The number that the next event gets. */
    long next() {
        return last.number() + 1;
    }

    /** Waits until the disk has what was written. */
    void force() throws IOException {
        newest.force(false);
    }

    /** The lines of a file; to be closed. Does not fail at bytes that are no text. */
    @SuppressWarnings("StreamResourceLeak") // the caller closes it
    static Stream<String> lines(Path file) throws IOException {
        return Files.lines(file, StandardCharsets.ISO_8859_1);
    }

    void flush() throws IOException {
        if (buffer.isEmpty()) {
            return;
        }
        boolean isNextDay = day(clock.instant()).isAfter(day);
        if (newest.size() >= FILE_BYTES || (isNextDay && newest.size() > 0)) {
            FileChannel next = append(file(folder, written + 1));
            force();
            newest.close();
            newest = next;
            newestFile = file(folder, written + 1);
            latestWritten = Instant.MIN;
            deleteOld();
        }
        day = day(clock.instant());
        var bytes = ByteBuffer.wrap(buffer.toString().getBytes(StandardCharsets.UTF_8));
        buffer.setLength(0);
        long end = newest.size();
        try {
            while (bytes.hasRemaining()) {
                newest.write(bytes);
            }
        } catch (IOException e) {
            newest.truncate(end); // half a line of a full disk would spoil the one after it
            throw e;
        }
        written = last.number();
        dateByLatestEvent();
    }

    /** A search takes it that no event is later than its file, also after a clock that was ahead is corrected. */
    private void dateByLatestEvent() throws IOException {
        latestWritten = Comparators.max(latestWritten, latestBuffered);
        latestBuffered = Instant.MIN;
        if (latestWritten.isAfter(
                Files.getLastModifiedTime(newestFile).toInstant().plusSeconds(1))) {
            Files.setLastModifiedTime(newestFile, FileTime.from(latestWritten));
        }
    }

    /** Refusals do not count against the limit, or whoever can be refused could push the other events out. */
    private void deleteOld() throws IOException {

        List<Path> files = newestFirst().stream().skip(1).toList();
        Instant oldest =
                age.of(Duration.ofDays(settings.days()), () -> files.stream().map(AuditFiles::modified));
        long all = FILE_BYTES; // the newest, which has just begun
        for (Path file : files) {
            all += Files.size(file);
        }
        long bytes = FILE_BYTES;
        for (Path file : files) {
            bytes += Files.size(file) - (all > settings.bytes() ? refusalBytes(file) : 0);
            if (bytes > settings.bytes() || Files.getLastModifiedTime(file).toMillis() <= oldest.toEpochMilli()) {
                Files.delete(file);
                refusalBytes.remove(file);
            }
        }
    }

    /** 1970 for a file that is gone. */
    static Instant modified(Path file) {
        return Instant.ofEpochMilli(file.toFile().lastModified());
    }

    private long refusalBytes(Path file) throws IOException {
        Long known = refusalBytes.get(file);
        if (known != null) {
            return known;
        }
        try (Stream<String> lines = lines(file)) {
            long bytes = lines.filter(AuditLine::isRefusal)
                    .mapToLong(line -> line.length() + 1L)
                    .sum();
            refusalBytes.put(file, bytes);
            return bytes;
        }
    }

    List<Path> newestFirst() throws IOException {
        return newestFirst(folder);
    }

    static List<Path> newestFirst(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> String.valueOf(file.getFileName()).matches("audit-\\d{19}\\.jsonl"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        newest.close();
    }
}
