package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Refuses to uninstall a release, or to give it another chart, in a cluster or deployment that was protected before the change. For one change and one thread. */
final class ProtectionRule {
    private final ChangedLists lists;

    /** The releases that would go, by the protected entry. */
    private final Map<Path, List<String>> lost = new LinkedHashMap<>();

    ProtectionRule(ChangedLists lists) {
        this.lists = lists;
    }

    List<Violation> check() {
        var before = new Catalog(lists::before);
        var after = new Catalog(lists::after);
        boolean hasProtectedDeployment =
                lists.before("deployment").values().stream().anyMatch(ProtectionRule::isProtected);
        lists.before("cluster").forEach((name, cluster) -> {
            if (hasProtectedDeployment || isProtected(cluster)) {
                Map<String, String> staying =
                        staying(cluster, lists.after("cluster").get(name), after);
                before.placements(cluster).forEach(placement -> check(cluster, placement, staying));
            }
        });
        return lost.entrySet().stream()
                .map(entry -> violation(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** The chart of each release that stays. */
    private Map<String, String> staying(JsonNode was, @Nullable JsonNode cluster, Catalog after) {
        if (cluster == null || !place(was, lists::before).equals(place(cluster, lists::after))) {
            return Map.of();
        }
        Map<String, String> charts = new HashMap<>();
        after.placements(cluster)
                .forEach(placement -> placement
                        .releases()
                        .forEach(release -> charts.put(id(placement, release), release.chartOn(cluster))));
        return charts;
    }

    private void check(JsonNode cluster, Placement placement, Map<String, String> staying) {
        JsonNode later = lists.after("deployment").getOrDefault(placement.name(), MissingNode.getInstance());
        boolean isGuarded = isProtected(placement.deployment()) || isProtected(cluster);
        if (!isGuarded) {
            return;
        }
        boolean keeps = Placement.keepsReleases(placement.deployment()) || Placement.keepsReleases(later);
        String name = cluster.path("name").asText();
        Path guarded = isProtected(cluster) ? path("cluster", name) : path("deployment", placement.name());
        for (Release release : placement.releases()) {
            String chart = staying.get(id(placement, release));
            if (chart == null ? !keeps : !chart.equals(release.chartOn(cluster))) {
                lost.computeIfAbsent(guarded, _ -> new ArrayList<>())
                        .add((chart == null ? "uninstall" : "replace the chart of") + " the release "
                                + id(placement, release) + " on the cluster '" + name + "'");
            }
        }
    }

    /** A cluster whose releases get there in another way is cleared first. */
    private static List<String> place(JsonNode cluster, Function<String, Map<String, JsonNode>> lists) {
        String manager = cluster.path("fleet-manager").asText();
        String repo = cluster.path("config-repo").asText();
        JsonNode missing = MissingNode.getInstance();
        return List.of(
                manager,
                lists.apply("fleet-manager")
                        .getOrDefault(manager, missing)
                        .path("namespace")
                        .asText("fleet-default"),
                repo,
                lists.apply("config-repo")
                        .getOrDefault(repo, missing)
                        .path("folder")
                        .asText("clusters"));
    }

    private static boolean isProtected(JsonNode entry) {
        return entry.path("protected").asBoolean();
    }

    private static String id(Placement placement, Release release) {
        return placement.namespace() + "/" + release.name();
    }

    private static Path path(String list, String name) {
        return Path.of(new PathElement(list, Map.of("name", name)));
    }

    private static Violation violation(Path guarded, List<String> releases) {
        PathElement entry = guarded.elements().getFirst();
        String more = releases.size() == 1 ? "" : ", and " + (releases.size() - 1) + " more";
        String message =
                "The %s '%s' is protected, and the change would %s%s. If that is meant, first set protected to false."
                        .formatted(entry.name(), entry.keys().get("name"), releases.getFirst(), more);
        return new Violation(guarded, ProposedChange.PROTECTED, null, message, null);
    }
}
