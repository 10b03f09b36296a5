package dev.trimtab.southbound.driver;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.ReadBack;
import dev.trimtab.southbound.apply.StoredTimer;
import dev.trimtab.southbound.apply.TimedCommits;
import dev.trimtab.southbound.apply.UncountedWrites;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.DeviceRecognition;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.SerialNumbers;
import dev.trimtab.southbound.hold.Sighting;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.observe.Coverage;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.HeldBack;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Migrations;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Results;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes at a device for the loop's commands. They depend only on a {@link DeliveryState} and on the device, so the
 * exhaustive check makes them too.
 */
public record DeviceCalls(DeliveryState state, ChangeSender sender, long term) {
    /** The inputs of the identity check: the device's hold, and a lookup of the other targets by a device's identity. */
    public record Suspects(Hold hold, Function<String, DeviceRecognition.Others> others) {}

    public DevicePlanner planner() {
        return new DevicePlanner(state, new DeviceReads(state, sender.backend()), term);
    }

    /** Compares the device, and checks its identity if the hold needs that. */
    public Event.Check check(TargetSnapshot given, boolean isUnsent, @Nullable LastComparison last, Suspects suspects) {
        return check(given, isUnsent, last, suspects, _ -> {});
    }

    /** As {@link #check}. The caller gets the comparison's reads first, and may fill them with an answer that it has read itself. */
    Event.Check check(
            TargetSnapshot given,
            boolean isUnsent,
            @Nullable LastComparison last,
            Suspects suspects,
            Consumer<DeviceReads> first) {
        return Event.Check.of(() -> {
            Sighting seen = see(given.model(), suspects.hold());
            DevicePlanner planner = planner();
            first.accept(planner.reads());
            return check(planner, given, isUnsent, last, suspects, seen);
        });
    }

    private Event.Check check(
            DevicePlanner planner,
            TargetSnapshot given,
            boolean isUnsent,
            @Nullable LastComparison last,
            Suspects suspects,
            Sighting seen)
            throws BackendRefusedException, BackendUnavailableException {
        Observed observed = planner.observe(given, isUnsent, last);
        if (!(observed instanceof Observed.Compared found)) {
            return Event.Check.of(observed);
        }
        DeviceRecognition.Answer answer = suspects.hold().needsAnswer(seen.session())
                ? new DeviceRecognition(
                                state,
                                planner.reads(),
                                suspects.hold().compare(seen.identity()),
                                suspects.others().apply(seen.identity()))
                        .with(seen.serials())
                        .of(given, found)
                : null;
        requireSession(seen.session());
        boolean hasNew = !found.differences().allMatch(state.records().trusted().knownDifferences());
        return new Event.Check(found, new Event.Recognized(seen, answer, hasNew), Coverage.NONE);
    }

    /** Returns the device's host key or certificate, and its serial numbers. Those are read once in a session. */
    private Sighting see(LoadedModel model, Hold hold) throws BackendUnavailableException {
        long session = sender.backend().session();
        String identity = sender.backend().identity();
        Sighting last = hold.asked().seen();
        List<String> serials = last.session() == session
                ? last.serials()
                : SerialNumbers.of(model, planner().reads());
        return new Sighting(
                session,
                identity,
                serials,
                hold.compare(identity).hasChanged() || state.records().trusted().excludes(serials));
    }

    /**
     * Checks the device's identity in a new session. A device without read-back is read only if there is a reason for doubt.
     *
     * @param untrustedProxy null without a proxy, and otherwise as in {@link Event.Greeted}
     */
    public Event.Greeted greet(Command.Greet command, Suspects suspects, @Nullable Supplier<String> untrustedProxy)
            throws BackendUnavailableException {
        TargetSnapshot given = command.given();
        Sighting seen = see(command.intended().model(), suspects.hold());
        boolean isRead = state.policy().readsBack()
                || untrustedProxy != null
                || seen.hasChanged()
                || suspects.hold().hasMoved();
        Event.Check check = given == null || !isRead
                ? null
                : Event.Check.of(() -> check(planner(), given, false, null, suspects, seen))
                        .covering(found ->
                                Coverage.of(given, found, state.policy().isExclusive()));
        return new Event.Greeted(
                seen,
                check,
                untrustedProxy == null ? "" : untrustedProxy.get(),
                !state.records().deletions().paths().isEmpty());
    }

    public Event.Fenced fence(Event.Greeted greeted) {
        try {
            requireSession(greeted.seen().session());
            sender.fence(term);
            return new Event.Fenced(greeted, true);
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return new Event.Fenced(greeted, false);
        }
    }

