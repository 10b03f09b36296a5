package dev.trimtab.southbound.check;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Leadership;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.TimedCommits;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.driver.ChangeSender;
import dev.trimtab.southbound.driver.DeviceCalls;
import dev.trimtab.southbound.hold.DeviceRecognition;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.BackendLoop;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Delivery;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Refusal;
import dev.trimtab.southbound.loop.Traits;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the server's own {@link BackendLoop}, and carries its commands out one after the other, with the server's own {@link DeviceCalls}.
 * It decides nothing, and has no thread, so it can be copied at each step.
 */
final class CheckRunner {
    private static final BackendId ID = CheckStore.ID;
    private static final int COMMANDS_MAX = 500;

    /** The time from one timer step to the next, which is longer than any timer of the loop. */
    static final Duration TICK = Duration.ofMinutes(10);

    final CheckStore store;
    final CheckLine line;

    private final Setting setting;
    private final BackendState.Settings settings;

    /** The configuration of another target, whose device is from the same template. */
    private final TargetSnapshot neighbour;

    private final BackendRecords records;

    private BackendState state;
    private Instant now = Instant.parse("2000-01-01T00:00:00Z");
    private boolean hasRoundTimer;

    /** The session in which the last confirmed commit was sent. */
    private long timed;

    private Command.@Nullable OfRound round;
    private Command.@Nullable OfComparison comparison;

    /** How a drift check is to overlap with the next round; null for not at all. */
    Step.@Nullable Kind overlap;

    /** The read of that check, and then its result, until the loop gets that. */
    private @Nullable Supplier<Event> overlapping;

    /** Whether the device or its confirmed configuration has changed during that check. */
    boolean hasOverlapped;

    // What users are told in one step.
    String status = "";
    String message = "";
    final List<Statement> statements = new ArrayList<>();

    CheckRunner(Values device, Setting setting, TargetSnapshot neighbour) {
        this.setting = setting;
        this.neighbour = neighbour;
        this.settings = new BackendState.Settings(
                ID,
                new ManagementPolicy(
                        new ConnectionSettings.Drift(setting.policy(), Duration.ofMinutes(5)),
                        setting.isExclusive(),
                        ConnectionSettings.Messages.UNBOUNDED),
                Duration.ofSeconds(30));
        this.store = new CheckStore(setting.plant());
        this.line = new CheckLine(device, setting);
        this.records = new BackendRecords(store.records, ID);
        this.state = BackendState.initial(settings, storedHold());
        store.confirmed(Revision.NONE);
        start();
    }

    CheckRunner(CheckRunner other) {
        this.setting = other.setting;
        this.neighbour = other.neighbour;
        this.settings = other.settings;
        this.store = new CheckStore(other.store);
        this.line = new CheckLine(other.line);
        this.records = new BackendRecords(store.records, ID);
        this.state = other.state;
        this.now = other.now;
        this.hasRoundTimer = other.hasRoundTimer;
        this.timed = other.timed;
    }

    BackendState state() {
        return state;
    }

    Instant now() {
        return now;
    }

    Hold storedHold() {
        return Hold.of(new Hold.Subject(ID.target(), "box:830", false, 0), store.hold);
    }

    /** A new process knows only what is stored. */
    void start() {
        state = BackendState.initial(settings, storedHold());
        step(new Event.Started(store.sentRevisions()));
        submit(new Event.Connecting(storedHold(), true, true, false));
    }

    /** Runs the loop until it rests. Comparisons are slow, so only those of a held device get their turn. */
    void submit(Event event) {
        if (overlap != null) {
            beginOverlap();
        }
        step(event);
        run(false);
    }

    private void beginOverlap() {
        step(new Event.TimerFired(Command.Timer.CHECK));
        step(carryOut(requireNonNull(comparison), true));
        if (comparison instanceof Command.Compare compare) {
            comparison = null;
            overlapping = overlap == Step.Kind.SLOW_COMPARISON
                    ? Suppliers.ofInstance(carryOut(compare, true))
                    : () -> carryOut(compare, true);
        }
    }

