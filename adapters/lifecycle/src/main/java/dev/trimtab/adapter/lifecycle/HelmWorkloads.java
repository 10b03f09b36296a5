package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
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

    /** That of the worst workload; drift comes first, because it is repaired. */
    ReleaseStatus status(String version) throws BackendException {
        List<ReleaseStatus> statuses = new ArrayList<>(List.of(new ReleaseStatus(Health.READY, version, "")));
        for (Workload workload : revision.workloads()) {
            statuses.add(workload.status(
                    workload.read(client).orElse(null), HelmSecrets.label(secret, workload.rewriteLabel()), version));
        }
        List<Integer> replicas = statuses.stream()
                .map(ReleaseStatus::replicas)
                .filter(Objects::nonNull)
                .toList();
        return Collections.max(
                        statuses,
                        Comparator.comparing((ReleaseStatus status) -> status.health() == Health.DRIFTED)
                                .thenComparing(ReleaseStatus::health))
                .withReplicas(replicas.size() == 1 ? replicas.getFirst() : null);
    }
}
