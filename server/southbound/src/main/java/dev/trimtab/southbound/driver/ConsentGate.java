package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.NamedObjects;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Advice;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LaterConsents;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Keeps an effect of the whole waiting difference from an adapter, unless a stored consent names its objects. Not thread-safe. Source: ADR 239. */
final class ConsentGate {
    private final BackendContext context;
    private final Backend backend;
    private boolean hasSuspended;

    /**
     * What a configuration may do.
     *
     * @param lacking the effects that hold it back
     * @param takesOver the objects of others that it may write
     */
    private record Verdict(List<DestructiveEffect> lacking, List<String> takesOver) {
        static final Verdict FREE = new Verdict(List.of(), List.of());
    }

    ConsentGate(BackendContext context, Backend backend) {
        this.context = context;
        this.backend = backend;
    }

    /**
     * Returns the objects that a goal may take over. It refuses a goal with an effect that nobody has allowed, and sends only its suspensions.
     *
     * @param released the nodes whose objects the adapter is told to leave at their systems
     */
    List<String> require(Goal goal, Set<Path> released, BooleanSupplier sendsSuspensions)
            throws BackendRefusedException, BackendUnavailableException {
        if (!backend.features().hasEffects()) {
            return List.of();
        }
        TargetSnapshot next = goal.to();
        boolean isAccepted = context.records().consents().all().stream().anyMatch(LaterConsents.Bound::isAcceptance);
        Verdict verdict = judge(next, goal.changes(context), released, isAccepted);
        if (verdict.lacking().isEmpty()) {
            return verdict.takesOver();
        }
        hasSuspended |= sendsSuspensions.getAsBoolean();
        // A change may suspend a card beside other edits.
        Systems systems = backend.systems().orElse(null);
        if (systems != null && context.lease().isOurs()) {
            hasSuspended |= !systems.suspend(JsonWriter.text(next.model().root(), next.root()), List.of())
                    .isEmpty();
        }
        throw refusal(verdict.lacking(), hasSuspended ? "; the suspensions are applied all the same" : "");
    }

    /** The reason names both remedies: an undo, or a correction with consent. */
    static BackendRefusedException refusal(List<DestructiveEffect> lacking, String more) {
        return BackendRefusedException.advising(
                        "the change is held back, because nobody has allowed its effects" + more + ". "
                                + ConsentRequiredException.summary(lacking)
                                + ". Undo the change, or accept the effects: trimtab drift "
                                + lacking.getFirst().target() + " --correct --" + Consent.OPTION + " "
                                + Consent.to(lacking),
                        Advice.UNDO,
                        Advice.CORRECT)
                .holdingBack(lacking);
    }

    /** Notes that the adapter has accepted a configuration, so nothing of it is held back any more. */
    void delivered(TargetSnapshot sent) {
        hasSuspended = false;
        context.records().consents().delivered(sent.transaction());
    }

    /** Returns the effects for which a correction needs consent. Blocks. */
    List<DestructiveEffect> lacking(TargetSnapshot next) throws BackendRefusedException, BackendUnavailableException {
        List<LoggedChange> changes =
                context.log().between(context.sent().confirmed().map(TargetSnapshot::revision), next, Map.of());
        return backend.features().hasEffects()
                ? judge(next, changes, Set.of(), true).lacking()
                : List.of();
    }

    /** Stores that a person has accepted some effects of a configuration. */
    void accept(TargetSnapshot present, List<DestructiveEffect> effects) {
        context.records()
                .consents()
                .add(new LaterConsents.Bound(
                        present.transaction(), true, NamedObjects.of(Consent.to(effects), effects)));
    }

    private Verdict judge(TargetSnapshot next, List<LoggedChange> changes, Set<Path> released, boolean isCorrection)
            throws BackendRefusedException, BackendUnavailableException {
        var consents = new WaitingConsents(context, backend, next, changes);
        if (!isCorrection && isDecided(consents)) {
            return Verdict.FREE;
        }
        // An adapter releases an adopted object in a Set with an undo, unless another change deletes its node.
        boolean sparesAdopted = changes.stream().anyMatch(one -> one.lineage().isUndo())
                && changes.stream()
                        .filter(one -> !one.lineage().isUndo())
                        .flatMap(one -> one.edits().stream())
                        .noneMatch(Edit.Delete.class::isInstance);
        List<DestructiveEffect> all = effects(consents, sparesAdopted, isCorrection).stream()
                .filter(one -> !(WaitingConsents.REMOVALS.allows(one.kind()) && Nodes.isWithin(one.path(), released)))
                .toList();
        NamedObjects named = consents.stored();
        List<DestructiveEffect> open = unnamed(all, named);
        if (!open.isEmpty()) {
            named = NamedObjects.all(List.of(consents.examine(open, sparesAdopted), consents.stored()));
            open = unnamed(all, named);
        }
        List<String> takesOver = new ArrayList<>();
        for (DestructiveEffect effect : all) {
            if (effect.kind() == Kind.TAKE_OVER || effect.kind() == Kind.UNKNOWN) {
                takesOver.addAll(named.among(effect));
            }
        }
        return new Verdict(Consent.NONE.lackingFor(open), takesOver);
    }

    private static List<DestructiveEffect> unnamed(List<DestructiveEffect> effects, NamedObjects named) {
        return effects.stream().filter(effect -> !named.names(effect)).toList();
    }

    /** Whether the difference is none, or that of one change whose commit has decided on it. That spares the usual delivery a call. */
    private boolean isDecided(WaitingConsents consents) {
        TargetSnapshot next = consents.next();
        TargetSnapshot confirmed = context.sent().confirmed().orElse(null);
        if (confirmed == null
                || !confirmed.model().equals(next.model())
                || consents.changes().size() > 1) {
            return false;
        }
        return consents.changes().stream()
                .allMatch(only -> !only.lineage().is(Lineage.Mark.UNEXAMINED)
                        && !consents.isLateUndo(only)
                        && (backend.features().decidesTakeOvers()
                                || !consents.consent(only).allows(Kind.TAKE_OVER)));
    }

    /** Returns the effects of going to the next configuration, from the confirmed one and from the last one that got no confirmation. */
    private List<DestructiveEffect> effects(WaitingConsents consents, boolean isUndo, boolean isCorrection)
            throws BackendRefusedException, BackendUnavailableException {
        TargetSnapshot next = consents.next();
        TargetSnapshot confirmed = context.sent().confirmed().orElseGet(() -> Nodes.empty(next));
        boolean isWhole = isCorrection || context.sent().confirmed().isEmpty();
        Set<DestructiveEffect> all = new LinkedHashSet<>(
                confirmed.model().equals(next.model())
                        ? consents.effects(
                                confirmed, next, isUndo, isWhole ? Backend.Scope.CORRECTION : Backend.Scope.CHANGE)
                        : consents.effects(
                                consents.asOf(0, consents.changes()), next, isUndo, Backend.Scope.MIGRATION));
        TargetSnapshot tried = context.sent().unconfirmed().reversed().stream()
                .filter(one -> one.revision().compareTo(next.revision()) < 0)
                .findFirst()
                .orElse(null);
        if (tried != null && tried.model().equals(next.model())) {
            all.addAll(consents.effects(tried, next, isUndo, Backend.Scope.CHANGE));
        }
        return List.copyOf(all);
    }
}
