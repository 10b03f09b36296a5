package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The charts, bundles, cluster groups and deployments of a valid configuration; it says what a cluster should run. All nodes are RFC 7951
 * JSON and are not changed. Thread-safe.
 */
public final class Catalog {
    private final Map<String, JsonNode> charts;
    private final Map<String, JsonNode> bundles;
    private final Map<String, JsonNode> groups;
    private final Map<String, JsonNode> deployments;

    /** @param lists the entries of a top-level list by their names */
    public Catalog(Function<String, Map<String, JsonNode>> lists) {
        charts = Map.copyOf(lists.apply("chart"));
        bundles = Map.copyOf(lists.apply("bundle"));
        groups = new TreeMap<>(lists.apply("cluster-group"));
        deployments = new TreeMap<>(lists.apply("deployment"));
    }

    /** The groups of which a cluster is a member, sorted. */
    public List<String> groupsOf(JsonNode cluster) {
        Map<String, String> labels = new HashMap<>();
        cluster.path("label")
                .forEach(label -> labels.put(
                        label.path("name").asText(), label.path("value").asText()));
        return groups.entrySet().stream()
                .filter(group ->
                        group.getValue().path("selector").valueStream().allMatch(term -> matches(term, labels)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean matches(JsonNode term, Map<String, String> labels) {
        String value = labels.get(term.path("label").asText());
        JsonNode allowed = term.path("value");
        return value != null
                && (allowed.isEmpty()
                        || allowed.valueStream().map(JsonNode::asText).anyMatch(value::equals));
    }

    /** The deployments that include a cluster, sorted by name. */
    public List<Placement> placements(JsonNode cluster) {
        List<String> memberOf = groupsOf(cluster);
        String name = cluster.path("name").asText();
        return deployments.values().stream()
                .filter(deployment -> deployment.has("group")
                        ? memberOf.contains(deployment.path("group").asText())
                        : deployment.path("cluster").asText().equals(name))
                .map(deployment -> place(deployment, cluster, memberOf))
                .toList();
    }

    private Placement place(JsonNode deployment, JsonNode cluster, List<String> memberOf) {
        String name = deployment.path("name").asText();
        JsonNode own = entry(cluster.path("deployment"), "name", name);
        String version = own.path("version").asText(deployment.path("version").asText());
        String bundleName = deployment.path("bundle").asText();
        JsonNode bundle = bundles.getOrDefault(bundleName, MissingNode.getInstance());
        List<Release> releases = new ArrayList<>();
        for (JsonNode versioned :
                entry(bundle.path("version"), "version", version).path("release")) {
            String release = versioned.path("name").asText();
            JsonNode common = entry(bundle.path("release"), "name", release);
            List<JsonNode> layers = new ArrayList<>(List.of(common, versioned));
            layers.addAll(groupOverrides(memberOf, bundleName, release));
            layers.add(entry(deployment.path("override"), "release", release));
            layers.add(entry(own.path("override"), "release", release));
            releases.add(new Release(
                    release,
                    charts.getOrDefault(common.path("chart").asText(), MissingNode.getInstance()),
                    versioned.path("chart-version").asText(),
                    layers.stream()
                            .flatMap(layer -> Stream.of(layer.path("values-yaml"), layer.path("value")))
                            .filter(layer -> !layer.isMissingNode())
                            .toList()));
        }
        releases.sort(Comparator.comparing(Release::name));
        return new Placement(deployment, own, version, releases);
    }

    private List<JsonNode> groupOverrides(List<String> memberOf, String bundle, String release) {
        return memberOf.stream()
                .flatMap(group -> groups.getOrDefault(group, MissingNode.getInstance())
                        .path("override")
                        .valueStream())
                .filter(override -> override.path("bundle").asText().equals(bundle)
                        && override.path("release").asText().equals(release))
                .toList();
    }

    /** The entry of a list with that key; a missing node if there is none. */
    static JsonNode entry(JsonNode list, String key, String value) {
        for (JsonNode entry : list) {
            if (entry.path(key).asText().equals(value)) {
                return entry;
            }
        }
        return MissingNode.getInstance();
    }
}
