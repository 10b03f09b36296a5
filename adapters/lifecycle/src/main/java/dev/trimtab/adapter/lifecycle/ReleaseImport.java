package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.model.Violation;
import dev.trimtab.plugin.lifecycle.ValueSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.semver4j.Semver;

/**
 * Takes the version and the values of Helm releases into the model: those that the configuration names, and that are not the adapter's.
 * They become the cluster's own. For one import and one thread.
 */
final class ReleaseImport {

    private final Shared shared;
    private final JsonNode configuration;
    private final Planner planner;
    private final List<Violation> leftOut = new ArrayList<>();

    /** @param present the target's configuration; it is not changed */
    ReleaseImport(Shared shared, JsonNode present) {
        this.shared = shared;
        this.configuration = present.deepCopy();
        this.planner = new Planner(present);
    }

    Inspector.Discovery discover() {
        for (JsonNode cluster : configuration.path(Planner.MODULE + "cluster")) {
            String name = cluster.path("name").asText();
            ClusterPlan plan = planner.plan(cluster.deepCopy());
            try {
                Map<String, HelmRevision> running = running(name, plan);
                plan.deployments().forEach(deployment -> take((ObjectNode) cluster, deployment, running));
            } catch (BackendException e) {
                leaveOut(name, "cluster-not-read", e.reason());
            }
        }
        return new Inspector.Discovery(configuration, leftOut, Set.of());
    }

    /** The release of another target is left to it: that target may have it protected. */
    private Map<String, HelmRevision> running(String cluster, ClusterPlan plan) throws BackendException {
        Map<String, HelmRevision> running = new HashMap<>();
        for (Map.Entry<String, HelmSecrets> found :
                new RunningReleases(shared).of(cluster, plan).entrySet()) {
            if (shared.owner(cluster).isOfOtherTarget(found.getValue().all().getLast())) {
                leaveOut(cluster, "other-target", ReleaseSpec.title(found.getKey()) + " belongs to another target");
            } else {
                running.put(found.getKey(), found.getValue().inEffect());
            }
        }
        return running;
    }

    private void take(ObjectNode cluster, ClusterPlan.Deployment deployment, Map<String, HelmRevision> running) {
        String name = cluster.path("name").asText();
        if (deployment.releases().stream().noneMatch(release -> running.containsKey(release.id()))) {
            return;
        }
        Map<String, String> chartVersions = new HashMap<>();
        for (ReleaseSpec release : deployment.releases()) {
            HelmRevision runs = running.get(release.id());
            if (runs != null && !runs.chart().equals(release.chart().name())) {
                leaveOut(name, "other-chart", ReleaseSpec.title(release.id()) + " runs the chart " + runs.chart());
                return;
            }
            chartVersions.put(release.name(), ReleaseSpec.plain(runs == null ? release.version() : runs.version()));
        }
        Optional<String> version = bundleVersion(deployment, chartVersions);
        if (version.isEmpty()) {
            leaveOut(
                    name,
                    "bundle-version-unknown",
                    "the bundle of the deployment '" + deployment.name() + "' has no version with what runs, "
                            + new TreeMap<>(chartVersions) + "; add one, and import again");
            return;
        }
        pin(cluster, deployment, version.get());
        for (ReleaseSpec release : planner.plan(cluster.deepCopy()).releases()) {
            HelmRevision runs = running.get(release.id());
            if (runs != null && deployment.releases().stream().anyMatch(own -> own.is(release.id()))) {
                takeValues(cluster, deployment, release, runs.values());
                if (!deployment.adopts(release.id())) {
                    entry(cluster, "deployment", "name", deployment.name())
                            .withArrayProperty("adopt")
                            .add(release.name());
                }
            }
        }
    }

    /** The version of the bundle that has exactly these releases; the present one if that does. */
    private Optional<String> bundleVersion(ClusterPlan.Deployment deployment, Map<String, String> chartVersions) {
        List<String> fitting = planner.bundleOf(deployment.name())
                .path("version")
                .valueStream()
                .filter(version -> version.path("release").size() == chartVersions.size()
                        && version.path("release")
                                .valueStream()
                                .allMatch(release -> ReleaseSpec.plain(
                                                release.path("chart-version").asText())
                                        .equals(chartVersions.get(
                                                release.path("name").asText()))))
                .map(version -> version.path("version").asText())
                .toList();
        return fitting.contains(deployment.version())
                ? Optional.of(deployment.version())
                : fitting.stream().max(Comparator.comparing(Semver::new));
    }

    private static void pin(ObjectNode cluster, ClusterPlan.Deployment deployment, String version) {
        if (!version.equals(deployment.version())) {
            ObjectNode own =
                    entry(cluster, "deployment", "name", deployment.name()).put("version", version);
            if (new Semver(version).isLowerThan(deployment.version())) {
                own.put("downgrade-to", version);
            }
        }
    }

    private static void takeValues(
            ObjectNode cluster, ClusterPlan.Deployment deployment, ReleaseSpec release, JsonNode running) {
        List<String> differing = new ArrayList<>(release.values().lacks(running));
        differing.addAll(release.values().contradicts(running));
        Values.leaves(running).forEach((path, content) -> {
            if (differing.contains(path)) {
                ObjectNode own = entry(cluster, "deployment", "name", deployment.name());
                ObjectNode value = entry(entry(own, "override", "release", release.name()), "value", "path", path)
                        .retain("path");
                boolean isSecret = ValueSecrets.mayBeIn(path, content); // a list is set as a whole
                if (content.isTextual()) {
                    value.put(isSecret ? "secret" : "text", content.asText());
                } else {
                    value.put(isSecret ? Values.SECRET_JSON : "json", content.toString());
                }
            }
        });
    }

    /** The entry of a list with that key, which is added if there is none. */
    private static ObjectNode entry(ObjectNode parent, String list, String key, String value) {
        ArrayNode entries = parent.withArrayProperty(list);
        for (JsonNode entry : entries) {
            if (entry.path(key).asText().equals(value)) {
                return (ObjectNode) entry;
            }
        }
        return entries.addObject().put(key, value);
    }

    private void leaveOut(String cluster, String rule, String message) {
        leftOut.add(new Violation(Planner.path("cluster", cluster), rule, null, message, null));
    }
}
