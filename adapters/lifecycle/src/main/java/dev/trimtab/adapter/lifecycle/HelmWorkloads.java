package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads how the workloads of a deployed revision are.
 *
 * @param secret the one in which Helm keeps the revision
 */
record HelmWorkloads(KubeClient client, ObjectNode secret, HelmRevision revision) {
    /** Notes at the revision, and in {@link #secret}, which images the API server has stored in the place of the manifest's. */
    void acceptImages(Fence fence) throws BackendException {
        Map<String, @Nullable String> labels = new HashMap<>();
        for (Workload workload : revision.workloads()) {
            String rewrite = workload.read(client).map(workload::rewrite).orElse("");
            if (!rewrite.isEmpty()) {
                labels.put(workload.rewriteLabel(), rewrite);
                secret.withObject("/metadata/labels").put(workload.rewriteLabel(), rewrite);
            }
        }
        if (!labels.isEmpty()) {
            fence.check();
            client.label(
                    KubeKind.SECRET,
                    secret.at("/metadata/namespace").asText(),
                    secret.at("/metadata/name").asText(),
                    labels);
        }
    }

    /** Returns the status of the worst workload. Drift comes first, because it is repaired. */
    ReleaseStatus status(String version) throws BackendException {
        List<Judged> all = new ArrayList<>(List.of(new Judged(new ReleaseStatus(Health.READY, version, ""), null)));
        for (Workload workload : revision.workloads()) {
            all.add(judge(workload, version));
        }
        List<Integer> replicas = all.stream()
                .map(one -> one.status().replicas())
                .filter(Objects::nonNull)
                .toList();
        return Collections.max(all, Judged.WORST_LAST)
                .status()
                .withReplicas(replicas.size() == 1 ? replicas.getFirst() : null);
    }

    private record Judged(ReleaseStatus status, @Nullable PodFault fault) {
        static final Comparator<Judged> WORST_LAST = Comparator.comparing(
                        (Judged one) -> one.status().health() == Health.DRIFTED)
                .thenComparing(one -> one.status().health())
                .thenComparing(Judged::fault, Comparator.nullsFirst(PodFault.WORST_LAST));
    }

    private Judged judge(Workload workload, String version) throws BackendException {
        ObjectNode live = workload.read(client).orElse(null);
        ReleaseStatus status = workload.status(live, HelmSecrets.label(secret, workload.rewriteLabel()), version);
        if (live != null && status.health() == Health.READY) {
            return new WorkloadPods(client, workload, live)
                    .hiddenFault(Instant.now())
                    .map(fault -> new Judged(
                            new ReleaseStatus(
                                            fault.cause() == PodFault.Cause.STARTING
                                                    ? Health.PROGRESSING
                                                    : Health.UNHEALTHY,
                                            version,
                                            workload.kind().kind() + " " + workload.name() + ": " + fault.text())
                                    .withReplicas(status.replicas()),
                            fault))
                    .orElse(new Judged(status, null));
        }
        PodFault fault = live == null || status.health() != Health.UNHEALTHY
                ? null
                : new WorkloadPods(client, workload, live).worstFault().orElse(null);
        return new Judged(fault == null ? status : status.withMessage(status.message() + ": " + fault.text()), fault);
    }
}
