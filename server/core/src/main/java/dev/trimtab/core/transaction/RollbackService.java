package dev.trimtab.core.transaction;

import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.Failure.FailedPrecondition.Place;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Undoes transactions. Thread-safe. */
public final class RollbackService {
    private final TransactionService transactions;
    private final ConfigStore store;
    private final EarlierTargets earlierTargets;
    private final RightsCheck rights;
    private final CommandAudit audit;
    private final int attemptsMax;
    private final RefusalUndos refusals;

    RollbackService(
            TransactionService transactions,
            ConfigStore store,
            EarlierTargets earlierTargets,
            RightsCheck rights,
            CommandAudit audit,
            int attemptsMax) {
        this.transactions = transactions;
        this.store = store;
        this.earlierTargets = earlierTargets;
        this.rights = rights;
        this.audit = audit;
        this.attemptsMax = attemptsMax;
        this.refusals = new RefusalUndos(transactions, store, rights.authorizer());
    }

    /**
     * Undoes a transaction with another one, which is authorised and validated like any: what it changed is as it was before.
     *
     * @param comment why; at most 1,000 characters; where empty, the history says what was undone
     * @param dryRun whether to stop before the commit
     * @throws FailureException with {@code NotFound} for an index that the history does not have, and for one that
     *     {@code principal} may not see, {@code Denied} without the right to roll back, {@code FailedPrecondition} where what it
     *     changed has changed since
     */
    public CommitResult rollBack(Principal principal, long index, String comment, boolean dryRun) {
        return rollBack(new RollbackCommand(principal, index, new Terms(comment, "", dryRun)), () -> false);
    }

    /** Rolls a transaction back, and gives up as {@link TransactionService#commit(Command, BooleanSupplier)} does. */
    public CommitResult rollBack(RollbackCommand request, BooleanSupplier abandoned) {
        return rollBack(request, null, abandoned);
    }

    /** Rolls a transaction back as a confirmed commit, unless {@code confirmation} is null. */
    public CommitResult rollBack(
            RollbackCommand request, @Nullable Confirmation confirmation, BooleanSupplier abandoned) {
        return rollBack(request, confirmation, false, abandoned);
    }

    CommitResult rollBack(
            RollbackCommand request,
            @Nullable Confirmation confirmation,
            boolean keepsNewer,
            BooleanSupplier abandoned) {
        for (int i = 0; i < attemptsMax; i++) {
            try {
                return tryToRollBack(request, confirmation, keepsNewer, abandoned);
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Conflict)) {
                    throw e;
                }
                // Somebody changed a target just now. Whether that is in the way is looked at again.
            }
        }
        return tryToRollBack(request, confirmation, keepsNewer, abandoned);
    }

    private CommitResult tryToRollBack(
            RollbackCommand request,
            @Nullable Confirmation confirmation,
            boolean keepsNewer,
            BooleanSupplier abandoned) {
        var key = IdempotencyKey.of(request);
        Optional<CommitResult> earlier =
                key.isNone() ? Optional.empty() : transactions.earlier(request.principal(), key.text());
        if (earlier.isEmpty()) {
            CommitResult result = transactions.commit(
                    undoing(request, keepsNewer).awaiting(confirmation), key, AuditEvent.Action.ROLLBACK, abandoned);
            Rollback.noteUndone(request.index(), result, store);
            if (!request.terms().dryRun()) {
                transactions.confirmedCommits().undone(request.index());
            }
            return result;
        }
        long index = earlier.get().index();
        if (!History.find(index, store).idempotencyKey().standsForSameAs(key)) {
            throw new Failure.KeyReused(key.text(), index).asException();
        }
        return earlier.get();
    }

    /**
     * The command that undoes a transaction now, for whoever commits something else with it. It is a {@code Conflict} if one of the targets
     * changes before it is committed; then ask again.
     *
     * @throws FailureException as {@link #rollBack(Principal, long, String, boolean)}
     */
    public Command undoing(RollbackCommand request) {
        return undoing(request, false);
    }

    /** Returns the command that undoes a transaction. With {@code keepsNewer}, a value that has changed since stays, also at a device, and the rest is undone. */
    public Command undoing(RollbackCommand request, boolean keepsNewer) {
        Principal principal = request.principal();
        long index = request.index();
        Erasure.Latest erasure = Erasure.Latest.of(store);
        Transaction transaction = History.find(index, store);
        Predicate<TargetId> isGone = target ->
                !EarlierTargets.areShownTo(principal, rights.authorizer()) && earlierTargets.addedBy(target) > index;
        if (transaction.targets().keySet().stream()
                .noneMatch(target -> rights.maySee(principal, target) && !isGone.test(target))) {
            throw History.notFound(index).asException();
        }
        Rollback rollback = Rollback.of(transaction, rights.targets(), keepsNewer);
        rollback.requireOwnChanges();
        rollback.protectRemovedTargets();
        rollback.guardAgainstErasure(store, erasure);
        Command command = rights.orProposal(rollback.command(request));
        if (Maps.filterValues(transaction.targets(), change -> !change.isOnlyRendered()).keySet().stream()
                        .anyMatch(isGone)
                || !rights.mayDoAll(command, Action.ROLLBACK)
                || !rights.mayDoAll(command, command.right())) {
            // Without the places: the history does not show all of them to everybody.
            var denied = new Failure.Denied(
                    principal.subject() + " may not undo transaction " + index + ", or not all of what it changed");
            audit.failed(command, AuditEvent.Action.ROLLBACK, denied, rights.isHidden(command));
            throw denied.asException();
        }
        rollback.requireNoConflict(
                store,
                place -> rights.authorizer()
                                .decide(principal, Action.READ, place.target())
                                .access(place.path())
                        != Access.NONE);
        return keepsNewer || command.is(Source.Trait.AUTOMATIC)
                ? command.withLineages(
                        Map.copyOf(Maps.transformValues(command.lineages(), one -> one.keepingDrift(command.source()))))
                : command;
    }

    /** Undoes the part of a transaction that concerns one target. It is for the server's own undos, and fails where that part has changed since. */
    public void rollBackAt(TargetId target, RollbackCommand request) {
        Erasure.Latest erasure = Erasure.Latest.of(store);
        Rollback rollback = Rollback.of(History.find(request.index(), store).only(target::equals), rights.targets());
        rollback.guardAgainstErasure(store, erasure);
        rollback.requireNoConflict(store, _ -> false);
        transactions.commit(rollback.command(request), IdempotencyKey.NONE, AuditEvent.Action.ROLLBACK, () -> false);
    }

    /** The targets at which something that a transaction changed has another value by now. It checks no rights. */
    public Set<TargetId> changedSince(long index) {
        return Rollback.of(History.find(index, store), rights.targets()).conflicts().stream()
                .map(Place::target)
                .collect(Collectors.toSet());
    }

    /** Undoes a transaction on all targets because the backend of one has refused it, and gives what to tell whoever made it. */
    public Failure.Refused undo(Principal principal, TargetResult refusal) {
        return refusals.undo(principal, refusal);
    }

    RefusalUndos refusals() {
        return refusals;
    }
}
