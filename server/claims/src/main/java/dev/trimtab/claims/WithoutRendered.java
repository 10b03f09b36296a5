package dev.trimtab.claims;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.builder.DataContainerNodeBuilder;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Removes the rendered values from a configuration, and keeps those that people have set. */
public record WithoutRendered(Claims claims) {

    /** Empty if nothing is left. An entry stays, with its keys, while a person has a value in it. The root always stays. */
    public Optional<NormalizedNode> of(Instance at, NormalizedNode node) {
        return Optional.ofNullable(filter(at.schema(), NodeKey.of(at.path()), node));
    }

    private @Nullable NormalizedNode filter(SchemaNode schema, NodeKey key, NormalizedNode node) {
        if (claims.within(key).findAny().isEmpty()) {
            return node;
        }
        return switch (node) {
            case MapNode list -> entries(schema, key.parent(), list);
            case LeafSetNode<?> leafList -> values(schema, key.parent(), leafList);
            case DataContainerNode inner -> inner(schema, key, inner);
            default -> claims.isRenderedOnly(key) ? null : node;
        };
    }

    private @Nullable NormalizedNode entries(SchemaNode schema, String parent, MapNode list) {
        List<MapEntryNode> left = new ArrayList<>();
        for (MapEntryNode entry : list.body()) {
            if (filter(schema, NodeKey.ofMember(parent, schema, entry), entry) instanceof MapEntryNode kept) {
                left.add(kept);
            }
        }
        var builder =
                schema.orderedByUser() ? ImmutableNodes.newUserMapBuilder() : ImmutableNodes.newSystemMapBuilder();
        return left.isEmpty()
                ? null
                : builder.withNodeIdentifier(list.name()).withValue(left).build();
    }

    private @Nullable NormalizedNode values(SchemaNode schema, String parent, LeafSetNode<?> leafList) {
        List<?> left = leafList.body().stream()
                .filter(value -> !claims.isRenderedOnly(NodeKey.ofMember(parent, schema, value)))
                .map(NormalizedNode::body)
                .toList();
        return left.isEmpty() ? null : LeafLists.node(schema, left);
    }

    /** A choice has the schema and the key of the node that it is in. */
    private @Nullable NormalizedNode inner(SchemaNode schema, NodeKey key, DataContainerNode node) {
        List<DataContainerChild> left = new ArrayList<>();
        for (DataContainerChild child : node.body()) {
            SchemaNode below = schema.child(child.name().getNodeType());
            NormalizedNode kept = below == null
                    ? filter(schema, key, child)
                    : filter(below, new NodeKey(key.toString(), "/" + PathResolver.pathName(below)), child);
            if (kept != null) {
                left.add((DataContainerChild) kept);
            }
        }
        boolean existsByItself = !(node instanceof ChoiceNode)
                && (schema.kind() != SchemaNode.Kind.CONTAINER || schema.presence())
                && !claims.isRenderedOnly(key);
        int keys = node instanceof MapEntryNode entry ? entry.name().size() : 0;
        return existsByItself || left.size() > keys
                ? builder(node).withValue(left).build()
                : null;
    }

    private static DataContainerNodeBuilder<?, ?> builder(DataContainerNode like) {
        return switch (like) {
            case MapEntryNode entry -> ImmutableNodes.newMapEntryBuilder().withNodeIdentifier(entry.name());
            case ChoiceNode choice -> ImmutableNodes.newChoiceBuilder().withNodeIdentifier(choice.name());
            default -> ImmutableNodes.newContainerBuilder().withNodeIdentifier((NodeIdentifier) like.name());
        };
    }
}
