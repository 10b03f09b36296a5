package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the status of one release from its HelmRelease. */
final class FluxStatus {
    /** Flux says these also while it is still fetching, so the source decides. */
    private static final Set<String> WAITS = Set.of("ArtifactFailed", "SourceNotReady", "DependencyNotReady");

    private static final Pattern CHART_ERROR = Pattern.compile("(?i)invalid|failed|error|not found|no chart");

    private static final Pattern GIT_REVISION = Pattern.compile("(?<tag>.+)@sha\\d+:(?<commit>[0-9a-f]{12})[0-9a-f]*");

    private FluxStatus() {}

    /**
     * An object as it was committed, and as the cluster has it.
     *
     * @param held a missing node if the cluster has no such object
     */
    record Pair(JsonNode wanted, JsonNode held) {
        /** Flux adds defaults, so only the label shows that something was taken out. */
        boolean hasArrived() {
            return OwnedObjects.contains(held.path("spec"), wanted.path("spec"))
                    && OwnedObjects.contains(held.at("/metadata/labels"), wanted.at("/metadata/labels"));
        }

        /** The condition {@code Ready} if it is about the present spec. The status's own generation stays behind after some errors. */
        JsonNode ready() {
            JsonNode ready = condition(held.path("status"), "Ready");
            return ready.path("observedGeneration").asLong(-1)
                            == held.at("/metadata/generation").asLong()
                    ? ready
                    : MissingNode.getInstance();
        }
    }

    static ReleaseStatus of(ReleaseSpec release, Pair source, Pair helmRelease) {
        JsonNode status = helmRelease.held().path("status");
        String running = status.path("history")
                .valueStream()
                .filter(revision -> revision.path("status").asText().equals("deployed"))
                .map(revision -> revision.path("chartVersion").asText())
                .map(version -> running(version, release, source))
                .findFirst()
                .orElse("");
        JsonNode ready = helmRelease.ready();
        if (source.hasArrived() && isFalse(source.ready())) {
            return new ReleaseStatus(Health.FAILED, running, words(source.ready()));
        }
        if (!helmRelease.hasArrived() || ready.isMissingNode()) {
            return new ReleaseStatus(Health.PROGRESSING, running, "Flux has not applied the commit yet");
        }
        var fetching =
                new ReleaseStatus(Health.PROGRESSING, running, "Flux has not fetched " + release.version() + " yet");
        if (!source.hasArrived() || !source.ready().path("status").asText().equals("True")) {
            return fetching;
        }
        if (ready.path("status").asText().equals("True") && running.equals(release.version())) {
            JsonNode drifted = condition(status, "Drifted");
            return drifted.path("status").asText().equals("True")
                    ? new ReleaseStatus(
                            Health.DRIFTED, running, drifted.path("message").asText())
                    : new ReleaseStatus(Health.READY, running, "");
        }
        String reason = ready.path("reason").asText();
        if (WAITS.contains(reason)) {
            // The HelmChart that Flux makes for an HTTP or Git chart passes its error on in the message.
            boolean isError = !release.chart().isOci()
                    && CHART_ERROR.matcher(ready.path("message").asText()).find();
            return new ReleaseStatus(isError ? Health.FAILED : Health.PROGRESSING, running, words(ready));
        }
        if (!reason.equals("ValuesError")
                && !isWanted(status.path("lastAttemptedRevision").asText(), release, source)) {
            return fetching;
        }
        return new ReleaseStatus(isFalse(ready) ? Health.FAILED : Health.PROGRESSING, running, words(ready));
    }

    /** Whether Flux has made Helm's revision 1. Its history has none of the revisions from before a takeover. */
    static boolean hasFirstRevision(JsonNode helmRelease) {
        return helmRelease
                .at("/status/history")
                .valueStream()
                .anyMatch(revision -> revision.path("version").asInt() == 1);
    }

    private static boolean isFalse(JsonNode condition) {
        return condition.path("status").asText().equals("False");
    }

    private static String words(JsonNode condition) {
        return condition.path("reason").asText() + ": "
                + condition.path("message").asText();
    }

    /** The wanted version only if that runs. Another commit may have the same version in its {@code Chart.yaml}. */
    private static String running(String version, ReleaseSpec release, Pair source) {
        if (isWanted(version, release, source)) {
            return release.version();
        }
        return withoutBuild(version).equals(release.version()) ? version : withoutBuild(version);
    }

    /**
     * Flux appends the digest of an OCI chart as build metadata. A chart from Git has the version of its {@code Chart.yaml}, whatever the tag
     * is, and the beginning of its commit as metadata.
     */
    private static boolean isWanted(String version, ReleaseSpec release, Pair source) {
        if (!release.chart().isGit()) {
            return withoutBuild(version).equals(withoutBuild(release.version()));
        }
        Matcher fetched = GIT_REVISION.matcher(
                source.held().at("/status/artifact/revision").asText());
        return fetched.matches()
                && fetched.group("tag").equals(release.chart().tagPrefix() + release.version())
                && version.endsWith("+" + fetched.group("commit"));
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
