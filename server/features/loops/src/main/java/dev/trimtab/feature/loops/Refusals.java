package dev.trimtab.feature.loops;

import dev.trimtab.engine.failure.Failure;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The changes of loops that guard rails have refused since the services started. The audit log has them for good. Thread-safe. */
public final class Refusals {
    private static final int KEPT = 20;

    private final InstantSource clock;
    private final Map<String, Deque<Refusal>> newest = new HashMap<>();
    private final Map<String, Map<String, Long>> counts = new HashMap<>();

    public record Refusal(Instant time, Failure.GuardRail failure) {}

    Refusals(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void add(Failure.GuardRail failure) {
        counts.computeIfAbsent(failure.loop(), _ -> new HashMap<>()).merge(failure.reason(), 1L, Long::sum);
        Deque<Refusal> ofLoop = newest.computeIfAbsent(failure.loop(), _ -> new ArrayDeque<>());
        ofLoop.removeIf(earlier -> earlier.failure().equals(failure));
        ofLoop.addFirst(new Refusal(clock.instant(), failure));
        if (ofLoop.size() > KEPT) {
            ofLoop.removeLast();
        }
    }

    /** The newest first; of equal ones only the last. */
    synchronized List<Refusal> of(String loop) {
        return List.copyOf(newest.getOrDefault(loop, new ArrayDeque<>()));
    }

    /** How many there were, by reason. */
    public synchronized Map<String, Long> counts(String loop) {
        return Map.copyOf(counts.getOrDefault(loop, Map.of()));
    }

    synchronized void keepOnly(Set<String> loops) {
        newest.keySet().retainAll(loops);
        counts.keySet().retainAll(loops);
    }
}
