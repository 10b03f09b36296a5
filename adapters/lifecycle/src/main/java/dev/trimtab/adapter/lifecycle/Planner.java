package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.plugin.lifecycle.Catalog;
import dev.trimtab.plugin.lifecycle.Holds;
import dev.trimtab.plugin.lifecycle.Placement;
import dev.trimtab.plugin.lifecycle.Release;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the plans of clusters from everything in a configuration but its clusters. For one thread. */
final class Planner {
    static final String MODULE = "trimtab-lifecycle:";
    private static final int SHARED_MAX = 10_000;
    private static final List<String> LISTS =
            List.of("chart", "bundle", "cluster-group", "deployment", "fleet-manager", "config-repo");

    private final JsonNode configuration;
    private final Catalog catalog;
    private final Map<String, JsonNode> managers;
    private final Map<String, JsonNode> repos;
    private final Map<String, JsonNode> deployments;
    /** Clusters mostly run the same, and then share it. */
    private final Map<ClusterPlan.Deployment, ClusterPlan.Deployment> shared = new HashMap<>();

    Planner(JsonNode configuration) {
        this.configuration = configuration;
        this.catalog = new Catalog(this::entries);
        this.managers = entries("fleet-manager");
        this.repos = entries("config-repo");
        this.deployments = entries("deployment");
    }

    Map<String, JsonNode> entries(String list) {
        Map<String, JsonNode> entries = new TreeMap<>();
        configuration
                .path(MODULE + list)
                .forEach(entry -> entries.put(entry.path("name").asText(), entry));
        return entries;
    }

    /** Whether an unchanged cluster has the same plan in that configuration. */
    boolean fits(JsonNode other) {
        return LISTS.stream().allMatch(list -> configuration.path(MODULE + list).equals(other.path(MODULE + list)));
    }

    boolean fits(Planner other) {
        return fits(other.configuration);
    }

    /** What is not in effect of everything but the clusters. */
    List<Remark> remarks() {
        return LISTS.stream()
                .flatMap(list -> configuration
                        .path(MODULE + list)
                        .valueStream()
                        .flatMap(entry -> RoundedNumbers.in(Path.ROOT.child(list), entry)))
                .toList();
    }

    /** A remark for each group of clusters that is not among those with members. */
    List<Remark> emptyGroups(Set<String> withMembers) {
        return entries("cluster-group").keySet().stream()
                .filter(group -> !withMembers.contains(group))
                .map(group -> new Remark(path("cluster-group", group), Remark.Status.NOT_SENT, TargetState.EMPTY_GROUP))
                .toList();
    }

    /** Empty if there is no such deployment. */
    Optional<RemovalPolicy> policy(String deployment) {
        return Optional.ofNullable(deployments.get(deployment)).map(RemovalPolicy::of);
    }

    /** The entry of {@code /bundle} that a deployment names. */
    JsonNode bundleOf(String deployment) {
        String bundle = deployments
                .getOrDefault(deployment, MissingNode.getInstance())
                .path("bundle")
                .asText();
        return entries("bundle").getOrDefault(bundle, MissingNode.getInstance());
    }

    ClusterPlan plan(JsonNode cluster) {
        if (shared.size() > SHARED_MAX) {
            shared.clear();
        }
        var destination = Destination.of(cluster, managers, repos);
        List<Placement> placements = catalog.placements(cluster);
        List<ClusterPlan.Deployment> planned = providersFirst(placements, Placement::releases).stream()
                .map(placement -> new ClusterPlan.Deployment(
                        placement.name(),
                        placement.version(),
                        specs(placement),
                        RemovalPolicy.of(placement.deployment()),
                        placement.allowsDowngrade(),
                        placement
                                .own()
                                .path("adopt")
                                .valueStream()
                                .map(JsonNode::asText)
                                .collect(Collectors.toUnmodifiableSet())))
                .map(deployment -> shared.computeIfAbsent(deployment, Function.identity()))
                .toList();
        return new ClusterPlan(
                destination,
                planned,
                catalog.groupsOf(cluster),
                remarks(cluster, destination, planned),
                Holds.end(cluster),
                cluster.path("protected").asBoolean());
    }

    private static List<ReleaseSpec> specs(Placement placement) {
        return providersFirst(placement.releases(), List::of).stream()
                .map(release -> new ReleaseSpec(
                        placement.namespace(),
                        release.name(),
                        ChartRef.of(release.chart()),
                        release.chartVersion(),
                        release.layers()))
                .toList();
    }

    /** Keeps the order where needs do not decide it, and in a cycle. */
    private static <T> List<T> providersFirst(List<T> items, Function<T, List<Release>> releases) {
        List<T> left = new ArrayList<>(items);
        List<T> ordered = new ArrayList<>();
        while (!left.isEmpty()) {
            T next = left.stream()
                    .filter(item -> !needsAnyOf(
                            releases.apply(item),
                            left.stream().filter(other -> !other.equals(item)).map(releases)))
                    .findFirst()
                    .orElse(left.getFirst());
            left.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    private static boolean needsAnyOf(List<Release> releases, Stream<List<Release>> others) {
        List<String> needs =
                releases.stream().flatMap(release -> release.needs().stream()).toList();
        return !needs.isEmpty()
                && others.flatMap(List::stream)
                        .flatMap(other -> other.provides().stream())
                        .anyMatch(needs::contains);
    }

    private static List<Remark> remarks(
            JsonNode cluster, Destination destination, List<ClusterPlan.Deployment> deployments) {
        Path path = path("cluster", cluster.path("name").asText());
        List<Remark> remarks = new ArrayList<>(
                RoundedNumbers.in(Path.ROOT.child("cluster"), cluster).toList());
        for (JsonNode own : cluster.path("deployment")) {
            String name = own.path("name").asText();
            if (deployments.stream().noneMatch(deployment -> deployment.name().equals(name))) {
                remarks.add(new Remark(
                        path.append(path("deployment", name)),
                        Remark.Status.NOT_SENT,
                        "The deployment does not include this cluster."));
            }
        }
        boolean hasSecrets = !destination.hasApiServer()
                && deployments.stream()
                        .flatMap(deployment -> deployment.releases().stream())
                        .anyMatch(release -> !release.values().secrets().isEmpty());
        if (hasSecrets) {
            remarks.add(
                    new Remark(
                            path.child("config-repo"),
                            Remark.Status.NOT_SENT,
                            "Secret values are not sent: the cluster has no credentials. Create the Secrets that its HelmReleases refer to."));
        }
        return List.copyOf(remarks);
    }

    static Path path(String list, String name) {
        return Path.of(new PathElement(list, Map.of("name", name)));
    }
}
