package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is known of one cluster, as the model's state. Not thread-safe. */
final class ClusterState {
    private static final int MESSAGE_MAX = 1024;
    /** So that a poll which finds nothing new is mostly no change of state. It does not apply soon after a change, when a rollout waits. */
    private static final Duration OBSERVED_STEP = Duration.ofMinutes(1);

    private final String cluster;
    private Observation observation = Observation.NONE;
    private @Nullable Instant observed;
    private boolean isThroughFleet;
    /** The versions that ran last, which stay known while the cluster is offline or on its way to another. */
    private Map<String, String> chartVersions = Map.of();

    private Map<String, String> bundleVersions = Map.of();

    /** When the status of a release last changed. */
    private Instant changed = Instant.MIN;

    ClusterState(String cluster, LastSeen last) {
        this.cluster = cluster;
        this.observed = last.observed() == 0 ? null : Instant.ofEpochSecond(last.observed());
        this.chartVersions = last.charts();
        this.bundleVersions = last.bundles();
    }

    /** @param plan the one that the pass was made for */
    void update(ClusterPlan plan, Observation now) {
        Instant at = now.observed();
        isThroughFleet = plan.destination().fleet() != null;
        Instant present = Instant.now();
        changed = now.releases().equals(observation.releases()) ? changed : present;
        if (at != null
                && (observed == null
                        || isThroughFleet
                        || present.isBefore(changed.plus(OBSERVED_STEP))
                        || at.isAfter(observed.plus(OBSERVED_STEP)))) {
            observed = at.truncatedTo(ChronoUnit.SECONDS);
        }
        observation = now;
        Map<String, String> charts = new HashMap<>();
        Map<String, String> bundles = new HashMap<>();
        for (ClusterPlan.Deployment deployment : plan.deployments()) {
            deployment
                    .releases()
                    .forEach(release -> charts.put(release.id(), status(release).runningVersion()));
            boolean isInstalled = deployment.releases().stream()
                    .allMatch(release -> status(release).isInstalled());
            bundles.put(
                    deployment.name(),
                    isInstalled ? deployment.version() : bundleVersions.getOrDefault(deployment.name(), ""));
        }
        chartVersions = Map.copyOf(charts);
        bundleVersions = Map.copyOf(bundles);
    }

    /** What is to be known after a restart. */
    LastSeen lastSeen(ClusterPlan plan) {

        return new LastSeen(
                observed == null ? 0 : observed.getEpochSecond(), chartVersions, bundleVersions, plan.fingerprints());
    }

    /** Nothing that was read before a move says anything about the new place. */
    void forgetObservation() {
        observation = Observation.NONE;
    }

    /** A status counts only for the spec that it was measured against. */
    private ReleaseStatus status(ReleaseSpec release) {
        ReleaseStatus status = observation.releases().get(release);
        if (status != null) {
            // Fleet does not say what runs while it upgrades, or after that has failed.
            boolean isRemembered = status.runningVersion().isEmpty() && isThroughFleet;
            return isRemembered
                    ? new ReleaseStatus(status.health(), chartVersions.getOrDefault(release.id(), ""), status.message())
                    : status;
        }
        boolean isOnline = observation.connection() == Observation.Connection.ONLINE;
        return new ReleaseStatus(
                isOnline ? Health.PROGRESSING : Health.UNKNOWN, chartVersions.getOrDefault(release.id(), ""), "");
    }

    List<Inspector.Difference> drift(ClusterPlan plan) {
        return plan.releases().stream()
                .filter(release -> status(release).health() == Health.DRIFTED)
                .map(release ->
                        DriftPolicy.difference(cluster, release, status(release).message()))
                .toList();
    }

    /** Why the cluster is not in sync with a plan; null if it is. */
    @Nullable BackendException failure(ClusterPlan plan) {
        BackendException problem = observation.problem();
        if (problem != null) {
            return problem;
        }
        ReleaseSpec worst = worst(plan.releases());
        if (worst == null || status(worst).health() == Health.READY) {
            return null;
        }
        ReleaseStatus status = status(worst);
        String reason = "the release '" + worst.name() + "' is " + status.health()
                + (status.message().isEmpty() ? "" : ": " + message(worst));
        if (status.health() == Health.FAILED) {
            return new BackendRefusedException(reason);
        }
        return observation.releases().getOrDefault(worst, status).isRetried()
                ? new BackendUnavailableException(reason)
                : BackendUnavailableException.unfinished(reason, unready(plan));
    }

    /** The cluster's entry, and those of its deployments that have a release which is not ready. */
    private List<Path> unready(ClusterPlan plan) {
        return Stream.concat(
                        Stream.of(Planner.path("cluster", cluster)),
                        plan.deployments().stream()
                                .filter(one -> one.releases().stream()
                                        .anyMatch(release -> status(release).health() != Health.READY))
                                .map(one -> Planner.path("deployment", one.name())))
                .toList();
    }

    private @Nullable ReleaseSpec worst(List<ReleaseSpec> releases) {
        return releases.stream()
                .max(Comparator.comparing(release -> status(release).health()))
                .orElse(null);
    }

    private String message(ReleaseSpec release) {
        return shorten(status(release).message());
    }

    /** The cluster's entry in a document of its own. */
    String toJson(ClusterPlan plan) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode state = root.putArray(Planner.MODULE + "cluster")
                .addObject()
                .put("name", cluster)
                .putObject("state");
        state.put("connection", observation.connection().name().toLowerCase(Locale.ROOT));
        BackendException problem = observation.problem();
        putUnlessEmpty(state, "observed", observed == null ? "" : observed.toString());
        putUnlessEmpty(state, "message", problem == null ? "" : shorten(problem.reason()));
        plan.deployments()
                .forEach(deployment ->
                        write(deployment, state.withArrayProperty("deployment").addObject()));
        return root.toString();
    }

    private void write(ClusterPlan.Deployment deployment, ObjectNode entry) {
        ReleaseSpec worst = Objects.requireNonNull(worst(deployment.releases()));
        boolean isInstalled = deployment.releases().stream()
                .allMatch(release -> status(release).isInstalled());
        entry.put("name", deployment.name())
                .put("wanted-version", deployment.version())
                .put("health", status(worst).health().toString());
        putUnlessEmpty(
                entry,
                "running-version",
                isInstalled ? deployment.version() : bundleVersions.getOrDefault(deployment.name(), ""));
        putUnlessEmpty(entry, "message", message(worst));
        for (ReleaseSpec release : deployment.releases()) {
            ObjectNode below = entry.withArrayProperty("release").addObject();
            below.put("name", release.name())
                    .put("wanted-version", release.version())
                    .put("health", status(release).health().toString());
            putUnlessEmpty(below, "running-version", status(release).runningVersion());
            putUnlessEmpty(below, "message", message(release));
            Optional.ofNullable(status(release).replicas()).ifPresent(count -> below.put("replicas", count));
        }
    }

    private static void putUnlessEmpty(ObjectNode node, String leaf, String value) {
        if (!value.isEmpty()) {
            node.put(leaf, value);
        }
    }

    /** A YANG string has no control characters and no half of a surrogate pair. */
    static String shorten(String message) {
        return message.substring(0, Math.min(message.length(), MESSAGE_MAX))
                .replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]+", " ")
                .strip();
    }
}
