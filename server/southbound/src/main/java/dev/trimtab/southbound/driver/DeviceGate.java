package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceLosses;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Keeps a device from losing most of its values, or an account, unless a consent names that. A change with consent to {@code delete} names
 * the nodes that it deletes itself. Source: ADR 239.
 */
record DeviceGate(DeliveryState state, Backend backend) {
    /** Returns the effects of the plan for the whole waiting difference that nobody has allowed. Blocks. */
    List<DestructiveEffect> lacking(DeliveryPlan plan, List<LoggedChange> changes) throws BackendUnavailableException {
        TargetSnapshot confirmed = state.sent().confirmed().orElse(null);
        if (confirmed == null
                || (changes.size() == 1 && isExamined(changes.getFirst()))
                || changes.stream().flatMap(one -> one.edits().stream()).noneMatch(TargetChange::mayDelete)) {
            return List.of();
        }
        long accepted = state.records().consents().acceptedUpTo(DestructiveEffect.Kind.DELETE);
        Predicate<LoggedChange> isAllowed = change -> change.transaction() <= accepted
                || change.needsNoConsent()
                || change.isImportAt(state.id())
                || change.lineage().consent().allows(DestructiveEffect.Kind.DELETE);
        DeviceLosses open = losses(confirmed, plan, changes, isAllowed);
        if (open.values() == 0) {
            return List.of();
        }
        return effects(
                new DeviceLosses(
                        confirmed,
                        open.values(),
                        losses(confirmed, plan, changes, isAllowed.or(DeviceGate::isExamined))
                                .accounts()),
                losses(confirmed, plan, changes, _ -> false).values() - open.values());
    }

    private static boolean isExamined(LoggedChange change) {
        return !change.lineage().is(Lineage.Mark.UNEXAMINED);
    }

    /** Returns what the changes delete, but for those that are left out. Each migration begins a part with paths of its own. */
    private static DeviceLosses losses(
            TargetSnapshot confirmed,
            DeliveryPlan plan,
            List<LoggedChange> changes,
            Predicate<LoggedChange> isLeftOut) {
        TargetSnapshot next = plan.to();
        Set<Path> leftOut = new HashSet<>();
        List<Path> places = new ArrayList<>();
        var later = new DeviceLosses(confirmed, 0, List.of());
        for (int i = changes.size() - 1; i >= 0; i--) {
            LoggedChange change = changes.get(i);
            if (change.change().migrated().isPresent()
                    && change.change().model().equals(next.model().id())) {
                TargetSnapshot migrated = next;
                for (LoggedChange since : changes.subList(i + 1, changes.size()).reversed()) {
                    migrated = since.change().migrated().isEmpty() ? since.before(migrated) : migrated;
                }
                later = later.and(DeviceLosses.of(migrated, next, places));
                places.clear();
            }
            change.edits().stream()
                    .filter(TargetChange::mayDelete)
                    .map(Edit::path)
                    .filter(path -> !Nodes.isWithin(path, leftOut))
                    .toList()
                    .forEach(isLeftOut.test(change) ? leftOut::add : places::add);
        }
        return DeviceLosses.of(confirmed, next, confirmed.model().equals(next.model()) ? removed(places, plan) : places)
                .and(later);
    }

    /** Returns what a plan removes of some places. It leaves an entry that others have made, and in which only values were set. */
    private static List<Path> removed(List<Path> places, DeliveryPlan plan) {
        Set<Path> removals =
                Stream.concat(plan.removed().stream(), plan.change().removals()).collect(Collectors.toSet());
        Set<Path> all = Set.copyOf(places);
        return Stream.concat(
                        places.stream().filter(place -> Nodes.isWithin(place, removals)),
                        removals.stream().filter(removal -> Nodes.isWithin(removal, all)))
                .toList();
    }

    /**
     * Returns the effects of a change that is not committed. It calls the device only if the difference may need consent. Without a plan,
     * all of that difference counts, unless the change is an undo, which gives back what the device had. Blocks.
     */
    List<DestructiveEffect> of(DevicePlanner planner, TargetSnapshot before, TargetSnapshot after, Lineage lineage)
            throws BackendUnavailableException {
        List<Path> places = Difference.paths(before, after);
        // Without a later revision, both sides are assumed, as after an import that is not committed yet.
        boolean isNext = after.revision().compareTo(before.revision()) > 0;
        // The device has not got the instances of services that are set aside.
        TargetSnapshot had = state.sent()
                .confirmed()
                .filter(one -> isNext
                        && one.model().equals(before.model())
                        && one.revision().equals(before.revision()))
                .orElse(before);
        DeviceLosses losses = DeviceLosses.of(had, after, places);
        if (losses.mayNeedConsent() && isNext) {
            var change = new TargetChange(
                    before.model().id(),
                    after.revision(),
                    TreeEdits.edits(before.model(), before.root(), after.root()));
            try {
                requireSession();
                DeliveryPlan plan = new DevicePreview(planner, change.with(lineage), before).plan();
                losses = DeviceLosses.of(had, plan.to(), removed(places, plan));
            } catch (BackendRefusedException | BackendUnavailableException e) {
                // A read that succeeds a moment later must not be measured against a difference without a plan.
                boolean needsRead =
                        !state.policy().isExclusive() && DeviceLosses.isMost(losses.values(), 0, had.root());
                if (lineage.isUndo() || (needsRead && e instanceof BackendUnavailableException)) {
                    throw new BackendUnavailableException(String.valueOf(e.getMessage()));
                }
            }
        }
        return effects(losses, 0);
    }

    private void requireSession() throws BackendUnavailableException {
        if (backend.session() == 0) {
            throw new BackendUnavailableException("it does not answer");
        }
    }

    /** @param allowed how many more values go, with consent */
    private List<DestructiveEffect> effects(DeviceLosses losses, long allowed) throws BackendUnavailableException {
        TargetSnapshot before = losses.before();
        List<DestructiveEffect> effects = new ArrayList<>();
        if (DeviceLosses.isMost(losses.values(), allowed, before.root())) {
            long lost = losses.values() + allowed;
            NormalizedNode device = state.policy().isExclusive() ? before.root() : read(before);
            if (device == null) {
                effects.add(effect(
                        Path.ROOT,
                        "may delete most of the device, which cannot be read: " + lost + " of the "
                                + Nodes.leaves(before.root()) + " values that Trimtab manages"));
            } else if (DeviceLosses.isMost(losses.values(), allowed, device)) {
                effects.add(effect(
                        Path.ROOT,
                        "deletes most of the device's configuration: " + lost + " of "
                                + Math.max(Nodes.leaves(device), Nodes.leaves(before.root())) + " values"));
            }
        }
        losses.accounts()
                .forEach(account -> effects.add(effect(
                        account,
                        "deletes the account "
                                + SecretKeys.masked(before.model().root(), account))));
        return effects;
    }

    /** Returns all that the device has, or null if it does not tell. */
    private @Nullable NormalizedNode read(TargetSnapshot configuration) throws BackendUnavailableException {
        requireSession();
        try {
            return state.policy().readsBack()
                    ? new DeviceReads(state, backend).whole(configuration).root()
                    : null;
        } catch (BackendRefusedException _) {
            return null;
        }
    }

    private DestructiveEffect effect(Path node, String text) {
        return new DestructiveEffect(
                state.id().target(), state.id().name(), "", DestructiveEffect.Kind.DELETE, node, text, List.of(), true);
    }
}
