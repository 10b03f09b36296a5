package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The objects that a system refused lately. The same body is not sent again before a pause is over. Not thread-safe. */
final class Refusals {
    private final Duration pause;
    private final Clock clock;
    private final Map<ObjectKey, Refusal> refusals = new HashMap<>();

    private record Refusal(JsonNode body, String reason, Instant until) {}

    Refusals(Duration pause, Clock clock) {
        this.pause = pause;
        this.clock = clock;
    }

    void add(WantedObject object, BackendRefusedException refusal) {
        refusals.put(
                object.key(),
                new Refusal(object.body(), refusal.reason(), clock.instant().plus(pause)));
    }

    /** Those of these objects that may be sent. The reasons of the others are added to {@code reasons}. */
    List<WantedObject> due(List<WantedObject> objects, Collection<String> reasons) {
        refusals.values().removeIf(refusal -> !refusal.until.isAfter(clock.instant()));
        List<WantedObject> due = new ArrayList<>();
        for (WantedObject object : objects) {
            Refusal refusal = refusals.get(object.key());
            if (refusal != null && refusal.body.equals(object.body())) {
                reasons.add(refusal.reason);
            } else {
                due.add(object);
            }
        }
        return due;
    }
}
