package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** A node that can be claimed, in the model of its target. */
record Slot(NodeKey key, Instance at) {

    /** Empty if the model has no such node, as after a migration. */
    static Optional<Slot> of(LoadedModel model, NodeKey key) {
        try {
            Instance at = PathResolver.logged(model, key.path());
            return Optional.of(
                    new Slot(key, key.value().map(value -> valueOf(at, value)).orElse(at)));
        } catch (FailureException | InvalidValueException _) {
            return Optional.empty();
        }
    }

    private static Instance valueOf(Instance leafList, String value) {
        SchemaNode schema = leafList.schema();
        return new Instance(
                leafList.path(),
                schema,
                leafList.id()
                        .node(new NodeWithValue<>(schema.qname(), schema.type().parse(value))));
    }

    boolean isLeaf() {
        return at.schema().kind() == SchemaNode.Kind.LEAF;
    }

    /** Whether the model calls it secret, or this value of it is one. */
    boolean isSecret(String value) {
        return at.schema().isSecret() || HeldSecrets.is(at.schema(), at.path(), value);
    }

    boolean hasChildren() {
        return !isLeaf() && at.schema().kind() != SchemaNode.Kind.LEAF_LIST;
    }

    /** A leaf's value, the empty text for any other node, and null if it is not there. */
    @Nullable String valueIn(NormalizedNode root) {
        return NormalizedNodes.findNode(root, at.id())
                .map(node -> isLeaf() ? at.schema().type().canonical(node.body()) : "")
                .orElse(null);
    }

    /** What {@link #valueIn} gives when a claim is met. */
    String valueFor(Claim claim) {
        return isLeaf() ? claim.value() : "";
    }

    /** The list or leaf-list that it is a member of. */
    Instance list() {
        return new Instance(
                at.path().parent().child(PathResolver.pathName(at.schema())),
                at.schema(),
                at.id().coerceParent());
    }

    /** The nearest list entry or presence container above it; the root if there is none. */
    Path holder() {
        Path path = at.path().parent();
        for (SchemaNode above = requireNonNull(at.schema().parent());
                above.kind() == SchemaNode.Kind.CONTAINER && !above.presence();
                above = requireNonNull(above.parent())) {
            path = path.parent();
        }
        return path;
    }

    /** The JSON of the node with a value as {@link #valueIn} gives it. Of an entry or a container, it has nothing but the keys. */
    String json(String value) {
        SchemaNode schema = at.schema();
        NormalizedNode node = switch (at.id().getLastPathArgument()) {
            case NodeWithValue<?> member -> LeafLists.node(schema, List.of(member.getValue()));
            case NodeIdentifierWithPredicates entry ->
                ImmutableNodes.newMapEntryBuilder()
                        .withNodeIdentifier(entry)
                        .withValue(entry.entrySet().stream()
                                .<DataContainerChild>map(one -> ImmutableNodes.leafNode(one.getKey(), one.getValue()))
                                .toList())
                        .build();
            default ->
                isLeaf()
                        ? ImmutableNodes.leafNode(schema.id(), schema.type().parse(value))
                        : ImmutableNodes.newContainerBuilder()
                                .withNodeIdentifier(schema.id())
                                .build();
        };
        return JsonWriter.text(schema, node);
    }
}
