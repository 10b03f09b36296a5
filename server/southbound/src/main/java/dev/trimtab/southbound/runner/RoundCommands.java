package dev.trimtab.southbound.runner;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.model.secret.SecretForms;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.apply.TimedCommits;
import dev.trimtab.southbound.backend.AnswerMemory;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.drift.Corrections;
import dev.trimtab.southbound.driver.DeviceDriver;
import dev.trimtab.southbound.driver.Driver;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Delivery;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Refusal;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.plan.Departures;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.Results;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the commands of one connection's rounds, on the thread that calls {@link #run}. */
public final class RoundCommands {
    private static final Logger log = LoggerFactory.getLogger(RoundCommands.class);

    private final Runner runner;
    private final BackendContext context;
    private final Backend backend;
    private final Drivers drivers;
    private final DeviceDriver device;
    private final StartupSaver saver;
    private final Corrections corrections;
    private final Progress progress;

    /** The driver that the last poll has found. */
    private Driver driver;
    /** The corrections of the last write without an answer. Its retries are not logged again. */
    private List<Edit> unanswered = List.of();

    private Departures unansweredDepartures = Departures.NONE;

    /**
     * The hooks of the controller.
     *
     * @param turn limits how many backends synchronise at a time. It covers the connect and the first comparison of a session
     */
    public record Progress(Pacer.Turn turn, Runnable onConfirmed) {}

    public RoundCommands(Runner runner, Drivers drivers, Corrections corrections, Progress progress) {
        this.runner = runner;
        this.context = drivers.parts().context();
        this.backend = drivers.parts().backend();
        this.drivers = drivers;
        this.device = drivers.device();
        this.driver = device;
        this.saver = drivers.saver();
        this.corrections = corrections;
        this.progress = progress;
    }

    /** Returns when the lane is closed, or the thread is interrupted. */
    public void run(Runner.Lane<Command.OfRound> lane) {
        try {
            for (var next = lane.take(); next.isPresent(); next = lane.take()) {
                Command.OfRound command = next.get();
                lane.answer(AnswerMemory.during(() -> result(command)));
                if (runner.state().isResting()
                        && (backend.session() != 0 || !backend.problem().isEmpty())) {
                    progress.turn().end();
                }
            }
        } catch (InterruptedException _) {
            log.atDebug().addKeyValue("target", context.id()).log("reconciler is told to stop");
        }
    }

