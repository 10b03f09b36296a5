package dev.trimtab.southbound.plan;

import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.NamedObjects;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Advice;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.LaterConsents;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a plan from a device if it destroys a colleague's work without the consent {@code overwrite}. That work is an edit of a managed
 * value, or a value in an entry that the plan deletes. Source: ADR 240.
 */
public record HeldBack(DeliveryState state, Goal goal, DeliveryPlan plan) {
    /** Lets delivery go on with the changes up to a configuration. */
    public static void accept(DeliveryState state, TargetSnapshot upTo) {
        LaterConsents consents = state.records().consents();
        consents.delivered(upTo.transaction()); // the new acceptance includes the earlier ones
        consents.add(new LaterConsents.Bound(upTo.transaction(), true, NamedObjects.NONE));
    }

    /** Refuses the plan if it lacks consent. The reason names both ways on. */
    public void require() throws BackendRefusedException {
        List<Replay.Saving> savings =
                plan.change().isEmpty() ? List.of() : plan.restoration().savings();
        List<Path> lost = new ArrayList<>();
        boolean mayHaveArrived = false;
        for (int i = 0; i < savings.size(); i++) {
            LoggedChange change = savings.get(i).change();
            List<Replay.Saving> later = savings.subList(i + 1, savings.size());
            List<Path> own = plan.conflicts(savings.get(i))
                    .filter(node -> needsConsent(node, change) && !isAllowed(change) && !isAllowedLater(node, later))
                    .map(Node::path)
                    .toList();
            lost.addAll(own);
            mayHaveArrived |= !own.isEmpty() && state.sent().mayHave(change.revision());
        }
        if (!lost.isEmpty()) {
            throw refusal(ChangedPaths.outermost(lost), mayHaveArrived);
        }
    }

    /** The undo of a change that may have arrived writes at the same places, so it cannot keep the colleague's values. */
    private BackendRefusedException refusal(List<Path> lost, boolean mayHaveArrived) {
        String target = plan.to().target().value();
        return BackendRefusedException.advising(
                        "the change is held back, because it would destroy what somebody else has set at the device: "
                                + StateReport.listed(lost) + ". To keep that, "
                                + (mayHaveArrived
                                        ? "import it with 'trimtab import " + target + " --path'"
                                        : "undo the change")
                                + ". To overwrite it, run: trimtab drift " + target + " --correct --" + Consent.OPTION
                                + " "
                                + DestructiveEffect.Kind.OVERWRITE,
                        mayHaveArrived ? Advice.IMPORT : Advice.UNDO,
                        Advice.CORRECT)
                .holdingBack(lost);
    }

    private boolean needsConsent(Node node, LoggedChange change) {
        boolean overwritesDrift =
                state.policy().correctsDrift() || goal.waiting().whole();
        if (isInDeletedEntry(node) && (isEntry(node) || !isManaged(node, change))) {
            // At an exclusive device, what others add is drift. A node that an import skips is not.
            boolean hasSkipped =
                    plan.reads().foreign().stream().anyMatch(one -> Nodes.isWithin(one.path(), node.path()));
            return (hasSkipped || !(state.policy().isExclusive() && overwritesDrift))
                    && !Nodes.isWithin(node.path(), Set.copyOf(state.memory().paths(DeviceMemory.Kind.ADDED)));
        }
        // Without read-back, nobody knows whether the device itself has rewritten a value.
        return !overwritesDrift
                && state.policy().readsBack()
                && isManaged(node, change)
                && !state.environment().test(node.path())
                && !isOfLateSet(node)
                && !(change.lineage().isUndo() && state.history().undoesDifference(change));
    }

    private boolean isInDeletedEntry(Node node) {
        return Nodes.isWithin(node.path(), node.cause())
                && Nodes.isEntity(PathResolver.logged(plan.to().model(), node.cause()))
                && Nodes.at(plan.to(), node.cause()).isEmpty();
    }

    private static boolean isEntry(Node node) {
        return node.path().equals(node.cause());
    }

    private boolean isManaged(Node node, LoggedChange change) {
        TargetSnapshot before = node.kind() == Kind.ORDER
                ? state.sent().confirmed().map(state::withImports).orElse(Nodes.empty(plan.to()))
                : ChangedNodes.of(change, change.edits(), plan.to(), _ -> false).before();
        return !Nodes.at(before, node.path()).isEmpty();
    }

    private boolean isOfLateSet(Node node) {
        return node.kind() == Kind.VALUE
                && Route.allSent(state).stream()
                        .anyMatch(one -> Nodes.json(one, node.path()).equals(Optional.of(node.text())));
    }

    /** A suspension and an automatic undo never wait. Such an undo keeps the edited values, and may delete what its change has created. */
    private boolean isAllowed(LoggedChange change) {
        return change.lineage().consent().allows(DestructiveEffect.Kind.OVERWRITE)
                || change.lineage().is(Lineage.Mark.KEEPS_DRIFT)
                || change.needsNoConsent()
                || state.records().consents().all().stream()
                        .anyMatch(one -> one.isAcceptance() && change.transaction() <= one.transaction());
    }

    private boolean isAllowedLater(Node node, List<Replay.Saving> later) {
        return later.stream()
                .map(Replay.Saving::change)
                .anyMatch(one -> isAllowed(one)
                        && one.edits().stream().anyMatch(edit -> Nodes.overlap(edit.path(), node.cause())));
    }
}
