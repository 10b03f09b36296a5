package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Takes the members of people out of the lists that instances own, and puts them back when that ends. Not thread-safe. */
final class OwnedLists {
    /** As {@link TargetChange#ownedLists}. Of the last run, like the next two. */
    final Map<Path, Set<String>> members = new LinkedHashMap<>();

    final List<NodeKey> removed = new ArrayList<>();
    final List<RecordChange> records = new ArrayList<>();

    private final HandChange hand;
    private final Claims before;
    private final Claims after;
    private final DisplacedRecords displaced;
    private final List<Slot> lists;

    /** @param concerned the lists, owned before or after the command, in which something may change */
    OwnedLists(HandChange hand, Claims before, Claims after, Set<NodeKey> concerned, DisplacedRecords displaced) {
        this.hand = hand;
        this.before = before;
        this.after = after;
        this.displaced = displaced;
        this.lists = concerned.stream()
                .flatMap(list -> Slot.of(hand.model(), list).stream())
                .toList();
    }

    boolean hasWork() {
        return !lists.isEmpty();
    }

    /** The ordered lists that get their first owner. */
    Stream<Instance> toSort() {
        return lists.stream()
                .filter(list -> !before.ownsList(list.key()))
                .map(Slot::at)
                .filter(at -> at.schema().orderedByUser());
    }

    /** Runs after the claims are written. */
    void write(TreeDraft draft, List<Conflict> conflicts) {
        members.clear();
        removed.clear();
        records.clear();
        for (Slot list : lists) {
            DisplacedRecords.Read stored = displaced.read(list.key());
            Map<NodeKey, NormalizedNode> present =
                    ListOrder.members(list.at(), draft.read(list.at().id()));
            if (after.ownsList(list.key())) {
                present.keySet().forEach(member -> check(list, member, conflicts));
                Map<NodeKey, String> saved = remove(draft, list, present, stored.members());
                if (!before.ownsList(list.key()) || !saved.equals(stored.members())) {
                    records.add(stored.change(Optional.of(saved)));
                }
            } else {
                restore(draft, list, present, stored.members());
                members.put(list.at().path(), TargetChange.RELEASED);
                records.add(stored.change(Optional.empty()));
            }
        }
    }

    private void check(Slot list, NodeKey member, List<Conflict> conflicts) {
        Optional<Claim> other = after.within(member).findFirst();
        if (other.isPresent() || isWrittenByHand(member)) {
            Set<RenderInput> wanting =
                    after.on(member).map(claim -> claim.by().instance()).collect(Collectors.toSet());
            after.owners(list.key())
                    .filter(owner -> !wanting.contains(owner.by().instance()))
                    .findFirst()
                    .ifPresent(owner -> conflicts.add(new Conflict.InOwnedList(owner, member, other)));
        }
    }

    /** The server's own undos and recoveries are never refused for it. */
    private boolean isWrittenByHand(NodeKey member) {
        return RoleCheck.appliesTo(hand.command())
                && Slot.of(hand.model(), member)
                        .filter(slot -> slot.valueIn(hand.after()) != null
                                && (slot.valueIn(hand.before()) == null || hand.claims(slot)))
                        .isPresent();
    }

    /** Returns what is saved of the list afterwards. */
    private Map<NodeKey, String> remove(
            TreeDraft draft, Slot list, Map<NodeKey, NormalizedNode> present, Map<NodeKey, String> stored) {
        Map<NodeKey, String> saved = new LinkedHashMap<>(stored);
        SchemaNode schema = list.at().schema();
        if (!before.ownsList(list.key()) && schema.orderedByUser()) {
            ListOrder.members(
                            list.at(),
                            NormalizedNodes.findNode(hand.before(), list.at().id()))
                    .keySet()
                    .forEach(member -> saved.put(member, ""));
        }
        Set<String> staying = new HashSet<>();
        present.forEach((member, node) -> {
            if (after.winner(member) != null) {
                staying.add(member.name());
            } else {
                saved.put(
                        member,
                        JsonWriter.text(
                                schema, member.value().isPresent() ? ListOrder.node(schema, List.of(node)) : node));
                removed.add(member);
                TreeEdits.delete(
                        draft, Slot.of(hand.model(), member).orElseThrow().at());
            }
        });
        members.put(list.at().path(), staying);
        return saved;
    }

    /** Nothing returns into an entry that is gone. */
    private void restore(TreeDraft draft, Slot list, Map<NodeKey, NormalizedNode> present, Map<NodeKey, String> saved) {
        if (draft.read(PathResolver.logged(hand.model(), list.holder()).id()).isEmpty()) {
            return;
        }
        Map<NodeKey, NormalizedNode> all = new LinkedHashMap<>(present);
        saved.forEach((member, json) -> decode(list, member, json).ifPresent(node -> all.putIfAbsent(member, node)));
        // The values of a detached instance stay in front: they must not land behind a deny that returns.
        List<NodeKey> order = Collections.disjoint(present.keySet(), saved.keySet())
                ? List.copyOf(all.keySet())
                : new Positions(List.copyOf(all.keySet()))
                        .asIn(saved.keySet(), saved.keySet())
                        .members();
        if (!order.equals(List.copyOf(present.keySet()))) {
            TreeEdits.createParents(draft, hand.model(), list.at());
            draft.write(
                    list.at().id(),
                    ListOrder.node(
                            list.at().schema(),
                            order.stream()
                                    .map(member -> requireNonNull(all.get(member)))
                                    .toList()));
        }
    }

    /** Empty if it was not removed, or does not fit the model since a migration. */
    private Optional<NormalizedNode> decode(Slot list, NodeKey member, String json) {
        try {
            return Slot.of(hand.model(), member)
                    .filter(_ -> !json.isEmpty())
                    .map(slot -> slot.hasChildren() ? slot.at() : list.at())
                    .map(at -> TreeEdits.decode(hand.model(), at, json))
                    .map(node ->
                            node instanceof LeafSetNode<?> values ? Iterables.getOnlyElement(values.body()) : node);
        } catch (FailureException _) {
            return Optional.empty();
        }
    }
}
