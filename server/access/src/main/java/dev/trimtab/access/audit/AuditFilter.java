package dev.trimtab.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A search that each node of a cluster runs on its own files, in the form in which it is sent there.
 *
 * <p>Each node numbers its own events, so a cluster orders them by their time, and pages by microseconds since 1970.
 *
 * @param action as {@link AuditEvent#word} has it; empty for any, as are {@code user}, {@code outcome} and {@code text}
 * @param since as {@link Instant#toString} has it, like {@code until}
 */
public record AuditFilter(
        int limit, String user, String action, String outcome, String text, String since, String until) {
    /** One node's newest events, in no order. */
    public record Found(List<JsonNode> events) {
        public Found {
            events = List.copyOf(events);
        }

        public AuditMerge.Part of(String node) {
            return new AuditMerge.Part(node, true, events);
        }
    }

    /** Parsing a time takes far longer than comparing two. */
    private record Timed(Instant time, JsonNode event) {}

    /** Finds one event more than the page has, which tells whether there is a next one. */
    public static AuditFilter of(AuditQuery query) {
        Instant before = Instant.EPOCH.plus(query.before(), ChronoUnit.MICROS);
        return new AuditFilter(
                query.limit() + 1,
                query.user(),
                query.action().map(AuditEvent::word).orElse(""),
                query.outcome().map(AuditEvent::word).orElse(""),
                query.text(),
                query.since().toString(),
                (before.isBefore(query.until()) ? before : query.until()).toString());
    }

    /** Searches the files of a folder, but for those that can have nothing newer than what was found. */
    public Found search(Path folder) throws IOException {
        return search(folder, (_, _) -> {});
    }

    /** The same, telling {@code gaps} as {@link AuditSearch} does. */
    Found search(Path folder, BiConsumer<Instant, Instant> gaps) throws IOException {
        var search = new AuditSearch(query(), gaps);
        List<Path> files = Files.isDirectory(folder) ? AuditFiles.newestFirst(folder) : List.of();
        var newest = new PriorityQueue<Timed>(Comparator.comparing(Timed::time));
        for (Path file : files) {
            try {
                Instant oldest = newest.size() < limit
                        ? search.query().since()
                        : newest.element().time();
                if (Files.getLastModifiedTime(file).toInstant().plusSeconds(1).isBefore(oldest)) {
                    continue;
                }
                search.forEachMatch(file, files, event -> {
                    newest.add(new Timed(AuditMerge.time(event), event));
                    if (newest.size() > limit) {
                        newest.remove();
                    }
                });
            } catch (NoSuchFileException _) {
                // It has just been deleted for its age.
            }
        }
        return new Found(newest.stream().map(Timed::event).toList());
    }

    private AuditQuery query() {
        return new AuditQuery(
                Long.MAX_VALUE,
                limit,
                user,
                named(AuditEvent.Action.values(), action),
                named(AuditEvent.Outcome.values(), outcome),
                text,
                Instant.parse(since),
                Instant.parse(until));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] known, String word) {
        Optional<E> found = Stream.of(known)
                .filter(one -> AuditEvent.word(one).equals(word))
                .findFirst();
        if (found.isEmpty() && !word.isEmpty()) {
            throw new IllegalArgumentException("this node does not know '" + word + "'");
        }
        return found;
    }
}
