package dev.trimtab.core.transaction;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.core.admission.Control;
import dev.trimtab.core.admission.Control.Kind;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.transaction.CommitRecord.Stored;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Confirms and cancels the commits that wait for it, and undoes them at their deadlines. Thread-safe. See ADR 80. */
public final class ConfirmedCommits {
    private static final Logger log = LoggerFactory.getLogger(ConfirmedCommits.class);
    /** The timer's undo asks for no right. As an administrator it gets refusals with nothing hidden. */
    private static final Principal TIMER = Principal.ofServer("rollback-timer", Source.SERVER);

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** How long an undo waits for what is unavailable, such as a model's plugin, before it counts as failed. */
    private static final Duration RETRIES_MAX = Duration.ofMinutes(10);

    private static final int REASON_MAX = 2000;
    private static final String HIDDEN_REASON = "the undo is invalid; an administrator sees why";

    private final TransactionService transactions;
    private final ConfigStore store;
    private final Targets targets;
    private final Authorizer authorizer;
    private final Audit audit;
    private final InstantSource clock;
    private final CommitLocks locks;
    private final RecentCommitIds recentIds = new RecentCommitIds();
    private final List<Consumer<TargetId>> listeners = new CopyOnWriteArrayList<>();

    /** The key of a retry is the version of its commit's record. */
    private final Map<Long, Retry> retries = new ConcurrentHashMap<>();

    private record Retry(FailureException reason, Instant first, Instant next) {}

    ConfirmedCommits(
            TransactionService transactions,
            ConfigStore store,
            Targets targets,
            Authorizer authorizer,
            Audit audit,
            InstantSource clock) {
        this.transactions = transactions;
        this.store = store;
        this.targets = targets;
        this.authorizer = authorizer;
        this.audit = audit;
        this.clock = clock;
        this.locks = new CommitLocks(store, authorizer);
    }

    /** Calls {@code listener} with each target of a commit that was confirmed, extended or undone. It must return quickly. */
    public void onDecision(Consumer<TargetId> listener) {
        listeners.add(listener);
    }

    private void decided(Stored stored) {
        Sets.union(
                        Set.copyOf(stored.commit().locked()),
                        stored.commit().unlocked().keySet())
                .forEach(target -> listeners.forEach(listener -> listener.accept(target)));
    }

    CommitLocks locks() {
        return locks;
    }

    /** Notes that a command has become a transaction, before any reader sees that. */
    void committed(Command command, long transaction) {
        Confirmation confirmation = command.confirmation();
        if (confirmation != null) {
            recentIds.add(transaction, confirmation.id(), command.targets());
        }
    }

    /**
     * Returns the id of the confirmed commit that a transaction has begun or undone. It is empty for other transactions, for those of an
     * earlier leader or of long ago, and if the principal may see no target of the commit.
     */
    public Optional<String> idOf(Principal principal, long transaction) {
        return recentIds.find(transaction, target -> locks.maySee(principal, target));
    }

