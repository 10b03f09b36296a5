package dev.trimtab.southbound.diff;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.type.LeafType;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Tells our values in a leaf-list from those of others. */
public final class LeafListValues {
    private LeafListValues() {}

    /** Whether a node is a leaf-list in which only services have values, and that none of them owns. */
    public static boolean isShared(Match node, Claims claims) {
        return node.node() instanceof LeafSetNode<?>
                && !claims.ownsList(NodeKey.of(node.instance().path()))
                && new WithoutRendered(claims).of(node.instance(), node.node()).isEmpty();
    }

    /** The values of one leaf-list that another one has too, in their order. */
    public static NormalizedNode common(SchemaNode schema, NormalizedNode one, NormalizedNode other) {
        return LeafLists.node(schema, Meanings.filter(schema, values(one), meanings(schema, other)::contains));
    }

    /** The values of a device's leaf-list that are in none of our configurations. */
    public static Optional<NormalizedNode> ofOthers(Match list, List<TargetSnapshot> ours) {
        return without(list, sent(list.instance(), ours));
    }

    public static Optional<NormalizedNode> without(Match list, Set<String> sent) {
        SchemaNode schema = list.instance().schema();
        List<?> others = Meanings.filter(schema, values(list.node()), meaning -> !sent.contains(meaning));
        return Optional.<NormalizedNode>of(LeafLists.node(schema, others))
                .filter(node -> !others.isEmpty() && !Nodes.isDefault(schema, node));
    }

    /** The meanings of the values that some configurations have in a leaf-list. */
    public static Set<String> sent(Instance list, List<TargetSnapshot> ours) {
        Set<String> all = new HashSet<>();
        ours.stream()
                .flatMap(one -> Nodes.at(one, one.canonical(list.path())).stream())
                .forEach(sent -> all.addAll(meanings(sent.instance().schema(), sent.node())));
        return all;
    }

    public static List<Object> values(NormalizedNode node) {
        return node instanceof LeafSetNode<?> list
                ? list.body().stream().<Object>map(NormalizedNode::body).toList()
                : List.of();
    }

    public static Set<String> meanings(SchemaNode schema, NormalizedNode list) {
        return Meanings.ofAll(schema, values(list));
    }

    /** The meanings of the values that some keys name in a leaf-list. */
    public static Set<String> named(Instance list, Collection<NodeKey> keys) {
        LeafType type = list.schema().type();
        return Meanings.ofAll(
                list.schema(),
                keys.stream()
                        .filter(key -> key.path().equals(list.path()))
                        .flatMap(key -> key.value().stream())
                        .filter(type::takes)
                        .map(type::parse)
                        .toList());
    }
}
