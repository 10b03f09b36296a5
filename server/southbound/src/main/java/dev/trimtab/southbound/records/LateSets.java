package dev.trimtab.southbound.records;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendChange;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The Sets that got no answer. The backend may still apply one, also after a later Set. So once its deadline has passed a second time,
 * and the backend shows a part of it, everything in which it differs from the configuration is sent again. Thread-safe.
 */
public final class LateSets {
    private static final int COUNT_MAX = 100;
    /** How long drift checks search for nodes that such a Set has added. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final InstantSource clock;
    private final Duration grace;
    private final NavigableMap<Revision, Late> sets = new TreeMap<>();

    /** One of the Sets, with the configuration that it leads to and the nodes that it deletes or replaces. */
    public record Request(TargetSnapshot sent, List<Path> deletes) {}

    private record Late(TargetSnapshot sent, List<Path> deletes, Instant due, boolean isRepaired) {}

    /** @param grace how long a Set may still arrive after it has failed */
    public LateSets(InstantSource clock, Duration grace) {
        this.clock = clock;
        this.grace = grace;
    }

    public synchronized void add(TargetSnapshot sent, BackendChange change) {
        List<Path> deletes = Stream.concat(
                        Stream.ofNullable(sets.get(sent.revision())).flatMap(earlier -> earlier.deletes().stream()),
                        change.removals())
                .distinct()
                .toList();
        sets.put(sent.revision(), new Late(sent, deletes, clock.instant().plus(grace), false));
        if (sets.size() > COUNT_MAX) {
            sets.pollFirstEntry();
        }
    }

    /** The configurations of which the backend may have got something. */
    public synchronized List<TargetSnapshot> remembered() {
        Instant oldest = clock.instant().minus(REMEMBERED);
        sets.values().removeIf(late -> late.isRepaired() && late.due().isBefore(oldest));
        return sets.values().stream().map(Late::sent).toList();
    }

    synchronized List<Request> requests() {
        return sets.values().stream()
                .map(late -> new Request(late.sent(), late.deletes()))
                .toList();
    }

    /** The Sets that are due for repair. */
    public synchronized List<TargetSnapshot> due(Instant now) {
        return open().filter(late -> !late.due().isAfter(now)).map(Late::sent).toList();
    }

    /** The backend has confirmed a change that repairs all that were due at {@code planned}. */
    public synchronized void repaired(Instant planned) {
        sets.replaceAll((_, late) ->
                late.due().isAfter(planned) ? late : new Late(late.sent(), late.deletes(), late.due(), true));
    }

    /** Takes nodes out that the server has given up, so that no repair deletes them. */
    public synchronized void alter(UnaryOperator<TargetSnapshot> change) {
        sets.replaceAll(
                (_, late) -> new Late(change.apply(late.sent()), late.deletes(), late.due(), late.isRepaired()));
    }

    /** Whether a late Set may still overwrite something of this revision. */
    public synchronized boolean threaten(Revision confirmed) {
        return open().anyMatch(late -> !late.sent().revision().equals(confirmed));
    }

    /** Returns when the next late Set after {@code now} is due. */
    public synchronized Optional<Instant> nextDue(Instant now) {
        return open().map(Late::due).filter(now::isBefore).min(Comparator.naturalOrder());
    }

    private Stream<Late> open() {
        return sets.values().stream().filter(late -> !late.isRepaired());
    }
}
