package dev.trimtab.adapter.kit.entries;

import com.google.common.collect.Comparators;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Notices that something undoes the repairs of one target's objects at once, and makes the pauses between them longer. Thread-safe. */
final class Repairs {
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final InstantSource clock;
    /** A repair has lasted if this much time has passed without the need for another. */
    private final Duration lasting;

    private final Map<ObjectKey, Row> rows = new ConcurrentHashMap<>();

    /** @param pause from the last repair to the next; zero after a single repair */
    private record Row(Instant last, Duration pause) {}

    Repairs(InstantSource clock, Duration interval) {
        this.clock = clock;
        this.lasting = interval.multipliedBy(2).plusSeconds(5);
    }

    /**
     * An object has been written again.
     *
     * @param begun when that write was sent
     * @param isShown whether the system has shown the result
     */
    void note(ObjectKey key, Instant begun, boolean isShown) {
        Row before = rows.get(key);
        boolean follows = before != null
                && begun.isBefore(before.last().plus(before.pause()).plus(lasting));
        Duration pause = before != null && follows && before.pause().isPositive()
                ? Comparators.min(before.pause().multipliedBy(2), LONGEST_PAUSE)
                : follows || !isShown ? FIRST_PAUSE : Duration.ZERO;
        rows.put(key, new Row(clock.instant(), pause));
    }

    boolean isPaused(ObjectKey key) {
        Row row = rows.get(key);
        return row != null && clock.instant().isBefore(row.last().plus(row.pause()));
    }

    /** Returns the objects whose repairs have been undone, and forgets those whose last repair has lasted. */
    List<ObjectKey> contested() {
        rows.values()
                .removeIf(row ->
                        clock.instant().isAfter(row.last().plus(row.pause()).plus(lasting)));
        return rows.entrySet().stream()
                .filter(row -> row.getValue().pause().isPositive())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether an object that is in order now may yet be undone like the last time. */
    boolean isRecent(ObjectKey key) {
        Row row = rows.get(key);
        return row != null && clock.instant().isBefore(row.last().plus(lasting));
    }

    void forget(ObjectKey key) {
        rows.remove(key);
    }

    void clear() {
        rows.clear();
    }
}
