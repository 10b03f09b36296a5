package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A Deployment, StatefulSet or DaemonSet as a release's manifest has it.
 *
 * @param images of its containers
 */
record Workload(KubeKind kind, String namespace, String name, List<String> images) {
    private static final Set<String> KINDS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    /** Empty for an object of another kind. */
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

    /** Reads it from the cluster. The number of replicas is no drift: an autoscaler may set it. */
    ReleaseStatus status(KubeClient client, String version) throws BackendException {
        String what = kind.kind() + " " + name;
        ObjectNode live = client.get(kind, namespace, name).orElse(null);
        if (live == null || !images(live).containsAll(images)) {
            return new ReleaseStatus(
                    Health.DRIFTED,
                    version,
                    "somebody else has " + (live == null ? "deleted " : "changed the images of ") + what);
        }
        return status(live, what, version)
                .withReplicas(
                        kind.kind().equals("DaemonSet")
                                ? null
                                : live.at("/spec/replicas").asInt(1));
    }

    private ReleaseStatus status(ObjectNode live, String what, String version) {
        JsonNode status = live.path("status");
        if (status.path("observedGeneration").asLong()
                < live.at("/metadata/generation").asLong()) {
            return new ReleaseStatus(Health.PROGRESSING, version, what + " has not been seen by its controller yet");
        }
        boolean isDaemonSet = kind.kind().equals("DaemonSet");
        int wanted = isDaemonSet
                ? status.path("desiredNumberScheduled").asInt()
                : live.at("/spec/replicas").asInt(1);
        int updated = status.path(isDaemonSet ? "updatedNumberScheduled" : "updatedReplicas")
                .asInt();
        int available = status.path(isDaemonSet ? "numberAvailable" : "availableReplicas")
                .asInt();
        int old = status.path("replicas").asInt() - updated;
        boolean updatesItself = !live.at("/spec/updateStrategy/type").asText().equals("OnDelete");
        if (available >= wanted && (!updatesItself || (updated >= wanted && old <= 0))) {
            return new ReleaseStatus(Health.READY, version, "");
        }
        int ready = Math.max(0, Math.min(updated, available - Math.max(old, 0)));
        return new ReleaseStatus(
                Health.UNHEALTHY, version, what + " has " + ready + " of " + wanted + " pods updated and available");
    }
}
