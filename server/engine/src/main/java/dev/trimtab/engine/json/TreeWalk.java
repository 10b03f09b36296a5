package dev.trimtab.engine.json;

import static java.util.Objects.requireNonNullElse;

import dev.trimtab.engine.annotation.Annotated;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.SystemMapNode;

/**
 * Walks a tree in the order of the schema and shows a sink what the options and the visibility leave of it.
 *
 * <p>Paths are built only if somebody wants them, and conditions are looked at only where defaults have some.
 */
final class TreeWalk {
    private final JsonWriter.Options options;
    private final Visibility visible;
    private final boolean everything;
    private final boolean revealsAll;
    private final TreeSink sink;

    TreeWalk(JsonWriter.Options options, Visibility visible, TreeSink sink) {
        this.options = options;
        this.visible = visible;
        this.everything = visible.isUniform();
        this.revealsAll = visible.equals(Visibility.ALL);
        this.sink = sink;
    }

    private boolean hidden(@Nullable Path path) {
        return !everything && path != null && !visible.visible(path);
    }

    /** The place a walk for this visibility begins at. */
    static WalkPlace begin(Instance at, Existence existence, Visibility visible) {
        boolean needsKey = at.schema().hasContent() && at.schema().children().isEmpty();
        return WalkPlace.of(at, existence, needsKey || !visible.isUniform());
    }

    /**
     * Shows what is in a container or list entry.
     *
     * @param container null if only defaults make it exist
     * @param at the container's place
     * @param depth of the members: 1 for those of the node that was asked for
     */
    void members(SchemaNode schema, @Nullable DataContainerNode container, WalkPlace at, int depth) throws IOException {
        SchemaNode annotations = schema.annotations();
        if (annotations != null && options.annotations() && options.content().reaches(annotations)) {
            member(annotations, container, at, depth);
        }
        Annotated annotated = annotations(schema, at);
        if (annotated != null && annotated.isOwn()) {
            sink.annotations(annotated);
        }
        for (SchemaNode child : schema.children()) {
            if (child.isKey() || options.content().reaches(child)) {
                member(child, container, at, depth);
            }
        }
    }

    /** The annotations that are shown of a node: to the visibility they are a child of it. */
    private @Nullable Annotated annotations(SchemaNode schema, WalkPlace at) {
        Path path = at.path();
        boolean shown = at.annotated() != null
                && options.content().includes(schema)
                && !hidden(path == null ? null : path.child(Annotations.NAME));
        return shown ? at.annotated() : null;
    }

    private void member(SchemaNode child, @Nullable DataContainerNode container, WalkPlace parent, int depth)
            throws IOException {
        if (isCut(child, depth)) {
            return;
        }
        NormalizedNode node = Places.child(container, child);
        if (node == null && !(options.defaults() && child.hasDefaultsBelow())) {
            return;
        }
        WalkPlace at = parent.child(child);
        if (child.kind() == SchemaNode.Kind.LIST) {
            if (node != null) {
                sink.openList(child);
                entries(child, node, at, depth);
                sink.closeList();
            }
        } else if (child.isKey() || !hidden(at.path())) {
            if (node != null) {
                present(child, container, node, at, depth);
            } else if (Places.caseAllowsDefault(container, child) && parent.allows(child)) {
                absent(child, at, depth);
            }
        }
    }

    /** The last level has leaves only. Source: gNMI depth extension, section 3.2. */
    private boolean isCut(SchemaNode child, int depth) {
        boolean inner = child.kind() == SchemaNode.Kind.CONTAINER || child.kind() == SchemaNode.Kind.LIST;
        return inner && options.depth() > 0 && depth >= options.depth();
    }

    private void present(
            SchemaNode child, @Nullable DataContainerNode parent, NormalizedNode node, WalkPlace at, int depth)
            throws IOException {
        if (child.kind() == SchemaNode.Kind.CONTAINER) {
            sink.openContainer(child);
            if (child.presence() && options.content().includes(child)) {
                sink.exists();
                Path path = at.path();
                if (path != null) {
                    sink.existsAt(path);
                }
            }
            members(child, (DataContainerNode) node, at, depth + 1);
            sink.closeObject();
        } else if (child.isKey() || options.content().includes(child)) {
            value(child, node, at, !revealsAll && HeldSecrets.in(child, parent, node));
        }
    }

    private void absent(SchemaNode child, WalkPlace at, int depth) throws IOException {
        if (child.kind() == SchemaNode.Kind.CONTAINER) {
            if (!child.presence()) {
                sink.openContainer(child);
                members(child, null, at, depth + 1);
                sink.closeObject();
            }
        } else if (options.content().includes(child)) {
            value(child, Places.defaultNode(child), at, false);
        }
    }

    /** Shows a leaf, a leaf-list, or content without a schema. */
    void value(SchemaNode schema, NormalizedNode node, WalkPlace at) throws IOException {
        value(schema, node, at, !revealsAll && HeldSecrets.in(schema, requireNonNullElse(at.path(), Path.ROOT), node));
    }

    private void value(SchemaNode schema, NormalizedNode node, WalkPlace at, boolean holdsSecret) throws IOException {
        boolean isMasked = schema.isSecret() ? Mask.isIn(node) : isKept(schema, node);
        if (isMasked || ((holdsSecret || schema.isSecret()) && !reveals(schema, at))) {
            sink.masked(schema, at.path());
            return;
        }
        Annotated annotated = annotations(schema, at);
        switch (schema.kind()) {
            case LEAF -> sink.leaf(schema, node.body(), at.path(), annotated);
            case LEAF_LIST -> sink.leafList(schema, Places.values(node), at.path(), annotated);
            default -> sink.any(schema, (String) node.body(), at.path(), annotated);
        }
    }

    /** Whether a leaf whose type refuses the mask's text has the mask. */
    private static boolean isKept(SchemaNode schema, NormalizedNode node) {
        return schema.kind() == SchemaNode.Kind.LEAF_LIST ? Mask.isTextOf(node) : node.body() == Mask.KEPT;
    }

    private boolean reveals(SchemaNode leaf, WalkPlace at) {
        return visible.reveals(requireNonNullElse(at.path(), leaf.path())); // without paths, no key matters
    }

    /** Shows the entries of a list. */
    void entries(SchemaNode list, NormalizedNode node, WalkPlace at, int depth) throws IOException {
        for (DataContainerNode entry : ordered(list, node)) {
            WalkPlace place = at.entry(list, entry);
            if (!hidden(place.path())
                    && (!list.isSecretList()
                            || SecretKeys.isRevealed(
                                    list, requireNonNullElse(place.path(), Path.ROOT), visible::reveals))) {
                sink.openEntry(list);
                members(list, entry, place, depth + 1);
                sink.closeObject();
            }
        }
    }

    private Collection<? extends DataContainerNode> ordered(SchemaNode list, NormalizedNode node) {
        var order = options.order();
        return order != null && node instanceof SystemMapNode map && !list.orderedByUser()
                ? map.body().stream()
                        .sorted(Comparator.comparing(MapEntryNode::name, order.apply(list)))
                        .toList()
                : Places.entries(node);
    }
}
