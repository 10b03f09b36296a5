package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.model.YangResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Model {@code lifecycle} 1.0.0, with the rules that YANG cannot express. Source: ADR 49. */
public final class LifecyclePlugin implements ModelPlugin {
    public static final ModelId ID = new ModelId("lifecycle", "1.0.0");

    private static final Set<Path> CATALOG =
            paths("chart", "bundle", "cluster-group", "deployment", "fleet-manager", "config-repo");
    private static final Set<Path> PLACING =
            Stream.concat(CATALOG.stream(), paths("cluster").stream()).collect(Collectors.toUnmodifiableSet());
    private static final int VIOLATIONS_MAX = 1000;

    private final ModelDescription description = new ModelDescription(
            ID,
            "Lifecycle: which charts run on which Kubernetes clusters",
            new YangResources(LifecyclePlugin.class.getClassLoader())
                    .implemented("yang/lifecycle/1.0.0", "trimtab-lifecycle")
                    .imported("yang/lifecycle/1.0.0", "trimtab-constraints")
                    .imported("yang/extensions/1.0.0", "trimtab-extensions", "trimtab-waves")
                    .imported("META-INF/yang", "ietf-yang-types@2013-07-15")
                    .sources());

    @Override
    public ModelDescription describe() {
        return description;
    }

    @Override
    public Set<Path> validatedPaths() {
        Set<Path> paths = new HashSet<>(PLACING);
        paths.addAll(paths("rollout-policy"));
        return paths;
    }

    /** A change of one cluster needs no other cluster. A change of the catalog may concern every cluster. */
    @Override
    public Map<Path, Set<Path>> contextPaths() {
        Map<Path, Set<Path>> context = new HashMap<>();
        CATALOG.forEach(list -> context.put(list, PLACING));
        context.put(Path.ROOT.child("cluster"), CATALOG);
        return context;
    }

    @Override
    public List<Violation> validate(TargetId target, ProposedChange change) {
        var lists = new ChangedLists(change);
        List<Violation> violations = new ArrayList<>(LeafRules.check(lists.changed()));
        if (!change.isUndo()) {
            lists.changed().forEach((path, entry) -> {
                JsonNode before = lists.before(path.elements().getFirst().name())
                        .getOrDefault(entry.path("name").asText(), MissingNode.getInstance());
                violations.addAll(LeafRules.checkValuePaths(path, before, entry));
                violations.addAll(ValueSecrets.check(path, before, entry));
            });
        }
        violations.addAll(new ClusterRules(lists, change.isUndo(), Instant.now()).check());
        if (!change.isAutomaticUndo()) {
            violations.addAll(new ProtectionRule(lists).check());
        }
        return violations.stream().limit(VIOLATIONS_MAX).toList();
    }

    private static Set<Path> paths(String... lists) {
        return Stream.of(lists).map(Path.ROOT::child).collect(Collectors.toUnmodifiableSet());
    }
}
