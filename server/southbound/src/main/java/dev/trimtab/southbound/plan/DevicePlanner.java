package dev.trimtab.southbound.plan;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceComparison;
import dev.trimtab.southbound.observe.DeviceComparison.Scope;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans one change of a device, for delivery or for a preview. The plan depends only on the state and on what the device shows. */
public record DevicePlanner(DeliveryState state, DeviceReads reads, long term) {
    /** Compares the device with a configuration, and with the imports that have followed it: those count as delivered. */
    public Observed observe(TargetSnapshot configuration, boolean isWhole, @Nullable LastComparison last) {
        Scope shared = isWhole ? Scope.WHOLE : Scope.OURS;
        return DeviceComparison.of(
                state,
                state.withImports(configuration),
                reads, state.policy().isExclusive() ? Scope.EXCLUSIVE : shared,
                last);
    }

    /**
     * Plans the way to a goal.
     *
     * @param changes those that lead to the goal. With an import among them, the device gets no more than the difference
     * @param writesOldValues false if the device has refused them
     */
    public Plan plan(
            Goal goal, List<LoggedChange> changes, Claims claims, boolean writesOldValues)
            throws BackendRefusedException, BackendUnavailableException {
        
        boolean hasImport = changes.stream().anyMatch(change -> change.isImportAt(state.id()));
        Route route = Route.of(goal, state, hasImport || !state.policy().correctsDrift());
        boolean isWhole = goal.waiting().whole() || (route.isWhole() && !hasImport);
        var replay = new Replay(
                state, reads, route, changes);
        if (!goal.followsSteps() && state.sent().confirmed().filter(last -> state.history().hasForgottenUndo(last.revision(), changes, goal.to())).isPresent()) {
            route.removed().stream()
                    .filter(path -> Nodes.isKnown(goal.to().model(), path))
                    .forEach(replay::leaveAlone);
        }
        Restoration replayed = replay.result(claims, isWhole, writesOldValues);
        Restoration restoration =
                replayed.keeping(new KeptDrift(state, replayed.route(), reads).find(changes));
        boolean isMigration = Migrations.isWaiting(state, goal.to()) && !state.policy().writesUnread();
        if (isMigration) {
            reads.optional(() -> reads.all(List.of(goal.to()), goal.to())); // finds the nodes with attributes
        }
        List<Edit> drift = isWhole && !isMigration ? drift(goal) : List.of();
        Set<Path> deleted = Set.copyOf(state.records().deletions().paths());
        List<Path> unwanted = drift.stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .filter(path -> (state.policy().isExclusive() || ChangedPaths.isWithin(path, deleted))
                        && Nodes.at(restoration.route().to(), path).isEmpty())
                .toList();

        var options = new ChangePlanner.Options(
                goal.waiting().whole() && !isMigration, restoration.orders(), writesOldValues, unwanted);
        var skipped = new SkippedNodes(state, reads);
        Plan plan = state.policy().isExclusive() && !isMigration
                ? replacing(restoration, skipped).orElse(null)
                : null;
        if (plan == null) {
            plan = new ChangePlanner(state, term)
                    .shared(
                            isMigration && !goal.waiting().whole() ? restoration.asDifference() : restoration,
                            claims,
                            options,
                            reads);
            skipped.requireKept(plan);
            if (changes.stream().anyMatch(change -> !change.lineage().isUndo())) {
                skipped.requireUndoable(plan);
            }
        }
        return plan.correcting(state.sent().confirmed().isEmpty() ? List.of() : drift);
    }

    

    /** Empty if replacing could destroy {@link SkippedNodes}, or would empty the device between several parts. */
    private Optional<Plan> replacing(Restoration restoration, SkippedNodes skipped) {
        Plan plan = new ChangePlanner(state, term).exclusive(restoration, reads);
        if (skipped.mayBeIn(plan)) {
            return Optional.empty();
        }
        return restoration.route().isWhole()
                ? Optional.of(plan).filter(whole -> parts(whole).size() == 1)
                : Optional.of(plan.with(Difference.forDevice(plan.change(), plan.from(), plan.to())));
    }

    /** The Sets that a plan is sent as. */
    public List<BackendChange> parts(Plan plan) {
        ConnectionSettings.Messages messages = state.policy().messages();
        return messages.sendInParts()
                ? ChangeParts.of(plan.change(), plan.to().model(), messages.bytesMax(), reads.encoding())
                : List.of(plan.change());
    }

    /** What the whole configuration overwrites, but for the places of the changes that wait. */
    private List<Edit> drift(Goal goal) {
        TargetSnapshot to = goal.to();
        Optional<TargetSnapshot> confirmed =
                state.sent().confirmed().filter(one -> one.model().equals(to.model()));
        if ((confirmed.isEmpty() && state.policy().isAtomic())
                || !(observe(confirmed.orElse(to), false, null) instanceof Observed.Compared found)) {
            return List.of();
        }
        Set<Path> changed = Set.copyOf(Route.between(Route.allSent(state), to).touched());
        return found.correctable(goal.waiting().requester() != null).stream()
                .filter(edit -> !ChangedPaths.isWithin(edit.path(), changed))
                .toList();
    }
}