    /** The oldest transaction that may have to be undone, for {@code Retention}. */
    public static LongSupplier firstNeeded(ConfigStore store) {
        return () -> CommitRecord.all(store).stream()
                .flatMap(stored -> stored.commit().transaction(store).stream())
                .mapToLong(Transaction::index)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Undoes each commit at its deadline, and at once if that has passed while no node was leading. */
    public Controller timer() {
        RefusalUndos refusals = transactions.rollbacks().refusals();
        return Periodic.onLeader("rollback-timer", POLL, this::undoOverdue)
                .startingNow()
                .idleWhile(() -> CommitRecord.all(store).isEmpty() && !refusals.hasRetries(), wake -> {
                    refusals.onFailure(wake);
                    return store.watch(wake)::close;
                });
    }

    /** Returns the pending commits of which the principal may see a target, the nearest deadline first. */
    public List<PendingCommit> all(Principal principal) {
        return undecided()
                .map(stored -> seen(principal, stored))
                .filter(pending -> !pending.targets().isEmpty())
                .sorted(Comparator.comparing(PendingCommit::deadline))
                .toList();
    }

    private Stream<Stored> undecided() {
        return Stream.concat(CommitRecord.all(store).stream(), CommitRecord.failed(store).stream());
    }

    /** The commits that were not confirmed and could not be undone, whoever may see them. For alarms. */
    public List<PendingCommit> failedUndos() {
        return CommitRecord.failed(store).stream()
                .map(Stored::commit)
                .map(commit -> new PendingCommit(
                        commit.id(),
                        requireNonNull(commit.failed()).transaction(),
                        commit.author(),
                        commit.deadline(),
                        List.copyOf(commit.locked()),
                        false,
                        "",
                        requireNonNull(commit.failed()).cause()))
                .toList();
    }

    /** The oldest transaction that waits for its confirmation and locks one of some targets. */
    public Optional<Long> firstLocking(Predicate<TargetId> among) {
        return CommitRecord.all(store).stream()
                .map(Stored::commit)
                .filter(commit -> commit.locked().stream().anyMatch(among))
                .flatMap(commit -> commit.transaction(store).stream())
                .map(Transaction::index)
                .min(Comparator.naturalOrder());
    }

    /** Stops every timer and ends the locks, after a restore. Each change stays until somebody confirms or cancels it. */
    public void pauseAll() {
        for (Stored stored : CommitRecord.all(store)) {
            long index = index(stored.commit().transaction(store));
            store.change(
                    index == 0
                            ? stored.removal(store)
                            : stored.failure(
                                    store,
                                    new CommitRecord.FailedUndo(
                                            index,
                                            "the restore has stopped its timer; confirm or cancel it",
                                            PendingCommit.Cause.RESTORE)));
        }
    }

    /** The deadline of the server's own commit with an id, if it has made this transaction and is undecided. */
    public Optional<Instant> deadline(String id, long transaction) {
        return own(id, transaction).map(stored -> stored.commit().deadline());
    }

    private Optional<Stored> own(String id, long transaction) {
        return undecided()
                .filter(stored ->
                        stored.commit().id().equals(id) && index(stored.commit().transaction(store)) == transaction)
                .findFirst();
    }

    /** Undoes such a commit at some targets, and confirms it at the others, in one step. After its deadline all of it is undone. A value that somebody has set at a device since stays. Asks for no rights. */
    public void settle(String id, long transaction, String why, Predicate<TargetId> isUndone) {
        own(id, transaction).ifPresent(stored -> {
            boolean isLate = stored.commit().failed() == null && isOverdue(stored);
            try {
                undo(stored, Source.EXPIRY, TIMER, why, isUndone.or(_ -> isLate));
            } catch (RecordChangedException _) {
                settle(id, transaction, why, isUndone);
            }
        });
    }

    /** A transaction has been rolled back. If its own undo had failed, that is settled. */
    void undone(long index) {
        CommitRecord.failed(store).stream()
                .filter(stored -> requireNonNull(stored.commit().failed()).transaction() == index)
                .forEach(stored -> {
                    store.change(stored.removal(store));
                    decided(stored);
                });
    }

    /** Refuses with {@code FailedPrecondition} while a commit locks a target that the principal may see. */
    public void requireUnlocked(Principal principal, TargetId target) {
        if (locks.maySee(principal, target)) {
            locks.requireUnlocked(principal, target);
        }
    }

    /**
     * Keeps the change, and unlocks its targets. After the deadline, only a commit that cannot be undone can be confirmed.
     *
     * @param target any that it locks; null if only one commit has this id
     * @throws FailureException with {@code FailedPrecondition} if no such commit waits, {@code Malformed} if the target waits for one
     *     with another id, {@code Denied} if the principal may not decide on it
     */
    public void confirm(Principal principal, String id, @Nullable TargetId target) {
        decide(principal, Kind.CONFIRM, id, target, Duration.ZERO, stored -> stored.removal(store));
    }

    /** Sets the deadline anew, counted from now, and at most 24 hours after the commit. Fails as {@link #confirm} does. */
    public PendingCommit extend(Principal principal, Confirmation wanted, @Nullable TargetId target) {
        Instant deadline = clock.instant().plus(wanted.within());
        decide(principal, Kind.EXTEND, wanted.id(), target, wanted.within(), stored -> {
            if (stored.commit().failed() != null) {
                throw new Failure.FailedPrecondition("commit '" + wanted.id()
                                + (stored.commit().failed().cause() == PendingCommit.Cause.DEADLINE
                                        ? "' could not be undone at its deadline"
                                        : "' has no timer")
                                + ", and locks nothing any more; confirm or cancel it")
                        .asException();
            }
            Instant latest = stored.commit().begun().plus(Confirmation.WITHIN_MAX);
            if (deadline.isAfter(latest)) {
                throw new Failure.FailedPrecondition(
                                "commit '" + wanted.id() + "' may lock its targets for 24 hours at most, until "
                                        + latest.truncatedTo(ChronoUnit.SECONDS) + "; confirm or cancel it by then")
                        .asException();
            }
            return List.of(stored.withDeadline(deadline));
        });
        return seen(principal, find(principal, wanted.id(), target));
    }

    /** Undoes the change now; after a failed undo, as an ordinary rollback. After a restore, what was changed or adopted since stays. Fails as {@link #confirm} does, or as the undo does. */
    public CommitResult cancel(Principal principal, String id, @Nullable TargetId target) {
        try {
            Stored stored = allowed(principal, Kind.CANCEL, id, target, Duration.ZERO);
            CommitRecord.FailedUndo failed = stored.commit().failed();
            return failed == null
                    ? undo(stored, Source.CANCELLATION, principal, "was cancelled")
                    : transactions
                            .rollbacks()
                            .rollBack(
                                    new RollbackCommand(principal, failed.transaction(), Terms.NONE),
                                    null,
                                    failed.cause() == PendingCommit.Cause.RESTORE,
                                    () -> false);
        } catch (RecordChangedException _) {
            return cancel(principal, id, target);
        } catch (FailureException e) {
            throw e instanceof MistakesException
                    ? new Failure.FailedPrecondition("commit '" + id + "' cannot be undone: " + problem(principal, e))
                            .asException()
                    : e;
        }
    }

    /** Undoes a transaction that a backend has refused, if it waits for its confirmation. */
    Optional<CommitResult> undoRefused(Principal principal, long index) {
        return CommitRecord.all(store).stream()
                .filter(stored -> index(stored.commit().transaction(store)) == index)
                .findFirst()
                .map(stored -> undo(stored, Source.CANCELLATION, principal, "was refused by a backend"));
    }

    private void decide(
            Principal principal,
            Kind kind,
            String id,
            @Nullable TargetId target,
            Duration within,
            Function<Stored, List<RecordChange>> changes) {
        while (true) {
            Stored stored = allowed(principal, kind, id, target, within);
            if (stored.commit().failed() == null && isOverdue(stored)) {
                requireUndoFails(stored);
            } else if (store.change(changes.apply(stored))) {
                decided(stored);
                note(principal, kind, stored.commit(), Outcome.DONE);
                return;
            }
        }
    }

    /** An undo that only has to wait, for a model that is being loaded for example, does not make the deadline void. */
    private void requireUndoFails(Stored overdue) {
        if (expire(overdue)) {
            throw new Failure.FailedPrecondition(
                            "commit '" + overdue.commit().id() + "' was not confirmed in time, and is undone")
                    .asException();
        }
        if (retries.containsKey(overdue.row().version())) {
            throw new Failure.Unavailable(
                            "the undo of commit '" + overdue.commit().id() + "', whose deadline has passed,", RETRY)
                    .asException();
        }
    }

    /** @param within from now to the new deadline; zero unless it is extended */
    private Stored allowed(Principal principal, Kind kind, String id, @Nullable TargetId target, Duration within) {
        Stored stored = find(principal, id, target);
        CommitRecord commit = stored.commit();
        Optional<Transaction> transaction = commit.transaction(store);
        try {
            if (!mayDecide(principal, commit, transaction)
                    || (kind == Kind.EXTEND && transaction.isEmpty() && !mayKeepLocked(principal, commit))) {
                throw new Failure.Denied(principal.subject() + " may not " + kind.verb() + " commit '" + id
                                + "': that needs the right to make its changes")
                        .asException();
            }
            Duration duration = within.isZero()
                    ? within
                    : Duration.between(commit.begun(), clock.instant().plus(within));
            transactions.admission().require(new Control(kind, principal, commit.author(), duration));
            return stored;
        } catch (FailureException e) {
            note(principal, kind, commit, Outcome.DENIED);
            throw e;
        }
    }

    /** A pending commit without changes can be cancelled by any writer that it blocks. To extend it takes more. */
    private boolean mayKeepLocked(Principal principal, CommitRecord commit) {
        return principal.subject().equals(commit.author())
                || commit.locked().stream()
                        .allMatch(target -> authorizer
                                .decide(principal, Action.WRITE, target)
                                .allows(Path.ROOT));
    }

    private Stored find(Principal principal, String id, @Nullable TargetId target) {
        List<Stored> waiting = undecided()
                .filter(stored -> stored.commit().locked().stream()
                        .anyMatch(one -> (target == null || one.equals(target)) && locks.maySee(principal, one)))
                .toList();
        List<Stored> named = waiting.stream()
                .filter(stored -> stored.commit().id().equals(id))
                .toList();
        // A client may use the id of a failed undo again.
        if (named.stream().anyMatch(stored -> stored.commit().failed() == null)) {
            named = named.stream()
                    .filter(stored -> stored.commit().failed() == null)
                    .toList();
        }
        if (named.size() == 1) {
            return named.getFirst();
        }
        if (named.size() > 1) {
            throw malformed(named.size() + " commits have the id '" + id + "'; name a target of the one you mean");
        }
        if (target != null && !waiting.isEmpty()) {
            throw malformed("the commit that target " + target + " waits for does not have the id '" + id + "'");
        }
        throw new Failure.FailedPrecondition("no commit '" + id + "' waits for confirmation"
                        + (target == null ? "" : " at target " + target) + "; it may be confirmed or undone already")
                .asException();
    }

    /** The author may, unless the commit has taken their rights away. Others need the right to make all its changes. */
    private boolean mayDecide(Principal principal, CommitRecord commit, Optional<Transaction> transaction) {
        boolean isAuthor = principal.subject().equals(commit.author());
        Map<TargetId, TargetChange> changes =
                transaction.map(Transaction::targets).orElse(Map.of());
        return (changes.isEmpty() ? commit.locked() : changes.keySet()).stream().allMatch(target -> {
            PolicyDecision decision = authorizer.decide(principal, Action.WRITE, target);
            TargetChange change = changes.get(target);
            if (change != null
                    && change.isOnlyRendered()
                    && !changes.values().stream().allMatch(TargetChange::isOnlyRendered)) {
                return true;
            }
            if (isAuthor || change == null) {
                return decision.allowsAnything()
                        || (isAuthor && !target.equals(TargetId.SYSTEM) && changes.containsKey(TargetId.SYSTEM));
            }
            return change.migrated().isPresent()
                    ? decision.allows(Path.ROOT)
                    : change.requestedEdits().stream()
                            .allMatch(edit -> decision.allows(Annotations.governed(edit.path())));
        });
    }

    private PendingCommit seen(Principal principal, Stored stored) {
        CommitRecord commit = stored.commit();
        Optional<Transaction> transaction = commit.transaction(store);
        List<TargetId> visible = commit.locked().stream()
                .filter(one -> locks.maySee(principal, one))
                .toList();
        CommitRecord.FailedUndo failed = commit.failed();
        Retry retry = retries.get(stored.row().version());
        String problem = retry == null ? "" : problem(principal, retry.reason());
        if (failed != null) {
            problem = failed.cause() == PendingCommit.Cause.RESTORE
                            || authorizer
                                    .decide(principal, Action.ADMIN, TargetId.SYSTEM)
                                    .isEverything()
                    ? failed.reason()
                    : HIDDEN_REASON;
        }
        return new PendingCommit(
                commit.id(),
                index(transaction),
                commit.author(),
                commit.deadline(),
                visible,
                mayDecide(principal, commit, transaction),
                problem,
                failed == null ? null : failed.cause());
    }

    /** The reason may name any target. */
    private String problem(Principal principal, FailureException reason) {
        return EarlierTargets.areShownTo(principal, authorizer)
                ? new VisibleFailures(authorizer)
                        .of(principal, reason.failure())
                        .message()
                : HIDDEN_REASON;
    }

    private void undoOverdue() {
        transactions.rollbacks().refusals().retry();
        List<Stored> all = CommitRecord.all(store);
        retries.keySet().retainAll(all.stream().map(one -> one.row().version()).toList());
        for (Stored stored : all) {
            Retry last = retries.get(stored.row().version());
            if (isOverdue(stored) && (last == null || !clock.instant().isBefore(last.next()))) {
                expire(stored);
            }
        }
    }

    private boolean isOverdue(Stored stored) {
        return !clock.instant().isBefore(stored.commit().deadline());
    }

    /** Returns whether it has undone the commit. */
    private boolean expire(Stored stored) {
        Instant now = clock.instant();
        Retry last = retries.remove(stored.row().version());
        try {
            undo(stored, Source.EXPIRY, TIMER, "was not confirmed in time");
            return true;
        } catch (RecordChangedException _) {
            return false; // somebody has decided on it just now
        } catch (FailureException e) {
            Instant first = last == null ? now : last.first();
            if (e.failure() instanceof Failure.FailedPrecondition && isLockedByAnother(stored.commit())) {
                retries.put(stored.row().version(), new Retry(e, now, now.plus(RETRY)));
            } else if (isTransient(e.failure()) && now.isBefore(first.plus(RETRIES_MAX))) {
                retries.put(stored.row().version(), new Retry(e, first, now.plus(RETRY)));
            } else {
                giveUp(stored, e);
            }
            return false;
        }
    }

    /** The undo waits for that lock, which has a deadline of its own. */
    private boolean isLockedByAnother(CommitRecord commit) {
        return commit.unlocked().keySet().stream()
                .anyMatch(target -> CommitRecord.of(target, store).isPresent());
    }

    public static boolean isTransient(Failure failure) {
        return failure instanceof Failure.Unavailable
                || failure instanceof Failure.OutcomeUnknown
                || failure instanceof Failure.Throttled
                || failure instanceof Failure.Conflict;
    }

    /** The change stays, and the locks end: they would keep people from removing the cause. */
    private void giveUp(Stored stored, FailureException reason) {
        Failure failure = new VisibleFailures((_, _, _) -> PolicyDecision.EVERYTHING).of(TIMER, reason.failure());
        String text = (failure instanceof Failure.Invalid invalid ? "target " + invalid.target() + ": " : "")
                + failure.message();
        var undo = new CommitRecord.FailedUndo(
                index(stored.commit().transaction(store)),
                Ascii.truncate(text, REASON_MAX, "..."),
                PendingCommit.Cause.DEADLINE);
        if (store.change(stored.failure(store, undo))) {
            log.atError()
                    .addKeyValue("commit", stored.commit().id())
                    .addKeyValue("targets", stored.commit().locked())
                    .addKeyValue("reason", undo.reason())
                    .log("a commit that was not confirmed cannot be undone; its locks have ended");
        }
    }

    /** Asks for no rights: the commit may have taken them away, which is one reason to undo it. */
    private CommitResult undo(Stored stored, Source source, Principal by, String why) {
        return undo(stored, source, by, why, _ -> true);
    }

    private CommitResult undo(Stored stored, Source source, Principal by, String why, Predicate<TargetId> isUndone) {
        List<RecordChange> removal = stored.removal(store);
        Transaction transaction = stored.commit()
                .transaction(store)
                .map(whole -> whole.only(isUndone))
                .filter(part -> !part.targets().isEmpty())
                .orElse(null);
        if (transaction == null) {
            if (!store.change(removal)) {
                throw new RecordChangedException(stored.row().record().key());
            }
            decided(stored);
            return new CommitResult(0, clock.instant(), Map.of());
        }
        transactions.awaitLog();
        try {
            Rollback rollback = Rollback.pastSuspensions(transaction, targets, transactions.admission()::onlySuspends);
            rollback.requireNoConflict(store, _ -> false);
            String comment = "transaction " + transaction.index() + " " + why;
            Command command = rollback.command(RollbackCommand.automatic(source, by, transaction.index(), comment))
                    .followedBy(transactions.admission().suspendingWithUndo(transaction.targets()));
            CommitResult result = transactions.commitUndo(
                    command.withLineages(Map.copyOf(
                                    Maps.transformValues(command.lineages(), one -> one.keepingDrift(source))))
                            .with(removal),
                    index -> recentIds.add(
                            index, stored.commit().id(), stored.commit().locked()));
            decided(stored);
            Rollback.noteUndone(transaction.index(), result, store);
            return result;
        } catch (FailureException e) {
            boolean isSame = CommitRecord.commits(store)
                    .find(stored.row().id())
                    .filter(present -> present.version() == stored.row().version())
                    .isPresent();
            // A conflict comes from a stop that has passed the lock, and the next attempt keeps that stop.
            throw isSame && !(e.failure() instanceof Failure.Conflict)
                    ? e
                    : new RecordChangedException(stored.row().record().key());
        }
    }

    private void note(Principal principal, Kind kind, CommitRecord commit, Outcome outcome) {
        String what = kind.verb() + " commit '" + commit.id() + "' of " + commit.anchor();
        audit.record(new AuditEvent(principal, AuditEvent.Action.CHANGE, what, outcome));
    }

    private static long index(Optional<Transaction> transaction) {
        return transaction.map(Transaction::index).orElse(0L);
    }

    private static FailureException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }
}
