package dev.trimtab.southbound.plan;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.Additions;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.DeviceComparison;
import dev.trimtab.southbound.observe.DeviceComparison.Scope;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.nodes.GoneEntries;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Migrations;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.shared.PlanOptions;
import dev.trimtab.southbound.plan.shared.PriorState;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.plan.undo.ReturningNodes;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.Overwritten;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans one change of a device, for delivery or for a preview. The plan depends only on the state and on what the device shows. */
public record DevicePlanner(DeliveryState state, DeviceReads reads, long term) {
    /** Compares the device with a configuration, and with the imports that have followed it: those count as delivered. */
    public Observed observe(TargetSnapshot configuration, boolean isHeld, @Nullable LastComparison last) {
        Scope shared = isHeld ? Scope.HELD : Scope.OURS;
        Scope exclusive = isHeld ? Scope.HELD_EXCLUSIVE : Scope.EXCLUSIVE;
        return DeviceComparison.of(
                new LateArrivals(state, reads).withoutUnseen(), // as a correction does
                state.withImports(configuration),
                reads,
                state.policy().isExclusive() ? exclusive : shared,
                last);
    }

    /**
     * Plans the change that brings the device to a goal.
     *
     * @param changes those that lead to the goal. With an import among them, the device gets no more than the difference
     * @param writesOldValues false if the device has refused them
     * @throws BackendRefusedException if nothing may be written. Its message says how to go on
     * @throws BackendUnavailableException if the change has to wait for a read. Source: ADR 182
     */
    public DeliveryPlan plan(Goal goal, List<LoggedChange> changes, Claims claims, boolean writesOldValues)
            throws BackendRefusedException, BackendUnavailableException {
        ManagementPolicy policy = state.policy();
        try {
            boolean repairs = !goal.followsSteps() && !state.sent().late().isEmpty();
            DeliveryPlan plan = (repairs
                            ? new DevicePlanner(new LateArrivals(state, reads).withoutUnseen(), reads, term)
                            : this)
                    .planFromSent(goal, changes, claims, writesOldValues);
            if (policy.readsBack() && !plan.change().isEmpty() && !reads.hasAnswer()) {
                var _ = plan.isWhole()
                        ? reads.all(List.of(plan.to()), plan.to())
                        : reads.beforeWriting(plan.places(), plan.to());
            }
            reads.requireUnthrottled();
            if (!reads.hasFailed()) {
                return plan;
            }
            if (!policy.readsBack()) {
                return plan.assumingItsStart();
            }
        } catch (BackendRefusedException | BackendUnavailableException e) {
            reads.requireUnthrottled();
            if (!reads.hasFailed()) {
                throw e;
            }
        }
        return unread(goal, changes, claims, writesOldValues);
    }

    /** Plans undos from their saved values alone. Corrections and repairs are left out, since nobody knows what they would overwrite. */
    private DeliveryPlan unread(Goal goal, List<LoggedChange> changes, Claims claims, boolean writesOldValues)
            throws BackendUnavailableException {
        if (state.policy().readsBack() && UnreadUndos.areSaved(changes, goal, state)) {
            try {
                DeliveryPlan plan = new DevicePlanner(state.keepingLate(_ -> false), reads, term)
                        .planFromSent(goal.withoutCorrection(), changes, claims, writesOldValues);
                if (!plan.isWhole() || plan.change().isEmpty()) {
                    return UnreadUndos.withWholeRules(UnreadUndos.withoutAcknowledged(plan, goal, changes, state))
                            .assumingItsStart();
                }
            } catch (BackendRefusedException _) {
                // The undo would lose values of others, which were not saved.
            }
            throw reads.unreadUndo(false);
        }
        throw reads.unread(state.policy());
    }

