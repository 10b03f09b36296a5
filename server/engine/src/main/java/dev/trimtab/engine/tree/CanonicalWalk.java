package dev.trimtab.engine.tree;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.api.schema.builder.DataContainerNodeBuilder;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * One pass over a value that makes its leaves and keys canonical. Nodes without a change are returned as they are. Entries that would
 * get the same key are never merged: they keep their spelling and are listed as collisions.
 */
final class CanonicalWalk {
    private final @Nullable NormalizedNode storedRoot;
    private final CanonicalPaths forms;
    private final boolean isOfClient;
    private final List<Spelling> changes = new ArrayList<>();
    private final List<Spelling> collisions = new ArrayList<>();

    /**
     * A value that is not canonical.
     *
     * @param path of the leaf, the leaf-list or the key, with the keys above it as they come out of the walk
     */
    record Spelling(Path path, SchemaNode schema, Object written, Object canonical) {}

    /**
     * A walk for one value.
     *
     * @param storedRoot what is stored at the same place in the same spelling stays; null for no tree
     * @param kept spellings that stay wherever they are
     * @param isOfClient whether a value keeps its spelling although the stored one means the same, unless a key depends on it
     */
    CanonicalWalk(SchemaNode root, @Nullable NormalizedNode storedRoot, Set<Object> kept, boolean isOfClient) {
        this.isOfClient = isOfClient;
        this.storedRoot = storedRoot;
        this.forms = new CanonicalPaths(
                root,
                storedRoot,
                (LeafType type, Object value) -> kept.contains(value) ? value : type.normalize(value));
    }

    List<Spelling> changes() {
        return changes;
    }

    List<Spelling> collisions() {
        return collisions;
    }

    /** The value of {@code at}, whose own keys are settled already. */
    NormalizedNode of(Instance at, NormalizedNode value) {
        if (!isWalked(at.schema(), storedRoot)) {
            return value;
        }
        NormalizedNode stored = storedRoot == null
                ? null
                : NormalizedNodes.findNode(storedRoot, at.id()).orElse(null);
        return value instanceof MapEntryNode entry
                ? entry(at.schema(), at.path(), entry, entry.name(), stored)
                : node(at.schema(), at.path(), value, stored);
    }

    private static boolean isWalked(SchemaNode schema, @Nullable NormalizedNode stored) {
        return !schema.isKey() && (schema.hasCanonicalForms() || (stored != null && schema.hasSpellings()));
    }

    /** An entry of the list of annotations, whose key is the annotated node. */
    MapEntryNode annotation(SchemaNode list, MapEntryNode entry) {
        NodeIdentifierWithPredicates name = forms.entry(list, entry.name(), null);
        return entry(list, Path.of(PathExpansion.element(list, name)), entry, name, null);
    }

    private NormalizedNode node(SchemaNode schema, Path path, NormalizedNode node, @Nullable NormalizedNode stored) {
        return switch (node) {
            case LeafNode<?> _, LeafSetNode<?> _ when stored != null && takesStored(schema, node, stored) -> stored;
            case LeafNode<?> leaf -> leaf.equals(stored) ? leaf : leaf(schema, path, leaf);
            case LeafSetNode<?> values -> leafList(schema, path, values, stored);
            case MapNode list -> list(schema, path, list, stored);
            case ContainerNode container ->
                rebuilt(
                        container,
                        members(schema, path, container, stored),
                        ImmutableNodes.newContainerBuilder().withNodeIdentifier(container.name()));
            case ChoiceNode choice ->
                rebuilt(
                        choice,
                        members(schema, path, choice, stored),
                        ImmutableNodes.newChoiceBuilder().withNodeIdentifier(choice.name()));
            default -> node;
        };
    }

    private boolean takesStored(SchemaNode schema, NormalizedNode value, NormalizedNode stored) {
        return schema.hasSpellings()
                && !value.equals(stored)
                && (!isOfClient || schema.repeatsKey() || schema.type().base() == LeafType.Base.LEAFREF)
                && Meanings.areSame(schema, value, stored);
    }

    private NormalizedNode leaf(SchemaNode schema, Path path, LeafNode<?> leaf) {
        Object canonical = forms.value(schema, leaf.body());
        if (canonical.equals(leaf.body())) {
            return leaf;
        }
        changes.add(new Spelling(path, schema, leaf.body(), canonical));
        return ImmutableNodes.leafNode(leaf.name(), canonical);
    }

