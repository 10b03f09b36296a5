package dev.trimtab.southbound.driver;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.OverwriteNotices;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.apply.TimedCommits;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.loop.Attempt;
import dev.trimtab.southbound.loop.Command;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.loop.Refusal;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.Unrestorable;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.state.StateReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Delivers to a device. It connects {@link DeviceCalls} to the server's store, and leaves out the changes that are {@link SetAside}. */
public final class DeviceDriver implements Driver {
    private static final String UNTIMED = "without a confirmed commit on the device: only the server can undo it";
    private static final String SET_ASIDE = "; the change is set aside, and later ones go on";

    private final Drivers.Parts parts;
    private final BackendContext context;
    private final Backend backend;
    private final SetAside setAside;
    private final StartupSaver saver;
    private final ResultRecorder recorder;
    private final OverwriteNotices notices;

    /** The timer of the session in which the last confirmed commit was sent. */
    private @Nullable RollbackTimer timer;

    /** The session in which the device's identity was last checked. */
    private long greeted;

    private volatile Denied denied = Denied.NOTHING;

    /** The effects for which the last plan was held back, with its newest transaction. */
    private record Denied(long transaction, List<DestructiveEffect> effects) {
        static final Denied NOTHING = new Denied(0, List.of());
    }

    DeviceDriver(Drivers.Parts parts, SetAside setAside, StartupSaver saver) {
        this.parts = parts;
        this.context = parts.context();
        this.backend = parts.backend();
        this.setAside = setAside;
        this.saver = saver;
        this.recorder = new ResultRecorder(context);
        this.notices = new OverwriteNotices(context);
    }

    public DeviceCalls calls() {
        return calls(context.state());
    }

    private DeviceCalls calls(DeliveryState state) {
        return new DeviceCalls(state, parts.sender(), parts.term());
    }

    DevicePlanner planner() {
        return calls().planner();
    }

    private DeviceCalls.Suspects suspects() {
        Hold hold = parts.hold().get();
        return new DeviceCalls.Suspects(hold, identity -> parts.holds().others(hold.location(), identity));
    }

    @Override
    public Observed observe(TargetSnapshot configuration, boolean isUnsent) {
        return planner().observe(configuration, isUnsent, null);
    }

    @Override
    public Event.Check check(TargetSnapshot configuration, boolean isUnsent, @Nullable LastComparison last) {
        return calls().check(configuration, isUnsent, last, suspects());
    }

    /** A drift check whose reads go to {@code first} before they are used. */
    public Event.Check check(TargetSnapshot configuration, LastComparison last, Consumer<DeviceReads> first) {
        return calls().check(configuration, false, last, suspects(), first);
    }