    private Event.OfRound result(Command.OfRound command) throws InterruptedException {
        try {
            if (!(command instanceof Command.RecordResults)) { // a confirmation would not be repeated
                runner.store();
            }
            return carryOut(command);
        } catch (BackendRefusedException e) {
            return new Event.Refused(command, e);
        } catch (BackendUnavailableException e) {
            return new Event.Unavailable(e);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown) {
                return new Event.StoreFailed();
            }
            throw e;
        }
    }

    private Event.OfRound carryOut(Command.OfRound command)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        return switch (command) {
            case Command.Poll poll -> poll(poll);
            case Command.Greet greet -> {
                progress.turn().await(context.hasChangesWaiting());
                yield driver.greet(greet);
            }
            case Command.Fence(Event.Greeted greeted) -> device.fence(greeted);
            case Command.Choose(Goal goal) -> driver.choose(goal);
            case Command.MakePlan plan -> new Event.Planned(driver.plan(plan));
            case Command.Save(Attempt attempt) -> {
                if (!context.lease().isOurs()) {
                    yield new Event.Superseded();
                }
                saver.sending(attempt.plan());
                driver.save(attempt);
                yield new Event.Saved(attempt);
            }
            case Command.Write write -> context.lease().isOurs() ? write(write) : new Event.Superseded();
            case Command.ReadRefused read -> device.calls().readRefused(read);
            case Command.Verify verify -> device.calls().verify(verify);
            case Command.ConfirmCommit(Delivery.Provisional commit) -> {
                device.timer().confirm();
                yield new Event.CommitKept(commit);
            }
            case Command.ExtendCommit(Instant deadline) -> {
                device.timer().extend(TimedCommits.timeLeft(context.clock().instant(), deadline));
                yield new Event.CommitExtended();
            }
            case Command.CancelCommit(Revision revision) ->
                new Event.CommitCancelled(revision, device.timer().cancel());
            case Command.Note note -> driver.note(note.attempt(), note.evidence());
            case Command.AwaitStore(Event.OfRound then) -> then;
            case Command.RecordResults results -> {
                boolean isComplete = driver.record(results);
                audit(
                        results.noted().attempt(),
                        driver.corrected(results.noted().attempt(), null),
                        AuditEvent.Outcome.DONE);
                if (!results.noted().attempt().isWrite()) {
                    audit(results.noted().attempt(), AuditEvent.Outcome.DONE);
                }
                unanswered = List.of();
                unansweredDepartures = Departures.NONE;
                progress.onConfirmed().run();
                yield new Event.Recorded(results, isComplete);
            }
            case Command.RecordProvisional(Delivery.Provisional commit) -> {
                new ResultRecorder(context)
                        .provisional(
                                commit.attempt().to(),
                                commit.evidence(),
                                commit.attempt().outlastsSession());
                yield new Event.ProvisionalRecorded(commit);
            }
            case Command.Isolate(Refusal refusal) -> new Event.Isolated(refusal, device.isolate(refusal));
            case Command.RecordRefusal refusal -> record(refusal);
            case Command.ExamineFailure(BackendUnavailableException failure, Attempt unconfirmed) ->
                examine(failure, unconfirmed);
            case Command.EndRound round -> end(round);
        };
    }

    private Event.OfRound poll(Command.Poll poll) throws BackendUnavailableException, InterruptedException {
        TargetSnapshot intended = context.targets()
                .find(context.id().target())
                .filter(view -> view.model().id().equals(context.settings().model()))
                .map(TargetView::snapshot)
                .orElse(null);
        if (intended == null) {
            return new Event.Superseded(); // a migration is under way; a new controller or another signal follows
        }
        long session = backend.session();
        if (session == 0) {
            saver.unreachable();
        }
        if (session == 0 || session != poll.session()) {
            return new Event.SessionChanged(intended, session, backend.problem(), backend.mayRollBack());
        }
        driver = drivers.get();
        if (drivers.savedDescription().isPending()) {
            drivers.savedDescription().restore(runner.state().hold().isOn());
        }
        Instant now = context.clock().instant();
        TargetSnapshot provisional = poll.provisional();
        return new Event.Polled(
                intended,
                now,
                drivers.traits(),
                driver.hasWork(now),
                provisional == null
                        ? null
                        : TimedCommits.deadline(context.marks(), provisional).orElse(null));
    }

    private Event.OfRound write(Command.Write write)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        drivers.archiver().writing(write.attempt().plan());
        Event.OfRound result = driver.write(write);
        if (result instanceof Event.Accepted) {
            audit(write.attempt(), AuditEvent.Outcome.DONE);
            if (drivers.archiver().hasWritten()) {
                runner.submit(new Event.ComparisonRequested(false));
            }
        }
        return result;
    }

    private Event.OfRound record(Command.RecordRefusal command) throws InterruptedException {
        Refusal refusal = command.refusal();
        boolean hasMore = command.stands() && driver.refused(refusal);
        saver.refused(refusal.cause().isPartial() || !refusal.written().isEmpty());
        if (refusal.attempt() != null) {
            audit(refusal.attempt(), driver.corrected(refusal.attempt(), refusal), AuditEvent.Outcome.DONE);
        }
        if (refusal.attempt() != null && !refusal.written().isEmpty()) {
            audit(refusal.attempt(), AuditEvent.Outcome.UNKNOWN);
        }
        if (command.stands()) {
            log.atWarn()
                    .addKeyValue("target", context.id())
                    .addKeyValue("transaction", refusal.goal().to().transaction())
                    .addKeyValue("reason", refusal.goal().to().masked(refusal.reason()))
                    .log("refused by the backend");
        }
        return new Event.RefusalRecorded(command, hasMore);
    }

    /** Writes the drift that an attempt has overwritten to the audit log. */
    private void audit(Attempt attempt, List<Edit> corrected, AuditEvent.Outcome outcome) {
        corrections.record(
                context.id(),
                attempt.to().model(),
                corrected,
                attempt.goal().waiting().requester(),
                new HashedLeaves(backend.habits(), context.connection().drift()),
                outcome);
    }

    /** Writes to the audit log where an attempt departs from the configuration. */
    private void audit(Attempt attempt, AuditEvent.Outcome outcome) {
        Departures found = attempt.departures(context.policy());
        if (outcome == AuditEvent.Outcome.UNKNOWN) {
            if (found.equals(unansweredDepartures)) {
                return;
            }
            unansweredDepartures = found;
        }
        corrections.record(
                context.id(),
                attempt.to().model(),
                found,
                new HashedLeaves(backend.habits(), context.connection().drift()),
                outcome);
    }

    private Event.OfRound examine(BackendUnavailableException failure, @Nullable Attempt unconfirmed) {
        saver.unreachable();
        boolean isLeader = Results.isLeader(context.results());
        if (isLeader && unconfirmed != null) {
            device.unanswered(unconfirmed);
            audit(unconfirmed, AuditEvent.Outcome.UNKNOWN);
            if (!unconfirmed.plan().corrected().equals(unanswered)) {
                unanswered = unconfirmed.plan().corrected();
                audit(unconfirmed, unanswered, AuditEvent.Outcome.UNKNOWN);
            }
        }
        if (isLeader && !failure.isUnfinished()) {
            log.atWarn()
                    .addKeyValue("target", context.id())
                    .addKeyValue("reason", SecretForms.masked(String.valueOf(failure.getMessage())))
                    .log("backend did not answer");
        }
        return new Event.FailureExamined(failure, isLeader);
    }

    private Event.OfRound end(Command.EndRound round) {
        if (context.connection().isObserved()) {
            progress.onConfirmed().run();
        }
        Optional<Instant> nextSave = saver.saveIfDue(round.began(), round.hasRefused());
        return new Event.RoundEnded(
                round,
                Stream.concat(driver.nextDue(round.began()).stream(), nextSave.stream())
                        .min(Comparator.naturalOrder())
                        .orElse(null));
    }
}
