package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures the clusters of a rollout against the budgets of its policy, once. A cluster that has failed stays failed.
 *
 * <p>A cluster fails at once if the version cannot be installed, or if it turns unhealthy after it was ready. Anything else may pass, as
 * when pods start or the server has just restarted, and has the policy's {@code ready-timeout}.
 */
final class HealthCheck {
    private static final int REASONS_MAX = 20;
    private static final int REASON_CHARS_MAX = 300;
    private static final int NAMES_MAX = 5;

    private final Policy policy;
    private final Map<String, String> failed;
    private final List<String> absent;
    private final List<Cluster> pending = new ArrayList<>();
    private final Instant unsettledSince;
    private final boolean isLate;

    /**
     * @param memo as {@link #memo} gave it at the last poll
     * @param fresh the clusters that have not been ready with the version yet; one of them that is absent is waited for
     */
    HealthCheck(Rollout rollout, Deployment deployment, JsonNode memo, Set<String> fresh, Instant now) {
        policy = deployment.policy();
        failed = new TreeMap<>(rollout.failed());
        failed.putAll(failed(memo));
        unsettledSince = memo.has("unsettledSince")
                ? Instant.parse(memo.path("unsettledSince").asText())
                : now;
        isLate = !now.isBefore(unsettledSince.plus(policy.readyTimeout()));
        deployment
                .clusters(rollout.updated())
                .filter(cluster -> cluster.wanted().equals(rollout.version())
                        && !cluster.isReady()
                        && !failed.containsKey(cluster.name()))
                .forEach(cluster -> judge(cluster, fresh.contains(cluster.name())));
        absent = deployment.clusters().stream()
                .filter(cluster -> cluster.isAbsent() && cluster.hold() == null && !failed.containsKey(cluster.name()))
                .map(Cluster::name)
                .toList();
    }

    /** The failed clusters in a memo. */
    static Map<String, String> failed(JsonNode memo) {
        return memo.path("failed")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().asText()));
    }

    private void judge(Cluster cluster, boolean isFresh) {
        String health = cluster.health();
        if (cluster.isAbsent()) {
            if (isFresh && !isLate) {
                pending.add(cluster);
            }
        } else if (health.equals("failed") || (health.equals("unhealthy") && !isFresh)) {
            fail(cluster, health);
        } else if (isLate) {
            fail(cluster, "not ready after " + policy.readyTimeout().toSeconds() + " s");
        } else {
            pending.add(cluster);
        }
    }

    private void fail(Cluster cluster, String what) {
        String reason = cluster.reason().isEmpty() ? what : what + ": " + cluster.reason();
        failed.put(cluster.name(), failed.size() < REASONS_MAX ? Ascii.truncate(reason, REASON_CHARS_MAX, "...") : "");
    }

    /** Why the rollout must stop; empty while the budgets hold. */
    Optional<String> problem() {
        if (failed.size() > policy.maxFailed()) {
            String example = failed.entrySet().stream()
                    .filter(one -> !one.getValue().isEmpty())
                    .map(one -> ". " + one.getKey() + ": " + one.getValue())
                    .findFirst()
                    .orElse("");
            return Optional.of(names(failed.keySet()) + " failed, and max-failed is " + policy.maxFailed() + example);
        }
        return isLate && hasTooManyAbsent()
                ? Optional.of(names(absent) + " stayed absent, and max-absent is " + policy.maxAbsent())
                : Optional.empty();
    }

    private boolean hasTooManyAbsent() {
        return absent.size() > policy.maxAbsent();
    }

    /** Empty if every cluster is ready or within a budget. */
    Optional<String> waitingFor() {
        if (hasTooManyAbsent()) {
            return Optional.of(names(absent) + " to come online (max-absent is " + policy.maxAbsent() + ")");
        }
        return pending.isEmpty() ? Optional.empty() : Optional.of("the clusters to be ready");
    }

    /** What the next poll has to know. */
    ObjectNode memo() {
        ObjectNode memo = answer();
        if (waitingFor().isPresent()) {
            memo.put("unsettledSince", unsettledSince.toString());
        }
        return memo;
    }

    /** The members of {@link Rollout} that the check changes. */
    ObjectNode answer() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode().set("failed", Rollout.JSON.valueToTree(failed));
        problem().ifPresent(problem -> answer.put("problem", problem));
        return answer;
    }

    static String names(Collection<String> clusters) {
        return clusters.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (clusters.size() > NAMES_MAX ? " and " + (clusters.size() - NAMES_MAX) + " more" : "");
    }
}