    private DeliveryPlan planFromSent(Goal goal, List<LoggedChange> changes, Claims claims, boolean writesOldValues)
            throws BackendRefusedException, BackendUnavailableException {
        ManagementPolicy policy = state.policy();
        Restoration restoration = restoration(goal, changes, claims, writesOldValues);
        boolean isMigration = Migrations.isWaiting(state, goal.to()) && !policy.writesUnread();
        if (isMigration) {
            reads.optional(() -> reads.all(List.of(goal.to()), goal.to())); // finds the nodes with attributes
        }
        Observed.Compared found = restoration.route().isWhole() && !isMigration ? compare(goal) : null;
        Correction correction = goal.waiting().correction();
        boolean releases = restoration.releasesExclusive(state, goal, () -> changes);
        List<Edit> returned = found == null || changes.isEmpty() ? List.of() : returnedInNewEntries(goal, found);
        List<Edit> drift = found == null
                ? List.of()
                : Stream.concat(found.correctable(correction).stream(), returned.stream())
                        .filter(edit -> !(releases && edit instanceof Edit.Delete) && !isOwnValue(edit, goal))
                        .toList();
        boolean mayReplace = policy.isExclusive()
                && !isMigration
                && (!restoration.route().isWhole()
                        || policy.writesUnread()
                        || (found != null && !releases && !found.withholds(correction)));

        var entries = new GoneEntries(state, reads);
        var options = new PlanOptions(
                goal.waiting().whole() && !isMigration,
                restoration.orders(),
                writesOldValues,
                drift.stream()
                        .filter(edit -> edit instanceof Edit.Delete
                                && Nodes.at(restoration.route().to(), edit.path())
                                        .isEmpty())
                        .filter(edit -> policy.isExclusive()
                                || returned.contains(edit)
                                || requireNonNull(found).returned().contains(edit.path()))
                        .map(Edit::path)
                        .toList(),
                policy.isExclusive() ? drift.stream().map(Edit::path).toList() : List.of(),
                changes,
                new ReturningNodes(state, reads, goal.to())::givesWay,
                reads.hasFailed() && policy.readsBack());
        DeliveryPlan plan = write(
                isMigration && !goal.waiting().whole() ? restoration.asDifference() : restoration,
                claims,
                options,
                mayReplace);
        Stream<Path> restored = Optional.ofNullable(plan.services()).stream()
                .flatMap(services -> services.restored().stream())
                .map(node -> node.instance().path());
        Set<Path> gone = entries.in(plan.restoration().route(), plan.places(), restored, goal.to());
        Set<Path> rewritten = Sets.union(gone, twinsOfDeleted(plan));
        if (!rewritten.isEmpty()) {
            Restoration whole = restoration.lacking(rewritten, goal.to(), entries.overwrittenBy(gone, goal.to()));
            plan = write(
                    whole.keeping(new KeptDrift(state, whole, reads).find(List.of())), claims, options, mayReplace);
        }
        return plan.savingOrders(state)
                .correcting(
                        state.sent().confirmed().isEmpty() ? List.of() : corrected(drift, goal, plan),
                        // Drift may have been the cause of a refusal.
                        (found == null
                                        ? goal.known().hasRefused()
                                        : found.correctable(correction).size()
                                                < found.differences().count())
                                || partsFromConfiguration(plan, changes));
    }

    /** Returns the deleted nodes that are back in entries which a waiting change adds. A correction has to delete those too. */
    private List<Edit> returnedInNewEntries(Goal goal, Observed.Compared earlier) {
        return goal.waiting().isRequestLast() && observe(goal.to(), false, null) instanceof Observed.Compared now
                ? now.correctable(goal.waiting().correction()).stream()
                        .filter(edit -> edit instanceof Edit.Delete
                                && (state.policy().isExclusive()
                                        ? Route.allSent(state).stream()
                                                .allMatch(one -> Nodes.at(one, edit.path())
                                                        .isEmpty())
                                        : now.returned().contains(edit.path()))
                                && earlier.edits().stream()
                                        .noneMatch(known -> known.path().equals(edit.path())))
                        .toList()
                : List.of();
    }

