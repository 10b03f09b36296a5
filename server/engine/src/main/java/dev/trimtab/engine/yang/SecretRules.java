package dev.trimtab.engine.yang;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Our extensions {@code secret} and {@code write-only} stand only where they have an effect: elsewhere the author would think that a value is hidden which is not. */
final class SecretRules {
    private static final Set<String> PLACES =
            Set.of("leaf", "leaf-list", "container", "list", "choice", "case", "anydata", "anyxml");

    private static final Set<String> MARKS = Set.of("secret", "write-only", "default-deny-all");

    private SecretRules() {}

    static void check(Node node, List<Fault> faults) {
        Node parent = node.parent();
        String place = parent == null ? "" : parent.statement().keyword().identifier();
        if (parent != null && isMark(node, "secret") && !PLACES.contains(place)) {
            faults.add(node.fault(
                    "would hide nothing here; put it into a leaf, leaf-list, container, list, choice or case"));
        } else if (parent != null
                && isMark(node, "write-only")
                && !place.equals("leaf")
                && !place.equals("leaf-list")) {
            faults.add(node.fault("has no effect here; put it into a leaf or leaf-list"));
        }
    }

    /** Whether the statement has the name of a mark. Its prefix may lead nowhere, so it is not looked at. Any other name with our prefix is a misspelt mark. */
    static boolean mayBeMark(Node node) {
        var keyword = node.statement().keyword();
        return keyword.prefix() != null && (MARKS.contains(keyword.identifier()) || isMark(node, keyword.identifier()));
    }

    /** Whether there may be a mark in the statement, or in a grouping that it uses. */
    static boolean hasMarkWithin(Node statement, Definitions definitions) {
        Set<Node> seen = new HashSet<>();
        Deque<Node> pending = new ArrayDeque<>(List.of(statement));
        while (!pending.isEmpty()) {
            pending.pop().walk(node -> {
                Node grouping =
                        seen.add(node) && node.is("uses") ? definitions.find(node, "grouping", node.argument()) : null;
                if (grouping != null) {
                    pending.push(grouping);
                }
            });
        }
        return seen.stream().anyMatch(SecretRules::mayBeMark);
    }

    private static boolean isMark(Node node, String name) {
        var keyword = node.statement().keyword();
        return keyword.identifier().equals(name)
                && node.source().imports().stream()
                        .anyMatch(module -> module.name().equals("trimtab-extensions")
                                && module.prefix().equals(keyword.prefix()));
    }
}
