package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the status of one release from Fleet's objects. */
final class FleetStatus {
    private static final String LABEL = "fleet.cattle.io/";

    /** Counts the changes of the Secrets that Fleet copies to the cluster. */
    private static final String COPIES = "downstreamResourcesGeneration";

    private static final Pattern OLD_COPY = Pattern.compile("key values\\S* is missing from secret ");

    /** In the words of Helm 4 and of Helm 3. */
    private static final Pattern ONLY_GLOBAL = Pattern.compile("following chart\\(s\\):\\s+\\S+:\\s+- "
            + "(at '': additional properties 'global'|\\(root\\): Additional property global is) not allowed\\s*$");

    /** @param id is made of the condition's time, which changes with its words. A digest of those could betray a secret. */
    record Failure(String words, String id, boolean isFromAgent) {}

    private FleetStatus() {}

    /**
     * A BundleDeployment counts only if Fleet has made it of the present spec. The running version is empty unless that spec is installed.
     *
     * @param source a HelmOp or a GitRepo; the second may have several BundleDeployments
     * @param deployments the cluster's BundleDeployments
     */
    static ReleaseStatus of(ReleaseSpec release, JsonNode source, List<ObjectNode> deployments) {
        List<ObjectNode> own = own(source, deployments);
        JsonNode spec = source.at(release.chart().isGit() ? "/metadata/labels" : "/spec/labels")
                .path(FleetObjects.SPEC);
        boolean isCurrent = own.stream()
                .allMatch(deployment -> deployment
                        .at("/metadata/labels")
                        .path(FleetObjects.SPEC)
                        .equals(spec));
        return own.stream()
                .filter(_ -> isCurrent)
                .map(deployment -> of(deployment, release.version()))
                .max(Comparator.comparing(ReleaseStatus::health))
                .orElseGet(() -> waiting(source, release));
    }

    /** All failures that Fleet shows for a release at present. */
    static List<Failure> failures(JsonNode source, List<ObjectNode> deployments) {
        return Stream.concat(
                        refusal(source).stream(),
                        own(source, deployments).stream().flatMap(deployment -> error(deployment).stream()))
                .toList();
    }

    /** Whether the chart's schema refuses the value {@code global}, and nothing else. */
    static boolean refusesOnlyGlobal(JsonNode source, List<ObjectNode> deployments) {
        return failures(source, deployments).stream().map(Failure::words).anyMatch(ONLY_GLOBAL.asPredicate());
    }

    /** Whether the agent reports Helm's revision 1. A release that it has taken over has a later one. */
    static boolean isFirstRevision(JsonNode source, List<ObjectNode> deployments) {
        List<ObjectNode> own = own(source, deployments);
        return !own.isEmpty()
                && own.stream()
                        .allMatch(one -> one.at("/status/release").asText().endsWith(":1"));
    }

    /** Whether Fleet refuses the spec, and has sent no earlier one to the cluster. */
    static boolean isNeverAccepted(JsonNode source, List<ObjectNode> deployments) {
        return refusal(source).isPresent() && own(source, deployments).isEmpty();
    }

    private static List<ObjectNode> own(JsonNode source, List<ObjectNode> deployments) {
        return labelled(deployments, !source.path("spec").has("helm") ? "repo-name" : "bundle-name", source);
    }

    private static ReleaseStatus waiting(JsonNode source, ReleaseSpec release) {
        return refusal(source)
                .map(failure -> new ReleaseStatus(Health.FAILED, "", failure.words()))
                .orElse(new ReleaseStatus(
                        Health.PROGRESSING, "", "Fleet has not sent " + release.version() + " to the cluster yet"));
    }

    private static Optional<Failure> refusal(JsonNode source) {
        return failure(source, "Accepted", "False").or(() -> failure(source, "Stalled", "True"));
    }

    /** After an error that trying again does not mend, the agent marks the deployment as applied, and says why in {@code Installed}. */
    private static Optional<Failure> error(JsonNode deployment) {
        return failure(deployment, isApplied(deployment) ? "Installed" : "Deployed", "False")
                .map(failure -> new Failure(
                        "ErrApplied: " + failure.words(),
                        failure.id() + "/"
                                + deployment.at("/status/appliedDeploymentID").asText(),
                        true));
    }

    /** Fleet's own order of states. */
    private static ReleaseStatus of(JsonNode deployment, String running) {
        JsonNode status = deployment.path("status");
        Optional<String> error = error(deployment).map(Failure::words);
        if (error.filter(OLD_COPY.asPredicate()).isPresent()) {
            return new ReleaseStatus(
                    Health.PROGRESSING, "", "Fleet has not copied the secret values to the cluster yet");
        }
        if (error.isPresent()) {
            return new ReleaseStatus(Health.FAILED, "", error.get());
        }
        if (!isApplied(deployment)
                || status.path(COPIES).asLong()
                        < deployment.path("spec").path(COPIES).asLong()) {
            return new ReleaseStatus(Health.PROGRESSING, "", "WaitApplied");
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

    private static Optional<Failure> failure(JsonNode object, String type, String status) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals(status))
                .map(condition -> new Failure(
                        condition.path("message").asText(type),
                        type + "/" + condition.path("lastUpdateTime").asText(),
                        false))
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

    static @Nullable Instant time(JsonNode text) {
        try {
            return Instant.parse(text.asText());
        } catch (DateTimeParseException _) {
            return null;
        }
    }
}
