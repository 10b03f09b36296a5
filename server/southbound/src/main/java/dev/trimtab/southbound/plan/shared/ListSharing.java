package dev.trimtab.southbound.plan.shared;

import com.google.common.collect.Sets;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.ImportedPaths;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which leaf-lists are shared: nobody has written them as a whole, so the values that others add there are no drift. Source: ADR 153.
 */
public final class ListSharing {
    private ListSharing() {}

    /** Leaves out the confirmed commits that were rolled back, and their undos. Together they end the sharing of no list. */
    static List<LoggedChange> withoutCancelled(List<LoggedChange> changes) {
        Set<Revision> timed = changes.stream()
                .filter(change -> change.lineage().is(Lineage.Mark.TIMED))
                .map(LoggedChange::revision)
                .collect(Collectors.toSet());
        Set<Revision> cancelled = changes.stream()
                .filter(undo -> timed.contains(undo.lineage().undone()))
                .flatMap(undo -> Stream.of(undo.revision(), undo.lineage().undone()))
                .collect(Collectors.toSet());
        return changes.stream()
                .filter(change -> !cancelled.contains(change.revision()))
                .toList();
    }

    /**
     * Records which leaf-lists are shared once a device has some changes. An undo shares a list again, since it brings back the values of
     * others.
     */
    public static void note(DeliveryState state, List<LoggedChange> changes, TargetSnapshot to) {
        Set<Path> known = Set.copyOf(state.memory().paths(DeviceMemory.Kind.SHARED));
        Set<Path> shared = new HashSet<>(known);
        ImportedPaths unshared = state.records().unshared();
        for (LoggedChange change : state.policy().isExclusive() ? List.<LoggedChange>of() : withoutCancelled(changes)) {
            Set<Path> merged = change.lineage().merged();
            List<Path> again =
                    change.lineage().isUndo() ? unshared.paths(change.lineage().undone()) : List.of();
            if (shared.isEmpty() && merged.isEmpty() && again.isEmpty()) {
                continue;
            }
            ChangedNodes changed = ChangedNodes.of(change, change.edits(), to);
            Set<Path> ended = Set.copyOf(Sets.filter(shared, list -> !merged.contains(list) && changed.contains(list)));
            if (!ended.isEmpty()) {
                unshared.forget(change.revision(), ended::contains);
                unshared.add(change.revision(), List.copyOf(ended));
                shared.removeAll(ended);
            }
            shared.addAll(again);
            merged.stream()
                    .filter(list -> changed.contains(list)
                            && (Nodes.at(changed.before(), list).isEmpty()
                                    || isOfServices(state, list)
                                    || changes.stream().anyMatch(earlier -> isCreatedByService(list, earlier, to))))
                    .forEach(shared::add);
        }
        state.memory().replace(facts(Sets.difference(known, shared)), facts(Sets.difference(shared, known)));
    }

    private static boolean isCreatedByService(Path list, LoggedChange change, TargetSnapshot like) {
        if (!change.change().rendered().test(list)) {
            return false;
        }
        ChangedNodes changed = ChangedNodes.of(change, change.edits(), like, _ -> false);
        return Nodes.at(changed.before(), list).isEmpty() && changed.contains(list);
    }

    private static boolean isOfServices(DeliveryState state, Path list) {
        return state.sent().confirmed().stream()
                .anyMatch(last -> OwnedListChanges.claims(last)
                        .filter(claims ->
                                Nodes.at(last, list).stream().anyMatch(ours -> LeafListValues.isShared(ours, claims)))
                        .isPresent());
    }

    private static List<DeviceMemory.Fact> facts(Set<Path> lists) {
        return lists.stream().map(DeviceMemory.Fact::shared).toList();
    }
}
