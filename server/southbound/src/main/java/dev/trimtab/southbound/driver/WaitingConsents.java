package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.NamedObjects;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LaterConsents;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects that the consents of the changes which wait for an adapter name. A change that was not examined at its commit is examined
 * now, alone, so that its consent covers nothing that another change does. Source: ADR 239.
 *
 * @param changes lead from what the adapter has confirmed to {@code next}
 */
record WaitingConsents(BackendContext context, Backend backend, TargetSnapshot next, List<LoggedChange> changes) {
    /** Each change that is examined costs a call. The next try goes on with the older ones. */
    private static final int EXAMINED_MAX = 100;

    private static final Consent ALL = Consent.of(Kind.values());
    static final Consent REMOVALS = Consent.of(Kind.DELETE, Kind.UNINSTALL);
    private static final Consent TAKE_OVER = Consent.of(Kind.TAKE_OVER);

    /** Returns the objects that are stored. An undo withdraws the consent of its change. */
    NamedObjects stored() {
        Set<Revision> undone =
                changes.stream().map(one -> one.lineage().undone()).collect(Collectors.toSet());
        Set<Long> withdrawn = changes.stream()
                .filter(one -> undone.contains(one.revision()))
                .map(LoggedChange::transaction)
                .collect(Collectors.toSet());
        List<NamedObjects> all = new ArrayList<>();
        changes.stream()
                .filter(one -> !withdrawn.contains(one.transaction()))
                .forEach(one -> all.add(one.lineage().named()));
        context.records().consents().all().stream()
                .filter(one -> !withdrawn.contains(one.transaction()))
                .forEach(one -> all.add(one.objects()));
        return NamedObjects.all(all);
    }

    /**
     * Examines the changes whose consent may cover some effects, and stores their objects. Blocks.
     *
     * @param sparesAdopted whether those effects were found as for an undo
     * @return the objects that no record has to keep
     */
    NamedObjects examine(List<DestructiveEffect> open, boolean sparesAdopted)
            throws BackendRefusedException, BackendUnavailableException {
        LaterConsents records = context.records().consents();
        Set<Long> examined = records.all().stream()
                .filter(one -> !one.isAcceptance())
                .map(LaterConsents.Bound::transaction)
                .collect(Collectors.toSet());
        Consent wanted = Consent.to(open)
                .and(open.stream().anyMatch(one -> one.kind() == Kind.UNKNOWN) ? TAKE_OVER : Consent.NONE);
        List<NamedObjects> more = new ArrayList<>(List.of(isFirst() ? ofConnection() : NamedObjects.NONE));
        TargetSnapshot after = next;
        int calls = 0;
        for (LoggedChange change : changes.reversed()) {
            boolean isMigration = change.change().migrated().isPresent();
            TargetSnapshot before = !isMigration ? change.before(after) : isFirst() ? Nodes.empty(after) : after;
            if (change.lineage().named().isNone()
                    && !consent(change).within(wanted).isNone()
                    && !examined.contains(change.transaction())) {
                records.add(new LaterConsents.Bound(change.transaction(), false, alone(change, before, after)));
                calls++;
            }
            if (change.lineage().isUndo() && !sparesAdopted) { // what it only releases needs no consent
                more.add(NamedObjects.of(REMOVALS, effects(before, after, false))
                        .without(NamedObjects.of(REMOVALS, effects(before, after, true))));
            }
            if (isMigration || calls >= EXAMINED_MAX) {
                break; // the adapter knows only the present model
            }
            after = before;
        }
        return NamedObjects.all(more);
    }

    private boolean isFirst() {
        return context.sent().confirmed().isEmpty();
    }

    /** The kinds that a change allows. An import destroys nothing, and an undo brings back to a new backend what the adapter has had. */
    Consent consent(LoggedChange change) {
        Lineage lineage = change.lineage();
        if (change.isImportAt(context.id()) || (isFirst() && lineage.isUndo())) {
            return ALL;
        }
        Consent given = change.needsNoConsent()
                        || change.transaction() <= context.records().consents().acceptedUpTo()
                ? ALL
                : lineage.consent();
        return lineage.is(Lineage.Mark.ENTITLED) || backend.features().decidesTakeOvers()
                ? given
                : given.without(TAKE_OVER);
    }

