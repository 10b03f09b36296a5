package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.lifecycle.PodFault.Cause;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads why a workload is not healthy, or only seems so.
 *
 * @param live the workload as the cluster has it
 */
record WorkloadPods(KubeClient client, Workload workload, JsonNode live) {
    private static final KubeKind POD = KubeKind.namespaced("v1", "Pod");
    private static final Comparator<JsonNode> NEWEST_LAST =
            Comparator.comparing(event -> event.path("lastTimestamp").asText());
    /** Each pod's events take one request. */
    private static final int PODS_WITH_EVENTS_MAX = 3;

    /** A login that may not read pods still gets the workload's health. */
    Optional<PodFault> worstFault() throws BackendException {
        try {
            List<ObjectNode> pods = pods();
            return Stream.concat(
                            Stream.concat(notCreated(pods.size()).stream(), notPrepared(pods).stream()),
                            pods.stream()
                                    .flatMap(pod -> PodFault.of(pod).map(fault -> withRemedy(fault, pod)).stream()))
                    .max(PodFault.WORST_LAST);
        } catch (BackendRefusedException e) {
            return Optional.of(new PodFault(Cause.UNREADABLE, "the reason cannot be read: " + e.reason()));
        }
    }

    /** Finds a fault in pods that Kubernetes calls ready. The pods are read only if a container has no readiness probe. */
    Optional<PodFault> hiddenFault(Instant now) throws BackendException {
        if (live.at("/spec/template/spec/containers").valueStream().allMatch(one -> one.has("readinessProbe"))) {
            return Optional.empty();
        }
        try {
            return pods().stream()
                    .flatMap(pod -> PodFault.ofUnprobed(pod, now).stream())
                    .max(PodFault.WORST_LAST);
        } catch (BackendRefusedException _) {
            return Optional.empty();
        }
    }

    private List<ObjectNode> pods() throws BackendException {
        String selector = live.at("/spec/selector/matchLabels")
                .propertyStream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(","));
        return client.list(POD, workload.namespace(), selector).stream()
                .filter(this::owns)
                .toList();
    }

    /** Charts often give the pods of several workloads the same labels. A Deployment's ReplicaSets have its name and a hash. */
    private boolean owns(JsonNode pod) {
        String owner = is("Deployment")
                ? workload.name() + "-"
                        + pod.at("/metadata/labels/pod-template-hash").asText()
                : workload.name();
        return pod.at("/metadata/ownerReferences").findValuesAsText("name").contains(owner);
    }

    /** A quota or an admission policy refuses pods. A Deployment says so in a condition, and the other kinds only in events. */
    private Optional<PodFault> notCreated(int pods) throws BackendException {
        Optional<? extends JsonNode> refusal = PodFault.condition(live, "ReplicaFailure", "True");
        if (!is("Deployment") && pods < workload.wanted(live)) {
            refusal = client.events(live, "FailedCreate").stream().max(NEWEST_LAST);
        }
        return refusal.map(one -> new PodFault(
                Cause.NOT_CREATED,
                "a pod cannot be created: " + one.path("message").asText().replaceFirst("^.*? is forbidden: ", "")));
    }

    /** Only events report a volume or a network that is missing. They are outdated once the pod has its sandbox. */
    private Optional<PodFault> notPrepared(List<ObjectNode> pods) throws BackendException {
        List<ObjectNode> waiting = pods.stream()
                .filter(pod -> PodFault.of(pod)
                                .filter(fault -> fault.cause() == Cause.STARTING)
                                .isPresent()
                        && PodFault.condition(pod, "PodReadyToStartContainers", "True")
                                .isEmpty())
                .limit(PODS_WITH_EVENTS_MAX)
                .toList();
        try {
            for (ObjectNode pod : waiting) {
                Optional<ObjectNode> warning =
                        client.events(pod, "FailedAttachVolume", "FailedMount", "FailedCreatePodSandBox").stream()
                                .max(NEWEST_LAST);
                if (warning.isPresent()) {
                    return Optional.of(withRemedy(PodFault.ofWarning(pod, warning.get()), pod));
                }
            }
        } catch (BackendRefusedException _) {
            // A login that may not list events still gets the faults in the pods' status.
        }
        return Optional.empty();
    }

    /** An ordered StatefulSet waits for a pod to be ready before it replaces it, even if the pod's template has been rolled back. */
    private PodFault withRemedy(PodFault fault, JsonNode pod) {
        boolean isStuck = is("StatefulSet")
                && !live.at("/spec/podManagementPolicy").asText().equals("Parallel")
                && !pod.at("/metadata/labels/controller-revision-hash").equals(live.at("/status/updateRevision"))
                && pod.at("/metadata/labels")
                                .path("apps.kubernetes.io/pod-index")
                                .asInt()
                        >= live.at("/spec/updateStrategy/rollingUpdate/partition")
                                .asInt();
        return isStuck
                ? new PodFault(
                        fault.cause(),
                        "%s. Kubernetes does not replace this outdated pod while it is not ready; run: kubectl -n %s delete pod %s"
                                .formatted(
                                        fault.text(),
                                        workload.namespace(),
                                        pod.at("/metadata/name").asText()))
                : fault;
    }

    private boolean is(String kind) {
        return workload.kind().kind().equals(kind);
    }
}
