package dev.trimtab.engine.schema;

import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A path that may have wildcards, made ready for matching: {@code ...} in a row is one, and at the end it is {@code *}.
 *
 * @param original as it was asked for, for messages
 */
record PathPattern(Path original, List<PathElement> elements) {
    private static final PathElement ANY = new PathElement(PathElement.ANY);

    static PathPattern of(Path path) {
        if (!path.hasWildcard()) {
            return new PathPattern(path, path.elements());
        }
        List<PathElement> elements = new ArrayList<>();
        for (PathElement element : path.elements()) {
            boolean repeated = isAnyDepth(element) && !elements.isEmpty() && isAnyDepth(elements.getLast());
            if (!repeated) {
                elements.add(element);
            }
        }
        if (!elements.isEmpty() && isAnyDepth(elements.getLast())) {
            elements.set(elements.size() - 1, ANY);
        }
        return new PathPattern(path, List.copyOf(elements));
    }

    /** Whether an element stands for nodes of any name. */
    static boolean isWildcard(PathElement element) {
        return isAnyDepth(element) || element.name().equals(PathElement.ANY);
    }

    private static boolean isAnyDepth(PathElement element) {
        return element.name().equals(PathElement.ANY_DEPTH);
    }

    boolean endsAt(int index) {
        return index == elements.size();
    }

    boolean isLast(int index) {
        return index == elements.size() - 1;
    }

    /** Whether the element at {@code index} is {@code ...}. */
    boolean anyDepth(int index) {
        return isAnyDepth(elements.get(index));
    }

    /** The children of {@code parent} that the element at {@code index} can mean. */
    List<SchemaNode> candidates(SchemaNode parent, int index) {
        PathElement element = elements.get(index);
        if (element.name().equals(PathElement.ANY)) {
            return parent.children().stream()
                    .filter(child -> child.keys().containsAll(element.keys().keySet()))
                    .toList();
        }
        SchemaNode child = parent.child(element.name());
        return child == null ? List.of() : List.of(child);
    }

    /** How many elements name one node each, before the first that may mean several. */
    int namedBeforeWildcard(SchemaNode root) {
        SchemaNode at = root;
        int named = 0;
        while (named < elements.size() && !elements.get(named).hasWildcard()) {
            at = at.child(elements.get(named).name());
            if (at == null || (at.kind() == SchemaNode.Kind.LIST && !hasAllKeys(at, elements.get(named)))) {
                return named;
            }
            named++;
        }
        return named;
    }

    private static boolean hasAllKeys(SchemaNode list, PathElement element) {
        return !list.keys().isEmpty() && element.keys().size() == list.keys().size();
    }

    /** A node, and from where on the rest of the pattern is asked of it. */
    record Visit(Object node, int index) {}

    /** Whether several {@code ...} can lead to one node in more ways than anybody can walk: it is then to be visited once. */
    boolean leadsManyWays() {
        return original.hasWildcard()
                && elements.stream().filter(PathPattern::isAnyDepth).count() > 1;
    }

    /** Whether the pattern matches some node that is {@code wanted}. */
    boolean matchesSchema(SchemaNode root, Predicate<SchemaNode> wanted) {
        return matchesSchema(root, wanted, 0, new HashSet<>());
    }

    private boolean matchesSchema(SchemaNode node, Predicate<SchemaNode> wanted, int index, Set<Visit> visited) {
        if (endsAt(index)) {
            return wanted.test(node);
        }
        if (anyDepth(index)) {
            return visited.add(new Visit(node, index))
                    && (matchesSchema(node, wanted, index + 1, visited)
                            || node.children().stream()
                                    .anyMatch(child -> matchesSchema(child, wanted, index, visited)));
        }
        for (SchemaNode child : candidates(node, index)) {
            PathResolver.keyValues(child, elements.get(index), original);
            if (matchesSchema(child, wanted, index + 1, visited)) {
                return true;
            }
        }
        return false;
    }
}
