package dev.trimtab.southbound.driver;

import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.ChangeSender;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.ReadBack;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.apply.TimedCommit;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.RollbackTimer;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.DeviceRecognition;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Migrations;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.SentRevisions;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Delivers to a device: one atomic change, which is read before and after. */
final class DeviceDriver implements Driver {
    private static final String UNTIMED = "without a confirmed commit on the device: only the server can undo it";
    private static final String SET_ASIDE = "; the change is set aside, and later ones go on";

    private final BackendContext context;
    private final Backend backend;
    private final Backlog backlog;
    private final SetAside setAside;
    private final Hold hold;
    private final StartupSaver saver;
    private final long term;
    private final Neighbours neighbours;
    private final ChangeSender sender;

    private final ResultRecorder recorder;

    /** The session in which the device was asked who it is. */
    private long begun;

    /** This is null unless the device waits for a confirmation. */
    private @Nullable Provisional provisional;

    /** The evidence of the parts of a revision that the device has confirmed so far; null unless its result is still to be recorded. */
    private @Nullable Evidence ofParts;

    /** The revision whose next try leaves out the saved values. */
    private @Nullable Revision withoutOldValues;

    /** The revision that was last sent with a timer after its confirmation, unless the device has answered since. */
    private @Nullable Revision probed;

    private record Provisional(TimedCommit commit, Goal goal, Plan plan, Evidence evidence) {}

    DeviceDriver(Drivers.Parts parts, SetAside setAside, Hold hold, StartupSaver saver) {
        this.saver = saver;
        this.context = parts.context();
        this.backend = parts.backend();
        this.backlog = parts.backlog();
        this.setAside = setAside;
        this.hold = hold;
        this.term = parts.term();
        this.neighbours = parts.neighbours();
        this.sender = new ChangeSender(context, backend);

        this.recorder = new ResultRecorder(context, backlog);
    }

    @Override
    public Observed observe(TargetSnapshot configuration, boolean isUnsent) {
        return planner(context.state()).observe(configuration, isUnsent, null);
    }

    @Override
    public Observed check(TargetSnapshot configuration, boolean isUnsent, @Nullable LastComparison last) {
        return Observed.of(() -> {
            long session = backend.session();
            String identity = backend.identity();
            DevicePlanner planner = planner(context.state());
            Observed found = planner.observe(configuration, isUnsent, last);
            if (found instanceof Observed.Compared compared) {
                DeviceRecognition recognition = recognition(planner, identity);
                if (hold.needsAnswer(session)) {
                    DeviceRecognition.Answer answer = recognition.of(configuration, compared);
                    requireSession(session);
                    hold.identify(session, identity, recognition.identity(), answer);
                }
                noteIfTrusted(session, recognition, compared);
            }
            return found;
        });
    }

    private DeviceRecognition recognition(DevicePlanner planner, String identity) throws BackendUnavailableException {
        return new DeviceRecognition(planner.state(), planner.reads(), hold.compare(identity), hold.others(identity))
                .withSerialNumber(
                        context.targets().require(context.id().target()).model());
    }

    private void noteIfTrusted(long session, DeviceRecognition recognition, Observed.@Nullable Compared found) {
        if (!hold.needsAnswer(session) && backend.session() == session) {
            recognition.noteTrusted(found);
        }
    }

    /** A new session may have another device at its end. */
    private void requireSession(long session) throws BackendUnavailableException {
        if (backend.session() != session) {
            throw new BackendUnavailableException("the connection was lost");
        }
    }

    DevicePlanner planner(DeliveryState state) {
        return new DevicePlanner(state, new DeviceReads(context.id(), backend), term);
    }