    @Override
    public DeviceConfiguration discover(TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException {
        return discover(present, List.of());
    }

    @Override
    public DeviceConfiguration discover(TargetSnapshot present, List<Instance> places)
            throws BackendRefusedException, BackendUnavailableException {
        parts.hold().get().requireImportable(present);
        return DeviceConfiguration.of(
                present, places, new DeviceReads(context.id(), backend), context.state(), context.isIncluded(present));
    }

    @Override
    public List<BackendPreview> preview(TargetChange change, TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException {
        return new DevicePreview(planner(), change, present).all(operations -> {
            List<BackendPreview> all = new ArrayList<>(new Trial(context, backend).of(change, present, operations));
            if (!operations.isEmpty()) {
                saver.warning()
                        .ifPresent(text -> all.add(new BackendPreview(
                                context.id().name(), "", BackendPreview.Outcome.CHANGE, "! " + text + "\n")));
            }
            return all;
        });
    }

    @Override
    public List<Revocation> revocations(TargetSnapshot configuration)
            throws BackendRefusedException, BackendUnavailableException {
        DevicePlanner planner = planner();
        return DeviceAccounts.revoked(
                configuration, planner.reads(), () -> planner.observe(configuration, false, null));
    }

    @Override
    public Event.Greeted greet(Command.Greet command) throws BackendUnavailableException {
        setAside.retry(false);
        saver.connected();
        String proxy = context.connection().proxy();
        Event.Greeted answer = calls().greet(
                        command,
                        suspects(),
                        proxy == null
                                ? null
                                : () -> parts.neighbours().any(proxy, Neighbours.Neighbour::isAnother)
                                        ? Neighbours.reason(proxy)
                                        : "");
        greeted = answer.seen().session();
        Event.Check check = answer.check();
        if (check != null && check.observed() instanceof Observed.Compared found) {
            saver.greeted(found);
        }
        return answer;
    }

    public Event.OfRound fence(Event.Greeted answer) {
        if (!context.lease().isOurs()) {
            return new Event.Superseded();
        }
        Event.Fenced fenced = calls().fence(answer);
        if (fenced.isAccepted()) {
            context.report().arbitration(backend.arbitrates());
        }
        return fenced;
    }

    @Override
    public boolean hasWork(Instant now) {
        notices.expire(now);
        if (setAside.nextRetry().filter(now::isAfter).isPresent()) {
            setAside.retry(false);
        }
        return setAside.hasWork();
    }

    @Override
    public Optional<Instant> nextDue(Instant now) {
        return Stream.concat(setAside.nextRetry().stream(), notices.nextExpiry().stream())
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    @Override
    public Event.Chosen choose(Goal goal) throws BackendRefusedException, BackendUnavailableException {
        boolean isWhole = goal.waiting().whole();
        if (isWhole) {
            setAside.retry(true);
        }
        boolean hasKept = calls().settle(
                        goal.to().revision(),
                        () -> TimedCommits.timeToKeep(
                                context.clock().instant(),
                                TimedCommits.deadline(context.marks(), goal.to())
                                        .orElse(null),
                                context.connection().requestTimeout()),
                        one -> context.marks().isUnconfirmed(goal.to().target(), one));
        Attempt.Timer timed = timer(goal);
        Instant deadline = timed == null ? null : timed.deadline();
        if (deadline != null) {
            setAside.giveUp(); // the device undoes one commit, so the change cannot be sent in parts
        }
        TargetSnapshot original = setAside.isActive() ? context.sent().original(goal.to()) : null;
        TargetSnapshot next = setAside.next(goal.to(), goal.known().applied() != null && !isWhole);
        List<Event.RolledBack> rolledBack =
                calls().rolledBack(one -> context.marks().isUnconfirmed(next.target(), one), next);
        rolledBack.forEach(one ->
                context.report().leftBehind(Maps.toMap(one.leftBehind(), _ -> LeftBehind.SHARED), List.of()));
        var part = new Goal(next, goal.waiting(), goal.followsSteps() && original == null, goal.known(), goal.now());
        return new Event.Chosen(goal, part, original, rolledBack, deadline, false, hasKept);
    }

    private Attempt.@Nullable Timer timer(Goal goal) throws BackendUnavailableException {
        return backend.usesTimer()
                ? calls().timerUse(
                                goal.to().revision(),
                                TimedCommits.deadline(context.marks(), goal.to())
                                        .orElse(null))
                : null;
    }

    /** The timer of the commit that waits. */
    public RollbackTimer timer() {
        return requireNonNull(timer);
    }

    @Override
    public Attempt plan(Command.MakePlan command) throws BackendRefusedException, BackendUnavailableException {
        Goal goal = command.goal();
        try {
            Attempt attempt = calls(context.state(goal.now())).plan(command, goal.changes(context), timer(goal));
            denied = Denied.NOTHING;
            return attempt;
        } catch (BackendRefusedException e) {
            denied = new Denied(goal.to().transaction(), e.heldBack());
            throw e;
        }
    }

    /** Returns the effects for which the device does not get its changes. Any thread may call it. */
    List<DestructiveEffect> heldBack() {
        return denied.effects();
    }

    /** Accepts effects for the changes that had them, and for none that has come since. */
    void accept(List<DestructiveEffect> effects) {
        Denied last = denied;
        if (effects.containsAll(last.effects())) {
            context.records().consents().acceptUpTo(last.transaction(), Consent.to(last.effects()));
        }
    }

    @Override
    public void save(Attempt attempt) throws BackendRefusedException, BackendUnavailableException {
        calls().requireSession(greeted);
        parts.save(attempt.plan());
        if (attempt.isWrite()) {
            requireRestorable(attempt);
        }
    }

    /** Returns the changes that the server has promised to undo automatically, unless their authors have accepted an incomplete undo. */
    private Stream<LoggedChange> promised(Attempt attempt) {
        return attempt.changes().stream()
                .filter(change -> change.lineage().is(Lineage.Mark.TIMED)
                        ? attempt.timer() == null
                                && change.revision().equals(attempt.to().revision())
                                && !isFinal(attempt.goal())
                        : change.lineage().is(Lineage.Mark.VERIFIED)
                                && attempt.changes().stream()
                                        .noneMatch(
                                                undo -> undo.lineage().undone().equals(change.revision())))
                .filter(change -> !change.lineage().consent().allows(DestructiveEffect.Kind.NO_UNDO));
    }

    /** Refuses a change that its promised undo could not take back. It asks the store, which may have had no room for the saved values. */
    private void requireRestorable(Attempt attempt) throws BackendRefusedException {
        List<Path> places = promised(attempt)
                .flatMap(change ->
                        Unrestorable.in(change, context.overwritten().by(context.id(), change.revision())).stream())
                .toList();
        if (!places.isEmpty()) {
            throw new BackendRefusedException("nothing is sent, since no undo could give back what the device has at "
                    + StateReport.listed(places) + ". Cancel the change, and repeat it with --" + Consent.OPTION + " "
                    + DestructiveEffect.Kind.NO_UNDO);
        }
    }

    @Override
    public Event.OfRound write(Command.Write write)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        Goal goal = write.attempt().goal();
        timer = write.deadline() == null
                ? null
                : calls().timer(goal.to().revision()).orElse(null);
        Event.OfRound result = calls(context.state(goal.now())).write(write, timer, context.clock());
        if (result instanceof Event.Accepted) {
            context.report().arbitration(backend.arbitrates());
        } else if (result instanceof Event.WriteFailed failed
                && failed.isLost()
                && !failed.failure().isReset()
                && isFinal(goal)) {
            try {
                setAside.unanswered(
                        goal.to(), goal.steps(), String.valueOf(failed.failure().getMessage()));
            } catch (BackendUnavailableException _) {
                // The next try counts the loss.
            }
        }
        return result;
    }

    /** Shows which values of others a write without an answer may have overwritten. */
    public void unanswered(Attempt attempt) {
        notices.note(attempt.plan(), attempt.changes(), false);
    }

    /** Whether a goal needs no confirmation. Only then are its changes tried separately: a confirmed commit is refused as a whole. */
    private boolean isFinal(Goal goal) {
        return TimedCommits.deadline(context.marks(), goal.to()).isEmpty();
    }

    @Override
    public Event.Noted note(Attempt attempt, Evidence evidence) {
        TargetSnapshot sent = attempt.to();
        List<Backlog.Step> steps = attempt.goal().allSteps(context);
        Optional<String> unsaved = attempt.isWrite() ? saver.applied(sent) : Optional.empty();
        Optional<Hold.Reason> hold = calls().note(attempt, evidence);
        notices.note(attempt.plan(), attempt.changes(), true);
        context.report()
                .leftBehind(
                        evidence.leftBehind(),
                        context.report().leftBehind().keySet().stream()
                                .filter(path ->
                                        !Nodes.at(attempt.plan().to(), path).isEmpty())
                                .toList());
        String remark = unsaved.or(() -> backend.whyNoRollbackTimer()
                        .filter(_ -> context.marks().isUnconfirmed(sent.target(), sent.revision()))
                        .map(why -> UNTIMED + " (" + why + ")"))
                .orElse("");
        List<Path> unread = context.policy().readsBack() ? attempt.plan().unreadPlaces() : List.of();
        String blind = unread.isEmpty()
                ? ""
                : "sent without a read, so an edit of others is lost at " + StateReport.listed(unread);
        return new Event.Noted(
                attempt,
                evidence,
                steps,
                hold.orElse(null),
                ResultRecorder.joined(ResultRecorder.joined(blind, brokenPromise(attempt, evidence)), remark));
    }

    /**
     * Returns a remark if the promised undo turns out to be incomplete. Only the first write of a node shows whether the device hides it or
     * lacked it.
     */
    private String brokenPromise(Attempt attempt, Evidence evidence) {
        if (promised(attempt).findAny().isEmpty()) {
            return "";
        }
        DeviceMemory memory = context.state().memory();
        List<Path> hidden = Stream.concat(
                        evidence.unknown().stream().filter(memory::hides),
                        memory.paths(DeviceMemory.Kind.HASHED).stream()
                                .filter(secret -> memory.knows(DeviceMemory.Kind.HASHED, secret, null)
                                        && isFirstWrite(attempt.plan(), secret)))
                .toList();
        return hidden.isEmpty()
                ? ""
                : "the automatic undo cannot give back what the device had at " + StateReport.listed(hidden);
    }

    /** Whether a plan sets a leaf that was not configured, outside the entries that it creates. */
    private static boolean isFirstWrite(DeliveryPlan plan, Path leaf) {
        return plan.writes(leaf)
                && !Nodes.at(plan.to(), leaf).isEmpty()
                && plan.from().stream().allMatch(one -> Nodes.at(one, leaf).isEmpty())
                && Nodes.entityAround(plan.to().model(), leaf).stream().allMatch(plan.reads()::hasShown);
    }

    @Override
    public boolean record(Command.RecordResults command) throws InterruptedException {
        Event.Noted noted = command.noted();
        Goal goal = noted.attempt().goal();
        TargetSnapshot sent = goal.to();
        Evidence own = noted.evidence();
        recorder.add(setAside.confirmed(sent).stream().flatMap(entry -> results(entry, own.status(), own.remark())));
        if (setAside.isSearching()) {
            recorder.arrived(goal, setAside.settled(sent, goal.steps()), command.evidence());
            return false;
        }
        if (!command.isRepeated() || (noted.attempt().isWrite() && recorder.isUnconfirmed(sent))) {
            recorder.confirmed(
                    goal,
                    noted.steps(),
                    command.evidence(),
                    noted.remark(),
                    setAside.entries().stream()
                            .flatMap(entry -> results(entry, TargetResult.Status.REFUSED, entry.reason() + SET_ASIDE)));
        }
        return true;
    }

    private Stream<TargetResult> results(SetAsideRecord.Entry entry, TargetResult.Status status, String message) {
        return entry.transactions().entrySet().stream()
                .map(one -> recorder.result(one.getKey(), one.getValue(), status, message)
                        .isolated());
    }

    /** Returns whether service instances may be the cause of a refusal, so that something else is to be sent at once. */
    public boolean isolate(Refusal refusal) {
        Goal goal = refusal.goal();
        try {
            // The retry of a change that is set aside does not know its consent.
            return isFinal(goal)
                    && refusal.cause().heldBack().isEmpty()
                    && setAside.refused(goal.to(), goal.steps(), refusal.reason());
        } catch (BackendUnavailableException _) {
            return false; // the refusal stands as a whole until the next try
        }
    }

    @Override
    public boolean refused(Refusal refusal) throws InterruptedException {
        recorder.refused(refusal.goal(), refusal.reason(), _ -> false);
        return false;
    }
}
