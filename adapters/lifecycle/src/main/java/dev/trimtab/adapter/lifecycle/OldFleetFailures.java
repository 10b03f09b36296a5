package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the failures of one cluster's releases from those of their former specs. Fleet's conditions name no generation, so an old failure
 * counts for a new spec only after Fleet has had the time to replace it.
 */
final class OldFleetFailures {
    private static final Duration REACTION = Duration.ofMinutes(1);

    /** Annotations: the ids of the failures that Fleet showed when a spec was written, and when that was. */
    private static final String OLD_FAILURES = "trimtab.dev/old-failures";

    private static final String CHANGED = "trimtab.dev/changed";

    /** By release with an old failure: the agent's first known check-in after the change. */
    private final Map<String, Instant> checkIns = new HashMap<>();

    /** Writes a spec, and notes beside it the failures that Fleet shows now. */
    static OwnedObjects.Held put(OwnedObjects kind, ObjectNode wanted, List<ObjectNode> deployments)
            throws BackendException {
        List<String> ids = kind.find(wanted.at("/metadata/name").asText()).stream()
                .flatMap(source -> FleetStatus.failures(source, deployments).stream())
                .map(FleetStatus.Failure::id)
                .toList();
        return kind.put(
                wanted,
                ids.isEmpty()
                        ? Map.of()
                        : Map.of(
                                OLD_FAILURES,
                                String.join(" ", ids),
                                CHANGED,
                                Instant.now().toString()));
    }

    /** @param seen the agent's last check-in */
    ReleaseStatus status(ReleaseSpec release, JsonNode source, List<ObjectNode> deployments, Instant seen) {
        ReleaseStatus status = FleetStatus.of(release, source, deployments);
        JsonNode annotations = source.at("/metadata/annotations");
        Instant changed = FleetStatus.time(annotations.path(CHANGED));
        if (changed == null || status.health() != Health.FAILED) {
            return status;
        }
        Instant checkIn = checkIns.merge(release.id(), seen, (first, last) -> first.isAfter(changed) ? first : last);
        Instant agentKnows = checkIn.isAfter(changed) ? checkIn : Instant.MAX;
        List<String> ids = List.of(annotations.path(OLD_FAILURES).asText().split(" ", -1));
        boolean isOld = FleetStatus.failures(source, deployments).stream()
                .filter(failure -> failure.words().equals(status.message()) && ids.contains(failure.id()))
                .map(failure -> failure.isFromAgent() ? agentKnows : changed)
                .anyMatch(Instant.now().minus(REACTION)::isBefore);
        return isOld
                ? new ReleaseStatus(Health.PROGRESSING, "", "Fleet still shows the failure from before the change")
                : status;
    }

    /** Forgets all other releases. */
    void retain(List<ReleaseSpec> releases) {
        checkIns.keySet().removeIf(id -> releases.stream().noneMatch(release -> release.is(id)));
    }
}
