package dev.trimtab.southbound.apply;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.shared.ListSharing;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a change back from a device that has acknowledged it.
 *
 * @param differing the nodes whose values differ from those that were sent
 * @param unknown the nodes that it does not show, or whose values cannot be read
 * @param leftBehind the deleted nodes that it has, or may have
 * @param drifted the configured nodes at which it keeps its own value, or has got that back
 * @param overwritten the nodes at which it had another value than the configuration
 * @param basis the proof that the backend has all other nodes of the change; null if there is none
 */
public record Evidence(
        List<Path> differing,
        List<Path> unknown,
        Map<Path, LeftBehind> leftBehind,
        List<Path> drifted,
        List<Path> overwritten,
        @Nullable Basis basis) {
    /** The backend has confirmed a change, and could not be read back. */
    static final Evidence UNREAD = new Evidence(List.of(), List.of(), Map.of(), List.of(), List.of(), null);

    /** Returns the evidence from a proof alone. Only a comparison brings differences. */
    public static Evidence from(Basis basis) {
        List<Path> differing = basis instanceof Basis.Compared(Drift found)
                ? found.edits().stream().map(Edit::path).toList()
                : List.of();
        return new Evidence(differing, List.of(), Map.of(), List.of(), List.of(), basis);
    }

    static Evidence ofRead(
            Basis.Shown read, List<Path> differing, List<Path> unknown, Map<Path, LeftBehind> leftBehind) {
        return new Evidence(differing, unknown, leftBehind, List.of(), List.of(), read);
    }

    /** Returns what is known about a plan without reading the backend. */
    public static Evidence of(DeliveryPlan plan, Basis basis) {
        List<Path> unwritten = plan.reads().attributed().stream()
                .filter(node -> plan.places().stream().anyMatch(place -> Nodes.overlap(place, node))
                        && !Nodes.at(plan.to(), node).isEmpty())
                .toList();
        List<Path> unknown = Stream.concat(
                        unwritten.stream(), plan.assumedAbsent().stream().filter(_ -> plan.isUnread()))
                .toList();
        return new Evidence(
                List.of(), unknown, plan.leftBehind(), plan.restoration().drifted(), overwritten(plan), basis);
    }

    public static List<Path> overwritten(DeliveryPlan plan) {
        return plan.change().isEmpty()
                ? List.of()
                : plan.conflicts().stream()
                        .map(Overwritten.Node::path)
                        .distinct()
                        .toList();
    }

    public Evidence and(Evidence later) {
        Map<Path, LeftBehind> all = new LinkedHashMap<>(leftBehind);
        all.putAll(later.leftBehind);
        return new Evidence(
                Stream.concat(differing.stream(), later.differing.stream()).toList(),
                Stream.concat(unknown.stream(), later.unknown.stream()).toList(),
                all,
                Stream.concat(drifted.stream(), later.drifted.stream()).toList(),
                Stream.concat(overwritten.stream(), later.overwritten.stream()).toList(),
                isUnread() ? null : later.basis);
    }

    /** Adds the findings of another read. */
    public Evidence and(List<Path> differs, List<Path> isUnknown) {
        return and(new Evidence(differs, isUnknown, Map.of(), List.of(), List.of(), basis));
    }

    /** Returns the part of this evidence that concerns the edits of one transaction. */
    public Evidence about(List<Path> touched) {
        Predicate<Path> isTouched = node -> touched.stream().anyMatch(edit -> Nodes.overlap(node, edit));
        return new Evidence(
                differing.stream().filter(isTouched).toList(),
                unknown.stream().filter(isTouched).toList(),
                Maps.filterKeys(leftBehind, isTouched::test),
                drifted.stream().filter(isTouched).toList(),
                overwritten.stream()
                        .filter(node -> touched.stream()
                                .anyMatch(edit -> Nodes.overlap(node.parent(), edit)
                                        && (isTouched.test(node)
                                                || !node.parent().isRoot())))
                        .toList(),
                basis);
    }

    public TargetResult.Status status() {
        if (!differing.isEmpty()
                || leftBehind.containsValue(LeftBehind.KEPT)
                || leftBehind.containsValue(LeftBehind.OF_OTHERS)) {
            return TargetResult.Status.DIFFERS;
        }
        return !isUnread() && unknown.isEmpty() && leftBehind.values().stream().allMatch(LeftBehind.SHARED::equals)
                ? TargetResult.Status.APPLIED
                : TargetResult.Status.NOT_VERIFIED;
    }

    public boolean isApplied() {
        return status() == TargetResult.Status.APPLIED;
    }

    /** Whether the backend could not be read back. */
    public boolean isUnread() {
        return basis == null;
    }

    /** Returns a remark for the transaction; empty if the device has all of it. It names paths and no values, which a reader may have no right to. */
    public String remark() {
        List<String> parts = new ArrayList<>();
        if (!differing.isEmpty()) {
            parts.add((basis instanceof Basis.Acknowledged ? "the system" : "the device")
                    + " shows another value or order at " + StateReport.listed(differing));
        }
        for (LeftBehind why : LeftBehind.values()) {
            List<Path> nodes =
                    List.copyOf(Maps.filterValues(leftBehind, why::equals).keySet());
            if (!nodes.isEmpty()) {
                parts.add(why.words() + ": " + StateReport.listed(nodes));
            }
        }
        if (!unknown.isEmpty()) {
            parts.add(TargetResult.NOT_SHOWN + StateReport.listed(unknown));
        }
        if (!drifted.isEmpty()) {
            parts.add(TargetResult.KEEPS_OWN_VALUE + StateReport.listed(drifted));
        }
        if (!overwritten.isEmpty()) {
            parts.add(TargetResult.OVERWRITTEN + " at " + StateReport.listed(overwritten));
        }
        if (isUnread()) {
            parts.add("the device has confirmed it, and could not be read back");
        }
        return (status() == TargetResult.Status.DIFFERS ? TargetResult.NOT_AS_SENT : "") + String.join("; ", parts);
    }

    /** Notes what a confirmed plan has deleted and released, for the drift check. */
    public void note(DeliveryPlan plan, DeliveryState state, Supplier<List<LoggedChange>> changes) {
        if (plan.restoration().hasImport()) {
            state.records().imports().release(changes.get());
            forgetHashes(plan, state.memory());
        }
        // A deleted entry stays marked as partly imported, since an undo brings back only the imported part.
        state.records()
                .partial()
                .forget(
                        plan.to().revision(),
                        entry -> !Nodes.at(plan.to(), entry).isEmpty()
                                && !plan.from().isEmpty()
                                && plan.from().stream()
                                        .allMatch(one -> Nodes.at(one, entry).isEmpty())
                                && changes.get().stream()
                                        .noneMatch(one -> one.lineage().isUndo() || one.isImportAt(state.id())));
        ListSharing.note(
                state,
                plan.restoration().hasImport()
                        ? changes.get()
                        : Lists.transform(plan.restoration().savings(), Replay.Saving::change),
                plan.to());
        if (!state.policy().isExclusive()) {
            state.records()
                    .deletions()
                    .update(
                            path -> !Nodes.at(plan.to(), path).isEmpty(),
                            plan.removed().stream()
                                    .filter(path -> leftBehind.get(path) != LeftBehind.KEPT)
                                    .toList());
        }
    }

    /** Forgets the password hashes at the nodes that an import or its undo has changed, since they belong to other values. */
    private static void forgetHashes(DeliveryPlan plan, DeviceMemory memory) {
        Set<Path> readBack = plan.change().isEmpty() ? Set.of() : Set.copyOf(plan.places());
        List<DeviceMemory.Fact> outdated = plan.restoration().released().stream()
                .flatMap(edit -> memory.within(edit.path()).stream())
                .filter(fact -> fact.kind() == DeviceMemory.Kind.HASHED
                        && !fact.digest().isEmpty()
                        && !ChangedPaths.isWithin(fact.path(), readBack))
                .toList();
        memory.replace(outdated, List.of());
    }
}