    @Override
    public DeviceConfiguration discover(TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException {
        hold.requireImportable(present);
        return DeviceConfiguration.of(
                present, new DeviceReads(context.id(), backend), context.state(), context.isIncluded(present));
    }

    @Override
    public List<BackendPreview> preview(TargetChange change, TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException {
        return new DevicePreview(planner(context.state()), change, present).all(operations -> {
            List<BackendPreview> all = new ArrayList<>(new Trial(context, backend).of(change, present, operations));
            if (!operations.isEmpty()) {
                StartupSaver.warning(context, backend)
                        .ifPresent(text -> all.add(new BackendPreview(
                                context.id().name(), "", BackendPreview.Outcome.CHANGE, "! " + text + "\n")));
            }
            return all;
        });
    }

    @Override
    public List<Revocation> revocations(TargetSnapshot configuration)
            throws BackendRefusedException, BackendUnavailableException {
        DevicePlanner planner = planner(context.state());
        return DeviceAccounts.revoked(
                configuration, planner.reads(), () -> planner.observe(configuration, false, null));
    }

    @Override
    public boolean isKnownByAddress() {
        return true;
    }

    /** Asks who answers, and then tells the device the term: another device would refuse its own reconciler afterwards. */
    @Override
    public Optional<Observed> begin() throws BackendUnavailableException {
        if (provisional != null) {
            provisional.commit().cancel(); // it may have gone out in the new session already
            provisional = null;
        }
        setAside.retry(false);
        saver.connected();
        begun = backend.session();
        Optional<Observed> found = identify();
        boolean isComparable = context.sent().unconfirmed().isEmpty()
                && context.lateSets().remembered().isEmpty()
                && context.policy().readsBack();
        return found.filter(_ ->
                        isComparable && !hold.isOn() && !context.connection().isObserved())
                .map(observed -> Observed.of(() -> {
                    requireSession(begun);
                    sender.fence(term);
                    return observed;
                }));
    }

    /** Gives the comparison that has answered. A device without read-back is read only if there is a reason to doubt it. */
    private Optional<Observed> identify() throws BackendUnavailableException {
        String identity = backend.identity();
        String proxy = context.connection().proxy();
        boolean readsBack = context.policy().readsBack();
        Optional<TargetSnapshot> given = context.sent()
                .confirmed()
                .or(() -> context.sent().snapshots().stream().findFirst());
        DeviceRecognition recognition = recognition(planner(context.state()), identity);
        boolean isRead = readsBack || proxy != null || recognition.identity().isNew();
        Optional<Observed> found = given.filter(one ->
                        isRead && one.model().id().equals(context.settings().model()))
                .map(one -> check(one, false, null));
        if (hold.needsAnswer(begun) && !hold.isOn()) {
            if (proxy != null && neighbours.any(proxy, Neighbours.Neighbour::isAnother)) {
                throw BackendUnavailableException.unfinished(Neighbours.reason(proxy));
            }
            hold.identify(
                    begun,
                    identity,
                    recognition.identity(),
                    given.isPresent() && readsBack
                            ? DeviceRecognition.Answer.UNKNOWN
                            : DeviceRecognition.Answer.SAME_OR_EMPTY);
            noteIfTrusted(begun, recognition, null);
        }
        return found;
    }

    @Override
    public Optional<Outcome> resume() throws BackendUnavailableException, InterruptedException {
        Provisional sent = provisional;
        if (sent == null) {
            return Optional.empty();
        }
        TimedCommit.Outcome outcome;
        try {
            outcome = sent.commit().follow();
        } catch (BackendUnavailableException e) {
            provisional = null;
            throw e;
        }
        provisional = outcome == TimedCommit.Outcome.WAITING ? sent : null;
        return Optional.of(
                switch (outcome) {
                    case WAITING -> new Outcome.Waiting("");
                    case KEPT -> confirmed(sent.goal(), sent.plan(), sent.evidence(), false);
                    case UNDONE -> new Outcome.RolledBack();
                });
    }

    @Override
    public boolean hasWork(Instant now) {
        if (setAside.nextRetry().filter(now::isAfter).isPresent()) {
            setAside.retry(false);
        }
        return setAside.hasWork() || ofParts != null;
    }

    @Override
    public Optional<Instant> nextDue(Instant now) {
        return setAside.nextRetry().filter(now::isBefore);
    }

    @Override
    public Goal next(Goal goal) throws BackendRefusedException, BackendUnavailableException {
        boolean isWhole = goal.waiting().whole();
        if (isWhole) {
            setAside.retry(true);
        }
        boolean mayTry = goal.known().applied() != null && !isWhole;
        boolean isOnlyRetry = mayTry && setAside.hasWork() && ofParts == null && goal.isRepeated(context);
        if (!isOnlyRetry) {
            context.report().pending();
        }
        if (deadline(goal).isPresent()) {
            setAside.giveUp(); // the device undoes one commit, so the change cannot be sent in parts
        }
        boolean followsSteps = goal.followsSteps() && !setAside.isActive();
        TargetSnapshot next = setAside.next(goal.to(), mayTry);
        if (backend.rollbackTimer().isPresent()) {
            TimedCommit.findRollbacks(context, backend, next);
        }
        return new Goal(next, goal.waiting(), followsSteps, goal.known(), goal.now());
    }

    private Optional<Instant> deadline(Goal goal) throws BackendUnavailableException {
        return backend.rollbackTimer().flatMap(_ -> TimedCommit.deadline(context, goal.to()));
    }

    @Override
    public Optional<Outcome.Waiting> obstacle(Goal goal) throws BackendUnavailableException {
        return deadline(goal)
                .filter(time -> !time.isAfter(goal.now()))
                .map(
                        _ -> new Outcome.Waiting(
                                "the timer of an unconfirmed commit has ended or was stopped; the device waits for its undo or confirmation, see 'trimtab pending'"));
    }

    @Override
    public Plan plan(Goal goal) throws BackendRefusedException, BackendUnavailableException {
        DevicePlanner planner = planner(context.state(goal.now()));
        Plan plan;
        try {
            plan = planner.plan(
                    goal,
                    goal.changes(context),
                    context.claimsOn(goal.to()),
                    !goal.to().revision().equals(withoutOldValues));
        } catch (BackendRefusedException e) {
            planner.reads().requireUnthrottled(); // the missing read may be the cause
            throw e;
        }
        planner.reads().requireUnthrottled();
        return plan;
    }

    @Override
    public Outcome apply(Goal goal, Plan plan)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        SentRevisions sent = context.sent();
        if (!sent.isOurs()) {
            return new Outcome.Ended();
        }
        requireSession(begun);
        sender.save(plan);
        if (plan.change().isEmpty()) {
            return confirmed(goal, plan, Evidence.of(plan), false);
        }
        TimedCommit commit = timer(goal);
        // No note is needed where each new session replaces the whole configuration.
        boolean isReplaced = commit == null
                && context.policy().writesUnread()
                && context.policy().correctsDrift();
        if (!isReplaced && !sent.sending(goal.to())) {
            return new Outcome.Ended();
        }
        boolean hadDoubts = plan.places().stream().anyMatch(context.records().memory()::hasDoubtsAbout);
        Evidence evidence = send(goal, plan, commit);
        if (commit == null) {
            return confirmed(goal, plan, evidence, hadDoubts);
        }
        provisional = new Provisional(commit, goal, plan, evidence);
        if (TimedCommit.deadline(context, goal.to()).isEmpty()) {
            probed = goal.to().revision();
            return resume().orElseThrow();
        }
        recorder.provisional(goal.to(), evidence);
        doubt(evidence, hadDoubts).ifPresent(doubt -> context.report().unverified(doubt.cause(), doubt.reason()));
        context.report()
                .applied(
                        goal.to().revision(),
                        context.lateSets().threaten(goal.to().revision()));
        return new Outcome.Waiting("");
    }

    /** A commit that was confirmed while the device was away still gets a timer. The server confirms it there if the device goes on answering. */
    private @Nullable TimedCommit timer(Goal goal) throws BackendRefusedException, BackendUnavailableException {
        RollbackTimer timer = backend.rollbackTimer().orElse(null);
        if (timer == null) {
            return null;
        }
        Optional<Instant> deadline = deadline(goal);
        if (deadline.isEmpty() && goal.waiting().requester() == null && hasTimedChange(goal)) {
            if (goal.to().revision().equals(probed)) {
                throw new BackendRefusedException(
                        "the device stopped answering after this change, and its timer took it back. Undo the change, or send it without a timer: 'trimtab drift "
                                + goal.to().target() + " --correct'");
            }
            deadline = Optional.of(
                    goal.now().plus(context.connection().requestTimeout().multipliedBy(4)));
        }
        return deadline.map(time -> new TimedCommit(context, timer, goal.to(), time))
                .orElse(null);
    }

    private boolean hasTimedChange(Goal goal) {
        List<LoggedChange> changes = goal.changes(context);
        return changes.stream()
                .anyMatch(change -> change.lineage().isTimed()
                        && changes.stream()
                                .noneMatch(undo -> undo.lineage().undone().equals(change.revision())));
    }

    private Evidence send(Goal goal, Plan plan, @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        long session = backend.session();
        DeliveryState state = context.state(goal.now());
        var readBack = new ReadBack(state, plan.reads());
        ReadBack.Before before = readBack.before(plan);
        plan.reads().requireUnthrottled();
        try {
            Evidence evidence =
                    sender.send(goal, planner(state).parts(plan), commit, () -> readBack.after(plan, before));
            if (evidence.status() == TargetResult.Status.DIFFERS) {
                context.report().differed();
            }
            return evidence;
        } catch (BackendUnavailableException e) {

            if ((e.isUnanswered() || backend.session() != session)
                    && TimedCommit.deadline(context, goal.to()).isEmpty()) {
                probed = commit == null ? null : goal.to().revision();
                setAside.unanswered(goal.to(), goal.steps(), String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    private Outcome confirmed(Goal goal, Plan plan, Evidence own, boolean hadDoubts) throws InterruptedException {
        TargetSnapshot sent = goal.to();
        boolean isRepeated = ofParts == null && goal.isRepeated(context);
        List<Backlog.Step> steps = goal.allSteps(context);
        Optional<String> unsaved = plan.change().isEmpty() ? Optional.empty() : saver.applied(sent);
        remember(goal, plan, own);
        recorder.add(setAside.confirmed(sent).stream().flatMap(entry -> results(entry, own.status(), own.remark())));
        Evidence evidence = ofParts == null ? own : ofParts.and(own);
        ofParts = setAside.isSearching() ? evidence : null;
        if (ofParts != null) {
            recorder.arrived(sent, setAside.settled(sent, goal.steps()), evidence);
        } else if (!isRepeated || (!plan.change().isEmpty() && recorder.isUnconfirmed(sent))) {
            String untimed = backend.whyNoRollbackTimer()
                    .filter(_ -> context.marks().isUnconfirmed(sent.target(), sent.revision()))
                    .map(why -> UNTIMED + " (" + why + ")")
                    .orElse("");

            recorder.confirmed(
                    goal,
                    steps,
                    evidence,
                    unsaved.orElse(untimed),
                    setAside.entries().stream()
                            .flatMap(entry -> results(entry, TargetResult.Status.REFUSED, entry.reason() + SET_ASIDE)));
        }
        return new Outcome.Confirmed(goal, plan, doubt(own, hadDoubts).orElse(null), ofParts == null);
    }

    private void remember(Goal goal, Plan plan, Evidence evidence) {
        Predicate<Path> isWanted = path -> !Nodes.at(plan.to(), path).isEmpty();
        if (Migrations.isWaiting(context.state(), goal.to()) && context.policy().deletesAdditions()) {
            hold.afterMigration(); // the new model may see what an import skipped
        }
        evidence.note(plan, context.state(), () -> goal.changes(context));
        if (plan.restoration().releasesExclusive(context.state(), goal, () -> goal.changes(context))) {
            hold.afterUndoneImport(); // the next replacement would delete what was released
        }
        if (plan.isWhole()) {
            context.records().trusted().noteDifferences(List.of()); // they are overwritten
        }
        context.lateSets().alter(plan.restoration()::withoutReleased);
        context.sent().confirmed(goal.to());
        context.report()
                .leftBehind(
                        evidence.leftBehind(),
                        context.report().leftBehind().keySet().stream()
                                .filter(isWanted)
                                .toList());
        probed = null;
        withoutOldValues = null;
    }

    private static Optional<Observed.Unknown> doubt(Evidence evidence, boolean hadDoubts) {
        if (!evidence.unknown().isEmpty()) {
            return Optional.of(new Observed.Unknown(Cause.NOT_SHOWN, StateReport.notShown(evidence.unknown())));
        }
        return Optional.of(Observed.Unknown.UNCOMPARED)
                .filter(_ -> hadDoubts || evidence.isUnread() || evidence.status() == TargetResult.Status.DIFFERS);
    }

    private Stream<TargetResult> results(SetAsideRecord.Entry entry, TargetResult.Status status, String message) {
        return entry.transactions().entrySet().stream()
                .map(one -> recorder.result(one.getKey(), one.getValue(), status, message)
                        .isolated());
    }

    /** Neither a service instance nor an old value that the device refuses may block later changes. A confirmed commit is refused as a whole. */
    @Override
    public boolean refused(Goal goal, @Nullable Plan plan, BackendRefusedException refusal)
            throws InterruptedException {
        String reason = String.valueOf(refusal.getMessage());
        try {
            if (TimedCommit.deadline(context, goal.to()).isEmpty()
                    && setAside.refused(goal.to(), goal.steps(), reason)) {
                return false;
            }
        } catch (BackendUnavailableException _) {
            // The refusal stands as a whole until the next try.
        }
        boolean triesLess =
                withoutOldValues == null && plan != null && plan.writesOldValues() && blocksLaterChange(goal);
        withoutOldValues = triesLess ? goal.to().revision() : null;
        if (!triesLess) {
            backlog.refused();
            recorder.refused(goal, reason, _ -> false);
        }
        return !triesLess;
    }

    private boolean blocksLaterChange(Goal goal) {
        List<LoggedChange> changes = goal.changes(context);
        return changes.size() > 1
                && !changes.getLast().lineage().isUndo()
                && !changes.getLast().isImportAt(context.id());
    }
}
