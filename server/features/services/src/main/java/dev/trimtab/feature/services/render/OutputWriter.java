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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/** Carries a {@link Resolution} out in a tree. It reads before it writes, because reading a draft applies all that is pending there. */
final class OutputWriter implements Consumer<TreeDraft> {
    /** Of the last run. */
    final List<Conflict> conflicts = new ArrayList<>();

    /** The released entries that stay, because a person has a value in them. Of the last run. */
    final List<Path> inUse = new ArrayList<>();

    /** The adopted entries that go with defaults in them which people had. Of the last run. */
    final List<NodeKey> withDefaults = new ArrayList<>();

    /** The released leaves that repeat a key, by their entry. */
    private final ListMultimap<Path, Slot> repeatedKeys = LinkedListMultimap.create();

    private final LoadedModel model;
    private final HandChange hand;
    private final ListSorter sorter;
    private final OwnedLists owned;
    private final Resolution resolution;

    OutputWriter(HandChange hand, Resolution resolution, OwnedLists owned) {
        this.owned = owned;
        this.model = hand.model();
        this.hand = hand;
        this.resolution = resolution;
        this.sorter = new ListSorter(hand, resolution);
        resolution.released.stream()
                .filter(slot -> slot.isLeaf()
                        && !slot.at().schema().isKey()
                        && slot.at().schema().repeatsKey())
                .forEach(slot -> repeatedKeys.put(slot.holder(), slot));
    }

    boolean hasWork() {
        return owned.hasWork()
                || !(resolution.released.isEmpty() && resolution.writes.isEmpty() && resolution.ordered.isEmpty());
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
        owned.write(draft, conflicts);
        Map<Instance, NormalizedNode> lists = new LinkedHashMap<>();
        resolution.ordered.keySet().forEach(at -> draft.read(at.id()).ifPresent(list -> lists.put(at, list)));
        lists.forEach((at, list) -> sorter.sort(at, list, conflicts).ifPresent(sorted -> draft.write(at.id(), sorted)));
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
                keepKeys(draft, slot);
                return;
            }
            withDefaults.add(slot.key());
        }
        TreeEdits.delete(draft, slot.at());
    }

    /** An entry that stays needs the leaves that its keys refer to, as in OpenConfig. */
    private void keepKeys(TreeDraft draft, Slot entry) {
        for (Slot leaf : repeatedKeys.get(entry.at().path())) {
            String value = requireNonNull(leaf.valueIn(hand.after()));
            TreeEdits.putLeaf(draft, model, leaf.at(), leaf.at().schema().type().parse(value));
        }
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
}
