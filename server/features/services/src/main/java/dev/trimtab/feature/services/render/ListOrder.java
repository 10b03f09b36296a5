package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * The order that claims give to one ordered list. The members that only services own are sorted among the places that they have. Those of people
 * and outdated ones stay where they are. Not thread-safe.
 */
final class ListOrder {
    final List<Conflict> conflicts = new ArrayList<>();

    private final Claims claims;
    private final List<NodeKey> members;
    private final List<Claim> free = new ArrayList<>();
    private final ListMultimap<SortKeys.Side, Claim> bySide = LinkedListMultimap.create();

    /** The members of one run of a rule that have the same {@code order}. */
    private record Series(RenderInput instance, String rule, String item, int order) {}

    /** @param unplaced the members that are new, and have no place yet but the end */
    ListOrder(Claims claims, List<NodeKey> present, Set<NodeKey> unplaced) {
        this.claims = claims;
        this.members = new ArrayList<>(present);
        for (NodeKey member : present) {
            if (isSorted(claims, member) && !claims.outdated().contains(member)) {
                Claim claim = requireNonNull(claims.winner(member));
                SortKeys.side(claim).ifPresentOrElse(side -> bySide.put(side, claim), () -> free.add(claim));
            }
        }
        sort(free);
        // A neighbour may have a neighbour itself.
        for (int round = 0; round < bySide.keySet().size(); round++) {
            List<NodeKey> earlier = List.copyOf(members);
            Set<NodeKey> fresh = round == 0 ? unplaced : Set.of();
            Multimaps.asMap(bySide).forEach((side, group) -> place(side, group, fresh));
            if (earlier.equals(members)) {
                break;
            }
        }
        checkSides();
    }

    /** The members of a list or leaf-list by their keys, in their order. */
    static Map<NodeKey, NormalizedNode> members(Instance list, Optional<NormalizedNode> node) {
        String parent = NodeKey.of(list.path()).parent();
        Map<NodeKey, NormalizedNode> members = new LinkedHashMap<>();
        if (node.orElse(null) instanceof NormalizedNodeContainer<?> all) {
            all.body().forEach(member -> members.put(NodeKey.ofMember(parent, list.schema(), member), member));
        }
        return members;
    }

    /** Whether claims decide where a member stands. In an owned list that goes for those of people too. */
    static boolean isSorted(Claims claims, NodeKey member) {
        return claims.isRenderedOnly(member) || (claims.winner(member) != null && claims.ownsList(member.list()));
    }

    List<NodeKey> members() {
        return members;
    }

    private Map<NodeKey, Integer> places() {
        Map<NodeKey, Integer> places = new HashMap<>();
        members.forEach(member -> places.put(member, places.size()));
        return places;
    }

    /** Members that are new or on the wrong side come next to their neighbour. */
    private void place(SortKeys.Side side, List<Claim> group, Set<NodeKey> unplaced) {
        Map<NodeKey, Integer> places = places();
        Integer neighbour = places.get(side.neighbour());
        if (neighbour != null) {
            Set<NodeKey> moved = group.stream()
                    .map(Claim::node)
                    .filter(node -> !node.equals(side.neighbour()))
                    .filter(node -> unplaced.contains(node) || !side.holds(requireNonNull(places.get(node)), neighbour))
                    .collect(Collectors.toSet());
            members.removeAll(moved);
            members.addAll(members.indexOf(side.neighbour()) + (side.isBefore() ? 0 : 1), moved);
        }
        sort(group);
    }

    /** A neighbour that is claimed and missing is overridden, and will return. */
    private void checkSides() {
        Map<NodeKey, Integer> places = places();
        places.forEach((member, place) -> {
            Claim claim = claims.winner(member);
            SortKeys.Side side = claim == null ? null : SortKeys.side(claim).orElse(null);
            if (claim != null && side != null) {
                Integer neighbour = places.get(side.neighbour());
                if (neighbour == null && claims.winner(side.neighbour()) == null) {
                    conflicts.add(
                            new Conflict.MissingParent(claim, side.neighbour().path()));
                } else if (neighbour != null && !side.holds(place, neighbour)) {
                    conflicts.add(new Conflict.WrongSide(claim, side));
                }
            }
        });
    }

    private void sort(List<Claim> group) {
        Set<NodeKey> nodes = group.stream().map(Claim::node).collect(Collectors.toSet());
        Iterator<Claim> sorted = sorted(group).iterator();
        members.replaceAll(member -> nodes.contains(member) ? sorted.next().node() : member);
    }

    /** By sort key and name, as far as that keeps every series in its order. */
    private List<Claim> sorted(List<Claim> group) {
        SetMultimap<Claim, Claim> successors = successors(group);
        Multiset<Claim> waiting = HashMultiset.create(successors.values());
        var ready = new PriorityQueue<>(Comparator.comparing(Claim::value).thenComparing(Claim::node));
        group.stream().filter(claim -> !waiting.contains(claim)).forEach(ready::add);
        List<Claim> sorted = new ArrayList<>();
        while (!ready.isEmpty()) {
            sorted.add(ready.remove());
            for (Claim next : successors.get(sorted.getLast())) {
                if (waiting.remove(next, 1) == 1) {
                    ready.add(next);
                }
            }
        }
        if (waiting.isEmpty()) {
            return sorted;
        }
        conflicts.add(new Conflict.OtherOrder(Collections.min(waiting)));
        return group;
    }

    /** For the deciding claim of each member, those of the members that follow it in a series. */
    private SetMultimap<Claim, Claim> successors(List<Claim> group) {
        Map<Series, SortedMap<String, Claim>> all = new HashMap<>();
        for (Claim winner : group) {
            if (!winner.rank().isEmpty()) {
                claims.on(winner.node())
                        .filter(claim -> claim.value().equals(winner.value())
                                && !claim.rank().isEmpty())
                        .forEach(claim -> all.computeIfAbsent(series(claim), _ -> new TreeMap<>())
                                .put(claim.rank(), winner));
            }
        }
        SetMultimap<Claim, Claim> successors = HashMultimap.create();
        for (SortedMap<String, Claim> series : all.values()) {
            List<Claim> line = List.copyOf(series.values());
            for (int i = 1; i < line.size(); i++) {
                successors.put(line.get(i - 1), line.get(i));
            }
        }
        return successors;
    }

    private static Series series(Claim claim) {
        return new Series(claim.by().instance(), claim.by().rule(), claim.by().item(), SortKeys.order(claim));
    }

    static NormalizedNode node(SchemaNode list, List<NormalizedNode> members) {
        if (list.kind() == SchemaNode.Kind.LEAF_LIST) {
            return LeafLists.node(
                    list, members.stream().map(NormalizedNode::body).toList());
        }
        return (list.orderedByUser() ? ImmutableNodes.newUserMapBuilder() : ImmutableNodes.newSystemMapBuilder())
                .withNodeIdentifier(list.id())
                .withValue(members.stream().map(MapEntryNode.class::cast).toList())
                .build();
    }
}
