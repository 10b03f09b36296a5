package dev.trimtab.southbound.reconcile;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.apply.TimedCommit;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.drift.DriftWatch;
import dev.trimtab.southbound.driver.Driver;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.Outcome;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Observed.Unknown;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Known;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one backend to the intended configuration.
 *
 * <p>Level-triggered: each round has the {@link Driver} plan and apply the difference, and may be repeated. In a new session the backend
 * gets the whole configuration, unless a comparison finds it there; where drift is not corrected, it is "not verified" until the next
 * drift check.
 */
public final class Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    private static final Duration REFUSED_RETRY = Duration.ofSeconds(60);
    private static final Duration CONFIRMATION_POLL = Duration.ofMillis(200);
    private static final Unknown UNANSWERED =
            new Unknown(Cause.UNCOMPARED, "a Set got no answer, and the backend has not been compared since");
    private static final Unknown RECONNECTED =
            new Unknown(Cause.UNCOMPARED, "the backend has not been compared since it was connected");
    private static final Unknown NOTHING_SENT =
            new Unknown(Cause.UNCOMPARED, "there was nothing to send, and the backend has not been compared yet");

    private final BackendContext context;
    private final Backend backend;
    private final Backlog backlog;
    private final StateReport report;
    private final Drivers drivers;
    private final DriftWatch drift;
    private final Hold hold;
    private final StartupSaver saver;

    /** Covers the connect and the first comparison of a session. */
    private final Pacer.Turn turn;

    private final Runnable onConfirmed;

    private Known known = Known.NOTHING;

    /** Why a drift check is needed after the next confirmation; null if none is. */
    private @Nullable Unknown doubt;

    private long session;
    private boolean isNewSession;
    private int failures;

    public Reconciler(
            Drivers.Parts parts, Drivers drivers, DriftWatch drift, Hold hold, Pacer.Turn turn, Runnable onConfirmed) {
        this.context = parts.context();
        this.backend = parts.backend();
        this.backlog = parts.backlog();
        this.report = context.report();
        this.drivers = drivers;
        this.drift = drift;
        this.hold = hold;
        this.saver = drivers.saver();
        this.turn = turn;
        this.onConfirmed = onConfirmed;
    }

    public void run() {
        try {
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
        } catch (BackendUnavailableException e) {
            return unavailable(e);
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown)) {
                throw e;
            }
            report.problem(Results.NO_STORE);
            return RETRIES.after(++failures).toMillis();
        } finally {
            if (session != 0 || !backend.problem().isEmpty()) {
                turn.end();
            }
        }
    }

    /** Sends at most one change. Returns the milliseconds to wait for a signal; 0 for no limit. */
    private long round() throws BackendUnavailableException, InterruptedException {
        Optional<TargetView> view = context.targets().find(context.id().target());
        if (view.isEmpty() || !view.get().model().id().equals(context.settings().model())) {
            return 0; // a migration is under way; a new reconciler or another signal follows
        }
        TargetSnapshot intended = view.get().snapshot();
        report.intended(intended.revision());
        if (hold.isAfterRestore()
                && context.sent().snapshots().isEmpty()
                && context.sent().sending(intended)) {
            context.sent().keptPart(); // the lost server may have sent it, so what is deleted during the hold has to go
        }
        if (!followSession()) {
            return 0;
        }
        Driver driver = drivers.get();
        if (!driver.isKnownByAddress()) {
            hold.trustAddress();
        }
        if (hold.isOn()) {
            isNewSession = true;
            drift.ask(); // the comparison decides whether the hold ends
            return 0;
        }
        if (isNewSession) {
            beginSession(driver);
            return round(); // that took time
        }
        if (context.connection().isObserved()) {
            drift.importIfBehind();
            onConfirmed.run();
            return 0;
        }
        Instant now = context.clock().instant();
        long wait = reconcile(driver, intended, now);
        Optional<Instant> nextSave = saver.saveIfDue(now);
        long untilDue = Stream.of(context.lateSets().nextDue(now), driver.nextDue(now), nextSave)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .map(due -> Math.max(0, Duration.between(now, due).toMillis()) + 1)
                .orElse(0L);
        return wait == 0 || untilDue == 0 ? Math.max(wait, untilDue) : Math.min(wait, untilDue);
    }

    /** Returns false while there is no session with the backend. */
    private boolean followSession() throws InterruptedException {
        long present = backend.session();
        if (present != 0 && present == session) {
            return true;
        }
        if (backend.hasSessionRollback()) {
            TimedCommit.noteLostSession(context);
        }
        session = present;
        drift.forgetCoverage();
        isNewSession = true;
        if (present == 0) {
            report.disconnected(backend.problem());
            saver.unreachable();
        } else {
            report.connected();
            report.pending();
        }
        hold.announce(present != 0);
        return present != 0;
    }

    private void beginSession(Driver driver) throws BackendUnavailableException, InterruptedException {
        turn.await(context.hasChangesWaiting());
        Observed observed = driver.begin().orElse(null);
        if (context.connection().isObserved()) {
            drift.check();
        } else if (observed instanceof Observed.Compared found
                && found.isConclusive()
                && found.correctable(Correction.AUTOMATIC).isEmpty()) {
            known = known.found(context.sent().confirmed().orElse(null));
            drift.noteCoverage(found);
            doubt = report.differs() || !found.edits().isEmpty() ? Unknown.UNCOMPARED : null;
        } else {
            known = known.found(null);
            doubt = context.policy().correctsDrift()
                            && context.records().deletions().paths().isEmpty()
                    ? doubt
                    : RECONNECTED;
        }
        isNewSession = false;
    }

    private long reconcile(Driver driver, TargetSnapshot intended, Instant now)
            throws BackendUnavailableException, InterruptedException {
        Optional<Outcome> resumed = driver.resume();
        if (resumed.isPresent()) {
            return after(driver, resumed.get());
        }
        Backlog.Waiting waiting = backlog.waiting();
        TargetSnapshot from = known.applied();
        if (from == null
                || known.isBehindBacklog()
                || waiting.whole()
                || waiting.incomplete()
                || !from.model().equals(intended.model())
                || !context.lateSets().due(now).isEmpty()) {
            return deliver(
                    driver,
                    new Goal(from == null ? context.sent().next(intended) : intended, waiting, false, known, now));
        }
        // Only up to the backlog: the trees may be ahead of it, and the paths of those changes are not known yet.
        TargetSnapshot newest = waiting.newest();
        TargetSnapshot to = newest == null || newest.revision().compareTo(from.revision()) <= 0 ? from : newest;
        if (driver.hasWork(now) || !to.revision().equals(from.revision())) {
            return deliver(driver, new Goal(to, waiting, true, known, now));
        }
        backlog.confirmed(from.revision());
        return 0;
    }

    private long deliver(Driver driver, Goal whole) throws BackendUnavailableException, InterruptedException {
        Goal goal = whole;
        Plan plan = null;
        try {
            goal = driver.next(whole);
            Optional<Outcome.Waiting> obstacle = driver.obstacle(goal);
            if (obstacle.isPresent()) {
                return after(driver, obstacle.get());
            }
            plan = driver.plan(goal);
            if (plan.restoration().hasImport()
                    || !plan.restoration().drifted().isEmpty()
                    || !plan.leftBehind().isEmpty()) {
                drift.forgetCoverage();
            }
            saver.sending(plan);
            return after(driver, driver.apply(goal, plan));
        } catch (BackendRefusedException e) {
            known = e.isPartial() ? known.found(null) : known;
            boolean stands = driver.refused(goal, plan, e);
            context.sent().refused();
            saver.refused(e);
            if (plan != null) {
                drift.audit(goal, driver.corrected(goal, plan, true));
            }
            return stands ? refused(goal, e) : again();
        }
    }

    private long after(Driver driver, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Confirmed confirmed -> confirmed(driver, confirmed);
            case Outcome.Waiting(String reason) -> {
                if (!reason.isEmpty()) {
                    report.problem(reason);
                }
                yield CONFIRMATION_POLL.toMillis();
            }
            case Outcome.RolledBack() -> {
                known = known.found(null);
                report.pending();
                yield again();
            }
            case Outcome.Ended() -> 0;
        };
    }

    private long again() {
        backlog.signal();
        return 0;
    }

    private long confirmed(Driver driver, Outcome.Confirmed outcome) {
        Goal goal = outcome.goal();
        Plan plan = outcome.plan();
        drift.audit(goal, driver.corrected(goal, plan, false));
        Revision revision = goal.to().revision();
        doubt = outcome.doubt() == null ? doubt : outcome.doubt();
        if (!context.lateSets().due(goal.now()).isEmpty()) {
            context.lateSets().repaired(goal.now());
            doubt = UNANSWERED;
        } else if (doubt == null && known.applied() == null && plan.change().isEmpty()) {
            doubt = NOTHING_SENT;
        } else if (doubt == null
                && !plan.isWhole()
                && plan.from().stream()
                        .anyMatch(one -> !one.model().equals(plan.to().model()))) {
            doubt = RECONNECTED; // it got only what its migration changes
        }
        known = Known.confirmed(goal.to());
        failures = 0;
        onConfirmed.run();
        if (!outcome.isComplete()) {
            backlog.resent();
            return again();
        }
        verify(plan);
        backlog.confirmed(revision);
        report.applied(revision, context.lateSets().threaten(revision));
        drift.applied();
        return again(); // something may have been committed meanwhile
    }

    /** The comparison after an import or a restore of the device's own values only looks: neither may lead to a correction. */
    private void verify(Plan plan) {
        boolean hasDrift = plan.leavesDrift() || !plan.restoration().drifted().isEmpty();
        Unknown cause = doubt == null && hasDrift ? Unknown.UNCOMPARED : doubt;
        doubt = null;
        if (cause != null) {
            report.unverified(cause.cause(), cause.reason());
        }
        if (plan.restoration().hasImport() || hasDrift) {
            drift.look();
        } else if (cause != null) {
            drift.check();
        }
    }

    private long refused(Goal goal, BackendRefusedException refusal) {
        failures = 0;
        known = known.refused();
        report.refused(reason(refusal));
        if (doubt != null) {
            drift.check(); // a device that has lost its configuration may refuse a difference for that reason
        }
        log.atWarn()
                .addKeyValue("target", context.id())
                .addKeyValue("transaction", goal.to().transaction())
                .addKeyValue("reason", reason(refusal))
                .log("refused by the backend");
        return REFUSED_RETRY.toMillis();
    }

    private long unavailable(BackendUnavailableException failure) {
        known = known.failed();
        saver.unreachable();
        doubt = failure.isUnanswered() ? UNANSWERED : doubt;
        try {
            context.results().requireLeadership();
            if (failure.isUnfinished()) {
                report.unfinished(reason(failure));
            } else {
                report.unreachable(reason(failure));
                log.atWarn()
                        .addKeyValue("target", context.id())
                        .addKeyValue("reason", reason(failure))
                        .log("backend did not answer");
            }
        } catch (BackendUnavailableException deposed) { // the backend is not at fault
            report.problem(reason(deposed));
        }
        return RETRIES.after(++failures).toMillis();
    }

    private static String reason(Exception exception) {
        return String.valueOf(exception.getMessage());
    }
}
