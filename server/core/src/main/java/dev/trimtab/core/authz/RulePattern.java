package dev.trimtab.core.authz;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The path of a rule, in which a list without keys stands for all its entries. Names are compared without their modules, unless a method says otherwise. */
public record RulePattern(Path path) {
    /** The more specific pattern comes first: the longer path, then the one with more keys. */
    public static final Comparator<RulePattern> BY_WEIGHT = Comparator.<RulePattern>comparingInt(
                    pattern -> pattern.path.elements().size())
            .thenComparingInt(pattern -> pattern.path.elements().stream()
                    .mapToInt(element -> element.keys().size())
                    .sum())
            .reversed();

    public static RulePattern parse(String text) {
        return new RulePattern(Path.parse(text));
    }

    /** Whether every node that {@code node} stands for is a match, or lies below one. */
    public boolean covers(Path node) {
        return path.elements().size() <= node.elements().size()
                && agrees(
                        node,
                        (own, other) -> hasName(own, other)
                                && other.keys()
                                        .entrySet()
                                        .containsAll(own.keys().entrySet()));
    }

    /** Whether a match can be {@code node}, or lie above or below it. */
    public boolean touches(Path node) {
        return agrees(node, (own, other) -> hasName(own, other) && keysAgree(own, other, false));
    }

    /** As {@link #touches}, for a path in which {@code *} and {@code ...} are wildcards. */
    public boolean touchesQuery(Path query) {
        for (int i = 0; i < Math.min(path.elements().size(), query.elements().size()); i++) {
            PathElement own = path.elements().get(i);
            PathElement other = query.elements().get(i);
            if (other.name().equals(PathElement.ANY_DEPTH)) {
                return true;
            }
            if (!(other.name().equals(PathElement.ANY) || hasName(own, other)) || !keysAgree(own, other, true)) {
                return false;
            }
        }
        return true;
    }

    /** As {@link #touches}, but names are compared with their modules. */
    public boolean overlaps(Path node) {
        return agrees(node, (own, other) -> own.name().equals(other.name()) && keysAgree(own, other, false));
    }

    /** Whether a node {@link #overlaps} at the same depth. */
    public boolean matches(Path node) {
        return node.elements().size() == path.elements().size() && overlaps(node);
    }

    /** Whether a reader who asks about a node may know of this pattern. */
    public boolean isShownAt(Path node, Visibility reader) {
        return touches(node) && (path.isRoot() || reader.visible(path));
    }

    private boolean agrees(Path node, BiPredicate<PathElement, PathElement> test) {
        for (int i = 0; i < Math.min(path.elements().size(), node.elements().size()); i++) {
            if (!test.test(path.elements().get(i), node.elements().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasName(PathElement own, PathElement other) {
        return localName(own).equals(localName(other));
    }

    private static String localName(PathElement element) {
        return element.name().substring(element.name().indexOf(':') + 1);
    }

    private static boolean keysAgree(PathElement own, PathElement other, boolean hasWildcards) {
        return own.keys().entrySet().stream().allMatch(key -> {
            String value = other.keys().get(key.getKey());
            return value == null || value.equals(key.getValue()) || (hasWildcards && value.equals(PathElement.ANY));
        });
    }

    /** The matches that are in the same list entries as {@code other}, as far as both lead through the same lists. */
    public RulePattern beside(Path other) {
        List<PathElement> elements = new ArrayList<>(path.elements());
        for (int i = 0; i < Math.min(elements.size(), other.elements().size()); i++) {
            PathElement own = elements.get(i);
            PathElement theirs = other.elements().get(i);
            if (!own.name().equals(theirs.name())
                    || !theirs.keys().entrySet().containsAll(own.keys().entrySet())) {
                break;
            }
            elements.set(i, theirs);
        }
        return new RulePattern(new Path(elements));
    }

    /** Its node in a model; empty if there is none, or one of its lists has no such key. */
    public Optional<SchemaNode> node(LoadedModel model) {
        SchemaNode node = model.root();
        for (PathElement element : path.elements()) {
            node = node.child(element.name());
            if (node == null || !node.keys().containsAll(element.keys().keySet())) {
                return Optional.empty();
            }
        }
        return Optional.of(node);
    }

    /** The same, if the node is a leaf. */
    public Optional<SchemaNode> in(LoadedModel model) {
        return node(model).filter(found -> found.kind() == SchemaNode.Kind.LEAF);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