    /**
     * Whether the device may differ from the configuration after the change. The undo of an import brings back values that the device
     * lacks, and an exclusive device may get values back that the configuration lacks.
     */
    private boolean partsFromConfiguration(DeliveryPlan plan, List<LoggedChange> changes) {
        return (state.policy().isExclusive() && plan.writesOldValues())
                || changes.stream()
                        .anyMatch(change -> change.isImportAt(state.id())
                                && change.lineage().isUndo()
                                && change.edits().stream().anyMatch(Edit.Put.class::isInstance));
    }

    /**
     * Returns the entries whose keys mean the same as those of a deleted entry. The device may have only one entry for both, so the one
     * that stays is written again.
     */
    private static Set<Path> twinsOfDeleted(DeliveryPlan plan) {
        TargetSnapshot to = plan.to();
        return plan.removed().stream()
                .filter(_ -> to.model().root().hasSpellings() && !plan.isWhole())
                .map(to::canonical)
                .filter(twin ->
                        !plan.removed().contains(twin) && !Nodes.at(to, twin).isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the drift that a plan overwrites. The comparison was with what was sent before, so the plan may leave a drifted node as it is
     * after all.
     */
    private List<Edit> corrected(List<Edit> drift, Goal goal, DeliveryPlan plan) {
        return withRepairs(drift, goal, plan).stream()
                .map(edit -> edit.before() != null
                                && Nodes.at(plan.to(), edit.path()).isEmpty()
                                && Nodes.instance(plan.to().model(), edit.path())
                                        .filter(at -> Nodes.isValue(at.schema()))
                                        .isPresent()
                        ? new Edit.Delete(edit.path(), requireNonNull(edit.before()))
                        : edit)
                .filter(edit -> edit instanceof Edit.Put
                        ? plan.sets(edit.path())
                                && !keepsOrder(edit, plan)
                                && Nodes.json(plan.to(), edit.path())
                                        .filter(json -> json.equals(edit.before()))
                                        .isEmpty()
                        : plan.deletes(edit.path()) && !plan.moved().contains(edit.path()))
                .filter(edit -> edit instanceof Edit.Put
                        || plan.restoration().restored().stream()
                                .noneMatch(back -> back.kind() == Overwritten.Kind.VALUE
                                        && Nodes.isWithin(back.path(), edit.path())))
                .filter(edit -> !(plan.restoration().drifted().contains(edit.path())
                        && Nodes.json(plan.to(), edit.path())
                                .filter(json -> edit instanceof Edit.Put put && json.equals(put.json()))
                                .isEmpty()))
                .toList();
    }

    /** Whether the entries that were out of order are not configured any more. */
    private static boolean keepsOrder(Edit drift, DeliveryPlan plan) {
        TargetSnapshot to = plan.to();
        Path list = drift.path();
        String shown = drift.before();
        if (shown == null || !UserOrder.isList(PathResolver.logged(to.model(), list))) {
            return false;
        }
        var order = ChangedNodes.order(Nodes.written(to, List.of(new Edit.Put(list, shown, null))), list, list);
        return !UserOrder.isOther(Nodes.at(to, list), order.text().lines().toList());
    }

    /** Adds what the repair of a late Set overwrites. A secret that it deletes cannot be told from a colleague's. */
    private List<Edit> withRepairs(List<Edit> drift, Goal goal, DeliveryPlan plan) {
        if (goal.followsSteps()
                || state.sent().late().isEmpty()
                || state.policy().writesUnread()) {
            return drift;
        }
        Map<Path, Edit> all = new LinkedHashMap<>();
        drift.forEach(edit -> all.put(edit.path(), edit));
        Observed.Compared found = state.sent().due().isEmpty() || plan.isWhole() ? null : compare(goal);
        Stream.ofNullable(found)
                .flatMap(one -> one.edits().stream())
                .filter(edit -> plan.places().stream().anyMatch(place -> Nodes.overlap(place, edit.path())))
                .forEach(edit -> all.putIfAbsent(edit.path(), edit));
        new LateArrivals(state, reads).valuesRemovedBy(plan).forEach(edit -> all.putIfAbsent(edit.path(), edit));
        List<Path> secrets = plan.removed().stream()
                .filter(path -> Nodes.instance(goal.to().model(), path)
                                .filter(reads.hashed(state.policy())::contains)
                                .isPresent()
                        && state.sent().snapshots().stream()
                                .allMatch(one -> Nodes.at(one, path).isEmpty()))
                .toList();
        reads.optional(() -> reads.at(secrets, goal.to()))
                .ifPresent(present ->
                        secrets.forEach(path -> present.json(goal.to().model(), path)
                                .ifPresent(json -> all.putIfAbsent(path, new Edit.Delete(path, json)))));
        return List.copyOf(all.values());
    }

    /** The route, with what the changes restore and release, and with the drift that they leave as it is. */
    private Restoration restoration(Goal goal, List<LoggedChange> changes, Claims claims, boolean writesOldValues)
            throws BackendRefusedException, BackendUnavailableException {
        boolean hasImport = changes.stream().anyMatch(change -> change.isImportAt(state.id()));
        boolean isUnreadUndo = reads.hasFailed() && state.policy().readsBack();
        Route route = Route.of(
                goal, state, hasImport || isUnreadUndo || !state.policy().correctsDrift());
        var replay = new Replay(state, reads, changes.size() > 1 ? route.narrowed() : route, changes);
        if (!goal.followsSteps()
                && state.sent()
                        .confirmed()
                        .filter(last -> state.history().hasForgottenUndo(last.revision(), changes, goal.to()))
                        .isPresent()) {
            route.removed().stream()
                    .filter(path -> Nodes.isKnown(goal.to().model(), path))
                    .forEach(replay::leaveAlone);
        }
        Restoration replayed = replay.result(
                claims,
                goal.waiting().whole() || (route.isWhole() && !hasImport),
                goal.waiting().isRequestLast(),
                writesOldValues);
        return replayed.keeping(
                replayed.route().isWhole()
                        ? new WholeExceptions(state, reads, replayed.route().to())
                                .find(changes, goal.waiting().correction() != Correction.AUTOMATIC)
                        : new KeptDrift(state, replayed, reads).find(changes));
    }

    /** Computes the operations. An exclusive device is changed like a shared one wherever a replacement would destroy something. */
    private DeliveryPlan write(Restoration restoration, Claims claims, PlanOptions options, boolean mayReplace)
            throws BackendRefusedException, BackendUnavailableException {
        var planner = new ChangePlanner(state, term);
        var skipped = new SkippedNodes(state, reads);
        DeliveryPlan replacing = mayReplace ? planner.exclusive(restoration, reads) : null;
        List<Path> deletedWhole = List.of();
        if (replacing != null && !skipped.mayBeIn(replacing)) {
            if (restoration.route().isWhole()) {
                // The device would be empty between several parts, and would not get back what services have
                // overwritten.
                if (parts(replacing).size() == 1
                        && state.records().prior().read().isEmpty()) {
                    return replacing;
                }
            } else if (state.policy().writesUnread() || replacesOnlyOurs(replacing)) {
                return replacing.with(Difference.forDevice(replacing.change(), replacing.from(), replacing.to()));
            } else {
                deletedWhole = replacing.removed().stream()
                        .filter(path -> Nodes.isEntity(
                                PathResolver.logged(replacing.to().model(), path)))
                        .toList();
            }
        }
        DeliveryPlan plan = planner.shared(restoration, claims, options.deleting(deletedWhole), reads);
        skipped.requireKept(plan);
        if (options.changes().stream().anyMatch(change -> !change.lineage().isUndo())) {
            skipped.requireUndoable(plan);
        }
        return plan;
    }

    /**
     * Whether a replacement is safe: the device has no drift at the plan's paths, and there are no values to restore that services have
     * overwritten.
     */
    private boolean replacesOnlyOurs(DeliveryPlan plan) {
        TargetSnapshot to = plan.to();
        Stream<Path> leafLists = plan.removed().stream()
                .filter(path -> PathResolver.logged(to.model(), path).schema().kind() == SchemaNode.Kind.LEAF_LIST);
        List<Path> places = Stream.concat(
                        plan.change().replacements().stream().map(BackendChange.Replacement::path), leafLists)
                .toList();
        return plan.restoration().drifted().isEmpty()
                && plan.restoration().savings().stream()
                        .allMatch(saving -> saving.named().isEmpty())
                && state.records().prior().read().isEmpty()
                && !hasOthersInRemovedContainer(plan)
                && reads.optional(() -> reads.beforeWriting(places, to)).stream()
                        .allMatch(present -> places.stream()
                                .map(place -> PathResolver.logged(to.model(), place))
                                .filter(at -> at.schema().kind() != SchemaNode.Kind.LEAF)
                                .allMatch(at -> plan.from().stream()
                                        .anyMatch(one -> UserOrder.isSame(
                                                one.read(at.id()).orElse(null),
                                                present.tree().readNode(at.id()).orElse(null)))));
    }

    /**
     * Whether others have values in a container that is deleted with its last value of ours. No preview names those values, as it does for
     * an entry.
     */
    private boolean hasOthersInRemovedContainer(DeliveryPlan plan) {
        TargetSnapshot to = plan.to();
        List<Path> containers = plan.removed().stream()
                .map(path -> PathResolver.logged(to.model(), path))
                .filter(at -> at.schema().kind() == SchemaNode.Kind.CONTAINER && !Nodes.isEntity(at))
                .map(Instance::path)
                .toList();
        return !containers.isEmpty()
                && reads.optional(() -> reads.beforeWriting(containers, to)).stream()
                        .flatMap(present -> new Additions(to.model(), plan.from(), present, reads.areExact())
                                .ofOthersAnywhere(state.memory()).stream())
                        .anyMatch(added -> Nodes.isWithin(added.path(), Set.copyOf(containers)));
    }

    /** The values that services have overwritten, and that the change of a dry run would bring back. */
    public Stream<Match> returning(TargetChange change, TargetSnapshot present) {
        var returning = new ReturningNodes(state, reads, present);
        return PriorState.returning(state.records().prior(), Route.allSent(state), change, present).stream()
                .filter(saved -> !returning.givesWay(saved));
    }

    /** The Sets that a plan is sent as. */
    public List<BackendChange> parts(DeliveryPlan plan) {
        return state.policy().isAtomic()
                ? List.of(plan.change())
                : ChangeParts.of(
                        plan.change(),
                        plan.to().model(),
                        state.policy().messages().bytesMax(),
                        reads.encoding());
    }

    /** Compares the device with the last configuration that it was sent. Null if that fails, or makes no difference to the plan. */
    private Observed.@Nullable Compared compare(Goal goal) {
        Optional<TargetSnapshot> confirmed = state.sent()
                .confirmed()
                .filter(one -> one.model().equals(goal.to().model()));
        boolean isNeeded = confirmed.isPresent()
                || !state.policy().isAtomic()
                || (state.policy().isExclusive() && state.policy().readsBack());
        return isNeeded && observe(lastSent(goal), false, null) instanceof Observed.Compared found ? found : null;
    }

    private TargetSnapshot lastSent(Goal goal) {
        return state.sent()
                .confirmed()
                .map(_ -> state.sent().snapshots().getLast())
                .filter(one -> one.model().equals(goal.to().model()))
                .orElse(goal.to());
    }

    /** Whether a difference is no drift, since another configuration of ours has just what the device has. */
    private boolean isOwnValue(Edit difference, Goal goal) {
        Instance at = PathResolver.logged(goal.to().model(), difference.path());
        return Stream.concat(Route.allSent(state).stream(), Stream.of(goal.to()))
                .filter(one -> one.model().equals(goal.to().model())
                        && !one.revision().equals(lastSent(goal).revision()))
                .anyMatch(one -> one.read(at.id())
                        .map(node -> JsonWriter.text(at.schema(), node))
                        .equals(Optional.ofNullable(difference.before())));
    }
}
