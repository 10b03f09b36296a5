package dev.trimtab.access.audit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows which transactions have an event. Events are not quite in the order of their transactions, so the newest one does not say that.
 *
 * <p>The file {@value #MARK} saves a start from reading the whole audit log. It has two numbers: the transaction up to which all have an event,
 * and the event from which on those of later transactions are found. Not thread-safe.
 */
final class Coverage {
    private static final String MARK = "complete";
    private static final Pattern SAVED = Pattern.compile("(\\d{1,18}) (\\d{1,18})\n");
    static final Pattern TRANSACTION =
            Pattern.compile("^\\{\"number\":(\\d{1,18}),.*,\"transaction\":(\\d{1,18}),", Pattern.DOTALL);

    private final Path mark;

    /** The transactions after {@link #complete} that have an event, with its number. */
    private final NavigableMap<Long, Long> ahead = new TreeMap<>();

    private long complete;
    private long saved = -1;

    private Coverage(Path folder) {
        this.mark = folder.resolve(MARK);
    }

    /**
     * Reads what the files cover. Without the mark, transactions before the oldest one with an event are left to {@link LostEvents}.
     *
     * @param last the newest transaction of the store
     */
    static Coverage read(Path folder, List<Path> newestFirst, long last) throws IOException {
        var coverage = new Coverage(folder);
        Matcher saved = SAVED.matcher(
                Files.exists(coverage.mark) ? Files.readString(coverage.mark, StandardCharsets.ISO_8859_1) : "");
        boolean hasMark = saved.matches();
        long from = hasMark ? Long.parseLong(saved.group(2)) : 0;
        List<Path> files = new ArrayList<>();
        for (Path file : newestFirst) {
            files.addFirst(file);
            if (AuditFiles.first(file) <= from) {
                break;
            }
        }
        coverage.complete = Math.min(last, hasMark ? Long.parseLong(saved.group(1)) : oldest(files) - 1);
        for (Path file : files) {
            try (Stream<String> lines = AuditFiles.lines(file)) {
                lines.map(TRANSACTION::matcher).filter(Matcher::find).forEach(line -> {
                    long transaction = Long.parseLong(line.group(2));
                    if (transaction <= last) {
                        coverage.add(transaction, Long.parseLong(line.group(1)));
                    }
                });
            }
        }
        return coverage;
    }

    private static long oldest(List<Path> oldestFirst) throws IOException {
        for (Path file : oldestFirst) {
            try (Stream<String> lines = AuditFiles.lines(file)) {
                OptionalLong oldest = lines.map(TRANSACTION::matcher)
                        .filter(Matcher::find)
                        .mapToLong(line -> Long.parseLong(line.group(2)))
                        .min();
                if (oldest.isPresent()) {
                    return oldest.getAsLong();
                }
            }
        }
        return Long.MAX_VALUE;
    }

    /** Notes that a transaction has an event. */
    void add(long transaction, long event) {
        if (transaction > complete) {
            ahead.putIfAbsent(transaction, event);
            skipTo(complete + 1);
        }
    }

    /** Leaves the transactions before {@code first} as they are. */
    void skipTo(long first) {
        complete = Math.max(complete, first - 1);
        while (!ahead.isEmpty() && ahead.firstKey() <= complete + 1) {
            complete = Math.max(complete, ahead.pollFirstEntry().getKey());
        }
    }

    /** The first transaction without an event; it may not be committed yet. */
    long firstMissing() {
        return complete + 1;
    }

    /** Writes the mark, after the events that it speaks of are on the disk. */
    void save(AuditFiles files) throws IOException {
        if (complete == saved) {
            return;
        }
        files.force();
        long from = ahead.values().stream().mapToLong(Long::longValue).min().orElse(files.next());
        Path next = Files.writeString(mark.resolveSibling(MARK + ".new"), complete + " " + from + "\n");
        Files.move(next, mark, StandardCopyOption.ATOMIC_MOVE);
        saved = complete;
    }
}
