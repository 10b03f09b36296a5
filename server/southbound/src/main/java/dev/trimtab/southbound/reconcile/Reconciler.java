package dev.trimtab.southbound.reconcile;

import static java.util.Objects.requireNonNull;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.Skipped;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.PriorValues;
import dev.trimtab.southbound.reconcile.ChangePlanner.Plan;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.StateReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one backend to the intended configuration.
 *
 * <p>Signals say that something changed, never what: each round reads intended and applied, sends the difference, and may run
 * twice. In a new session with the backend nothing is taken for granted: it gets the whole configuration as one atomic change, or,
 * where drift is not corrected, it is "not verified" until it has been compared. Where the backend is not this server's alone, a change
 * touches only what the server has set there.
 */
public final class Reconciler implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    private static final Duration REFUSED_RETRY = Duration.ofSeconds(60);
    private static final Duration CONFIRMATION_POLL = Duration.ofMillis(200);
    private static final String UNCONFIRMED =
            "the change has destructive effects, so this backend gets it when its commit is confirmed";
    private static final String UNANSWERED = "a Set got no answer, and the backend has not been compared since";

    private static final String OVERDUE = "the commit was not confirmed in time; the device waits for its undo";
    private static final String UNTIMED = "without a confirmed commit on the device: only the server can undo it";

    private final Context context;
    private final BackendId id;
    private final ModelId model;
    private final Targets targets;
    private final boolean exclusive;
    private final boolean isEmbedded;
    /** Whether each new session gets all that is intended, whatever the backend has. */
    private final boolean corrects;

    private final SentRevisions held;
    private final LateSets lateSets;
    private final Backend backend;
    private final ChangePlanner planner;
    private final Backlog backlog;
    private final Results results;
    private final StateReport report;
    private final InstantSource clock;
    private final long term;
    private final Runnable onApplied;
    private final Runnable compare;
    private final AdapterSession adapter;
    private final AdapterResults adapterResults;
    private final Deliveries deliveries;
    private final TransactionSequence sequence;
    private final ConfirmationGate gate;
    private final ApplyObserver observer;

    /** What the backend confirmed in the present session; null when that is not known. */
    private @Nullable TargetSnapshot applied;

    /** Whether the backend has refused something since it confirmed last. */
    private boolean hasRefused;

    /** Whether a change has failed since then, so that the backend may have any part of it. */
    private boolean hasFailed;
    /** Why the backend has to be compared once it has confirmed; empty if it need not. */
    private String doubt = "";

    /** What was reported of master arbitration; null before the first change. */
    private @Nullable Boolean arbitrates;

    /** Null unless the device waits for a confirmation. */
    private @Nullable TimedCommit timed;

    /** Whether it is a NETCONF device without confirmed commits. */
    private boolean lacksTimer;

    private long session;
    private int unanswered;

    /**
     * @param onApplied called after each change that the backend has confirmed
     * @param compare has the backend compared with what it was given
     */
    public Reconciler(
            Context context, Backend backend, Backlog backlog, long term, Runnable onApplied, Runnable compare) {
        this.context = context;
        this.id = context.id();
        this.model = context.settings().model();
        this.targets = context.targets();
        this.results = context.results();
        this.report = context.report();
        this.clock = context.clock();
        this.exclusive = context.connection().exclusive();
        this.isEmbedded = context.connection().adapter() != null;
        this.corrects = context.connection().drift().policy() == Policy.CORRECT;
        this.held = context.held();
        this.lateSets = context.lateSets();
        this.observer = context.observer();
        this.backend = backend;
        this.planner = new ChangePlanner(context, backend, term);
        this.backlog = backlog;
        this.term = term;
        this.onApplied = onApplied;
        this.compare = compare;
        this.sequence = new TransactionSequence(context, backend, backlog);
        this.gate = new ConfirmationGate(context, backend);
        this.adapterResults = new AdapterResults(context);
        this.deliveries = new Deliveries(context, backend);
        this.adapter = new AdapterSession(context, backend, adapterResults);
    }

    /** What every reconciler of a server shares, and what it knows of its target. */
    public record Context(
            BackendId id,
            TargetSettings settings,
            ConnectionSettings connection,
            SentRevisions held,
            LateSets lateSets,
            Targets targets,
            Results results,
            StateReport report,
            Accounting accounting,
            Releases releases,
            RevisionMarks marks,
            LongFunction<Optional<CommittedTransaction>> log,
            InstantSource clock,
            ApplyObserver observer,
            Function<TargetSnapshot, Claims> claims,
            PriorValues prior) {
        /** They are not known while a model that services need is being loaded. */
        public Claims claimsOn(TargetSnapshot snapshot) throws BackendUnavailableException {
            try {
                return claims.apply(snapshot);
            } catch (FailureException e) {
                throw BackendUnavailableException.unfinished(e.failure().message());
            }
        }
    }

    @Override
    public void run() {
        try (backend;
                deliveries) {
            report.term(term);
            long wait = 0;
            while (backlog.await(wait)) {
                wait = round();
            }
        } catch (InterruptedException e) {
            log.atDebug().addKeyValue("target", id).log("reconciler is told to stop");
        }
    }

    /** One look and, where it is needed, one change; answers the milliseconds to wait for a signal, 0 for without end. */
    private long round() throws InterruptedException {
        Optional<TargetView> view = targets.find(id.target());
        if (view.isEmpty() || !view.get().model().id().equals(model)) {
            return 0; // the settings are about to change, or the trees are: another reconciler comes, or another signal
        }
        TargetSnapshot intended = view.get().snapshot();
        report.intended(intended.revision());
        long present = backend.session();
        if ((present == 0 || present != session) && context.connection().netconf() != null) {
            TimedCommit.noteLostSession(context);
        }
        if (present == 0) {
            session = 0;
            report.disconnected(backend.problem());
            return 0;
        }
        if (present != session) {
            session = present;
            if (timed != null) {
                timed.cancel(); // it may have gone out in the new session already
                timed = null;
            }
            applied = null;
            doubt = corrects ? doubt : "the backend has not been compared since it was connected";
            adapterResults.lostTrack();
            report.connected();
        }
        Instant now = clock.instant();
        long wait = reconcile(intended, now);
        if (wait == 0 && gate.isDeferring()) {
            wait = CONFIRMATION_POLL.toMillis();
        }
        long untilDue = lateSets.nextDue(now)
                .map(due -> Duration.between(now, due).toMillis() + 1)
                .orElse(0L);
        return wait == 0 || untilDue == 0 ? Math.max(wait, untilDue) : Math.min(wait, untilDue);
    }

    private long reconcile(TargetSnapshot intended, Instant now) throws InterruptedException {
        if (timed != null) {
            return follow(timed);
        }
        Backlog.Waiting waiting = backlog.waiting();
        TargetSnapshot from = applied;
        if (from == null
                || waiting.whole()
                || waiting.incomplete()
                || !from.model().equals(intended.model())
                || !lateSets.due(now).isEmpty()) {
            return send(from == null ? held.next(intended) : intended, waiting, false, now);
        }
        // As far as the changes that were handed over: the trees may be ahead of them, and what differs there is not
        // known yet.
        TargetSnapshot to = waiting.newest();
        if (to == null || to.revision().compareTo(from.revision()) <= 0) {
            backlog.confirmed(from.revision());
            return gate.owesConfirmation() ? send(from, waiting, true, now) : 0;
        }
        return send(to, waiting, true, now);
    }

    private long follow(TimedCommit commit) throws InterruptedException {
        timed = null;
        try {
            switch (commit.follow()) {
                case WAITING -> timed = commit;
                case KEPT ->
                    confirmed(
                            commit.sent().configuration(),
                            commit.sent().steps(),
                            commit.sent().plan());
                case UNDONE -> {
                    applied = null;
                    report.pending();
                    backlog.signal();
                }
            }
            return CONFIRMATION_POLL.toMillis();
        } catch (BackendUnavailableException e) {
            return unavailable(e);
        }
    }

    /** The result is isolated, so the store still knows what the device had before. */
    private long sendTimed(TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        TargetSnapshot intended = commit.sent().configuration();
        if (!held.sending(intended)) {
            return 0;
        }
        observedSet(intended, commit.sent().plan().change(), commit.sent().steps(), commit);
        timed = commit;
        note(new TargetResult(
                        id,
                        intended.transaction(),
                        intended.revision(),
                        TargetResult.Status.APPLIED,
                        clock.instant(),
                        TimedCommit.SENT)
                .isolated());
        if (!doubt.isEmpty()) {
            report.unverified(doubt);
        }
        report.applied(intended.revision(), lateSets.threaten(intended.revision()));
        return CONFIRMATION_POLL.toMillis();
    }

    /** @param followsSteps whether the steps that wait name everything in which the backend differs */
    private long send(TargetSnapshot newest, Backlog.Waiting all, boolean followsSteps, Instant now)
            throws InterruptedException {
        report.pending();
        try {
            adapter.beforeSet();
        } catch (BackendUnavailableException e) {
            return unavailable(e);
        }
        TargetSnapshot intended = sequence.next(newest);
        Backlog.Waiting waiting = intended.revision().equals(newest.revision()) ? all : all.upTo(intended);
        Plan plan;
        try {
            BackendChange.Marks marks = gate.marks(intended).orElse(null);
            if (marks != null && gate.blocks(intended, marks)) {
                report.problem(UNCONFIRMED);
                sequence.mergeWithNext(intended);
                return CONFIRMATION_POLL.toMillis();
            }
            RollbackTimer timer = backend.rollbackTimer().orElse(null);
            lacksTimer = timer == null && context.connection().netconf() != null;
            Instant deadline = timer == null
                    ? null
                    : TimedCommit.deadline(context, intended).orElse(null);
            if (deadline != null && !deadline.isAfter(now)) {
                report.problem(OVERDUE);
                return CONFIRMATION_POLL.toMillis();
            }
            if (timer != null) {
                TimedCommit.findRollbacks(context, backend, intended);
            }
            plan = followsSteps ? following(intended, waiting) : catchingUp(intended, waiting, now);
            if (timer != null && deadline != null && !plan.change().isEmpty()) {
                return sendTimed(new TimedCommit(
                        context, timer, new TimedCommit.Sent(intended, waiting.steps(), plan), deadline));
            }
            if (!plan.change().isEmpty() || keepsPartOfRefused() || gate.isDeferring()) {
                if (!maySend(intended, plan.change())) {
                    return 0;
                }
                BackendChange change = sequence.attributed(plan.change(), intended);
                observedSet(intended, marks == null ? change : change.with(marks), waiting.steps(), null);
                if (marks != null) {
                    gate.accepted(intended, marks);
                }
            } else if (applied == null && doubt.isEmpty()) {
                doubt = "there was nothing to send, and the backend has not been compared yet";
            }
            adapter.afterSet();
        } catch (BackendRefusedException e) {
            return refused(intended, waiting, e);
        } catch (BackendUnavailableException e) {
            return unavailable(e);
        }
        if (!lateSets.due(now).isEmpty()) {
            lateSets.repaired(now);
            doubt = UNANSWERED;
        }
        confirmed(intended, waiting.steps(), plan);
        return 0;
    }

    private Plan following(TargetSnapshot intended, Backlog.Waiting waiting)
            throws BackendRefusedException, BackendUnavailableException {
        TargetSnapshot from = requireNonNull(applied);
        return planner.difference(List.of(from), intended, touched(waiting, from));
    }

    private Plan catchingUp(TargetSnapshot intended, Backlog.Waiting waiting, Instant now)
            throws BackendRefusedException, BackendUnavailableException {
        Inspection inspection = backend.inspection().orElse(null);
        if (waiting.whole() && inspection != null) {
            inspection.prepareCorrection();
        }
        // An adapter inside the server keeps no configuration from one session to the next.
        boolean hasBase =
                applied != null || (!corrects && !isEmbedded && held.confirmed().isPresent());
        return waiting.whole() || !hasBase
                ? planner.whole(intended)
                : planner.catchUp(applied == null ? held.snapshots() : List.of(applied), intended, hasFailed, now);
    }

    private void observedSet(
            TargetSnapshot intended, BackendChange change, List<Backlog.Step> steps, @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException {
        results.requireLeadership(); // without it there is no attempt to count
        ApplyObserver.Attempt attempt =
                observer.begin(id, steps.stream().map(Backlog.Step::transaction).toList());
        var outcome = ApplyObserver.Outcome.UNREACHABLE;
        try {
            set(intended, change, commit);
            outcome = ApplyObserver.Outcome.APPLIED;
        } catch (BackendRefusedException e) {
            outcome = ApplyObserver.Outcome.REFUSED;
            throw e;
        } finally {
            attempt.end(outcome);
        }
    }

    private void set(TargetSnapshot intended, BackendChange change, @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException {
        List<BackendChange> parts = planner.parts(change, intended);
        for (int i = 0; i < parts.size(); i++) {
            results.requireLeadership();
            try {
                if (commit == null) {
                    backend.set(parts.get(i));
                } else {
                    commit.begin(parts.get(i));
                }
            } catch (BackendUnavailableException e) {
                if (e.isUnanswered()) {
                    if (commit == null) { // a late confirmed commit ends with its session
                        lateSets.add(intended);
                    }
                    doubt = UNANSWERED;
                }
                throw e;
            } catch (BackendRefusedException e) {
                results.requireLeadership();
                if (i > 0 || e.isPartial()) {
                    held.keptPart();
                    applied = null;
                }
                if (i == 0) {
                    throw e;
                }
                throw new BackendRefusedException(
                        "it took " + i + " of " + parts.size() + " parts and refused the next: " + e.getMessage());
            }
        }
        if (!Objects.equals(arbitrates, backend.arbitrates())) {
            arbitrates = backend.arbitrates();
            report.arbitration(arbitrates);
        }
    }

    private void confirmed(TargetSnapshot intended, List<Backlog.Step> steps, Plan plan) throws InterruptedException {
        boolean isRepeated = held.confirmed()
                .filter(last -> last.revision().equals(intended.revision()))
                .isPresent();
        boolean isNews = !plan.change().isEmpty() || !isRepeated;
        applied = intended;
        hasRefused = false;
        hasFailed = false;
        held.confirmed(intended);
        unanswered = 0;
        report.leftBehind(
                plan.leftBehind(),
                report.leftBehind().stream()
                        .filter(entry -> !Nodes.at(intended, entry).isEmpty())
                        .toList());
        if (!doubt.isEmpty()) {
            report.unverified(doubt);
            doubt = "";
            compare.run();
        }
        List<Revision> carried = backlog.carriedBy(intended.revision());
        boolean awaitsSystems =
                backend.features().reportsDeliveries() && !plan.change().isEmpty();
        adapterResults.confirmed(intended, awaitsSystems ? List.of() : steps, carried);
        if (awaitsSystems) {
            deliveries.start();
            if (!isRepeated) {
                deliveries.accepted(intended, steps, carried, adapterResults);
            }
        } else if (isNews) {
            noteApplied(intended, steps, plan.leftBehind());
            log.atInfo()
                    .addKeyValue("target", id)
                    .addKeyValue("transaction", intended.transaction())
                    .addKeyValue("revision", intended.revision().value())
                    .log("applied by the backend");
        }
        backlog.confirmed(intended.revision());
        report.applied(intended.revision(), lateSets.threaten(intended.revision()));
        onApplied.run();
        backlog.signal(); // something may have been committed meanwhile
    }

    /**
     * When one system behind an adapter refuses a change, the others keep their part of it. The adapter has to hear that the change is
     * undone, although that leaves no difference to what it confirmed last: it gets an empty change.
     */
    private boolean keepsPartOfRefused() throws BackendUnavailableException {
        return hasRefused && planner.isAdapter();
    }

    /**
     * Notes what is sent, unless each new session replaces all that a device has. A removed target is shown as empty after it has let go
     * of its backend, which must not be told that.
     */
    private boolean maySend(TargetSnapshot intended, BackendChange change) {
        if (change.reminder() != null) {
            return held.sendingToAdapter(intended);
        }
        return (exclusive && corrects) ? held.isOurs() : held.sending(intended);
    }

    private long refused(TargetSnapshot intended, Backlog.Waiting waiting, BackendRefusedException refusal)
            throws InterruptedException {
        unanswered = 0;
        hasRefused = true;
        List<Backlog.Step> steps = waiting.steps();
        adapter.refused(intended, steps, refusal);
        for (Backlog.Step step : steps.subList(Math.max(0, steps.size() - TargetResult.KEPT), steps.size())) {
            if (step.revision().compareTo(intended.revision()) < 0) {
                noteRefused(step.transaction(), step.revision(), refusal);
            }
        }
        noteRefused(intended.transaction(), intended.revision(), refusal);
        report.refused(reason(refusal));
        held.refused();
        sequence.mergeWithNext(intended);
        if (!doubt.isEmpty()) {
            compare.run(); // a device that has lost its configuration may refuse a difference for that reason
        }
        log.atWarn()
                .addKeyValue("target", id)
                .addKeyValue("transaction", intended.transaction())
                .addKeyValue("reason", reason(refusal))
                .log("refused by the backend");
        return REFUSED_RETRY.toMillis();
    }

    private long unavailable(BackendUnavailableException reason) {
        applied = null; // whether it changed is not known
        hasFailed = true;
        adapterResults.lostTrack();
        try {
            results.requireLeadership();
        } catch (BackendUnavailableException deposed) { // the backend is not at fault
            report.problem(reason(deposed));
            return RETRIES.after(++unanswered).toMillis();
        }
        if (reason.isUnfinished()) {
            report.unfinished(reason(reason));
            return RETRIES.after(++unanswered).toMillis();
        }
        report.unreachable(reason(reason));
        log.atWarn()
                .addKeyValue("target", id)
                .addKeyValue("reason", reason(reason))
                .log("backend did not answer");
        return RETRIES.after(++unanswered).toMillis();
    }

    private static String reason(Exception exception) {
        return String.valueOf(exception.getMessage());
    }

    private void noteApplied(TargetSnapshot sent, List<Backlog.Step> steps, List<Path> leftBehind)
            throws InterruptedException {
        String remark = leftBehind.isEmpty()
                ? adapterResults.exceptions(sent, steps)
                : "still on the device, which has or may have configuration of others in it: "
                        + leftBehind.stream().map(Path::toString).collect(Collectors.joining(", "));
        Revision revision = sent.revision();
        if (lacksTimer && context.marks().isUnconfirmed(id.target(), revision)) {
            remark += (remark.isEmpty() ? "" : "; ") + UNTIMED;
        }
        Skipped skipped = Skipped.before(revision, backlog.carriedBy(revision));
        note(new TargetResult(id, sent.transaction(), revision, TargetResult.Status.APPLIED, clock.instant(), remark)
                .skipping(skipped));
    }

    private void noteRefused(long transaction, Revision revision, BackendRefusedException refusal)
            throws InterruptedException {
        if (!adapterResults.hasArrived(transaction)) {
            note(new TargetResult(
                    id, transaction, revision, TargetResult.Status.REFUSED, clock.instant(), reason(refusal)));
        }
    }

    private void note(TargetResult result) throws InterruptedException {
        if (result.index() > 0) {
            results.add(List.of(result));
        }
    }

    private static List<Path> touched(Backlog.Waiting waiting, TargetSnapshot applied) {
        return waiting.steps().stream()
                .filter(step -> step.revision().compareTo(applied.revision()) > 0)
                .flatMap(step -> step.touched().stream())
                .toList();
    }
}
