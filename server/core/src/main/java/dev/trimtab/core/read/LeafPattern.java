package dev.trimtab.core.read;

import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.model.api.type.RangeRestrictedTypeDefinition;

/** Instances of one leaf, as the model {@code system} names them: a path in which a list without keys stands for all its entries. */
public record LeafPattern(Path path) {
    /** One instance, with its value in canonical form. */
    public record Found(Path path, String text) {}

    public static LeafPattern parse(String text) {
        return new LeafPattern(Path.parse(text));
    }

    /** Whether a leaf is one of the instances. */
    public boolean matches(Path leaf) {
        return leaf.elements().size() == path.elements().size() && overlaps(leaf);
    }

    /** Whether a node, or another pattern, can be or hold one of the instances. */
    public boolean overlaps(Path other) {
        for (int i = 0; i < Math.min(path.elements().size(), other.elements().size()); i++) {
            PathElement own = path.elements().get(i);
            PathElement theirs = other.elements().get(i);
            if (!own.name().equals(theirs.name())
                    || own.keys().entrySet().stream()
                            .anyMatch(key -> !theirs.keys()
                                    .getOrDefault(key.getKey(), key.getValue())
                                    .equals(key.getValue()))) {
                return false;
            }
        }
        return true;
    }

    /** The instances that are in the same list entries as {@code other}, as far as both lead through the same lists. */
    public LeafPattern beside(Path other) {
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
        return new LeafPattern(new Path(elements));
    }

    /** The leaf in a model; empty if the model has no such leaf, or one of its lists has no such key. */
    public Optional<SchemaNode> in(LoadedModel model) {
        return node(model).filter(found -> found.kind() == SchemaNode.Kind.LEAF);
    }

    /** The same for a node of any kind. */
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

    /** The instances that have a value or a default. None if the model has no such leaf, or it is secret. */
    public List<Found> values(VisibleTarget target) {
        return in(target.model()).filter(leaf -> !leaf.isSecret()).stream()
                .flatMap(leaf -> target.find(path, leaf.config() ? Content.CONFIG : Content.STATE, true).stream()
                        .map(match -> new Found(
                                match.instance().path(),
                                leaf.type().canonical(match.node().body()))))
                .toList();
    }

    /** Whether a text is a way to write a canonical value of a leaf, as {@code +07} is for 7. */
    public static boolean isSpelling(SchemaNode leaf, String text, String canonical) {
        LeafType type = leaf.type();
        return type.takes(text)
                && type.canonical(type.normalize(type.parse(text))).equals(canonical);
    }

    /** Whether a leaf's type is an integer or decimal. */
    public static boolean isNumber(SchemaNode leaf) {
        return leaf.type().resolved().definition() instanceof RangeRestrictedTypeDefinition<?, ?>;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
