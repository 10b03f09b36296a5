package dev.trimtab.engine.schema;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.DistinctNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Gives the keys in a client's path their canonical form (RFC 6991). A key that is stored in exactly the given spelling keeps it, so
 * that such an entry can be read and deleted. Any other key gets the spelling of a stored one that means the same. Keys of state stay as the backend reports them. Source: docs/adr/0039.
 */
public final class CanonicalPaths {
    private final SchemaNode root;
    private final @Nullable NormalizedNode stored;
    private final BiFunction<LeafType, Object, Object> form;

    /**
     * A conversion for one tree.
     *
     * @param stored the root of the tree; null where no spelling is to be kept
     * @param form gives a text its canonical form
     */
    public CanonicalPaths(SchemaNode root, @Nullable NormalizedNode stored, BiFunction<LeafType, Object, Object> form) {
        this.root = root;
        this.stored = stored;
        this.form = form;
    }

    /**
     * The path with canonical keys. It refuses nothing: what does not fit the model stays as it is.
     *
     * @param stored the root of the tree. The keys that follow a wildcard are then left to {@link PathResolver#expand}, which finds
     *     either spelling. Null where no spelling is to be kept
     */
    public static Path of(LoadedModel model, Path path, @Nullable NormalizedNode stored) {
        return new CanonicalPaths(model.root(), stored, LeafType::normalize).path(path);
    }

    /** The path with the {@linkplain LeafType#meaning meaning} of each key in its place, for comparing it with another such path. */
    public static Path meaning(LoadedModel model, Path path) {
        return new CanonicalPaths(
                        model.root(),
                        null,
                        (type, key) -> type.hasSpellings() ? type.meaning(key) : type.normalize(key))
                .path(path);
    }

    private Path path(Path path) {
        List<PathElement> elements = new ArrayList<>(path.elements());
        SchemaNode schema = root;
        NormalizedNode node = stored;
        for (int i = 0; i < elements.size(); i++) {
            PathElement element = elements.get(i);
            schema = child(schema, element.name());
            if (schema == null || !hasForms(schema)) {
                break;
            }
            node = child(node, schema);
            if (schema.keys().isEmpty()) {
                continue;
            }
            NodeIdentifierWithPredicates entry = entry(schema, element);
            if (entry == null && stored != null) {
                break;
            }
            if (entry == null || child(node, entry) == null) {
                elements.set(i, new PathElement(element.name(), keys(schema, element)));
                entry = entry(schema, elements.get(i));
            }
            NodeIdentifierWithPredicates same = entry == null ? null : StoredKeys.find(schema, entry, node);
            if (same != null && !same.equals(entry)) {
                elements.set(
                        i,
                        new PathElement(
                                element.name(),
                                PathExpansion.element(schema, same).keys()));
            }
            node = same == null ? null : child(node, same);
        }
        return elements.equals(path.elements()) ? path : new Path(elements);
    }

    private static boolean hasForms(SchemaNode node) {
        return node.hasCanonicalForms() || node.hasSpellings();
    }

    /** The rules of a policy name nodes without their modules, also where that is ambiguous. */
    private static @Nullable SchemaNode child(SchemaNode parent, String name) {
        SchemaNode child = parent.child(name);
        return child != null
                ? child
                : parent.children().stream()
                        .filter(other -> other.name().equals(name) && hasForms(other))
                        .findFirst()
                        .orElse(null);
    }

    /** Null unless the element has a valid value for every key. */
    private static @Nullable NodeIdentifierWithPredicates entry(SchemaNode list, PathElement element) {
        Map<SchemaNode, Object> values = new HashMap<>();
        element.keys().forEach((name, text) -> {
            SchemaNode key = list.child(name);
            Object value = parse(key, text);
            if (value != null) {
                values.put(key, value);
            }
        });
        return values.size() < list.keys().size()
                ? null
                : PathResolver.entryId(
                        list, list.keyNodes().stream().map(values::get).toArray());
    }

    private Map<String, String> keys(SchemaNode list, PathElement element) {
        Map<String, String> keys = new TreeMap<>(element.keys());
        keys.replaceAll((name, text) -> {
            SchemaNode key = list.child(name);
            Object value = parse(key, text);
            if (key == null || value == null) {
                return text;
            }
            Object canonical = value(key, value);
            return canonical.equals(value) ? text : key.type().canonical(canonical);
        });
        return keys;
    }

    private static @Nullable Object parse(@Nullable SchemaNode key, String text) {
        try {
            return key == null || !key.isKey() || text.equals(PathElement.ANY)
                    ? null
                    : key.type().parse(text);
        } catch (InvalidValueException _) {
            return null;
        }
    }

    /** The canonical form of a value of {@code leaf}; of an instance-identifier, that of its keys. */
    public Object value(SchemaNode leaf, Object value) {
        if (!hasForms(leaf)) {
            return value;
        }
        return value instanceof YangInstanceIdentifier id ? identifier(id) : form.apply(leaf.type(), value);
    }

    /**
     * The name of a list entry with canonical keys.
     *
     * @param storedList null if there is none
     */
    public NodeIdentifierWithPredicates entry(
            SchemaNode list, NodeIdentifierWithPredicates entry, @Nullable NormalizedNode storedList) {
        if (list.keyNodes().stream().noneMatch(CanonicalPaths::hasForms) || child(storedList, entry) != null) {
            return entry;
        }
        NodeIdentifierWithPredicates canonical = PathResolver.entryId(
                list,
                list.keyNodes().stream()
                        .map(key -> value(key, requireNonNull(entry.getValue(key.qname()))))
                        .toArray());
        return Objects.requireNonNullElse(StoredKeys.find(list, canonical, storedList), canonical);
    }

    private YangInstanceIdentifier identifier(YangInstanceIdentifier id) {
        List<PathArgument> steps = new ArrayList<>();
        SchemaNode schema = root;
        NormalizedNode node = stored;
        for (PathArgument step : id.getPathArguments()) {
            PathArgument canonical = step;
            if (step instanceof NodeIdentifierWithPredicates entry) {
                canonical = entry(schema, entry, node);
            } else if (step instanceof NodeWithValue<?> entry) {
                canonical = child(node, entry) != null
                        ? entry
                        : new NodeWithValue<>(entry.getNodeType(), value(schema, entry.getValue()));
            } else {
                SchemaNode child = schema.child(step.getNodeType());
                schema = child == null ? schema : child; // a choice has no node in our schema
            }
            steps.add(canonical);
            node = child(node, canonical);
        }
        return YangInstanceIdentifier.of(steps);
    }

    private static @Nullable NormalizedNode child(@Nullable NormalizedNode parent, SchemaNode schema) {
        NormalizedNode node = parent;
        for (ChoiceStep choice : schema.choices()) {
            node = child(node, choice.id());
        }
        return child(node, schema.id());
    }

    /** The child of a node; null if either is absent. */
    public static @Nullable NormalizedNode child(@Nullable NormalizedNode parent, PathArgument name) {
        return parent instanceof DistinctNodeContainer<?, ?>
                ? NormalizedNodes.getDirectChild(parent, name).orElse(null)
                : null;
    }
}
