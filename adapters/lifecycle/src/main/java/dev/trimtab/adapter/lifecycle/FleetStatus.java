package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the status of one release from Fleet's objects. */
final class FleetStatus {
    private static final String LABEL = "fleet.cattle.io/";

    private FleetStatus() {}

    /**
     * A HelmOp has no {@code observedGeneration}, so its BundleDeployment shows whether Fleet has seen the wanted version.
     *
     * @param deployments the cluster's BundleDeployments
     * @param lastRunning the version that was seen running before
     */
    static ReleaseStatus ofHelmOp(
            ReleaseSpec release, JsonNode helmOp, List<ObjectNode> deployments, String lastRunning) {
        List<ObjectNode> own = labelled(deployments, "bundle-name", helmOp);
        if (own.isEmpty()) {
            return waiting(helmOp, release, "");
        }
        JsonNode deployment = own.getFirst();
        JsonNode helm = deployment.at("/spec/options/helm");
        String running = isApplied(deployment) ? helm.path("version").asText() : lastRunning;
        // Fleet may keep the values in a Secret of its own.
        boolean hasValues = deployment.at("/spec/valuesHash").isTextual()
                || Values.areSame(helm.path("values"), helmOp.at("/spec/helm/values"));
        return helm.path("version").asText().equals(release.version()) && hasValues
                ? of(deployment, running)
                : waiting(helmOp, release, running);
    }

    /** As {@link #ofHelmOp}; a GitRepo may have several BundleDeployments. */
    static ReleaseStatus ofGitRepo(
            ReleaseSpec release, JsonNode gitRepo, List<ObjectNode> deployments, String lastRunning) {
        List<ObjectNode> own = labelled(deployments, "repo-name", gitRepo);
        String commit = gitRepo.at("/status/commit").asText();
        boolean isCurrent = gitRepo.at("/status/observedGeneration").asLong(-1)
                        == gitRepo.at("/metadata/generation").asLong()
                && !gitRepo.at("/status/gitJobStatus").asText().equals("InProgress")
                && failure(gitRepo, "Stalled", "True").isEmpty()
                && own.stream()
                        .allMatch(deployment -> label(deployment, "commit").equals(commit));
        return own.stream()
                .filter(_ -> isCurrent)
                .map(deployment -> of(deployment, isApplied(deployment) ? release.version() : lastRunning))
                .max(Comparator.comparing(ReleaseStatus::health))
                .orElseGet(() -> waiting(gitRepo, release, lastRunning));
    }

    private static ReleaseStatus waiting(JsonNode source, ReleaseSpec release, String running) {
        return failure(source, "Accepted", "False")
                .or(() -> failure(source, "Stalled", "True"))
                .map(words -> new ReleaseStatus(Health.FAILED, running, words))
                .orElse(new ReleaseStatus(
                        Health.PROGRESSING,
                        running,
                        "Fleet has not sent " + release.version() + " to the cluster yet"));
    }

    /** Fleet's own order of states. */
    private static ReleaseStatus of(JsonNode deployment, String running) {
        JsonNode status = deployment.path("status");
        if (!isApplied(deployment)) {
            return failure(deployment, "Deployed", "False")
                    .map(words -> new ReleaseStatus(Health.FAILED, running, "ErrApplied: " + words))
                    .orElse(new ReleaseStatus(Health.PROGRESSING, running, "WaitApplied"));
        }
        if (!status.path("ready").asBoolean()) {
            return new ReleaseStatus(Health.UNHEALTHY, running, "NotReady" + resources(status.path("nonReadyStatus")));
        }
        if (!deployment.at("/spec/deploymentID").equals(deployment.at("/spec/stagedDeploymentID"))) {
            return new ReleaseStatus(Health.PROGRESSING, running, "OutOfSync");
        }
        return status.path("nonModified").asBoolean()
                ? new ReleaseStatus(Health.READY, running, "")
                : new ReleaseStatus(Health.DRIFTED, running, "Modified" + resources(status.path("modifiedStatus")));
    }

    private static boolean isApplied(JsonNode deployment) {
        JsonNode applied = deployment.at("/status/appliedDeploymentID");
        return applied.isTextual() && applied.equals(deployment.at("/spec/deploymentID"));
    }

    /** Without the patches of modified resources: they may hold secrets. */
    private static String resources(JsonNode resources) {
        return resources
                .valueStream()
                .map(resource -> "; " + resource.path("kind").asText() + " "
                        + resource.path("name").asText()
                        + resource.at("/summary/message")
                                .valueStream()
                                .map(words -> ": " + words.asText())
                                .collect(Collectors.joining()))
                .collect(Collectors.joining())
                .replaceFirst("^;", ":");
    }

    private static Optional<String> failure(JsonNode object, String type, String status) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals(status))
                .map(condition -> condition.path("message").asText(type))
                .findFirst();
    }

    private static List<ObjectNode> labelled(List<ObjectNode> deployments, String label, JsonNode source) {
        String name = source.at("/metadata/name").asText();
        return deployments.stream()
                .filter(deployment -> label(deployment, label).equals(name))
                .toList();
    }

    static String label(JsonNode object, String name) {
        return object.at("/metadata/labels").path(LABEL + name).asText();
    }
}
