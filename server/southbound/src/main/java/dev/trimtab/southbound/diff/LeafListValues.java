package dev.trimtab.southbound.diff;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        Set<String> wanted = texts(schema, other).collect(Collectors.toSet());
        return LeafLists.node(
                schema,
                values(one)
                        .filter(value -> wanted.contains(text(schema, value)))
                        .toList());
    }

    /** The values of a device's leaf-list that are in none of our configurations. */
    public static Optional<NormalizedNode> ofOthers(Match list, List<TargetSnapshot> ours) {
        return without(list, sent(list.instance(), ours));
    }

    public static Optional<NormalizedNode> without(Match list, Set<String> sent) {
        SchemaNode schema = list.instance().schema();
        List<?> others = values(list.node())
                .filter(value -> !sent.contains(text(schema, value)))
                .toList();
        return Optional.<NormalizedNode>of(LeafLists.node(schema, others))
                .filter(node -> !others.isEmpty() && !Nodes.isDefault(schema, node));
    }

    public static Set<String> sent(Instance list, List<TargetSnapshot> ours) {
        return ours.stream()
                .flatMap(one -> Nodes.at(one, one.canonical(list.path())).stream())
                .flatMap(sent -> texts(sent.instance().schema(), sent.node()))
                .collect(Collectors.toSet());
    }

    public static Stream<?> values(NormalizedNode node) {
        return node instanceof LeafSetNode<?> list ? list.body().stream().map(NormalizedNode::body) : Stream.empty();
    }

    public static Stream<String> texts(SchemaNode schema, NormalizedNode list) {
        return values(list).map(value -> text(schema, value));
    }

    public static String text(SchemaNode schema, Object value) {
        return value instanceof Mask ? Mask.TEXT : Notation.plain(schema.type().canonical(value));
    }
}
