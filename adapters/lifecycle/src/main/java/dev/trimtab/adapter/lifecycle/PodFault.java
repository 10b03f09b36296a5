package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Why a pod is not ready. The text stays the same through each round of a crash loop or an image pull. It never quotes what a container has
 * written, which may hold secrets.
 */
record PodFault(Cause cause, String text) {
    static final Comparator<PodFault> WORST_LAST = Comparator.comparing(PodFault::cause);

    private static final Set<String> PULL_ERRORS =
            Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");
    private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing", "CrashLoopBackOff");

    /** This leaves a pod half of the minute in which a verified change has to be ready. */
    private static final Duration RUNS_AFTER_START = Duration.ofSeconds(30);

    private static final Duration RUNS_AFTER_CRASH = Duration.ofMinutes(1);

    private static final int WARNING_CHARACTERS_MAX = 300;

    /** The causes are ordered from the least to the most informative. An evicted pod stays listed long after its replacement has come. */
    enum Cause {
        UNREADABLE,
        EVICTED,
        STARTING,
        NOT_READY,
        NO_NODE,
        NOT_CREATED,
        CANNOT_START,
        CRASH,
        MEMORY,
        IMAGE
    }

    /** Returns the fault of a pod, or empty if the pod is ready or is being deleted. */
    static Optional<PodFault> of(JsonNode pod) {
        if (pod.path("metadata").has("deletionTimestamp")
                || condition(pod, "Ready", "True").isPresent()) {
            return Optional.empty();
        }
        JsonNode status = pod.path("status");
        PodFault fault = Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status.path(list).valueStream())
                .filter(container -> !container.path("ready").asBoolean())
                .map(container -> ofContainer(container, pod.path("spec")))
                .max(WORST_LAST)
                .orElse(new PodFault(Cause.STARTING, "has not started"));
        Optional<JsonNode> unscheduled = condition(pod, "PodScheduled", "False");
        if (status.has("reason")) {
            fault = new PodFault(Cause.EVICTED, "was stopped by its node: " + words(status));
        } else if (unscheduled.isPresent()) {
            String why = unscheduled.get().path("message").asText();
            fault = new PodFault(
                    Cause.NO_NODE, "fits on no node: " + why.replaceFirst("(?s)(?<=\\.) .*preemption:.*", ""));
        }
        return Optional.of(fault.named(pod));
    }

    /** For a pod that has not started, after a warning about its volumes or its sandbox. */
    static PodFault ofWarning(JsonNode pod, JsonNode event) {
        // Multus appends its configuration, and each attempt has a new sandbox ID.
        String message = event.path("message")
                .asText()
                .replaceFirst("(?s)\\s*': StdinData: .*", "")
                .replaceAll("[0-9a-f]{64}", "ID");
        String cause = Ascii.truncate(
                message.contains(": ") ? lastClause(message) : ": " + message, WARNING_CHARACTERS_MAX, "...");
        return new PodFault(
                        Cause.CANNOT_START,
                        "has not started after " + event.path("reason").asText() + cause)
                .named(pod);
    }

    /**
     * For a pod that is ready without a readiness probe, as it is between any two crashes. Empty once its containers have kept running.
     *
     * @param now may differ from the node's clock
     */
    static Optional<PodFault> ofUnprobed(JsonNode pod, Instant now) {
        if (pod.path("metadata").has("deletionTimestamp")) {
            return Optional.empty();
        }
        return pod.at("/status/containerStatuses")
                .valueStream()
                .filter(container -> isYoung(container, now))
                .map(container -> hasCrashed(container)
                        ? ofContainer(container, pod.path("spec"))
                        : new PodFault(Cause.STARTING, "has only just started, and has no readiness probe"))
                .max(WORST_LAST)
                .map(fault -> fault.named(pod));
    }

    private static boolean isYoung(JsonNode container, Instant now) {
        JsonNode started = container.at("/state/running/startedAt");
        return started.isTextual()
                && Duration.between(Instant.parse(started.asText()), now)
                                .abs()
                                .compareTo(hasCrashed(container) ? RUNS_AFTER_CRASH : RUNS_AFTER_START)
                        < 0;
    }

    private static boolean hasCrashed(JsonNode container) {
        return container.path("lastState").has("terminated");
    }

    private PodFault named(JsonNode pod) {
        return new PodFault(cause, "pod " + pod.at("/metadata/name").asText() + " " + text);
    }

    private static PodFault ofContainer(JsonNode container, JsonNode spec) {
        String name = container.path("name").asText();
        JsonNode waiting = container.at("/state/waiting");
        String reason = waiting.path("reason").asText();
        if (PULL_ERRORS.contains(reason)) {
            return new PodFault(
                    Cause.IMAGE,
                    "cannot pull the image " + container.path("image").asText()
                            + waiting.path("message").asText().transform(PodFault::lastClause));
        }
        if (!STARTING.contains(reason)) {
            return new PodFault(Cause.CANNOT_START, "cannot start its container " + name + ": " + words(waiting));
        }
        JsonNode end =
                container.at(container.path("state").has("terminated") ? "/state/terminated" : "/lastState/terminated");
        if (end.path("reason").asText().equals("OOMKilled")) {
            return new PodFault(
                    Cause.MEMORY,
                    "has too little memory: its container " + name + " was OOMKilled" + limit(spec, name));
        }
        if (!end.isMissingNode()) {
            return new PodFault(
                    Cause.CRASH,
                    "crashes: its container " + name + " ended with exit code "
                            + end.path("exitCode").asInt());
        }
        return container.path("state").has("running")
                ? new PodFault(Cause.NOT_READY, "runs, but its container " + name + " is not ready")
                : new PodFault(Cause.STARTING, "has not started");
    }

    /** The runtime wraps a registry's answer, such as "not found", in several errors of its own. */
    private static String lastClause(String message) {
        int colon = message.lastIndexOf(": ");
        return colon < 0 ? "" : message.substring(colon);
    }

    private static String limit(JsonNode spec, String container) {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> spec.path(list).valueStream())
                .filter(one -> one.path("name").asText().equals(container))
                .map(one -> one.at("/resources/limits/memory"))
                .filter(JsonNode::isTextual)
                .map(memory -> " at its limit of " + memory.asText())
                .findFirst()
                .orElse("");
    }

    private static String words(JsonNode state) {
        return state.path("reason").asText() + ": " + state.path("message").asText();
    }

    static Optional<JsonNode> condition(JsonNode object, String type, String status) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type)
                        && one.path("status").asText().equals(status))
                .findFirst();
    }
}