    private void endOverlap() {
        Event result = requireNonNull(overlapping).get();
        overlapping = null;
        step(result);
        compare(false);
    }

    /** Lets time pass: what waits is tried again, and the periodic drift check runs. */
    void tick() {
        now = now.plus(TICK);
        if (hasRoundTimer) {
            submit(new Event.TimerFired(Command.Timer.ROUND));
        }
        step(new Event.TimerFired(Command.Timer.CHECK));
        run(true);
    }

    /** As {@code trimtab drift}. A round that the end of a hold begins does not run. */
    void look() {
        step(new Event.ComparisonRequested(false));
        compare(true);
    }

    private void run(boolean isCheckDue) {
        boolean compares = isCheckDue;
        for (int i = 0; round != null || comparison != null || overlapping != null; i++) {
            if (i > COMMANDS_MAX) {
                throw new IllegalStateException("the loop does not come to rest");
            }
            long session = line.session();
            Command.OfRound next = round;
            if (next != null) {
                round = null;
                Revision confirmed = store.applied;
                Event result = result(next);
                boolean isWrite = next instanceof Command.Write;
                boolean isSlow = overlap == Step.Kind.SLOW_COMPARISON;
                hasOverlapped |=
                        overlapping != null && (isWrite || (isSlow && !Objects.equals(confirmed, store.applied)));
                if (overlapping != null && isWrite && !isSlow) {
                    endOverlap();
                }
                step(result);
            } else if (overlapping != null) {
                endOverlap();
            } else {
                compare(compares || state.hold().isOn());
                compares = false;
            }
            if (line.session() != session) {
                step(new Event.Signalled());
            }
        }
    }

    /** Takes one comparison to its end. One that does not get its turn finds no connection. */
    private void compare(boolean getsTurn) {
        for (long ended = state.watch().ended();
                comparison != null && state.watch().ended() == ended; ) {
            Command.OfComparison next = comparison;
            comparison = null;
            step(carryOut(next, getsTurn));
        }
    }

    private void step(Event event) {
        BackendLoop.Step step = setting.plant().stepped(state, event, now);
        state = step.state();
        for (Command command : step.commands()) {
            switch (command) {
                case Command.OfRound part -> round = part;
                case Command.OfComparison part -> comparison = part;
                case Command.StartTimer timer -> hasRoundTimer |= timer.timer() == Command.Timer.ROUND;
                case Command.StopTimer timer -> hasRoundTimer &= timer.timer() != Command.Timer.ROUND;
                case Command.StoreHold hold -> store.hold = hold.after();
                case Command.StoreTrusted shown -> records.trusted().note(shown.serials(), shown.differences());
                case Command.ForgetTrusted() -> records.trusted().forget();
                case Command.StoreUnreadUndo undo -> records.unreadUndo().acknowledged(undo.revision());
                case Command.StoreRevisions sent -> store.sent = sent.revisions();
                case Command.StoreLostSession _ -> status = "";
                case Command.StoreObserved _ -> throw new IllegalStateException("no device is only observed");
            }
        }
    }

    DeviceCalls calls() {
        var delivery = new DeliveryState(
                ID,
                settings.policy(),
                state.sent().with(state.late(), now),
                setting.plant().recalled(store),
                records,
                Configurations::claims,
                _ -> false);
        return new DeviceCalls(delivery, new ChangeSender(ID, line, new Leadership() {}, ApplyObserver.NONE), 1);
    }

    private DeviceCalls.Suspects suspects() {
        return new DeviceCalls.Suspects(
                state.hold(), _ -> new DeviceRecognition.Others(() -> Stream.of(neighbour), _ -> true));
    }

