package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A Deployment, StatefulSet or DaemonSet as a release's manifest has it.
 *
 * @param images of its containers
 */
record Workload(KubeKind kind, String namespace, String name, List<String> images) {
    static final String REWRITE_LABEL = "trimtab.dev/images-";

    private static final Set<String> KINDS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    /** Returns empty for an object that is no workload. */
    static Optional<Workload> of(JsonNode object, String releaseNamespace) {
        String kind = object.path("kind").asText();
        if (!object.path("apiVersion").asText().equals("apps/v1") || !KINDS.contains(kind)) {
            return Optional.empty();
        }
        return Optional.of(new Workload(
                KubeKind.namespaced("apps/v1", kind),
                object.at("/metadata/namespace").asText(releaseNamespace),
                object.at("/metadata/name").asText(),
                images(object)));
    }

    private static List<String> images(JsonNode object) {
        return object.at("/spec/template/spec/containers")
                .valueStream()
                .map(container -> container.path("image").asText())
                .toList();
    }

    Optional<ObjectNode> read(KubeClient client) throws BackendException {
        return client.get(kind, namespace, name);
    }

    /** The label of Helm's Secret that has the {@link #rewrite} which the API server made at the install. */
    String rewriteLabel() {
        return REWRITE_LABEL
                + Owner.digest(kind.kind() + " " + namespace + " " + name).substring(0, 16);
    }

    /** A digest of the manifest's images and of those in their place, as a webhook for a mirror puts them; empty if they are the same. */
    String rewrite(JsonNode live) {
        return images(live).containsAll(images) ? "" : Owner.digest(images + " " + images(live));
    }

    /**
     * The number of replicas is no drift: an autoscaler may set it.
     *
     * @param live null if it is missing
     * @param accepted the {@link #rewrite} of the install
     */
    ReleaseStatus status(@Nullable ObjectNode live, String accepted, String version) {
        String what = kind.kind() + " " + name;
        if (live == null || !(rewrite(live).isEmpty() || rewrite(live).equals(accepted))) {
            return new ReleaseStatus(
                    Health.DRIFTED,
                    version,
                    "somebody else has " + (live == null ? "deleted " : "changed the images of ") + what);
        }
        return readiness(live, what, version)
                .withReplicas(
                        kind.kind().equals("DaemonSet")
                                ? null
                                : live.at("/spec/replicas").asInt(1));
    }

    /** How many pods it should have. */
    int wanted(JsonNode live) {
        return kind.kind().equals("DaemonSet")
                ? live.at("/status/desiredNumberScheduled").asInt()
                : live.at("/spec/replicas").asInt(1);
    }

    private ReleaseStatus readiness(ObjectNode live, String what, String version) {
        JsonNode status = live.path("status");
        if (status.path("observedGeneration").asLong()
                < live.at("/metadata/generation").asLong()) {
            return new ReleaseStatus(Health.PROGRESSING, version, what + " has not been seen by its controller yet");
        }
        boolean isDaemonSet = kind.kind().equals("DaemonSet");
        int wanted = wanted(live);
        int updated = status.path(isDaemonSet ? "updatedNumberScheduled" : "updatedReplicas")
                .asInt();
        int available = status.path(isDaemonSet ? "numberAvailable" : "availableReplicas")
                .asInt();
        int old = status.path("replicas").asInt() - updated;
        boolean updatesItself = !live.at("/spec/updateStrategy/type").asText().equals("OnDelete");
        // The pods of a StatefulSet below its partition are meant to stay as they are.
        int kept = Math.min(
                wanted, live.at("/spec/updateStrategy/rollingUpdate/partition").asInt());
        if (available >= wanted && (!updatesItself || (updated >= wanted - kept && old <= kept))) {
            return new ReleaseStatus(Health.READY, version, "");
        }
        int ready = Math.max(0, Math.min(updated, available - Math.max(old, 0)));
        return new ReleaseStatus(
                Health.UNHEALTHY,
                version,
                what + " has " + ready + " of " + (wanted - kept) + " pods updated and available"
                        + (kept == 0 ? "" : ", and " + available + " of all " + wanted + " available"));
    }
}
