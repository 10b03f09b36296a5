package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.SystemEffect;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps a destructive effect from an adapter unless its transaction has allowed it. Most transactions have passed that check before their
 * commit. This class examines the others, such as those that were committed while the adapter was away. Not thread-safe. Source: ADR 168.
 */
final class ConsentGate {
    /** Each transaction that is examined costs a call. The effects of older ones count as not allowed. */
    private static final int EXAMINED_MAX = 100;

    private final BackendContext context;
    private final Backend backend;
    private boolean hasSuspended;

    ConsentGate(BackendContext context, Backend backend) {
        this.context = context;
        this.backend = backend;
    }

    /**
     * Refuses a goal with an effect that nobody has allowed, and sends only its suspensions. The reason names both remedies: an undo, or a
     * correction with consent.
     */
    void require(Goal goal) throws BackendRefusedException, BackendUnavailableException {
        if (!backend.features().hasEffects()) {
            return;
        }
        TargetSnapshot next = goal.to();
        List<DestructiveEffect> lacking = lacking(next, goal.changes(context));
        if (lacking.isEmpty()) {
            return;
        }
        Systems systems = backend.systems().orElse(null);
        if (systems != null && context.lease().isOurs()) {
            hasSuspended |= !systems.suspend(JsonWriter.text(next.model().root(), next.root()), List.of())
                    .isEmpty();
        }
        throw new BackendRefusedException("the change is held back, because nobody has allowed its effects"
                + (hasSuspended ? "; the suspensions are applied all the same. " : ". ")
                + ConsentRequiredException.summary(lacking)
                + ". Undo the change, or accept the effects: trimtab drift "
                + context.id().target() + " --correct --" + Consent.OPTION + " " + Consent.to(lacking));
    }

    /** Notes that the adapter has accepted a configuration, so nothing is held back any more. */
    void delivered() {
        hasSuspended = false;
    }

    /** Returns the effects that hold a configuration back. Blocks. */
    List<DestructiveEffect> lacking(TargetSnapshot next) throws BackendRefusedException, BackendUnavailableException {
        return backend.features().hasEffects()
                ? lacking(
                        next,
                        context.log().between(context.sent().confirmed().map(TargetSnapshot::revision), next, Map.of()))
                : List.of();
    }

    /** Notes that a person has accepted the effects of all changes up to a configuration. */
    void accept(TargetSnapshot upTo) {
        context.records().accepted().put("", Long.toString(upTo.transaction()));
    }

    /** Returns the effects without consent. For each effect, the consent of the newest change that has it counts. */
    private List<DestructiveEffect> lacking(TargetSnapshot next, List<LoggedChange> waiting)
            throws BackendRefusedException, BackendUnavailableException {
        // An adapter compares only configurations of one model, so the question begins after the last migration.
        List<LoggedChange> changes = waiting.reversed().stream()
                .takeWhile(one -> one.change().migrated().isEmpty())
                .toList()
                .reversed();
        if (changes.stream().noneMatch(this::isUndecided)) {
            return List.of();
        }
        var query = new EffectQuery(backend, context.sent());
        boolean isUndo = changes.stream().allMatch(one -> one.lineage().isUndo());
        List<SystemEffect> open = new ArrayList<>(query.of(start(next, changes), next, isUndo));
        List<SystemEffect> lacking = new ArrayList<>();
        TargetSnapshot after = next;
        for (int i = changes.size() - 1; i >= 0 && !open.isEmpty(); i--) {
            LoggedChange change = changes.get(i);
            if (changes.size() - i > EXAMINED_MAX) {
                lacking.addAll(open);
                break;
            }
            TargetSnapshot before = change.before(after);
            List<SystemEffect> own = changes.size() == 1
                    ? List.copyOf(open)
                    : query.of(before, after, change.lineage().isUndo());
            for (SystemEffect effect : List.copyOf(open)) {
                if (own.stream().anyMatch(one -> isSame(one, effect))) {
                    open.remove(effect);
                    if (isUndecided(change) && !change.lineage().consent().allows(effect.kind())) {
                        lacking.add(effect);
                    }
                }
            }
            after = before;
        }
        if (!lacking.isEmpty() && context.sent().confirmed().isEmpty()) {
            Consent given = consentOfConnection();
            lacking.removeIf(effect -> given.allows(effect.kind()));
        }
        return lacking.stream()
                .map(one -> new DestructiveEffect(
                        next.target(), context.id().name(), one.system(), one.kind(), one.path(), one.text()))
                .toList();
    }

    /** Returns the consent of the request that has connected the adapter. It can allow the effects of the first delivery. */
    private Consent consentOfConnection() {
        Path entry = TargetCatalog.entry(context.id().target());
        return context.log()
                .before(TargetId.SYSTEM, Long.MAX_VALUE)
                .limit(EXAMINED_MAX)
                .filter(change -> change.edits().stream().anyMatch(edit -> Nodes.overlap(edit.path(), entry)))
                .map(change -> change.lineage().consent())
                .findFirst()
                .orElse(Consent.NONE);
    }

    /** The configuration from which the changes lead to the next one. */
    private TargetSnapshot start(TargetSnapshot next, List<LoggedChange> changes) {
        TargetSnapshot confirmed = context.sent().confirmed().orElse(null);
        if (confirmed == null) {
            return Nodes.empty(next);
        }
        if (confirmed.model().equals(next.model())) {
            return confirmed;
        }
        TargetSnapshot migrated = next;
        for (LoggedChange change : changes.reversed()) {
            migrated = change.before(migrated);
        }
        return migrated;
    }

    /**
     * Whether a change's effects were not checked at its commit. Before its first delivery an adapter may not have been connected. An undo
     * needs no check, since it brings back what the adapter had.
     */
    private boolean isUndecided(LoggedChange change) {
        boolean isFirst =
                context.sent().confirmed().isEmpty() && !change.lineage().isUndo();
        return (isFirst || change.lineage().is(Lineage.Mark.UNEXAMINED))
                && !change.isImportAt(context.id())
                && change.transaction()
                        > context.records()
                                .accepted()
                                .get("")
                                .map(Long::parseLong)
                                .orElse(0L);
    }

    /** Whether two effects are the same. Their texts are ignored, since those may depend on the time of the question. */
    private static boolean isSame(SystemEffect one, SystemEffect other) {
        return one.system().equals(other.system())
                && one.kind() == other.kind()
                && one.path().equals(other.path());
    }
}
