package dev.trimtab.southbound.plan;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Fits the saved nodes that an undo restores to what has happened since they were saved.
 *
 * @param from the configurations of which the device may have something
 */
record ReturningNodes(DeliveryState state, DeviceReads reads, TargetSnapshot intended, List<TargetSnapshot> from) {
    /** Whether a node does not return, since its entry is gone, or another case of its choice or another value has taken its place. */
    boolean givesWay(Node node, TargetSnapshot afterwards, GoneEntries gone) {
        Instance at = PathResolver.logged(intended.model(), node.path());
        List<TargetSnapshot> sent = Stream.concat(from.stream(), state.sent().unconfirmed().stream())
                .toList();
        return node.kind() != Kind.ABSENT
                && intended.read(at.id()).isEmpty()
                && (Nodes.otherCases(intended.model(), at).stream()
                                .anyMatch(other -> afterwards.read(other.id()).isPresent())
                        || reads.showsOtherCase(at, intended, sent)
                        || (Route.haveModel(from, intended) && gone.contains(at, from))
                        || isSetAgain(node, at, sent));
    }

    /** Whether somebody has given a new value to a node that the undone change had displaced. */
    private boolean isSetAgain(Node displaced, Instance at, List<TargetSnapshot> sent) {
        return displaced.kind() == Kind.VALUE
                && !displaced.path().equals(displaced.cause())
                && reads.optional(() -> reads.beforeWriting(List.of(at.path()), intended))
                        .map(present -> Nodes.with(intended, present.tree()))
                        .filter(shown -> shown.read(at.id())
                                        .filter(value -> !Nodes.isDefault(at.schema(), value))
                                        .isPresent()
                                && !Nodes.json(shown, at.path()).equals(Optional.of(displaced.text()))
                                && sent.stream()
                                        .noneMatch(one -> one.model().equals(intended.model())
                                                && ChangedNodes.agree(one, shown, at)))
                        .isPresent();
    }

    /** A leaf-list that returns gets the values that services have added meanwhile. */
    Node withClaimedValues(Node node, Claims claims) {
        Instance at = PathResolver.logged(intended.model(), node.path());
        if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST || node.kind() == Kind.UNKNOWN) {
            return node;
        }
        String parent = NodeKey.of(node.path()).parent();
        Set<String> sent =
                LeafListValues.sent(at, state.sent().confirmed().stream().toList());
        List<?> claimed = intended.read(at.id()).stream()
                .flatMap(LeafListValues::values)
                .filter(value -> !(value instanceof Mask)
                        && claims.winner(NodeKey.ofValue(
                                        parent, at.schema(), at.schema().type().canonical(value)))
                                != null
                        && !sent.contains(LeafListValues.text(at.schema(), value)))
                .toList();
        if (claimed.isEmpty()) {
            return node;
        }
        Stream<?> earlier = node.kind() == Kind.VALUE
                ? LeafListValues.values(TreeEdits.decode(intended.model(), at, node.text()))
                : Stream.empty();
        NormalizedNode all = LeafLists.node(
                at.schema(), Stream.concat(earlier, claimed.stream()).distinct().toList());
        return new Node(node.path(), Kind.VALUE, JsonWriter.text(at.schema(), all), node.cause());
    }
}
