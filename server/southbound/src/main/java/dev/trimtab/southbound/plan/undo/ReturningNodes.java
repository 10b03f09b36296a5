package dev.trimtab.southbound.plan.undo;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.nodes.GoneEntries;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Adapts the saved nodes that are restored to what has happened at the device since they were saved. Both undos and services use these checks. */
public final class ReturningNodes {
    private final DeliveryState state;
    private final DeviceReads reads;
    private final TargetSnapshot intended;
    private final GoneEntries gone;

    public ReturningNodes(DeliveryState state, DeviceReads reads, TargetSnapshot intended) {
        this.state = state;
        this.reads = reads;
        this.intended = intended;
        this.gone = new GoneEntries(state, reads);
    }

    /**
     * Whether an undo skips a node, since its entry is gone, or another node has displaced it.
     *
     * @param from the configurations of which the device may have something
     */
    public boolean givesWay(Node node, TargetSnapshot afterwards, List<TargetSnapshot> from) {
        Instance at = PathResolver.logged(intended.model(), node.path());
        List<TargetSnapshot> sent = Stream.concat(from.stream(), state.sent().unconfirmed().stream())
                .toList();
        boolean isDisplaced = node.kind() == Kind.VALUE && !node.path().equals(node.cause());
        return node.kind() != Kind.ABSENT
                && intended.read(at.id()).isEmpty()
                && (Nodes.otherCases(intended.model(), at).stream()
                                .anyMatch(other -> afterwards.read(other.id()).isPresent())
                        || (!from.isEmpty()
                                && Route.haveModel(from, intended)
                                && (gone.contains(at, from.getLast())
                                        || (isOfOthers(at) && gone.contains(at, from.getFirst()))))
                        || isTaken(at, isDisplaced ? node.text() : null, sent));
    }

    /** Whether a node is, or is in, an entry that leaves the configuration. The first try of its undo has not deleted that. */
    private boolean isOfOthers(Instance at) {
        return (Nodes.isEntity(at) ? Optional.of(at) : Nodes.entityAround(intended.model(), at.path()))
                .filter(entry -> intended.read(entry.id()).isEmpty())
                .isPresent();
    }

    /** Whether the restore of a node that a service has overwritten is skipped, for the same reasons. */
    public boolean givesWay(Match saved) {
        Instance at = saved.instance();
        List<TargetSnapshot> sent = Route.allSent(state).stream()
                .filter(one -> one.model().equals(intended.model()))
                .toList();
        boolean isDisplaced =
                !at.isEntry() && sent.stream().allMatch(one -> one.read(at.id()).isEmpty());
        return sent.stream()
                        .anyMatch(one -> gone.around(at.path(), List.of(one)).isPresent())
                || isTaken(at, isDisplaced ? JsonWriter.text(at.schema(), saved.node()) : null, sent);
    }

    /**
     * Whether somebody has chosen another case, or has given a new value to a node that we had displaced.
     *
     * @param displaced the saved JSON; null for a node that we have written ourselves
     */
    private boolean isTaken(Instance at, @Nullable String displaced, List<TargetSnapshot> sent) {
        return reads.showsOtherCase(at, intended, sent) || (displaced != null && isSetAgain(at, displaced, sent));
    }

    private boolean isSetAgain(Instance at, String displaced, List<TargetSnapshot> sent) {
        TargetSnapshot empty = Nodes.empty(intended);
        TargetSnapshot saved = Nodes.written(empty, List.of(new Edit.Put(at.path(), displaced, null)));
        TargetSnapshot shown = reads.optional(() -> reads.beforeWriting(List.of(at.path()), intended))
                .map(present -> Nodes.with(intended, present.tree()))
                .orElse(empty);
        return new ChangedNodes(saved, shown, List.of(at.path()), _ -> false)
                .values().stream()
                        .filter(node -> node.kind() == Kind.VALUE)
                        .flatMap(node -> Nodes.at(shown, node.path()).stream())
                        .anyMatch(leaf -> !Nodes.isDefault(leaf.instance().schema(), leaf.node())
                                && sent.stream()
                                        .noneMatch(one -> one.model().equals(intended.model())
                                                && ChangedNodes.agree(one, shown, leaf.instance())));
    }

    /**
     * Merges a restored leaf-list with the values that others have added and removed since. The deletion of a leaf-list leaves their
     * values, so its undo keeps their edits. An undo that deletes the list writes the earlier values instead, and so does the undo of a
     * change that has deleted the whole entry around the list.
     */
    Node withEditsOfOthers(Node node, LoggedChange undo, ChangedNodes changed, PresentTree present) {
        Instance at = PathResolver.logged(intended.model(), node.path());
        SchemaNode schema = at.schema();
        NormalizedNode ours = changed.after().read(at.id()).orElse(null);
        if (schema.kind() != SchemaNode.Kind.LEAF_LIST
                || node.kind() != Kind.VALUE
                || !node.path().equals(node.cause())
                || ours == null
                || changed.before().read(at.id()).isPresent()
                || state.memory().hasDoubtsAbout(node.path())
                || reads.hashed(state.policy()).contains(at)
                || present.isUnreadable(node.path())
                || state.history().undoesDifference(undo)
                || state.history()
                        .undoneBy(undo)
                        .filter(undone -> undone.lineage().isUndo())
                        .isPresent()) {
            return node;
        }
        List<Object> saved = LeafLists.values(schema, TreeEdits.decode(intended.model(), at, node.text()));
        Set<String> configured = LeafListValues.meanings(schema, ours);
        List<Object> values = Meanings.merged(
                schema,
                saved,
                Meanings.filter(schema, saved, one -> !configured.contains(one)),
                LeafLists.values(schema, present.tree().readNode(at.id()).orElse(null)));
        return values.isEmpty()
                ? new Node(node.path(), Kind.ABSENT, "", node.cause())
                : new Node(
                        node.path(), Kind.VALUE, JsonWriter.text(schema, LeafLists.node(schema, values)), node.cause());
    }

    /** Adds to a restored leaf-list the values that services have added meanwhile. */
    Node withClaimedValues(Node node, Claims claims) {
        Instance at = PathResolver.logged(intended.model(), node.path());
        if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST || node.kind() == Kind.UNKNOWN) {
            return node;
        }
        String parent = NodeKey.of(node.path()).parent();
        Set<String> sent =
                LeafListValues.sent(at, state.sent().confirmed().stream().toList());
        List<?> claimed = intended.read(at.id()).stream()
                .flatMap(list -> LeafListValues.values(list).stream())
                .filter(value -> !(value instanceof Mask)
                        && claims.winner(NodeKey.ofValue(
                                        parent, at.schema(), at.schema().type().canonical(value)))
                                != null
                        && !sent.containsAll(Meanings.ofAll(at.schema(), List.of(value))))
                .toList();
        if (claimed.isEmpty()) {
            return node;
        }
        Stream<?> earlier = node.kind() == Kind.VALUE
                ? LeafListValues.values(TreeEdits.decode(intended.model(), at, node.text())).stream()
                : Stream.empty();
        NormalizedNode all = LeafLists.node(
                at.schema(), Stream.concat(earlier, claimed.stream()).distinct().toList());
        return new Node(node.path(), Kind.VALUE, JsonWriter.text(at.schema(), all), node.cause());
    }
}
