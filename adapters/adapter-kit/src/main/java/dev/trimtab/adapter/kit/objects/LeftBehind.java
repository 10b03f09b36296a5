package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the list of the foreign objects with a target's mark at one system. That reads much, so it is seldom done. Thread-safe. */
final class LeftBehind {
    private static final Logger log = LoggerFactory.getLogger(LeftBehind.class);
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    private final URI system;
    private final SharedClient client;
    private final SystemsHealth health;
    private final InstantSource clock;
    private final Map<TargetId, Listing> listings = new ConcurrentHashMap<>();

    /** @param isEmpty false also while the answer is awaited */
    private record Listing(Instant time, boolean isEmpty) {}

    LeftBehind(URI system, SharedClient client, SystemsHealth health, InstantSource clock) {
        this.system = system;
        this.client = client;
        this.health = health;
        this.clock = clock;
    }

    /** A change may have adopted an object of the list. */
    void changed(TargetId target) {
        listings.computeIfPresent(target, (_, listing) -> listing.isEmpty ? listing : null);
    }

    /** The ledger has let go of objects that may keep their marks. */
    void expire(TargetId target) {
        listings.remove(target);
    }

    /** Asks the system, if it is time. After a failure the list stays as it is. */
    void refresh(TargetId target) {
        Listing last = listings.get(target);
        if (last != null && clock.instant().isBefore(last.time.plus(INTERVAL))) {
            return;
        }
        var asking = new Listing(clock.instant(), false);
        listings.put(target, asking);
        try {
            Collection<String> objects = client.leftBehind(target, system);
            if (listings.replace(target, asking, new Listing(asking.time, objects.isEmpty())) || objects.isEmpty()) {
                health.leftBehind(target, system, objects);
            }
        } catch (BackendRefusedException e) {
            log.atInfo().addKeyValue("reason", e.reason()).log("objects left behind not listed");
        } catch (BackendException e) {
            listings.remove(target);
        }
    }
}
