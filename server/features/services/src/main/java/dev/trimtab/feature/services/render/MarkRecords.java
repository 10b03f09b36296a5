package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.hash.Hashing;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Stores which claimed nodes a person has set too, which are overridden, and which targets have no leftovers. That is all of ownership that does not follow from the configurations. Thread-safe. */
final class MarkRecords {
    private final RecordStore store;
    private final Table<String> userOwned;
    private final Table<String> overridden;

    /** The targets that are known to have no leftovers. Values there that look like one are people's. */
    private final Table<String> withoutLeftovers;

    MarkRecords(RecordStore store) {
        this.store = store;
        this.userOwned = new Table<>(store, "services/preset/", Codec.TEXT);
        this.overridden = new Table<>(store, "services/overridden/", Codec.TEXT);
        this.withoutLeftovers = new Table<>(store, "services/no-leftovers/", Codec.TEXT);
    }

    boolean mayHaveLeftovers(TargetId target) {
        return withoutLeftovers.find(target.value()).isEmpty();
    }

    List<RecordChange> noteLeftovers(TargetId target, boolean mayHave) {
        String id = target.value();
        return mayHave == mayHaveLeftovers(target)
                ? List.of()
                : List.of(withoutLeftovers.change(
                        id, withoutLeftovers.find(id), Optional.of(id).filter(_ -> !mayHave)));
    }

    /** Adds the marks to claims that were just rendered. A node that differs is outdated, unless a person has changed it. So is a leftover, and a node on which instances now disagree. */
    Claims mark(TargetId target, Claims rendered, Renderer.Configuration configuration) {
        Claims claims = rendered;
        for (NodeKey node : nodes(userOwned, target)) {
            claims = claims.withUserOwned(node, true);
        }
        Set<NodeKey> changed = nodes(overridden, target);
        List<Overrides.Entry> withoutMarks = Overrides.withoutMarks(store, target);
        Set<Instance> ordered = new HashSet<>();
        for (Claim winner : rendered.within(Path.ROOT).toList()) {
            NodeKey node = winner.node();
            Slot slot = Slot.of(configuration.served().model(), node).orElseThrow();
            if (slot.at().schema().orderedByUser()) {
                ordered.add(slot.list());
            }
            if (!slot.valueFor(winner).equals(slot.valueIn(configuration.root()))) {
                boolean isChanged = changed.contains(node)
                        || Overrides.covering(withoutMarks, node.path()).isPresent();
                claims = isChanged ? claims.withOverridden(node, true) : claims.withOutdated(node, true);
            } else if (winner.isLeftover() || rendered.rival(winner).isPresent()) {
                claims = claims.withOutdated(node, true);
            }
        }
        for (Instance list : ordered) {
            for (NodeKey member : misplaced(claims, list, configuration.root())) {
                claims = claims.withOutdated(member, true);
            }
        }
        return claims;
    }

    /** All members of the instances that have one out of order. */
    private static List<NodeKey> misplaced(Claims claims, Instance list, NormalizedNode root) {
        List<NodeKey> present = List.copyOf(ListOrder.members(list, NormalizedNodes.findNode(root, list.id()))
                .keySet());
        List<NodeKey> wanted = new ListOrder(claims, present, Set.of()).members();
        Function<NodeKey, RenderInput> owner =
                member -> requireNonNull(claims.winner(member)).by().instance();
        Set<RenderInput> instances = IntStream.range(0, present.size())
                .filter(i -> !present.get(i).equals(wanted.get(i)))
                .mapToObj(present::get)
                .filter(member -> ListOrder.isSorted(claims, member))
                .map(owner)
                .collect(Collectors.toSet());
        return present.stream()
                .filter(member -> ListOrder.isSorted(claims, member) && instances.contains(owner.apply(member)))
                .toList();
    }

    private static Set<NodeKey> nodes(Table<String> table, TargetId target) {
        return table.rows(target + "/").stream()
                .map(row -> NodeKey.of(Path.parse(row.value())))
                .collect(Collectors.toSet());
    }

    /** A record may still be on its way to the log. The store then refuses its change, and the command is built again. */
    List<RecordChange> changes(TargetId target, Set<NodeKey> touched, Claims before, Claims after) {
        List<RecordChange> changes = new ArrayList<>();
        for (NodeKey node : touched) {
            change(userOwned, target, node, before.userOwned(), after.userOwned())
                    .ifPresent(changes::add);
            change(overridden, target, node, before.overridden(), after.overridden())
                    .ifPresent(changes::add);
        }
        return changes;
    }

    private static Optional<RecordChange> change(
            Table<String> table, TargetId target, NodeKey node, Set<NodeKey> before, Set<NodeKey> after) {
        if (before.contains(node) == after.contains(node)) {
            return Optional.empty();
        }
        String id = target + "/" + Hashing.sha256().hashString(node.toString(), StandardCharsets.UTF_8);
        return Optional.of(table.change(
                id, table.find(id), Optional.of(node).filter(after::contains).map(NodeKey::toString)));
    }
}
