package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/** A version of a bundle on the clusters of a deployment. */
record BundleVersion(Rollout rollout, Deployment deployment) implements Subject {
    private static final long POLL_MILLIS = 200;
    private static final long POLL_MILLIS_MAX = 10_000;

    /** @throws FailureException with the reason if this rollout cannot be made */
    static Rollout plan(Ownership ownership, String target, Deployment deployment, String version, boolean downgrade) {
        List<Rollout.Source> sources = sources(deployment, version);
        deployment.requireNotOfServices(ownership, version);
        if (deployment.hold() != null) {
            throw Planner.refusal("the deployment '" + deployment.name() + "' is held; " + deployment.hold());
        }
        List<String> ahead = deployment.clusters().stream()
                .filter(cluster -> new Semver(cluster.wanted()).isGreaterThan(version))
                .map(Cluster::name)
                .toList();
        if (!ahead.isEmpty() && !downgrade) {
            throw Planner.refusal(HealthCheck.names(ahead) + " would go back to " + version
                    + "; if that is intended, start the rollout as a downgrade. On the command line, give --downgrade");
        }
        if (deployment.clusters().isEmpty()) {
            throw Planner.refusal("the deployment '" + deployment.name() + "' has no clusters");
        }
        if (deployment.version().equals(version)
                && deployment.clusters().stream()
                        .allMatch(cluster -> cluster.wanted().equals(version))) {
            throw Planner.refusal("the deployment '" + deployment.name() + "' has the version " + version
                    + " on every cluster already");
        }
        var rollout = Rollout.ofVersion(target, deployment, version, downgrade, sources);
        return Planner.plan(rollout, new BundleVersion(rollout, deployment));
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

    @Override
    public String title() {
        return rollout.goal().deployment() + " " + rollout.goal().version();
    }

    @Override
    public String noun() {
        return "clusters";
    }

    @Override
    public Policy policy() {
        return deployment.policy();
    }

    @Override
    public Collection<Member> members() {
        return deployment.clusters().stream()
                .map(cluster -> cluster.asMemberOf(rollout.goal().version()))
                .toList();
    }

    @Override
    public Optional<Member> member(String name) {
        return deployment
                .cluster(name)
                .map(cluster -> cluster.asMemberOf(rollout.goal().version()));
    }

    @Override
    public Predicate<Member> group(String name) {
        return member -> cluster(member).groups().contains(name);
    }

    @Override
    public Collection<String> ownTargets() {
        return List.of(rollout.goal().target());
    }

    @Override
    public Optional<String> hold() {
        return Optional.ofNullable(deployment.hold());
    }

    @Override
    public boolean isSuperseded() {
        return !deployment.version().equals(rollout.goal().version());
    }

    @Override
    public Result start(List<Member> members, String comment, ObjectNode answer) {
        Map<String, String> previous = new TreeMap<>(rollout.members().previous());
        VersionChange change = deployment.change();
        for (Member member : members) {
            Cluster cluster = cluster(member);
            if (cluster.own().has("version")) {
                previous.put(cluster.name(), cluster.wanted());
            }
            if (!member.hasChange()) {
                change.pin(cluster, rollout.goal().version(), rollout.goal().downgrade());
            }
        }
        return change.commit(comment, answer.set("previous", Rollout.JSON.valueToTree(previous)), false);
    }

    @Override
    public Map<String, Rollout.Skip> left() {
        Set<String> updated = Set.copyOf(rollout.updated());
        return members().stream()
                .filter(member -> !member.hasChange())
                .filter(member -> !updated.contains(member.name())
                        || !cluster(member).own().has("version"))
                .collect(Collectors.toMap(Member::name, member -> member.skip().orElse(Rollout.Skip.ABSENT)));
    }

    /** Gives the deployment the version. Clusters that do not have it yet keep theirs, so no cluster changes. */
    @Override
    public Result finish(String comment, ObjectNode answer) {
        Set<String> left = left().keySet();
        VersionChange change = deployment.change();
        change.setDeployment(rollout.goal().version(), rollout.goal().downgrade() && !left.isEmpty());
        if (rollout.goal().downgrade() && left.isEmpty()) {
            change.endDowngrade();
        }
        for (Cluster cluster : deployment.clusters()) {
            if (cluster.wanted().equals(rollout.goal().version())) {
                change.unpin(cluster);
            } else if (left.contains(cluster.name())) {
                change.pin(cluster, cluster.wanted(), false);
            }
        }
        return change.commit(comment, answer, false);
    }

    @Override
    public Result catchUp(List<Member> members, String comment, ObjectNode answer) {
        VersionChange change = deployment.change();
        members.forEach(member -> change.unpin(cluster(member)));
        return change.commit(comment, answer, false);
    }

    /** One transaction for all waves. A cluster that somebody has given another version since is left alone. */
    @Override
    public Result goBack(long transaction, String comment, ObjectNode answer) {
        VersionChange change = deployment.change();
        for (Cluster cluster : deployment.clusters(rollout.updated()).toList()) {
            String previous = rollout.members().previous().get(cluster.name());
            if (cluster.own().path("version").asText().equals(rollout.goal().version())
                    && !rollout.goal().version().equals(previous)) {
                change.unpin(cluster);
                if (previous != null) {
                    change.pin(cluster, previous, false);
                }
            }
        }
        return change.commit(comment, answer, true);
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofMillis(
                Math.min(POLL_MILLIS + 2L * deployment.clusters().size(), POLL_MILLIS_MAX));
    }

    private static Cluster cluster(Member member) {
        return Objects.requireNonNull(member.cluster());
    }
}
