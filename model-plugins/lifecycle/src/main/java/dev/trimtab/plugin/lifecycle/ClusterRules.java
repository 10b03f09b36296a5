package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules about what runs together on a cluster, and about how its versions may change. For one change and one thread. */
final class ClusterRules {
    private final ChangedLists lists;
    private final boolean isUndo;
    private final Instant now;
    /** A mistake in the catalog is reported once, not once for each cluster. */
    private final Map<Finding, List<String>> clustersByFinding = new LinkedHashMap<>();

    private record Finding(Path path, String rule, String sentence) {}

    ClusterRules(ChangedLists lists, boolean isUndo, Instant now) {
        this.lists = lists;
        this.isUndo = isUndo;
        this.now = now;
    }

    List<Violation> check() {
        var before = new Catalog(lists::before);
        var after = new Catalog(lists::after);
        lists.after("cluster").forEach((name, cluster) -> {
            List<Placement> placements = after.placements(cluster);
            checkDuplicates(cluster, placements);
            checkNeeds(cluster, placements);
            checkChartOrigins(cluster, placements);
            JsonNode earlier = lists.before("cluster").get(name);
            if (earlier != null && !isUndo) {
                List<Placement> old = before.placements(earlier);
                checkVersions(cluster, old, placements);
                checkCrds(cluster, old, placements);
            }
        });
        return clustersByFinding.entrySet().stream()
                .map(entry -> violation(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void checkDuplicates(JsonNode cluster, List<Placement> placements) {
        Map<String, Placement> owners = new HashMap<>();
        for (Placement placement : placements) {
            for (Release release : placement.releases()) {
                Placement first = owners.putIfAbsent(placement.namespace() + "/" + release.name(), placement);
                if (first != null) {
                    report(
                            cluster,
                            placement,
                            "duplicate-release",
                            "the deployments '%s' and '%s' both install the release '%s' in the namespace '%s'."
                                    .formatted(first.name(), placement.name(), release.name(), placement.namespace()));
                }
            }
        }
    }

    private void checkNeeds(JsonNode cluster, List<Placement> placements) {
        Set<String> provided = new HashSet<>();
        cluster.path("provides").forEach(api -> provided.add(api.asText()));
        placements.forEach(placement -> placement.releases().forEach(release -> provided.addAll(release.provides())));
        for (Placement placement : placements) {
            for (Release release : placement.releases()) {
                release.needs().stream()
                        .filter(api -> !provided.contains(api))
                        .forEach(api -> report(
                                cluster,
                                placement,
                                "api-not-provided",
                                "the chart '%s' %s of the deployment '%s' needs the API '%s', which nothing there provides."
                                        .formatted(
                                                release.chartName(), release.chartVersion(), placement.name(), api)));
            }
        }
    }

    /**
     * A new need must not rest on CRDs that Helm has left as they were. The cluster's history is not known, so every release that it had before
     * the change may have been upgraded.
     */
    private void checkCrds(JsonNode cluster, List<Placement> before, List<Placement> after) {
        Set<String> neededBefore = new HashSet<>();
        before.forEach(placement -> placement.releases().forEach(release -> neededBefore.addAll(release.needs())));
        for (Placement placement : after) {
            placement.releases().stream()
                    .flatMap(release -> release.needs().stream())
                    .filter(api -> !neededBefore.contains(api))
                    .distinct()
                    .forEach(api -> doubtfulProvider(cluster, api, before, after)
                            .ifPresent(provider -> report(
                                    cluster,
                                    placement,
                                    "crds-not-upgraded",
                                    ("the deployment '%s' needs the API '%s', which earlier versions of the chart '%s' lack, and an upgrade leaves that chart's CRDs as they are."
                                                    + " Set its crds to upgrade, or to none if the API does not come from its folder crds.")
                                            .formatted(placement.name(), api, provider.chartName()))));
        }
    }

    /** Empty if nothing provides the API, or something does for certain. */
    private static Optional<Release> doubtfulProvider(
            JsonNode cluster, String api, List<Placement> before, List<Placement> after) {
        List<Release> providers = after.stream()
                .flatMap(placement -> placement.releases().stream())
                .filter(release -> release.provides().contains(api))
                .toList();
        Set<String> installed = new HashSet<>();
        before.forEach(placement -> placement.releases().forEach(release -> installed.add(release.chartName())));
        boolean isCertain =
                cluster.path("provides").valueStream().map(JsonNode::asText).anyMatch(api::equals)
                        || providers.stream()
                                .anyMatch(release ->
                                        !installed.contains(release.chartName()) || !release.mayLackAfterUpgrade(api));
        return isCertain ? Optional.empty() : providers.stream().findFirst();
    }

    private void checkChartOrigins(JsonNode cluster, List<Placement> placements) {
        String method = cluster.path("method").asText("helm");
        for (Placement placement : placements) {
            for (Release release : placement.releases()) {
                if (release.upgradesCrds() && method.equals("fleet")) {
                    report(
                            cluster,
                            placement,
                            "crds-not-upgraded",
                            "Fleet cannot upgrade the CRDs of the chart '%s'. Deploy them as a chart that has them as templates."
                                    .formatted(release.chartName()));
                }
                if (release.isFromSource() && method.equals("helm")) {
                    report(
                            cluster,
                            placement,
                            "chart-repository-required",
                            "the chart '%s' needs a repository: the method helm cannot install it from Git."
                                    .formatted(release.chartName()));
                } else if (release.isFromSource()
                        && method.equals("fleet")
                        && !release.layers().isEmpty()) {
                    report(
                            cluster,
                            placement,
                            "chart-repository-required",
                            "the chart '%s' needs a repository: Fleet's GitRepo takes no values."
                                    .formatted(release.chartName()));
                }
            }
        }
    }

    private void checkVersions(JsonNode cluster, List<Placement> before, List<Placement> after) {
        Map<String, Placement> earlier = new HashMap<>();
        before.forEach(placement -> earlier.put(placement.name(), placement));
        for (Placement placement : after) {
            Placement old = earlier.get(placement.name());
            List<Step> steps = old == null ? List.of() : steps(old, placement);
            if (!steps.isEmpty()) {
                checkHolds(cluster, placement, steps.getFirst());
                checkDowngrade(cluster, placement, steps);
            } else if (old != null) {
                otherChart(cluster, old, placement).ifPresent(step -> checkHolds(cluster, placement, step));
            }
        }
    }

    private static Optional<Step> otherChart(JsonNode cluster, Placement old, Placement placement) {
        return placement.releases().stream()
                .flatMap(release -> old.releases().stream()
                        .filter(was -> old.namespace().equals(placement.namespace())
                                && was.name().equals(release.name())
                                && !was.chartOn(cluster).equals(release.chartOn(cluster)))
                        .map(was -> new Step(
                                "the release '" + release.name() + "'",
                                "the chart " + was.chartOn(cluster),
                                release.chartOn(cluster))))
                .findFirst();
    }

    /** A version that changes. */
    private record Step(String what, String from, String to) {
        boolean isBackwards() {
            return Release.isLower(to, from);
        }
    }

    private static List<Step> steps(Placement old, Placement placement) {
        List<Step> steps = new ArrayList<>();
        if (old.bundle().equals(placement.bundle()) && !old.version().equals(placement.version())) {
            steps.add(new Step("the deployment '" + placement.name() + "'", old.version(), placement.version()));
        }
        for (Release release : placement.releases()) {
            old.releases().stream()
                    .filter(was ->
                            was.name().equals(release.name()) && was.chartName().equals(release.chartName()))
                    .filter(was -> !was.chartVersion().equals(release.chartVersion()))
                    .forEach(was -> steps.add(new Step(
                            "the chart '" + release.chartName() + "' of the deployment '" + placement.name() + "'",
                            was.chartVersion(),
                            release.chartVersion())));
        }
        return steps;
    }

    private void checkHolds(JsonNode cluster, Placement placement, Step step) {
        Stream.of(cluster, placement.deployment())
                .flatMap(held -> held.path("hold").valueStream())
                .filter(hold -> LeafRules.instant(hold.path("expires").asText())
                        .filter(now::isBefore)
                        .isPresent())
                .findFirst()
                .ifPresent(hold -> report(
                        cluster,
                        placement,
                        "held",
                        "%s cannot go from %s to %s. The hold '%s' by %s lasts until %s: %s"
                                .formatted(
                                        step.what(),
                                        step.from(),
                                        step.to(),
                                        hold.path("name").asText(),
                                        hold.path("author").asText(),
                                        hold.path("expires").asText(),
                                        hold.path("reason").asText())));
    }

    private void checkDowngrade(JsonNode cluster, Placement placement, List<Step> steps) {
        if (!placement.allowsDowngrade()) {
            steps.stream()
                    .filter(Step::isBackwards)
                    .findFirst()
                    .ifPresent(step -> report(
                            cluster,
                            placement,
                            "downgrade",
                            "%s would go back from %s to %s. If that is meant, set downgrade-to to %s beside the version."
                                    .formatted(step.what(), step.from(), step.to(), placement.version())));
        }
    }

    /** Names the cluster if the change alters it, and otherwise the deployment. */
    private void report(JsonNode cluster, Placement placement, String rule, String sentence) {
        String name = cluster.path("name").asText();
        boolean isChanged = !cluster.equals(lists.before("cluster").getOrDefault(name, MissingNode.getInstance()));
        Path path = isChanged ? path("cluster", name) : path("deployment", placement.name());
        clustersByFinding
                .computeIfAbsent(new Finding(path, rule, sentence), _ -> new ArrayList<>())
                .add(name);
    }

    private static Path path(String list, String name) {
        return Path.of(new PathElement(list, Map.of("name", name)));
    }

    private static Violation violation(Finding finding, List<String> clusters) {
        String others = clusters.size() == 1 ? "" : " and " + (clusters.size() - 1) + " more";
        String message = "On the cluster '" + clusters.getFirst() + "'" + others + ", " + finding.sentence();
        return new Violation(finding.path(), finding.rule(), null, message, null);
    }
}
