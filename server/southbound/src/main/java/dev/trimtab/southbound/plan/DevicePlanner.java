package dev.trimtab.southbound.plan;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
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
import dev.trimtab.southbound.observe.OptionalReads;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans the changes of a device, for delivery and for previews. Reads the device, and writes nothing. */
public record DevicePlanner(BackendContext context, Backend backend, long term) {
    /** Compares the device with a configuration, and with the imports that have followed it: those count as delivered. */
    public Observed observe(TargetSnapshot configuration, boolean isWhole, DeviceReads reads) {
        return observe(configuration, isWhole, reads, null);
    }

    /** The same for a drift check. */
    public Observed check(TargetSnapshot configuration, LastComparison last) {
        return observe(configuration, false, new DeviceReads(backend), last);
    }

    private Observed observe(
            TargetSnapshot configuration, boolean isWhole, DeviceReads reads, @Nullable LastComparison last) {
        Scope shared = isWhole ? Scope.WHOLE : Scope.OURS;
        return DeviceComparison.of(
                context,
                context.withImports(configuration),
                backend,
                reads,
                context.connection().exclusive() ? Scope.EXCLUSIVE : shared,
                last);
    }

    /**
     * Plans the way to a goal.
     *
     * @param changes those that lead to the goal. With an import among them, the device gets no more than the difference
     * @param writesOldValues false if the device has refused them
     */
    public Plan plan(
            Goal goal, List<LoggedChange> changes, Claims claims, OptionalReads optional, boolean writesOldValues)
            throws BackendRefusedException, BackendUnavailableException {
        var reads = new DeviceReads(backend);
        boolean hasImport = changes.stream().anyMatch(change -> change.isImportAt(context.id()));
        Route route = Route.of(goal, context, hasImport || !context.correctsDrift());
        boolean isWhole = goal.waiting().whole() || (route.isWhole() && !hasImport);
        var replay = new Replay(
                context,
                backend,
                route,
                changes,
                places -> optional.read(() -> reads.beforeWriting(places, goal.to())));
        if (goal.hasForgottenUndo(context, changes)) {
            route.removed().stream()
                    .filter(path -> Nodes.isKnown(goal.to().model(), path))
                    .forEach(replay::leaveAlone);
        }
        Restoration replayed = replay.result(claims, isWhole, writesOldValues);
        Restoration restoration =
                replayed.keeping(new KeptDrift(context, backend, replayed.route(), reads).find(changes, optional));
        boolean isMigration = Migrations.isWaiting(context, goal.to()) && !writesUnread(context);
        if (isMigration) {
            optional.read(() -> reads.all(List.of(goal.to()), goal.to())); // finds the nodes with attributes
        }
        List<Edit> drift = isWhole && !isMigration ? drift(goal, reads) : List.of();
        Set<Path> deleted = Set.copyOf(context.records().deletions().paths());
        List<Path> unwanted = drift.stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .filter(path -> (context.connection().exclusive() || ChangedPaths.isWithin(path, deleted))
                        && Nodes.at(restoration.route().to(), path).isEmpty())
                .toList();

        var options = new ChangePlanner.Options(
                goal.waiting().whole() && !isMigration, restoration.orders(), writesOldValues, unwanted);
        var skipped = new SkippedNodes(context, backend, reads);
        Plan plan = context.connection().exclusive() && !isMigration
                ? replacing(restoration, skipped, optional).orElse(null)
                : null;
        if (plan == null) {
            plan = new ChangePlanner(context, term)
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
        return plan.correcting(context.sent().confirmed().isEmpty() ? List.of() : drift);
    }

    /** Whether the device's settings say that it is overwritten without a read. */
    public static boolean writesUnread(BackendContext context) {
        return context.connection().exclusive() && !context.connection().drift().readsBack();
    }

    /** Empty if replacing could destroy {@link SkippedNodes}, or would empty the device between several parts. */
    private Optional<Plan> replacing(Restoration restoration, SkippedNodes skipped, OptionalReads optional) {
        Plan plan = new ChangePlanner(context, term).exclusive(restoration, skipped.reads());
        if (skipped.mayBeIn(plan, optional)) {
            return Optional.empty();
        }
        return restoration.route().isWhole()
                ? Optional.of(plan).filter(whole -> parts(whole).size() == 1)
                : Optional.of(plan.with(Difference.forDevice(plan.change(), plan.from(), plan.to())));
    }

    /** The Sets that a plan is sent as. */
    public List<BackendChange> parts(Plan plan) {
        ConnectionSettings.Messages messages = context.connection().messages();
        return messages.sendInParts()
                ? ChangeParts.of(plan.change(), plan.to().model(), messages.bytesMax(), backend.encoding())
                : List.of(plan.change());
    }

    /** What the whole configuration overwrites, but for the places of the changes that wait. */
    private List<Edit> drift(Goal goal, DeviceReads reads) {
        TargetSnapshot to = goal.to();
        Optional<TargetSnapshot> confirmed =
                context.sent().confirmed().filter(one -> one.model().equals(to.model()));
        if ((confirmed.isEmpty() && !context.connection().messages().sendInParts())
                || !(observe(confirmed.orElse(to), false, reads) instanceof Observed.Compared found)) {
            return List.of();
        }
        Set<Path> changed = Set.copyOf(Route.between(Route.allSent(context), to).touched());
        return found.correctable(goal.waiting().requester() != null).stream()
                .filter(edit -> !ChangedPaths.isWithin(edit.path(), changed))
                .toList();
    }
}