    private NamedObjects alone(LoggedChange change, TargetSnapshot before, TargetSnapshot after)
            throws BackendRefusedException, BackendUnavailableException {
        Consent consent = consent(change);
        boolean isUndo = change.lineage().isUndo();
        if (change.change().migrated().isPresent() && !isFirst()) {
            // Only the adapter's own records show what a migration deletes, and they do not tell it from earlier
            // changes.
            return change.transaction() == changes.getFirst().transaction()
                    ? NamedObjects.of(consent, effects(after, after, isUndo, Backend.Scope.MIGRATION))
                    : NamedObjects.NONE;
        }
        List<DestructiveEffect> own = effects(before, after, isUndo);
        List<LoggedChange> since = sinceUndone(change);
        if (since.isEmpty()) {
            return NamedObjects.of(consent, own);
        }
        TargetSnapshot then = asOf(since.getFirst().transaction(), since);
        return NamedObjects.all(List.of(
                NamedObjects.of(consent.without(REMOVALS), own),
                NamedObjects.of(REMOVALS, effects(then, since.getFirst().before(then), true))));
    }

    /** Whether a change is an automatic undo, and other changes have come between it and the one that it takes back. */
    boolean isLateUndo(LoggedChange change) {
        Revision undone = change.lineage().undone();
        return change.needsNoConsent()
                && !undone.equals(Revision.NONE)
                && !undone.equals(context.log().previous(next.target(), change.revision()));
    }

    /** For a late undo, the changes from the undone one on. It may delete only what that one has created. Empty if they are not known. */
    private List<LoggedChange> sinceUndone(LoggedChange undo) {
        Revision undone = undo.lineage().undone();
        List<LoggedChange> since = isLateUndo(undo)
                ? context.log().between(Optional.of(context.log().previous(next.target(), undone)), next, Map.of())
                : List.of();
        return !since.isEmpty()
                        && since.getFirst().revision().equals(undone)
                        && since.stream()
                                .allMatch(one -> one.change().migrated().isEmpty())
                ? since
                : List.of();
    }

    /** The request that has connected the adapter allows the effects of the configuration that the target had then. */
    private NamedObjects ofConnection() throws BackendRefusedException, BackendUnavailableException {
        Path entry = TargetCatalog.entry(next.target());
        LoggedChange connection = context.log()
                .before(TargetId.SYSTEM, Long.MAX_VALUE)
                .limit(EXAMINED_MAX)
                .filter(change -> change.edits().stream().anyMatch(edit -> Nodes.overlap(edit.path(), entry)))
                .findFirst()
                .orElse(null);
        return connection == null || connection.lineage().consent().isNone()
                ? NamedObjects.NONE
                : NamedObjects.of(
                        connection.lineage().consent(),
                        effects(Nodes.empty(next), asOf(connection.transaction(), changes), false));
    }

    /** Returns the configuration that a transaction has left, or else the one that the last migration has led to. */
    TargetSnapshot asOf(long transaction, List<LoggedChange> leadingToNext) {
        TargetSnapshot then = next;
        for (LoggedChange change : leadingToNext.reversed()) {
            if (change.transaction() <= transaction
                    || change.change().migrated().isPresent()) {
                break;
            }
            then = change.before(then);
        }
        return then;
    }

    private List<DestructiveEffect> effects(TargetSnapshot before, TargetSnapshot after, boolean isUndo)
            throws BackendRefusedException, BackendUnavailableException {
        return effects(before, after, isUndo, Backend.Scope.CHANGE);
    }

    List<DestructiveEffect> effects(TargetSnapshot before, TargetSnapshot after, boolean isUndo, Backend.Scope scope)
            throws BackendRefusedException, BackendUnavailableException {
        return new EffectQuery(backend, context.sent())
                .of(before, after, isUndo, scope).stream()
                        .map(one -> one.at(context.id()))
                        .toList();
    }
}
