package dev.trimtab.engine.yang;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A statement of {@code trimtab-constraints} stands only where it has an effect. Elsewhere it would be ignored silently. */
final class ConstraintRules {
    private static final Set<String> LEAF = Set.of("leaf");
    private static final Map<String, Set<String>> PARENTS = Map.of(
            "exclusive", LEAF,
            "disjoint", LEAF,
            "inside", LEAF,
            "refers-to", LEAF,
            "per", Set.of("exclusive", "disjoint"),
            "span", Set.of("exclusive"),
            "reserved", Set.of("inside"),
            "model", Set.of("refers-to"),
            "target", Set.of("refers-to"),
            "message", Set.of("exclusive", "disjoint", "inside", "refers-to"));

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
