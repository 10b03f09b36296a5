package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Set;

/** Reads the status of one release from its HelmRelease. */
final class FluxStatus {
    private static final Set<String> SOURCE_FAILURES = Set.of("ArtifactFailed", "SourceNotReady");

    private FluxStatus() {}

    /** @param held a missing node if the cluster has no such HelmRelease */
    static ReleaseStatus of(ReleaseSpec release, JsonNode wanted, JsonNode held) {
        JsonNode status = held.path("status");
        String running = status.path("history")
                .valueStream()
                .filter(revision -> revision.path("status").asText().equals("deployed"))
                .map(revision -> revision.path("chartVersion").asText())
                .map(version -> isWanted(version, release) ? release.version() : withoutBuild(version))
                .findFirst()
                .orElse("");
        boolean hasSpec = OwnedObjects.contains(held.path("spec"), wanted.path("spec"))
                && Values.areSame(held.at("/spec/values"), wanted.at("/spec/values"));
        if (!hasSpec
                || status.path("observedGeneration").asLong(-1)
                        != held.at("/metadata/generation").asLong()) {
            return new ReleaseStatus(Health.PROGRESSING, running, "Flux has not applied the commit yet");
        }
        JsonNode ready = condition(status, "Ready");
        String words =
                ready.path("reason").asText() + ": " + ready.path("message").asText();
        if (ready.path("status").asText().equals("True") && running.equals(release.version())) {
            JsonNode drifted = condition(status, "Drifted");
            return drifted.path("status").asText().equals("True")
                    ? new ReleaseStatus(
                            Health.DRIFTED, running, drifted.path("message").asText())
                    : new ReleaseStatus(Health.READY, running, "");
        }
        String reason = ready.path("reason").asText();
        boolean isOfWanted = SOURCE_FAILURES.contains(reason)
                || isWanted(status.path("lastAttemptedRevision").asText(), release);
        if (ready.path("status").asText().equals("False") && isOfWanted && !reason.equals("DependencyNotReady")) {
            return new ReleaseStatus(Health.FAILED, running, words);
        }
        return new ReleaseStatus(
                Health.PROGRESSING, running, isOfWanted ? words : "Flux has not fetched " + release.version() + " yet");
    }

    /** Flux appends the digest of an OCI chart as build metadata. */
    private static boolean isWanted(String version, ReleaseSpec release) {
        return withoutBuild(version).equals(withoutBuild(release.version()));
    }

    private static String withoutBuild(String version) {
        return version.replaceFirst("^v", "").replaceFirst("\\+.*", "");
    }

    private static JsonNode condition(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
