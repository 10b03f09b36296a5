package dev.trimtab.engine.yang;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A statement of {@code trimtab-constraints} stands only where it has an effect. Elsewhere it would be ignored silently. */
final class ConstraintRules {
    private static final Set<String> LEAF = Set.of("leaf");
    private static final Map<String, Set<String>> PARENTS = Map.ofEntries(
            Map.entry("exclusive", LEAF),
            Map.entry("disjoint", LEAF),
            Map.entry("inside", LEAF),
            Map.entry("refers-to", LEAF),
            Map.entry("per", Set.of("exclusive", "disjoint")),
            Map.entry("span", Set.of("exclusive")),
            Map.entry("reserved", Set.of("inside")),
            Map.entry("through", Set.of("reserved")),
            Map.entry("model", Set.of("refers-to")),
            Map.entry("target", Set.of("refers-to")),
            Map.entry("message", Set.of("exclusive", "disjoint", "inside", "refers-to")));

    private ConstraintRules() {}

    static void check(Node node, List<Fault> faults) {
        Node parent = node.parent();
        Set<String> allowed = PARENTS.get(node.statement().keyword().identifier());
        if (parent != null
                && allowed != null
                && isOurs(node)
                && !allowed.contains(parent.statement().keyword().identifier())) {
            faults.add(node.fault("has no effect here; put it into " + String.join(" or ", new TreeSet<>(allowed))));
        }
    }

    private static boolean isOurs(Node node) {
        return node.source().imports().stream()
                .anyMatch(module -> module.name().equals("trimtab-constraints")
                        && module.prefix().equals(node.statement().keyword().prefix()));
    }
}