    /** Fails if the session has changed, since a new session may lead to another device. */
    void requireSession(long session) throws BackendUnavailableException {
        if (sender.backend().session() != session) {
            throw new BackendUnavailableException("the connection was lost");
        }
    }

    /** The timer for a confirmed commit of a revision; empty if the device gets none. */
    public Optional<RollbackTimer> timer(Revision revision) throws BackendUnavailableException {
        Backend device = sender.backend();
        return device.usesTimer()
                ? device.rollbackTimer()
                        .or(() -> device.namedCommits(term)
                                .map(commits ->
                                        StoredTimer.of(commits, state.records().waitingCommit(), state.id(), revision)))
                : Optional.empty();
    }

    /**
     * Says how a revision uses the device's timer; null if the device gets none.
     *
     * @param deadline when the server undoes the revision; null if it needs no confirmation, or has got it
     */
    public Attempt.@Nullable Timer timerUse(Revision revision, @Nullable Instant deadline)
            throws BackendUnavailableException {
        return sender.backend().usesTimer()
                ? new Attempt.Timer(
                        deadline,
                        sender.backend().namedCommits(term).isPresent(),
                        waiting().filter(one -> one.revision().equals(revision)).isPresent())
                : null;
    }

    private Optional<StoredTimer> waiting() {
        return sender.backend()
                .namedCommits(term)
                .flatMap(commits -> StoredTimer.find(commits, state.records().waitingCommit()));
    }

    /**
     * Handles a confirmed commit that still waits from an earlier session. If it is the goal's commit, it goes on waiting, and the round
     * takes it over without sending anything. Any other is confirmed or cancelled, to match its state in the server.
     *
     * @param timeLeft gives the time that the device is to keep the goal's commit; none if that is to be undone
     * @return whether the device has just kept a commit
     */
    public boolean settle(Revision goal, Supplier<Optional<Duration>> timeLeft, Predicate<Revision> isUnconfirmed)
            throws BackendUnavailableException {
        StoredTimer earlier = waiting().orElse(null);
        if (earlier == null) {
            return false;
        }
        Results.requireLeadership(sender.leadership());
        Duration left = timeLeft.get().orElse(null);
        if (left != null
                && earlier.revision().equals(goal)
                && sender.backend().usesTimer()
                && earlier.device().extend(earlier.id(), left)) {
            return false;
        }
        boolean keeps = !isUnconfirmed.test(earlier.revision());
        return earlier.decide(keeps) && keeps;
    }

    /**
     * Finds the confirmed commits that were undone while the device was away. Nothing is read or planned while one may still wait there: the
     * plan would take its values for those of somebody else.
     */
    public List<Event.RolledBack> rolledBack(Predicate<Revision> isUndone, TargetSnapshot intended)
            throws BackendRefusedException, BackendUnavailableException {
        List<TargetSnapshot> unconfirmed = state.sent().unconfirmed();
        RollbackTimer timer =
                unconfirmed.isEmpty() ? null : timer(intended.revision()).orElse(null);
        if (timer == null || waiting().isPresent()) {
            return List.of();
        }
        timer.requireNoEarlierCommit();
        return unconfirmed.stream()
                .filter(sent -> sent.revision().compareTo(intended.revision()) < 0
                        && sent.model().equals(intended.model())
                        && isUndone.test(sent.revision()))
                .flatMap(sent -> rolledBack(sent, intended).stream())
                .toList();
    }

