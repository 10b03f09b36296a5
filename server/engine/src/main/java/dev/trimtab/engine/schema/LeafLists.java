package dev.trimtab.engine.schema;

import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.Value;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Makes nodes of leaf-lists, and reads their values. */
public final class LeafLists {
    private LeafLists() {}

    /**
     * The leaf-list {@code schema} with the scalars of a client.
     *
     * @throws InvalidValueException if one does not fit the type, or comes twice in configuration (RFC 7950 section 7.7)
     */
    public static LeafSetNode<Object> ofScalars(SchemaNode schema, Value scalars) {
        List<Value> elements = scalars instanceof Value.Sequence(var many) ? many : List.of(scalars);
        List<Object> values = elements.stream().map(schema.type()::fromValue).toList();
        HashCollisions.checkValues(schema, values);
        Set<Object> seen = new HashSet<>();
        for (Object value : values) {
            if (!seen.add(value) && schema.config()) {
                throw new InvalidValueException(
                        "leaf-list", "value '" + schema.type().canonical(value) + "' comes twice", null);
            }
        }
        return node(schema, values);
    }

    /**
     * The leaf-list {@code schema} with these values.
     *
     * @param values as the type of {@code schema} has them, in their order; an equal one counts once
     */
    public static LeafSetNode<Object> node(SchemaNode schema, Collection<?> values) {
        LeafSetNode.Builder<Object, ?> builder = schema.orderedByUser()
                ? ImmutableNodes.newUserLeafSetBuilder()
                : ImmutableNodes.newSystemLeafSetBuilder();
        builder.withNodeIdentifier(schema.id());
        values.forEach(value -> builder.withChild(ImmutableNodes.leafSetEntry(schema.qname(), value)));
        return builder.build();
    }

    /** The values that are in effect: those of the node, or the defaults if there is none. */
    public static List<Object> values(SchemaNode schema, @Nullable NormalizedNode node) {
        return node instanceof LeafSetNode<?> list
                ? list.body().stream().<Object>map(NormalizedNode::body).toList()
                : schema.defaults().stream().<Object>map(schema.type()::parse).toList();
    }
}
