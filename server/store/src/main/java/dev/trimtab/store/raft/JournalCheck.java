package dev.trimtab.store.raft;

import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks at the log and the snapshots before Atomix opens them.
 *
 * <p>Atomix takes the first entry that it cannot read for the end of the log, writes over what follows, and deletes segments
 * that no longer fit: one damaged byte would silently cost every transaction after it. So the files are read here first:
 *
 * <ul>
 *   <li>A torn last entry, as a crash leaves it, was never acknowledged. It is zeroed and the log ends before it.
 *   <li>Anything else that does not read stops the start, and no file is changed.
 * </ul>
 */
final class JournalCheck {
    private static final int SNAPSHOT_HEADER_BYTES = 64;
    /** What earlier versions allowed. */
    private static final int EARLIER_ENTRY_BYTES_MAX = 1024 * 1024;

    private final Path folder;
    private final String prefix;
    private final int entryBytesMax;

    JournalCheck(Path folder, String prefix, int entryBytesMax) {
        this.folder = folder;
        this.prefix = prefix;
        this.entryBytesMax = entryBytesMax;
    }

    /**
     * Reads every entry once.
     *
     * @return the size of entries that Atomix has to be opened with; it takes a larger one for the end of the log
     * @throws StartException when the log or a snapshot is damaged
     */
    int run() {
        int readable = Math.max(entryBytesMax, EARLIER_ENTRY_BYTES_MAX);
        int largest = 0;
        try {
            NavigableMap<Long, Path> segments = files("log");
            long next = -1;
            while (!segments.isEmpty()) {
                var entry = segments.pollFirstEntry();
                var segment = new JournalSegment(entry.getKey(), entry.getValue(), readable);
                boolean last = segments.isEmpty();
                if (last && segment.isUnwritten()) {
                    Files.delete(segment.file()); // made just before a crash; nothing was ever in it
                    continue;
                }
                long first = segment.firstIndex();
                if (next < 0) {
                    checkSnapshotReaches(first);
                } else if (first != next) {
                    throw segment.damaged("it begins at entry " + first + " and not at " + next);
                }
                IntSummaryStatistics sizes = segment.readEntries(last);
                next = first + sizes.getCount();
                largest = Math.max(largest, sizes.getMax());
            }
            return largest + JournalSegment.ENTRY_HEADER_BYTES > entryBytesMax ? readable : entryBytesMax;
        } catch (IOException e) {
            throw new StartException("the log in " + folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The index at which each file of the log begins, the oldest first. The log may be open. */
    List<Long> firstIndexes() throws IOException {
        List<Long> indexes = new ArrayList<>();
        for (var file : files("log").entrySet()) {
            try {
                indexes.add(new JournalSegment(file.getKey(), file.getValue(), entryBytesMax).firstIndex());
            } catch (NoSuchFileException | StartException _) {
                // It is just being deleted, or made.
            }
        }
        return indexes;
    }

    /** Its index; 0 without a snapshot. */
    long oldestSnapshot() throws IOException {
        return files("snapshot").keySet().stream().findFirst().orElse(0L);
    }

    private NavigableMap<Long, Path> files(String ending) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(prefix) + "-([0-9]+)\\." + ending);
        NavigableMap<Long, Path> found = new TreeMap<>();
        try (var files = Files.list(folder)) {
            files.forEach(file -> {
                Matcher match = name.matcher(file.getFileName().toString());
                if (match.matches()) {
                    found.put(Long.parseLong(match.group(1)), file);
                }
            });
        }
        return found;
    }

    /** A log that does not begin at entry 1 goes on from a snapshot; Atomix deletes one whose completion mark is missing. */
    private void checkSnapshotReaches(long first) throws IOException {
        if (first == 1) {
            return;
        }
        for (var snapshot : files("snapshot").entrySet()) {
            try (var channel = FileChannel.open(snapshot.getValue(), StandardOpenOption.READ)) {
                ByteBuffer header = JournalSegment.read(channel, 0, SNAPSHOT_HEADER_BYTES);
                if (header.remaining() == SNAPSHOT_HEADER_BYTES
                        && header.getLong(0) == snapshot.getKey()
                        && header.get(20) == 1
                        && snapshot.getKey() >= first - 1) {
                    return;
                }
            }
        }
        throw new StartException("the log in " + folder + " begins at entry " + first
                + " and no complete snapshot reaches up to it: restore a backup");
    }
}