    /**
     * Returns what is left of one undone commit at the device. If the device has all of it, it either had the same before, or has failed to
     * roll back. The two look alike, so nothing is deleted. If the commit has only changed values, it does not count as rolled back, and
     * its undo writes what the device had before.
     */
    private Optional<Event.RolledBack> rolledBack(TargetSnapshot sent, TargetSnapshot intended) {
        List<Path> places = Difference.paths(sent, intended);
        Optional<List<Path>> shown = uncounted().of(sent, intended, places);
        List<Path> kept = shown.filter(places::equals).orElse(List.of());
        List<Path> leftBehind = kept.stream()
                .filter(place -> Nodes.at(intended, place).isEmpty())
                .toList();
        return !kept.isEmpty() && leftBehind.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Event.RolledBack(sent, leftBehind, shown.isPresent() && kept.size() == leftBehind.size()));
    }

    private UncountedWrites uncounted() {
        var reads = new DeviceReads(state, sender.backend());
        return new UncountedWrites(reads, state.memory(), reads.hashed(state.policy()));
    }

    /** See {@link Command.ReadRefused}. */
    public Event.RefusedRead readRefused(Command.ReadRefused command) {
        return new Event.RefusedRead(
                command, uncounted().ofRefused(command.write().attempt().plan()).orElse(null));
    }

    /** See {@link Command.Verify}. */
    public Event.Verified verify(Command.Verify command) {
        DeliveryPlan plan = command.attempt().plan();
        List<Path> places = Difference.paths(command.suspect(), plan.to()).stream()
                .filter(place -> !plan.writes(place))
                .toList();
        Evidence found = uncounted()
                .of(command.suspect(), plan.to(), places)
                .map(shown -> command.evidence().and(shown, List.of()))
                .orElseGet(() -> command.evidence().and(List.of(), places));
        return new Event.Verified(command.attempt(), found);
    }

    public Attempt plan(Command.MakePlan command, List<LoggedChange> changes, Attempt.@Nullable Timer timer)
            throws BackendRefusedException, BackendUnavailableException {
        Goal goal = command.goal();
        DeliveryPlan plan = planner().plan(goal, changes, state.claimsOn(goal.to()), command.writesOldValues());
        boolean isAtDevice = timer != null && timer.isRunning();
        if (!isAtDevice) {
            List<DestructiveEffect> lacking = new DeviceGate(state, sender.backend()).lacking(plan, changes);
            if (!lacking.isEmpty()) {
                throw ConsentGate.refusal(lacking, "");
            }
            new HeldBack(state, goal, plan).require();
        }
        if (timer != null
                && isAtDevice
                && (goal.waiting().whole() || !plan.corrected().isEmpty())) {
            var _ = waiting().orElseThrow().decide(timer.deadline() == null);
            throw BackendUnavailableException.unfinished("the change is sent again, with a correction");
        }
        boolean isWrite = isAtDevice || !plan.change().isEmpty();
        if (isWrite && !plan.isUnread() && state.policy().readsBack()) {
            var _ = new ReadBack(state, plan.reads()).before(plan); // the write reuses these answers
            if (plan.reads().hasFailed()) {
                throw plan.reads().unread(state.policy());
            }
        }
        boolean hadDoubts = isWrite && plan.places().stream().anyMatch(state.memory()::hasDoubtsAbout);
        return new Attempt(goal, plan, changes, isWrite, hadDoubts, timer);
    }

    /** Sends one atomic change, and reads its places before and after. The timer is needed if the write has a deadline. */
    public Event.OfRound write(Command.Write write, @Nullable RollbackTimer timer, InstantSource clock)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        DeliveryPlan plan = write.attempt().plan();
        var readBack = new ReadBack(state, plan.reads());
        ReadBack.Before before = readBack.before(plan);
        plan.reads().requireUnthrottled();
        requireSession(write.session());
        Instant deadline = write.deadline();
        return sender.send(
                write,
                planner().parts(plan),
                write.attempt().isAtDevice()
                        ? _ -> {}
                        : deadline == null
                                ? sender.backend()::set
                                : part -> requireNonNull(timer)
                                        .set(part, TimedCommits.timeLeft(clock.instant(), deadline)),
                answer -> readBack.after(plan, before, answer));
    }

    /** Stores what a confirmed change has deleted and released. Returns why the device has to be compared before it gets more. */
    public Optional<Hold.Reason> note(Attempt attempt, Evidence evidence) {
        DeliveryPlan plan = attempt.plan();
        boolean isMigration = Migrations.isWaiting(state, attempt.to());
        evidence.note(plan, state, attempt::changes);
        forgetRolledBackHashes(attempt);
        if (plan.isWhole()) {
            state.records()
                    .trusted()
                    .note(List.of(), List.of()); // the change overwrites the device's known differences
        }
        if (plan.restoration().releasesExclusive(state, attempt.goal(), attempt::changes)) {
            return Optional.of(Hold.Reason.UNDONE_IMPORT); // the next replacement would delete what was released
        }
        // The new model may see what an import skipped.
        return Optional.of(Hold.Reason.MIGRATION)
                .filter(_ -> isMigration && state.policy().deletesAdditions());
    }

    /** The device no longer has the hashes that it showed for a commit which it has rolled back. */
    private void forgetRolledBackHashes(Attempt attempt) {
        List<DeviceMemory.Fact> outdated = attempt.changes().stream()
                .filter(change -> change.lineage().is(Lineage.Mark.TIMED)
                        && change.revision().compareTo(attempt.to().revision()) < 0)
                .flatMap(change -> change.edits().stream())
                .flatMap(edit -> state.memory().within(edit.path()).stream())
                .filter(fact -> fact.kind() == DeviceMemory.Kind.HASHED
                        && !fact.digest().isEmpty()
                        && !attempt.plan().writes(fact.path()))
                .toList();
        if (!outdated.isEmpty()) {
            state.memory().replace(outdated, List.of());
        }
    }
}
