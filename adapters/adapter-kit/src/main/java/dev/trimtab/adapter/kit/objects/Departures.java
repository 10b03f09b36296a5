package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The adopted objects that left a ledger lately. The effects of a change may be asked for after it is applied, and must be the same then.
 * In memory only. Not thread-safe.
 */
final class Departures {
    private static final Duration KEPT = Duration.ofHours(1);

    private final InstantSource clock;
    private final SequencedMap<Place, Departure> departures = new LinkedHashMap<>();

    private record Place(ObjectKey key, Path origin) {}

    private record Departure(Ownership ownership, Instant time) {}

    Departures(InstantSource clock) {
        this.clock = clock;
    }

    void add(ObjectKey key, LedgerEntry entry) {
        if (entry.adoption() != null) {
            departures.putLast(new Place(key, entry.origin()), new Departure(entry.ownership(), clock.instant()));
        }
    }

    void remove(WantedObject object) {
        departures.remove(new Place(object.key(), object.origin()));
    }

    Optional<Ownership> of(WantedObject object) {
        return Optional.ofNullable(departures.get(new Place(object.key(), object.origin())))
                .map(Departure::ownership);
    }

    void dropOld() {
        Instant oldest = clock.instant().minus(KEPT);
        while (!departures.isEmpty() && departures.firstEntry().getValue().time.isBefore(oldest)) {
            departures.pollFirstEntry();
        }
    }
}
