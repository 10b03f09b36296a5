package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.model.TargetId;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Polls each site's Prometheus on a thread of its own, one query at a time. Nobody waits for a site. Thread-safe. */
final class SitePolls {
    private final DialQueries queries;
    private final InstantSource clock;
    private final Map<SitePrometheus, Map<Dial, Reading>> readings = new ConcurrentHashMap<>();
    private final Set<SitePrometheus> running = ConcurrentHashMap.newKeySet();
    private final Set<TargetId> updated = ConcurrentHashMap.newKeySet();

    SitePolls(DialQueries queries, InstantSource clock) {
        this.queries = queries;
        this.clock = clock;
    }

    /** Skips the sites whose last poll still runs, and forgets those that are not named. */
    void start(Map<SitePrometheus, List<Dial>> sites, Bindings bindings) {
        readings.keySet().retainAll(sites.keySet());
        sites.forEach((site, dials) -> {
            Map<Dial, Reading> ofSite = readings.computeIfAbsent(site, _ -> new ConcurrentHashMap<>());
            ofSite.keySet().retainAll(dials);
            dials.forEach(dial -> ofSite.putIfAbsent(dial, Reading.none(clock.instant())));
            if (running.add(site)) {
                Thread.startVirtualThread(() -> poll(site, dials, bindings, ofSite));
            }
        });
    }

    /** After one query without an answer the others are not sent, so that no value outlives the timeout. */
    private void poll(SitePrometheus site, List<Dial> dials, Bindings bindings, Map<Dial, Reading> results) {
        try {
            Reading newest = null;
            for (Dial dial : dials) {
                newest = newest != null && newest.status() == Dials.Status.UNAVAILABLE
                        ? of(dial, site).failed(newest.status(), newest.problem(), clock.instant())
                        : queries.read(of(dial, site), dial, bindings, site, clock.instant());
                results.replace(dial, newest);
            }
        } finally {
            updated.add(site.target());
            running.remove(site);
        }
    }

    Reading of(Dial dial, SitePrometheus site) {
        return readings.getOrDefault(site, Map.of()).getOrDefault(dial, Reading.none(clock.instant()));
    }

    Map<SitePrometheus, Map<Dial, Reading>> all() {
        return Collections.unmodifiableMap(readings);
    }

    /** Whether a poll for the target has ended since the last call. */
    boolean takeUpdate(TargetId target) {
        return updated.remove(target);
    }
}
