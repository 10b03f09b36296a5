package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/** Divides the clusters of a deployment into waves. */
final class Planner {
    /** An instance holds the names up to four times, and has 256 KB. */
    private static final int NAME_CHARS_MAX = 50_000;

    private static final int PERCENT = 100;

    private Planner() {}

    /** @throws FailureException with the reason if this rollout cannot be made */
    static Rollout plan(Ownership ownership, String target, Deployment deployment, String version, boolean downgrade) {
        List<Rollout.Source> sources = sources(deployment, version);
        deployment.requireNotOfServices(ownership, version);
        if (deployment.hold() != null) {
            throw refusal("the deployment '" + deployment.name() + "' is held; " + deployment.hold());
        }
        List<String> ahead = deployment.clusters().stream()
                .filter(cluster -> new Semver(cluster.wanted()).isGreaterThan(version))
                .map(Cluster::name)
                .toList();
        if (!ahead.isEmpty() && !downgrade) {
            throw refusal(HealthCheck.names(ahead) + " would go back to " + version
                    + "; if that is meant, start the rollout as a downgrade (--downgrade)");
        }
        if (deployment.clusters().isEmpty()) {
            throw refusal("the deployment '" + deployment.name() + "' has no clusters");
        }
        if (deployment.version().equals(version)
                && deployment.clusters().stream()
                        .allMatch(cluster -> cluster.wanted().equals(version))) {
            throw refusal("the deployment '" + deployment.name() + "' has the version " + version
                    + " on every cluster already");
        }
        if (deployment.clusters().stream()
                        .mapToInt(cluster -> cluster.name().length() + "'',".length())
                        .sum()
                > NAME_CHARS_MAX) {
            throw refusal("the names of a rollout's clusters have at most " + NAME_CHARS_MAX
                    + " characters together; split the deployment");
        }
        return new Rollout(
                target,
                deployment.name(),
                version,
                deployment.version(),
                downgrade,
                sources,
                waves(deployment, version),
                0,
                Rollout.Stage.DEPLOYING,
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                null,
                0);
    }

    private static FailureException refusal(String reason) {
        return new Failure.FailedPrecondition(reason).asException();
    }

    private static List<Rollout.Source> sources(Deployment deployment, String version) {
        JsonNode bundle = deployment.entry("bundle", deployment.bundle());
        Map<String, String> charts = new HashMap<>();
        bundle.path("release")
                .forEach(release -> charts.put(
                        release.path("name").asText(), release.path("chart").asText()));
        return bundle.path("version")
                .valueStream()
                .filter(one -> one.path("version").asText().equals(version))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound(
                                "the bundle '" + deployment.bundle() + "' has no version '" + version + "'; it has "
                                        + String.join(
                                                ", ",
                                                bundle.path("version").findValuesAsText("version").stream()
                                                        .sorted()
                                                        .toList()))
                        .asException())
                .path("release")
                .valueStream()
                .map(release -> new Rollout.Source(
                        charts.getOrDefault(release.path("name").asText(), ""),
                        release.path("chart-version").asText()))
                .filter(source -> deployment.entry("chart", source.chart()).has("source"))
                .distinct()
                .toList();
    }

    /** A share takes clusters that can be updated first, so that an early wave tests something. */
    private static List<Rollout.Wave> waves(Deployment deployment, String version) {
        Set<Cluster> left = deployment.clusters().stream()
                .sorted(Comparator.comparing(cluster ->
                        cluster.skip().isPresent() || cluster.wanted().equals(version)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        int all = left.size();
        List<Rollout.Wave> waves = new ArrayList<>();
        for (Policy.WaveRule rule : deployment.policy().waves()) {
            List<Cluster> members = rule.group().isEmpty()
                    ? left.stream()
                            .limit(Math.ceilDiv(all * rule.percent(), PERCENT))
                            .toList()
                    : left.stream()
                            .filter(cluster -> cluster.groups().contains(rule.group()))
                            .toList();
            members.forEach(left::remove);
            waves.add(wave(rule.name(), members));
        }
        waves.add(wave("rest", left));
        return waves.stream().filter(wave -> !wave.clusters().isEmpty()).toList();
    }

    private static Rollout.Wave wave(String name, Collection<Cluster> members) {
        return new Rollout.Wave(
                name, members.stream().map(Cluster::name).sorted().toList());
    }
}