    private NormalizedNode leafList(
            SchemaNode schema, Path path, LeafSetNode<?> leafList, @Nullable NormalizedNode stored) {
        List<Object> written = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        for (LeafSetEntryNode<?> entry : leafList.body()) {
            written.add(entry.body());
            boolean isStored = CanonicalPaths.child(stored, entry.name()) != null;
            values.add(isStored ? entry.body() : forms.value(schema, entry.body()));
        }
        if (values.equals(written)) {
            return leafList;
        }
        Multiset<Object> counts = HashMultiset.create(values);
        for (int i = 0; i < values.size(); i++) {
            if (!values.get(i).equals(written.get(i))) {
                boolean collides = counts.count(values.get(i)) > 1;
                (collides ? collisions : changes).add(new Spelling(path, schema, written.get(i), values.get(i)));
                values.set(i, collides ? written.get(i) : values.get(i));
            }
        }
        return LeafLists.node(schema, values);
    }

    @SuppressWarnings("ReferenceEquality") // the same object means no change
    private NormalizedNode list(SchemaNode schema, Path path, MapNode list, @Nullable NormalizedNode stored) {
        List<MapEntryNode> written = List.copyOf(list.body());
        List<NodeIdentifierWithPredicates> names = written.stream()
                .map(entry -> forms.entry(schema, entry.name(), stored))
                .toList();
        Multiset<NodeIdentifierWithPredicates> counts = HashMultiset.create(names);
        List<MapEntryNode> entries = new ArrayList<>(written.size());
        boolean changed = false;
        for (int i = 0; i < written.size(); i++) {
            MapEntryNode entry = written.get(i);
            boolean collides = counts.count(names.get(i)) > 1;
            NodeIdentifierWithPredicates name = collides ? entry.name() : names.get(i);
            Path at = path.parent().child(PathExpansion.element(schema, name));
            noteKeys(schema, at, entry.name(), names.get(i), collides ? collisions : changes);
            entries.add(entry(schema, at, entry, name, CanonicalPaths.child(stored, name)));
            changed |= entries.getLast() != entry;
        }
        if (!changed) {
            return list;
        }
        MapNode.Builder<?> builder =
                schema.orderedByUser() ? ImmutableNodes.newUserMapBuilder() : ImmutableNodes.newSystemMapBuilder();
        builder.withNodeIdentifier(list.name());
        entries.forEach(builder::withChild);
        return builder.build();
    }

    private static void noteKeys(
            SchemaNode list,
            Path entry,
            NodeIdentifierWithPredicates written,
            NodeIdentifierWithPredicates canonical,
            List<Spelling> notes) {
        for (SchemaNode key : list.keyNodes()) {
            Object before = requireNonNull(written.getValue(key.qname()));
            Object after = requireNonNull(canonical.getValue(key.qname()));
            if (!before.equals(after)) {
                notes.add(new Spelling(entry.child(key.name()), key, before, after));
            }
        }
    }

    private MapEntryNode entry(
            SchemaNode schema,
            Path path,
            MapEntryNode entry,
            NodeIdentifierWithPredicates name,
            @Nullable NormalizedNode stored) {
        List<DataContainerChild> members = members(schema, path, entry, stored);
        if (members.isEmpty() && name.equals(entry.name())) {
            return entry;
        }
        var builder = ImmutableNodes.newMapEntryBuilder().withNodeIdentifier(name);
        entry.body().forEach(builder::withChild);
        members.forEach(builder::withChild);
        name.asMap().forEach((key, value) -> builder.withChild(ImmutableNodes.leafNode(key, value)));
        return builder.build();
    }

    /** The members that change, but for keys. A choice has the schema and the path of what it is in. */
    @SuppressWarnings("ReferenceEquality") // the same object means no change
    private List<DataContainerChild> members(
            SchemaNode parent, Path path, DataContainerNode container, @Nullable NormalizedNode stored) {
        List<DataContainerChild> changed = new ArrayList<>();
        for (DataContainerChild member : container.body()) {
            SchemaNode schema = member instanceof ChoiceNode
                    ? parent
                    : parent.child(member.name().getNodeType());
            if (schema != null && isWalked(schema, stored)) {
                Path at = member instanceof ChoiceNode ? path : path.child(PathResolver.pathName(schema));
                NormalizedNode canonical = node(schema, at, member, CanonicalPaths.child(stored, member.name()));
                if (canonical != member) {
                    changed.add((DataContainerChild) canonical);
                }
            }
        }
        return changed;
    }

    private static NormalizedNode rebuilt(
            DataContainerNode container, List<DataContainerChild> changed, DataContainerNodeBuilder<?, ?> builder) {
        if (changed.isEmpty()) {
            return container;
        }
        container.body().forEach(builder::withChild);
        changed.forEach(builder::withChild);
        return builder.build();
    }
}
