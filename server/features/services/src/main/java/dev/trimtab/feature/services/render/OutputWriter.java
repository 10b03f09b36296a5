package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Carries a {@link Resolution} out in a tree. It reads before it writes, because reading a draft applies all that is pending there. */
final class OutputWriter implements Consumer<TreeDraft> {
    /** Of the last run. */
    final List<Conflict> conflicts = new ArrayList<>();

    /** The released entries that stay, because a person has a value in them. Of the last run. */
    final List<Path> inUse = new ArrayList<>();

    /** The adopted entries that go with defaults in them which people had. Of the last run. */
    final List<NodeKey> withDefaults = new ArrayList<>();

    private final LoadedModel model;
    private final HandChange hand;
    private final Set<YangInstanceIdentifier> inserted = new HashSet<>();
    private final Set<YangInstanceIdentifier> inFront = new HashSet<>();
    private final Resolution resolution;

    OutputWriter(HandChange hand, Resolution resolution) {
        this.model = hand.model();
        this.hand = hand;
        this.resolution = resolution;
        resolution.writes.forEach((slot, claim) -> {
            if (slot.at().schema().orderedByUser()) {
                inserted.add(slot.at().id());
                if (ShapeFiller.hasNegativeOrder(claim.value())) {
                    inFront.add(slot.at().id());
                }
            }
        });
    }

    boolean hasWork() {
        return !(resolution.released.isEmpty() && resolution.writes.isEmpty() && resolution.ordered.isEmpty());
    }

    @Override
    public void accept(TreeDraft draft) {
        conflicts.clear();
        inUse.clear();
        withDefaults.clear();
        resolution.released.reversed().forEach(slot -> delete(draft, slot));
        resolution.writes.forEach((slot, claim) -> checkCases(draft, slot, claim));
        ListMultimap<Instance, Object> values = LinkedListMultimap.create();
        resolution.writes.forEach((slot, claim) -> {
            SchemaNode schema = slot.at().schema();
            switch (schema.kind()) {
                case LEAF ->
                    TreeEdits.putLeaf(draft, model, slot.at(), schema.type().parse(claim.value()));
                case LEAF_LIST ->
                    values.put(
                            slot.list(), schema.type().parse(slot.key().value().orElseThrow()));
                default -> TreeEdits.create(draft, model, slot.at());
            }
        });
        values.asMap()
                .forEach((at, added) -> TreeEdits.merge(
                        draft, model, at, LeafLists.node(at.schema(), added), TreeEdits.LeafLists.APPEND));
        Map<Instance, NormalizedNode> lists = new LinkedHashMap<>();
        resolution.ordered.keySet().forEach(at -> draft.read(at.id()).ifPresent(list -> lists.put(at, list)));
        lists.forEach((at, list) -> sort(draft, at, List.copyOf(((NormalizedNodeContainer<?>) list).body())));
    }

    /** An import takes the defaults that a device reports, and adopting leaves those to people. They keep no adopted entry, unless a file has them. */
    private void delete(TreeDraft draft, Slot slot) {
        SchemaNode schema = slot.at().schema();
        if (slot.hasChildren()
                && draft.read(slot.at().id()).orElse(null) instanceof DataContainerNode rest
                && holdsValues(schema, rest, true)) {
            if (!resolution.wasAdopted(slot.key())
                    || hand.command().is(Trait.FROM_FILES)
                    || holdsValues(schema, rest, false)) {
                inUse.add(slot.at().path());
                return;
            }
            withDefaults.add(slot.key());
        }
        TreeEdits.delete(draft, slot.at());
    }

    /** Until a draft is finished, it keeps an emptied leaf-list, and the containers around that. */
    private static boolean holdsValues(SchemaNode schema, DataContainerNode node, boolean defaultsCount) {
        return node.body().stream()
                .anyMatch(child -> isValue(
                        child instanceof ChoiceNode
                                ? schema
                                : requireNonNull(schema.child(child.name().getNodeType())),
                        child,
                        defaultsCount));
    }

    private static boolean isValue(SchemaNode schema, NormalizedNode node, boolean defaultsCount) {
        return switch (node) {
            case ChoiceNode choice -> holdsValues(schema, choice, defaultsCount);
            case ContainerNode container -> schema.presence() || holdsValues(schema, container, defaultsCount);
            case NormalizedNodeContainer<?> list when list.isEmpty() -> false;
            default -> !schema.isKey() && (defaultsCount || !Nodes.isDefault(schema, node));
        };
    }

    private void checkCases(TreeDraft draft, Slot slot, Claim claim) {
        for (Instance other : Nodes.otherCases(model, slot.at())) {
            Optional<Claim> owner = resolution.claims().within(other.path()).findFirst();
            if (owner.isPresent()
                    || draft.read(other.id())
                            .filter(node -> isValue(other.schema(), node, true))
                            .isPresent()) {
                conflicts.add(new Conflict.OtherCase(claim, other.path(), owner));
            }
        }
    }

    /** Sorts the members that only services own among the places that they have. People's members stay where they are. */
    private void sort(TreeDraft draft, Instance list, List<NormalizedNode> present) {
        List<NormalizedNode> members = withReturningInPlace(list, withNewInFront(list, present));
        String parent = NodeKey.of(list.path()).parent();
        Map<Integer, Claim> owned = new LinkedHashMap<>();
        for (int i = 0; i < members.size(); i++) {
            NodeKey key = NodeKey.ofMember(parent, list.schema(), members.get(i));
            if (resolution.claims().isRenderedOnly(key)) {
                owned.put(i, requireNonNull(resolution.claims().winner(key)));
            }
        }
        List<Integer> places = List.copyOf(owned.keySet());
        List<Integer> sorted = owned.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(Claim::value).thenComparing(Claim::node)))
                .map(Map.Entry::getKey)
                .toList();
        if (sorted.equals(places) && members.equals(present)) {
            return;
        }
        if (!resolution.ordered.getOrDefault(list, false)) {
            conflicts.add(new Conflict.Reordered(owned.values().iterator().next()));
            return;
        }
        List<NormalizedNode> result = new ArrayList<>(members);
        for (int i = 0; i < places.size(); i++) {
            result.set(places.get(i), members.get(sorted.get(i)));
        }
        draft.write(list.id(), node(list.schema(), result));
    }

    /** A member returns if the command itself deletes it, as Git does, if an earlier one did, or by an undo. */
    private List<NormalizedNode> withReturningInPlace(Instance list, List<NormalizedNode> members) {
        Positions positions =
                new Positions(list, members).asIn(NormalizedNodes.findNode(hand.before(), list.id()), inserted);
        for (Undone removal : hand.removals()) {
            positions = positions.asIn(removal.before(list.id()), inserted);
        }
        return positions
                .asIn(hand.undone().before(list.id()), resolution.movable)
                .members();
    }

    /** New members are appended. Those with a negative order go before people's instead. */
    private List<NormalizedNode> withNewInFront(Instance list, List<NormalizedNode> members) {
        return members.stream()
                .sorted(Comparator.comparing(
                        member -> !inFront.contains(list.id().node(member.name()))))
                .toList();
    }

    private static NormalizedNode node(SchemaNode list, List<NormalizedNode> members) {
        return list.kind() == SchemaNode.Kind.LEAF_LIST
                ? LeafLists.node(
                        list, members.stream().map(NormalizedNode::body).toList())
                : ImmutableNodes.newUserMapBuilder()
                        .withNodeIdentifier(list.id())
                        .withValue(
                                members.stream().map(MapEntryNode.class::cast).toList())
                        .build();
    }
}
