package dev.trimtab.southbound.reconcile;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.reconcile.ChangePlanner.Plan;
import dev.trimtab.southbound.state.StateReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one backend to the intended configuration.
 *
 * <p>Level-triggered: each round reads the intended and the applied configuration and sends the difference, and may be repeated. In a new
 * session the backend gets the whole configuration as one atomic change, unless the {@link Resync} finds it there; where drift is not
 * corrected, it is "not verified" until the next drift check. On a shared backend, a change touches only what the server has set.
 */
public final class Reconciler implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    private static final Duration REFUSED_RETRY = Duration.ofSeconds(60);
    private static final Duration CONFIRMATION_POLL = Duration.ofMillis(200);
    private static final String UNCONFIRMED =
            "the change has destructive effects, so this backend gets it when its commit is confirmed";

    private static final String OVERDUE = "the commit was not confirmed in time; the device waits for its undo";

    private final BackendContext context;
    private final Backend backend;
    private final Backlog backlog;
    private final SetAside setAside;
    private final Resync resync;
    private final Runnable onApplied;
    private final Runnable checkDrift;
    private final StateReport report;
    private final BackendState state = new BackendState();
    private final ChangePlanner planner;
    private final ChangeSender sender;
    private final ResultRecorder recorder;
    private final AdapterSession adapter;
    private final AdapterResults adapterResults;
    private final Deliveries deliveries;
    private final TransactionSequence sequence;
    private final ConfirmationGate gate;

    /** Null unless the device waits for a confirmation. */
    private @Nullable TimedCommit timed;

    private long session;
    /** Whether the session has yet to begin with a {@link Resync}. */
    private boolean isNewSession;

    private int failures;

    /**
     * @param onApplied called after each change that the backend has confirmed
     * @param checkDrift starts a drift check
     */
    public Reconciler(
            BackendContext context,
            Backend backend,
            Backlog backlog,
            SetAside setAside,
            Resync resync,
            Runnable onApplied,
            Runnable checkDrift) {
        this.context = context;
        this.backend = backend;
        this.backlog = backlog;
        this.setAside = setAside;
        this.resync = resync;
        this.onApplied = onApplied;
        this.checkDrift = checkDrift;
        this.report = context.report();
        this.planner = new ChangePlanner(context, backend, resync.term(), state);
        this.sender = new ChangeSender(context, backend, planner, state);
        this.sequence = new TransactionSequence(context, backend, backlog);
        this.gate = new ConfirmationGate(context, backend);
        this.adapterResults = new AdapterResults(context);
        this.deliveries = new Deliveries(context, backend);
        this.recorder = new ResultRecorder(context, backend, backlog, setAside, adapterResults, deliveries);
        this.adapter = new AdapterSession(context, backend, adapterResults);
    }

    @Override
    public void run() {
        try (backend;
                deliveries) {

            long wait = 0;
            while (backlog.await(wait)) {
                wait = patientRound();
            }
        } catch (InterruptedException e) {
            log.atDebug().addKeyValue("target", context.id()).log("reconciler is told to stop");
        }
    }

    /** A slow store is a reason to wait: the connection stays, and so does what is known of the backend. */
    private long patientRound() throws InterruptedException {
        try {
            return round();
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown)) {
                throw e;
            }
            report.problem(Results.NO_STORE);
            return RETRIES.after(++failures).toMillis();
        } finally {
            if (session != 0 || !backend.problem().isEmpty()) {
                resync.turn().end();
            }
        }
    }

    /** Sends at most one change. Returns the milliseconds to wait for a signal; 0 for no limit. */
    private long round() throws InterruptedException {
        Optional<TargetView> view = context.targets().find(context.id().target());
        if (view.isEmpty() || !view.get().model().id().equals(context.settings().model())) {
            return 0; // a migration is under way; a new reconciler or another signal follows
        }
        TargetSnapshot intended = view.get().snapshot();
        report.intended(intended.revision());
        long present = backend.session();
        if ((present == 0 || present != session) && backend.hasSessionRollback()) {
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
            state.applied = null;
            isNewSession = true;
            setAside.retry(false);
            adapterResults.lostTrack();
            report.connected();
            report.pending();
        }
        if (isNewSession) {
            beginSession();
            return round(); // that took time
        }
        Instant now = context.clock().instant();
        if (setAside.nextRetry().filter(now::isAfter).isPresent()) {
            setAside.retry(false);
        }
        long wait = reconcile(intended, now);
        if (wait == 0 && gate.isDeferring()) {
            wait = CONFIRMATION_POLL.toMillis();
        }
        long untilDue = Stream.concat(context.lateSets().nextDue(now).stream(), setAside.nextRetry().stream())
                .min(Comparator.naturalOrder())
                .map(due -> Math.max(0, Duration.between(now, due).toMillis()) + 1)
                .orElse(0L);
        return wait == 0 || untilDue == 0 ? Math.max(wait, untilDue) : Math.min(wait, untilDue);
    }

    private long reconcile(TargetSnapshot intended, Instant now) throws InterruptedException {
        if (timed != null) {
            return follow(timed);
        }

        Backlog.Waiting waiting = backlog.waiting();
        if (waiting.whole()) {
            setAside.retry(true);
        }
        TargetSnapshot from = state.applied;
        if (from == null
                || state.isBehindBacklog
                || waiting.whole()
                || waiting.incomplete()
                || !from.model().equals(intended.model())
                || !context.lateSets().due(now).isEmpty()) {
            return send(from == null ? context.held().next(intended) : intended, waiting, false, now);
        }
        // Only up to the backlog: the trees may be ahead of it, and the paths of those changes are not known yet.
        TargetSnapshot to = waiting.newest();
        if (to == null || to.revision().compareTo(from.revision()) <= 0) {
            if (setAside.hasWork() || state.ofParts != null) {
                return send(from, waiting, false, now);
            }
            backlog.confirmed(from.revision());
            return gate.owesConfirmation() ? send(from, waiting, true, now) : 0;
        }
        return send(to, waiting, true, now);
    }

    private void beginSession() throws InterruptedException {
        state.applied = resync.begin().orElse(null);
        state.isBehindBacklog = true;
        isNewSession = false;
        if (state.applied != null) {
            state.unverified = report.differs() ? BackendState.UNCOMPARED : "";
        } else if (!context.correctsDrift()) {
            state.unverified = "the backend has not been compared since it was connected";
        }
    }

    private long follow(TimedCommit commit) throws InterruptedException {
        try {
            var outcome = commit.follow();
            timed = null;
            switch (outcome) {
                case WAITING -> timed = commit;
                case KEPT ->
                    confirmed(
                            commit.sent().configuration(),
                            commit.sent().steps(),
                            commit.sent().plan());
                case UNDONE -> {
                    state.applied = null;
                    report.pending();
                    backlog.signal();
                }
            }
            return CONFIRMATION_POLL.toMillis();
        } catch (BackendUnavailableException e) {
            timed = null;
            return unavailable(e);
        }
    }

    private long sendTimed(TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        TargetSnapshot intended = commit.sent().configuration();
        if (!context.held().sending(intended)) {
            return 0;
        }
        sender.send(
                intended,
                commit.sent().plan(),
                commit.sent().plan().change(),
                commit.sent().steps(),
                commit);
        timed = commit;
        recorder.provisional(intended, Objects.requireNonNullElse(state.evidence, Evidence.NONE));
        if (!state.unverified.isEmpty()) {
            report.unverified(state.unverified);
        }
        report.applied(intended.revision(), context.lateSets().threaten(intended.revision()));
        return CONFIRMATION_POLL.toMillis();
    }

    /** Whether the device has all but what is set aside, and only that is tried again. */
    private boolean isRetry(TargetSnapshot next, Backlog.Waiting waiting) {
        TargetSnapshot applied = state.applied;
        return setAside.hasWork()
                && state.ofParts == null
                && !waiting.whole()
                && applied != null
                && applied.revision().equals(next.revision());
    }

    /** @param followsSteps whether the waiting steps name every path at which the backend differs */
    private long send(TargetSnapshot newest, Backlog.Waiting all, boolean followsSteps, Instant now)
            throws InterruptedException {
        if (!isRetry(newest, all)) {
            report.pending();
        }
        state.evidence = null;
        state.isSendingToDevice = false;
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
            recorder.hasTimer(timer != null);
            Instant deadline = timer == null
                    ? null
                    : TimedCommit.deadline(context, intended).orElse(null);
            if (deadline != null && !deadline.isAfter(now)) {
                report.problem(OVERDUE);
                return CONFIRMATION_POLL.toMillis();
            }
            if (deadline != null) {
                setAside.giveUp(); // the device undoes one commit, so the change cannot be sent in parts
            }
            boolean comparesAll = !followsSteps || setAside.isActive();
            intended = setAside.next(intended, state.applied != null && !waiting.whole());
            if (timer != null) {
                TimedCommit.findRollbacks(context, backend, intended);
            }
            plan = comparesAll ? planner.catchingUp(intended, waiting, now) : planner.following(intended, waiting);
            if (timer != null && deadline != null && !plan.change().isEmpty()) {
                return sendTimed(new TimedCommit(
                        context, timer, new TimedCommit.Sent(intended, waiting.steps(), plan), deadline));
            }
            if (!plan.change().isEmpty() || keepsPartOfRefused() || gate.isDeferring()) {
                if (!sender.prepare(intended, plan.change())) {
                    return 0;
                }
                BackendChange change = sequence.attributed(plan.change(), intended);
                sender.send(intended, plan, marks == null ? change : change.with(marks), waiting.steps(), null);
                if (marks != null) {
                    gate.accepted(intended, marks);
                }
            } else if (state.applied == null && state.unverified.isEmpty()) {
                state.unverified = "there was nothing to send, and the backend has not been compared yet";
            }
            adapter.afterSet();
        } catch (BackendRefusedException e) {
            return refusedOrSetAside(intended, waiting, e);
        } catch (BackendUnavailableException e) {
            noteUnanswered(intended, waiting, e);
            return unavailable(e);
        }
        if (!context.lateSets().due(now).isEmpty()) {
            context.lateSets().repaired(now);
            state.unverified = BackendState.UNANSWERED;
        }
        confirmed(intended, waiting.steps(), plan);
        return 0;
    }

    private void confirmed(TargetSnapshot intended, List<Backlog.Step> steps, Plan plan) throws InterruptedException {
        boolean isRepeated = state.ofParts == null
                && context.held()
                        .confirmed()
                        .filter(last -> last.revision().equals(intended.revision()))
                        .isPresent();
        state.confirmed(intended);
        context.held().confirmed(intended);
        failures = 0;
        Evidence evidence =
                Objects.requireNonNullElse(state.evidence, new Evidence(List.of(), List.of(), plan.leftBehind()));
        report.leftBehind(
                evidence.leftBehind(),
                report.leftBehind().keySet().stream()
                        .filter(entry -> !Nodes.at(intended, entry).isEmpty())
                        .toList());
        recorder.taken(setAside.confirmed(intended), evidence);
        evidence = state.ofParts == null ? evidence : state.ofParts.and(evidence);
        state.ofParts = setAside.isSearching() ? evidence : null;
        if (state.ofParts != null) {
            recorder.arrived(intended, setAside.settled(intended, steps), evidence);
            backlog.resent();
            backlog.signal();
            return;
        }
        if (!state.unverified.isEmpty()) {
            report.unverified(state.unverified);
            state.unverified = "";
            checkDrift.run();
        }
        if (isRepeated && state.evidence != null) {
            recorder.resent(intended, evidence);
        } else {
            recorder.confirmed(intended, steps, plan, evidence, isRepeated);
        }
        backlog.confirmed(intended.revision());
        report.applied(intended.revision(), context.lateSets().threaten(intended.revision()));
        onApplied.run();
        backlog.signal(); // something may have been committed meanwhile
    }

    /**
     * When one system behind an adapter refuses a change, the others keep their part of it. An undo then leaves no difference
     * to the last confirmed configuration, so the adapter gets an empty change.
     */
    private boolean keepsPartOfRefused() throws BackendUnavailableException {
        return state.hasRefused && planner.isAdapter();
    }

    /** The refusal of a confirmed commit stands as a whole, and so does an adapter's: it tells by itself what has arrived. */
    private boolean maySetAside(TargetSnapshot intended) throws BackendUnavailableException {
        return TimedCommit.deadline(context, intended).isEmpty() && (state.isSendingToDevice || !planner.isAdapter());
    }

    private void noteUnanswered(TargetSnapshot intended, Backlog.Waiting waiting, BackendUnavailableException failure) {
        try {
            if ((failure.isUnanswered() || backend.session() != session)
                    && state.isSendingToDevice
                    && maySetAside(intended)) {
                setAside.unanswered(intended, waiting.steps(), reason(failure));
            }
        } catch (BackendUnavailableException _) {
            // The change is sent again as it is.
        }
    }

    private long refusedOrSetAside(TargetSnapshot intended, Backlog.Waiting waiting, BackendRefusedException refusal)
            throws InterruptedException {
        try {
            if (maySetAside(intended) && setAside.refused(intended, waiting.steps(), reason(refusal))) {
                context.held().refused();
                backlog.signal();
                return 0;
            }
        } catch (BackendUnavailableException _) {
            // The refusal stands as a whole until the next try.
        }
        return refused(intended, waiting, refusal);
    }

    private long refused(TargetSnapshot intended, Backlog.Waiting waiting, BackendRefusedException refusal)
            throws InterruptedException {
        failures = 0;
        state.hasRefused = true;
        adapter.refused(intended, waiting.steps(), refusal);
        recorder.refused(intended, waiting.steps(), reason(refusal));
        report.refused(reason(refusal));
        context.held().refused();
        sequence.mergeWithNext(intended);
        if (!state.unverified.isEmpty()) {
            checkDrift.run(); // a device that has lost its configuration may refuse a difference for that reason
        }
        log.atWarn()
                .addKeyValue("target", context.id())
                .addKeyValue("transaction", intended.transaction())
                .addKeyValue("reason", reason(refusal))
                .log("refused by the backend");
        return REFUSED_RETRY.toMillis();
    }

    private long unavailable(BackendUnavailableException reason) {
        state.applied = null; // whether it changed is not known
        state.hasFailed = true;
        adapterResults.lostTrack();
        try {
            context.results().requireLeadership();
        } catch (BackendUnavailableException deposed) { // the backend is not at fault
            report.problem(reason(deposed));
            return RETRIES.after(++failures).toMillis();
        }
        if (reason.isUnfinished()) {
            report.unfinished(reason(reason));
            return RETRIES.after(++failures).toMillis();
        }
        report.unreachable(reason(reason));
        log.atWarn()
                .addKeyValue("target", context.id())
                .addKeyValue("reason", reason(reason))
                .log("backend did not answer");
        return RETRIES.after(++failures).toMillis();
    }

    private static String reason(Exception exception) {
        return String.valueOf(exception.getMessage());
    }
}
