package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.engine.schema.Instance;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Gives the new and the returning members of ordered lists their places, and then the lists their {@link ListOrder}. Not thread-safe. */
final class ListSorter {
    private final HandChange hand;
    private final Resolution resolution;
    private final Set<NodeKey> inserted = new HashSet<>();
    private final Set<NodeKey> inFront = new HashSet<>();
    private final Map<Instance, Optional<List<List<NodeKey>>>> histories = new HashMap<>();

    ListSorter(HandChange hand, Resolution resolution) {
        this.hand = hand;
        this.resolution = resolution;
        resolution.writes.forEach((slot, claim) -> {
            if (slot.at().schema().orderedByUser()) {
                inserted.add(slot.key());
                if (SortKeys.order(claim) < 0) {
                    inFront.add(slot.key());
                }
            }
        });
    }

    /** Empty if the list stays as it is. New members are at its end. */
    Optional<NormalizedNode> sort(Instance list, NormalizedNode node, List<Conflict> conflicts) {
        Map<NodeKey, NormalizedNode> nodes = ListOrder.members(list, Optional.of(node));
        List<NodeKey> present = List.copyOf(nodes.keySet());
        Set<NodeKey> unplaced = new HashSet<>(Sets.intersection(nodes.keySet(), inserted));
        var positions = new Positions(present.stream()
                .sorted(Comparator.comparing(member -> !inFront.contains(member)))
                .toList());
        Optional<List<List<NodeKey>>> history = Optional.of(List.of());
        if (!unplaced.isEmpty()) {
            // A member returns if the command itself deletes it, as Git does, if an earlier one did, or by an undo.
            Set<NodeKey> before = ListOrder.members(list, NormalizedNodes.findNode(hand.before(), list.id()))
                    .keySet();
            history = histories.computeIfAbsent(
                    list, _ -> hand.returns().earlier(hand.target(), hand.model(), list, before));
            for (Collection<NodeKey> earlier :
                    Iterables.<Collection<NodeKey>>concat(List.of(before), history.orElse(List.of()))) {
                positions = positions.asIn(earlier, inserted);
                earlier.forEach(unplaced::remove);
            }
        }
        Set<NodeKey> undone =
                ListOrder.members(list, hand.undone().before(list.id())).keySet();
        unplaced.removeAll(undone);
        var order = new ListOrder(
                resolution.claims(), positions.asIn(undone, resolution.movable).members(), unplaced);
        conflicts.addAll(order.conflicts);
        if (hand.returns().resumes() && RoleCheck.appliesTo(hand.command())) {
            checkReturning(order.members(), history, conflicts);
        }
        if (order.members().equals(present)) {
            return Optional.empty();
        }
        if (!resolution.ordered.getOrDefault(list, false)) {
            present.stream()
                    .filter(member -> ListOrder.isSorted(resolution.claims(), member))
                    .findFirst()
                    .ifPresent(member -> conflicts.add(new Conflict.Reordered(
                            requireNonNull(resolution.claims().winner(member)))));
            return Optional.empty();
        }
        return Optional.of(ListOrder.node(
                list.schema(),
                order.members().stream()
                        .map(member -> requireNonNull(nodes.get(member)))
                        .toList()));
    }

    /** A member that returns stands behind just those members of people that it stood behind, unless its rule says where it stands. */
    private void checkReturning(
            List<NodeKey> members, Optional<List<List<NodeKey>>> history, List<Conflict> conflicts) {
        Claims claims = resolution.claims();
        Set<NodeKey> ofPeople = members.stream()
                .filter(member -> !ListOrder.isSorted(claims, member) && !inserted.contains(member))
                .collect(Collectors.toSet());
        for (NodeKey member : ofPeople.isEmpty() ? List.<NodeKey>of() : members) {
            Claim claim = claims.winner(member);
            if (claim != null
                    && inserted.contains(member)
                    && SortKeys.side(claim).isEmpty()) {
                Set<NodeKey> now = above(member, members, ofPeople);
                Set<NodeKey> then = history.orElse(List.of()).reversed().stream()
                        .filter(earlier -> earlier.contains(member))
                        .findFirst()
                        .map(earlier -> above(member, earlier, ofPeople))
                        .orElse(history.isPresent() && hand.returns().isComplete() ? now : Set.of());
                Sets.symmetricDifference(now, then).stream()
                        .min(Comparator.naturalOrder())
                        .ifPresent(other -> conflicts.add(new Conflict.UnknownPosition(claim, other)));
            }
        }
    }

    private static Set<NodeKey> above(NodeKey member, List<NodeKey> members, Set<NodeKey> among) {
        return members.stream()
                .takeWhile(one -> !one.equals(member))
                .filter(among::contains)
                .collect(Collectors.toSet());
    }
}