    private Event result(Command.OfRound command) {
        try {
            return carryOut(command);
        } catch (BackendRefusedException e) {
            return new Event.Refused(command, e);
        } catch (BackendUnavailableException e) {
            return new Event.Unavailable(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Event carryOut(Command.OfRound command)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        return switch (command) {
            case Command.Poll(long session, TargetSnapshot provisional) ->
                session != line.session()
                        ? new Event.SessionChanged(store.intended(), line.session(), "", line.mayRollBack())
                        : new Event.Polled(
                                store.intended(),
                                now,
                                Traits.DEVICE,
                                false,
                                provisional == null ? null : store.deadline(provisional.revision()));
            case Command.Greet greet -> calls().greet(greet, suspects(), null);
            case Command.Fence(Event.Greeted greeted) -> calls().fence(greeted);
            case Command.Choose(Goal goal) -> {
                Instant deadline = store.deadline(goal.to().revision());
                boolean hasKept = calls().settle(
                                goal.to().revision(),
                                () -> TimedCommits.timeToKeep(now, deadline, settings.requestTimeout()),
                                one -> store.deadline(one) != null);
                var rolledBack = calls().rolledBack(store.cancelled::contains, goal.to());
                yield new Event.Chosen(goal, goal, null, rolledBack, deadline, false, hasKept);
            }
            case Command.MakePlan plan ->
                new Event.Planned(calls().plan(
                                plan,
                                changes(plan.goal()).stream()
                                        .map(setting.plant()::delivered)
                                        .toList(),
                                timer(plan.goal())));
            case Command.Save(Attempt attempt) -> {
                ChangeSender.save(
                        attempt.plan(),
                        records,
                        one -> store.saved.put(one.change().revision(), one.nodes()));
                yield new Event.Saved(attempt);
            }
            case Command.Write write -> {
                timed = line.session();
                Event result = calls().write(write, timer(write.attempt().to().revision()), InstantSource.fixed(now));
                if (result instanceof Event.Accepted) {
                    tellDepartures(write.attempt());
                }
                yield result;
            }
            case Command.ReadRefused read -> calls().readRefused(read);
            case Command.Verify verify -> calls().verify(verify);
            case Command.ConfirmCommit(Delivery.Provisional commit) -> {
                timer(commit.attempt().to().revision()).confirm();
                yield new Event.CommitKept(commit);
            }
            case Command.ExtendCommit _ -> new Event.CommitExtended();
            case Command.CancelCommit(Revision revision) ->
                new Event.CommitCancelled(revision, timer(revision).cancel());
            case Command.Note(Attempt attempt, Evidence evidence) ->
                new Event.Noted(
                        attempt,
                        evidence,
                        List.of(),
                        calls().note(attempt, evidence).orElse(null),
                        "");
            case Command.AwaitStore(Event.OfRound then) -> then;
            case Command.RecordResults results -> {
                store.confirmed(results.noted().attempt().to().revision());
                if (!results.noted().attempt().isWrite()) {
                    tellDepartures(results.noted().attempt());
                }
                tell(results.noted().attempt(), results.evidence());
                yield new Event.Recorded(results, true);
            }
            case Command.RecordProvisional(Delivery.Provisional commit) -> {
                tell(commit.attempt(), commit.evidence());
                yield new Event.ProvisionalRecorded(commit);
            }
            case Command.Isolate(Refusal refusal) -> new Event.Isolated(refusal, false);
            case Command.RecordRefusal refused -> {
                statements.addAll(
                        Statement.of(Statement.Source.AUDIT, refused.refusal().corrected()));
                Attempt attempt = refused.refusal().attempt();
                if (attempt != null && !refused.refusal().written().isEmpty()) {
                    tellDepartures(attempt);
                }
                if (refused.stands()) {
                    status = "refused";
                    message = refused.refusal().reason();
                    refused.refusal().overwritten().forEach(path -> statements.add(Statement.overwritten(path)));
                }
                yield new Event.RefusalRecorded(refused, false);
            }
            case Command.ExamineFailure(BackendUnavailableException failure, Attempt unconfirmed) -> {
                if (unconfirmed != null) {
                    tellDepartures(unconfirmed);
                    statements.addAll(Statement.of(
                            Statement.Source.AUDIT, unconfirmed.plan().corrected()));
                    Evidence.overwritten(unconfirmed.plan())
                            .forEach(path -> statements.add(Statement.overwritten(path)));
                }
                status = "pending";
                yield new Event.FailureExamined(failure, true);
            }
            case Command.EndRound ended -> new Event.RoundEnded(ended, null);
        };
    }

    private Attempt.@Nullable Timer timer(Goal goal) throws BackendUnavailableException {
        return calls().timerUse(goal.to().revision(), store.deadline(goal.to().revision()));
    }

    private RollbackTimer timer(Revision revision) throws BackendUnavailableException {
        return line.readsExactly() ? line.timer(timed) : calls().timer(revision).orElseThrow();
    }

    private List<LoggedChange> changes(Goal goal) {
        return store.after(state.sent().confirmed().orElseThrow()).stream()
                .filter(one -> one.revision().compareTo(goal.to().revision()) <= 0)
                .toList();
    }

    private void tellDepartures(Attempt attempt) {
        statements.addAll(Statement.of(attempt.departures(settings.policy())));
    }

    private void tell(Attempt attempt, Evidence evidence) {
        // A correction or an adoption that follows in the same step does not change the result of the transaction.
        boolean isKept = status.matches("differs|not-verified")
                && evidence.status() != TargetResult.Status.DIFFERS
                && attempt.changes().stream().allMatch(one -> one.isImportAt(ID));
        status = isKept ? status : evidence.status().word();
        message += evidence.remark();
        if (evidence.status() == TargetResult.Status.DIFFERS) {
            attempt.changes().forEach(one -> store.differed.add(one.transaction()));
        }
        statements.addAll(Statement.of(evidence));
        statements.addAll(Statement.of(Statement.Source.AUDIT, attempt.plan().corrected()));
    }

    private Event carryOut(Command.OfComparison command, boolean getsTurn) {
        return switch (command) {
            case Command.BeginComparison() ->
                new Event.ComparisonBegun(store.intended(), getsTurn ? line.session() : 0);
            case Command.Compare(TargetSnapshot given, TargetSnapshot intended) ->
                new Event.Compared(intended, calls().check(given, false, null, suspects()), Traits.DEVICE);
            case Command.CompareHeld(TargetSnapshot confirmed, TargetSnapshot intended) ->
                new Event.HeldCompared(intended, calls().check(confirmed, true, null, suspects()), Traits.DEVICE);
            case Command.Adopt adopt
            when store.deadline != null -> new Event.Adopted(adopt, "a confirmed commit locks the target");
            case Command.Adopt adopt -> {
                Configurations.takeOver(store.log.getLast(), adopt.operations(), Set.of())
                        .ifPresent(next -> step(committed(next)));
                yield new Event.Adopted(adopt, "");
            }
            case Command.EndComparison _ -> new Event.ComparisonEnded(List.of());
            case Command.ReadDevice _ -> throw new IllegalStateException("no device is only observed");
        };
    }

    /** Adds a transaction to the log. Returns the event by which the loop learns of it. */
    Event committed(Configurations.Version next) {
        store.log.add(next);
        LoggedChange change = next.change();
        return new Event.Committed(
                new Backlog.Step(
                        change.revision(),
                        change.transaction(),
                        change.edits().stream().map(Edit::path).toList()),
                next.snapshot());
    }

    /** All that matters to a step that is no undo. */
    String key() {
        boolean isSettled = state.sent().isConfirmed(store.intended()) && store.sent.size() == 1;
        return String.join(
                " ",
                line.key(),
                store.records.key() + records.imports().paths() + store.hold + (store.deadline != null),
                store.version(requireNonNull(store.applied)).key(),
                isSettled ? "" : store.sent + " " + store.applied + store.historyKey(),
                hasRoundTimer + new StateKey(now, store.intended().revision(), line.session(), this::values).of(state));
    }

    private String values(TargetSnapshot configuration) {
        Configurations.Version logged = store.version(configuration.revision());
        return (logged.snapshot().root().equals(configuration.root())
                        ? logged.values()
                        : Configurations.values(configuration))
                .toString();
    }
}
