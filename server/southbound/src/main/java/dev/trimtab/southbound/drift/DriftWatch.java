package dev.trimtab.southbound.drift;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.observe.Correction;
import dev.trimtab.southbound.observe.Coverage;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.ReportedDrift;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Route;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares from time to time what a backend has with what it was given, and sees to the difference as the target's settings say. Changes do
 * not wait for it.
 */
public final class DriftWatch implements Controller {
    private static final Logger log = LoggerFactory.getLogger(DriftWatch.class);
    private static final int NAMED_MAX = 5;
    private static final String CHANGING = "a change is on its way";
    private static final String FAILED = "the comparison failed; the server's log has the cause";
    /** The delay of a drift check while the backend is being changed. */
    private static final Duration SOON = Duration.ofSeconds(2);

    private static final Duration RECHECK = Duration.ofSeconds(10);

    /** How long somebody who asks waits for the answer. Routers take many seconds to tell what they have. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    private final BackendContext context;
    private final Backend backend;
    private final Backlog backlog;
    private final Adoption adoption;
    private final PeriodicImport imports;
    private final Hold hold;
    private final Corrections corrections;

    private final TargetId target;
    private final Policy policy;
    private final Duration interval;
    private final Drivers drivers;
    private final LastComparison lastComparison = new LastComparison();
    private volatile Checked last;
    private volatile Coverage coverage = Coverage.NONE;
    private volatile Set<Path> notImported = Set.of();
    private volatile List<Revocation> revoked = List.of();

    /** The drift that the policy has seen last. */
    private @Nullable Drift settled;

    /** The {@link System#nanoTime} of the next check that applies the policy. */
    private long nextCheck;
    /** Comparisons that have ended. */
    private long looks;
    /** Comparisons that have begun. */
    private long begun;
    /** At this time, a backend that differs was last given everything. */
    private Instant corrected = Instant.MIN;

    /** Pause after a comparison that got no answer. */
    private int failures;

    /** Whether the last comparison ended with an exception. */
    private volatile boolean failed;

    private boolean isLookDue;
    private boolean isCheckDue;
    private boolean ended;
    /** Whether what is applied next comes from here. */
    private boolean acted;
    /** Whether somebody has asked for a correction that is not confirmed yet. */
    private boolean isCorrecting;

    public DriftWatch(
            Drivers.Parts parts,
            Drivers drivers,
            Adoption adoption,
            PeriodicImport imports,
            Hold hold,
            Corrections corrections) {
        this.imports = imports;
        this.corrections = corrections;
        this.hold = hold;
        this.context = parts.context();
        this.backend = parts.backend();
        this.backlog = parts.backlog();
        this.drivers = drivers;
        this.last = unknown("it has not been compared yet");
        this.adoption = adoption;
        this.target = context.settings().target();
        this.interval = context.connection().drift().interval();
        this.policy = context.connection().drift().policy();
    }

    /** As {@link #look}, and waits for the result. A system of an adapter that is down or refuses hides no drift at the others. */
    public Checked ask() throws InterruptedException {
        boolean hasRefused = context.report().hasRefused();
        List<String> troubled = hold.isOn() ? List.of() : context.report().systemsNotInSync();
        if (backend.systems().isEmpty() || (!hasRefused && (troubled.isEmpty() || backend.session() == 0))) {
            return awaitLook();
        }
        // The systems may have a part of what the adapter has not confirmed, so they are compared with that.
        TargetSnapshot now = context.targets().require(target).snapshot();
        boolean isUnsent = hasRefused || context.hasChangesWaiting();
        String reason = hasRefused ? "it has refused a change" : notInSync(troubled);
        if (Observed.of(() -> drivers.get().observe(now, isUnsent)) instanceof Observed.Compared found
                && found.differences().findAny().isPresent()
                && (!hasRefused || !found.unfit().isEmpty())) {
            String remark = hasRefused ? found.remark() : reason;
            return new Checked(context.id().name(), Optional.of(drift(found, _ -> true)), remark);
        }
        return hasRefused ? unknown(reason) : awaitLook();
    }

    private String notInSync(List<String> systems) {
        return "these systems are down, have drifted, or do not have their changes: "
                + String.join(", ", systems.subList(0, Math.min(systems.size(), NAMED_MAX)))
                + (systems.size() > NAMED_MAX ? " and " + (systems.size() - NAMED_MAX) + " more" : "")
                + "; 'trimtab targets " + target + "' says why";
    }

    private synchronized Checked awaitLook() throws InterruptedException {
        long before = begun; // one that is running may have read the backend already
        look();
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (long left = PATIENCE.toMillis(); left > 0 && looks <= before && !ended; left = millisUntil(end)) {
            wait(left);
        }
        if (looks <= before) {
            return unknown("it has not answered in time");
        }
        // The comparison is with what the backend accepted last. After a refusal, "no difference" would be untrue.
        return last.count() == 0 && context.report().hasRefused() ? unknown("it has refused a change") : last;
    }

    private Checked unknown(String reason) {
        return Checked.unknown(context.id().name(), reason);
    }

    private static long millisUntil(long end) {
        return TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }

    /** Starts a comparison that corrects and adopts nothing. */
    public synchronized void look() {
        isLookDue = true;
        notifyAll();
    }

    /** Starts a drift check that applies the policy, as the timer does. */
    public synchronized void check() {
        isCheckDue = true;
        notifyAll();
    }

    /**
     * The backend has confirmed a change, which may have removed drift. A correction by this watch triggers no new check: a backend that
     * keeps its own value would be corrected without end.
     */
    public synchronized void applied() {
        if (isCorrecting || (!acted && context.report().differs())) {
            look();
        }
        acted = false;
        isCorrecting = false;
    }

    private synchronized void act() {
        acted = true;
    }

    /** An adapter may take now what it has refused, and differ less. */
    public void imported() {
        if (backend.inspection().isPresent()) {
            context.report().retrying();
            backlog.signal();
            look();
        }
    }

    /** Gives the backend the configuration again, whatever it has. */
    public synchronized void correct(Principal user, boolean mayDeleteMost) {
        isCorrecting = true;
        backlog.correct(user, mayDeleteMost);
        look();
    }

    public synchronized void end() {
        ended = true;
        notifyAll();
    }

    @Override
    public String name() {
        return "drift-check";
    }

    @Override
    public String subject() {
        return target.value();
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    /** A comparison that throws is repeated no faster than one that gets no answer: it reads all of the backend. */
    @Override
    public void run(Context supervision) throws InterruptedException {
        Duration pause = failed ? retryPause(failures + 1) : first();
        nextCheck = System.nanoTime() + pause.toNanos();
        while (await(pause)) {
            boolean appliesPolicy = begin();
            int before = failures;
            try {
                auditOwnCorrections();
                pause = hold.isOn()
                        ? compareWhole()
                        : policy == Policy.OBSERVE ? observe(appliesPolicy) : compare(appliesPolicy);
                revoked = findRevoked();
                nextCheck = appliesPolicy ? System.nanoTime() + pause.toNanos() : nextCheck;
                failed = false;
                supervision.succeeded();
            } catch (RuntimeException | Error e) {
                failed = true;
                coverage = Coverage.NONE;
                last = unknown(FAILED);
                failures = before + 1;
                context.report().unverified(Cause.OTHER, FAILED);
                throw e;
            } finally {
                looked();
            }
        }
    }

    @Override
    public Optional<String> health() {
        return failed ? Optional.of(FAILED) : Optional.empty();
    }

    private synchronized void looked() {
        looks++;
        notifyAll();
    }

    /** Many targets that begin together are not asked together. */
    private Duration first() {
        return Duration.ofMillis(1 + Math.floorMod(target.hashCode() * 31L, interval.toMillis()));
    }

    @SuppressWarnings("WaitNotInLoop") // a time limit is one of the reasons to return
    private synchronized boolean await(Duration pause) throws InterruptedException {
        if (!isLookDue && !isCheckDue && !ended) {
            wait(Math.max(0, Math.min(pause.toMillis(), millisUntil(nextCheck))) + 1);
        }
        return !ended;
    }

    /** Whether this comparison applies the policy. A look neither advances nor delays the timer. */
    private synchronized boolean begin() {
        boolean appliesPolicy = isCheckDue || System.nanoTime() - nextCheck >= 0;
        isLookDue = false;
        isCheckDue = false;
        begun = looks + 1;
        return appliesPolicy;
    }

    /** Returns when to compare again. */
    private Duration compare(boolean appliesPolicy) {
        if (context.report().hasUnverifiableSystem()) {
            return skip("one of its systems cannot be read", interval);
        }
        if (backend.session() == 0) {
            return skip("there is no connection", SOON);
        }
        List<String> troubled = context.report().systemsNotInSync();
        if (!troubled.isEmpty()) {
            return skip(notInSync(troubled), SOON);
        }
        List<TargetSnapshot> sent = context.sent().snapshots();
        TargetSnapshot given = context.sent().confirmed().orElse(null);
        // After a late Set, what differs may be our own value, which is about to be repaired.
        if (given == null || sent.size() > 1 || context.lateSets().threaten(given.revision())) {
            return skip(CHANGING, SOON);
        }
        long doubts = context.report().doubts();
        Observed observed = Observed.of(() -> {
            forgetRemovedEntries(given);
            return drivers.get().check(given, false, lastComparison);
        });
        if (!context.sent().snapshots().equals(sent) || hold.isOn()) {
            return skip(CHANGING, SOON);
        }
        return switch (observed) {
            case Observed.Compared compared -> {
                coverage = lastComparison.coverage(
                        given, compared, context.policy().isExclusive());
                Drift drift = show(compared, doubts, _ -> true);
                boolean mayRepairItself = policy == Policy.CORRECT
                        && !drift.unfit().isEmpty()
                        && backend.inspection().isEmpty();
                yield appliesPolicy ? settle(compared, drift) : mayRepairItself ? RECHECK : interval;
            }
            case Observed.Unknown(Cause cause, String reason) -> {
                coverage = Coverage.NONE;
                context.report().unverified(cause, reason);
                boolean isResent =
                        cause == Cause.NOT_UNDERSTOOD && appliesPolicy && policy == Policy.CORRECT && resend(false);
                yield skip(reason, isResent ? SOON : pauseAfter(cause));
            }
        };
    }

    /** As {@link #compare}, for a device that is only observed. */
    private Duration observe(boolean commits) throws InterruptedException {
        if (backend.session() == 0) {
            return skip("there is no connection", interval);
        }
        if (!hold.hasAsked(backend.session())) {
            return skip("it has not been asked yet who it is", SOON);
        }
        long doubts = context.report().doubts();
        try {
            PeriodicImport.Result found = imports.run(commits);
            coverage = Coverage.of(
                    context.targets().require(target).model(),
                    Stream.of(Path.ROOT),
                    Stream.concat(
                            found.leftOut().stream(), found.edits().stream().map(Edit::path)));
            notImported = Set.copyOf(found.leftOut());
            context.report().notImported(found.leftOut());
            show(found.compared(), doubts, _ -> true);
            context.report().observed(found.problem());
            return interval;
        } catch (BackendRefusedException | BackendUnavailableException e) {
            Cause cause = e instanceof BackendUnavailableException failure ? Cause.of(failure) : Cause.OTHER;
            String reason = "the device could not be read, so its last import is kept: " + e.getMessage();
            coverage = Coverage.NONE;
            context.report().unverified(cause, reason);
            context.report().observed("");
            return skip(reason, retryPause(++failures));
        }
    }

    /** An observed device is read after a transaction of somebody else. */
    public void importIfBehind() {
        if (imports.isBehind()) {
            check();
        }
    }

    /** Whether the last comparison found that the configuration is all that the device has at some schema nodes. */
    public boolean covers(List<Path> nodes) {
        return backend.session() != 0 && !hold.isOn() && !context.hasChangesWaiting() && coverage.covers(nodes);
    }

    /** The nodes that the last read of an observed device has skipped. */
    public Set<Path> notImported() {
        return notImported;
    }

    /** The configuration has changed, and the device has not changed with it. */
    public void forgetCoverage() {
        coverage = Coverage.NONE;
    }

    /** A new session has compared the device by itself. */
    public void noteCoverage(Observed.Compared found) {
        context.sent()
                .confirmed()
                .ifPresent(given ->
                        coverage = Coverage.of(given, found, context.policy().isExclusive()));
    }

    /** Writes the drift that a round has overwritten to the audit log. */
    public void audit(Goal goal, List<Edit> corrected) {
        audit(goal.to(), corrected, goal.waiting().requester());
    }

    private void audit(TargetSnapshot given, List<Edit> corrected, @Nullable Principal requester) {
        corrections.record(
                context.id(),
                given.model(),
                corrected,
                requester,
                new HashedLeaves(backend.habits(), context.connection().drift()));
    }

    /** An adapter checks its systems more often than this watch, and corrects them if the policy says so. */
    private void auditOwnCorrections() {
        Systems systems = backend.systems().orElse(null);
        TargetSnapshot given = context.sent().confirmed().orElse(null);
        if (systems != null
                && given != null
                && backend.session() != 0
                && Observed.of(() ->
                                ReportedDrift.of(context, given, new Systems.Findings(systems.takeCorrections(), "")))
                        instanceof Observed.Compared done) {
            audit(given, done.correctable(Correction.FORCED), null);
        }
    }

    private Duration skip(String reason, Duration pause) {
        last = unknown(reason);
        return pause;
    }

    private Duration pauseAfter(Cause failure) {
        return failure == Cause.NO_ANSWER || failure == Cause.UNCOMPARED ? retryPause(++failures) : interval;
    }

    private List<Revocation> findRevoked() {
        return hold.isAfterRestore() || (last.count() > 0 && hold.awaitsReview())
                ? drivers.revocations(context.targets().require(target).snapshot())
                        .orElse(List.of())
                : List.of();
    }

    /** The result of the last comparison. */
    public Checked last() {
        return last;
    }

    /** What a correction would give access again, by the last comparison after a restore. */
    public List<Revocation> revocations() {
        return revoked;
    }

    /** Whatever the drift policy, nothing is corrected or adopted. */
    private Duration compareWhole() {
        if (backend.session() == 0 || !hold.isComparable()) {
            return skip(hold.isComparable() ? "there is no connection" : "the target is not restored", interval);
        }
        TargetSnapshot now = context.targets().require(target).snapshot();
        TargetSnapshot confirmed = context.sent()
                .confirmed()
                .filter(one -> one.model().equals(now.model()))
                .orElse(now);
        // A change that waited at the time of the backup may have been undone since.
        List<Edit> unsent = hold.unsentInBackup(context.log(), confirmed, now);
        TargetSnapshot given = unsent.isEmpty() ? confirmed : now;
        boolean hasMoved = hold.compare("").hasMoved();
        Predicate<Edit> wasKnown = context.records().trusted().knownDifferences();
        Duration pause = switch (Observed.of(() -> drivers.get().check(given, true, null))) {
            case Observed.Compared compared -> {
                Predicate<Edit> counts = edit -> Drift.keepsHold(edit, now, hold.isNewer(now));
                List<Path> deletions = unsent.isEmpty()
                        ? List.of()
                        : Route.between(List.of(confirmed), now).removed();
                int differences = show(
                                compared.with(stillThere(deletions, confirmed)),
                                context.report().doubts(),
                                counts)
                        .count();
                if (!hold.isOn()) {
                    if (hasMoved && differences > 0 && !compared.differences().allMatch(wasKnown)) {
                        backlog.correct(); // it is an empty replacement
                    }
                } else if (differences == 0 && backend.systems().isPresent() && !compared.isConclusive()) {
                    hold.keep(compared.remark(), false);
                } else {
                    hold.judge(compared, differences);
                }
                yield interval;
            }
            case Observed.Unknown(Cause cause, String reason) -> {
                hold.keep(reason, false);
                yield skip(reason, pauseAfter(cause));
            }
        };
        if (!hold.isOn()) {
            backlog.signal();
        }
        return pause;
    }

    /** The differences at nodes whose deletion the backend had not confirmed at the time of the backup. It may have been undone since. */
    private List<Edit> stillThere(List<Path> deletions, TargetSnapshot confirmed) {
        List<Edit> found = !deletions.isEmpty()
                        && Observed.of(() -> drivers.get().observe(confirmed, true)) instanceof Observed.Compared before
                ? before.differences().toList()
                : List.of();
        return deletions.stream()
                .flatMap(path -> Nodes.at(confirmed, path).stream())
                .flatMap(node -> {
                    Path path = node.instance().path();
                    List<Edit> inside = found.stream()
                            .filter(edit -> Nodes.overlap(edit.path(), path))
                            .toList();
                    return inside.isEmpty()
                            ? Stream.of(new Edit.Delete(
                                    path, JsonWriter.text(node.instance().schema(), node.node())))
                            : inside.stream().filter(edit -> edit.before() != null);
                })
                .toList();
    }

    private Duration retryPause(int failed) {
        return new Backoff(SOON, interval).after(failed);
    }

    private void forgetRemovedEntries(TargetSnapshot given)
            throws BackendRefusedException, BackendUnavailableException {
        var device = new DeviceReads(context.id(), backend);
        for (Path entry : Maps.filterValues(
                        context.report().leftBehind(),
                        why -> why != LeftBehind.NOT_SHOWN && why != LeftBehind.ATTRIBUTE)
                .keySet()) {
            if (!Nodes.isKnown(given.model(), entry)
                    || !device.has(PathResolver.resolve(given.model(), entry), given)) {
                context.report().leftBehind(Map.of(), List.of(entry));
            }
        }
    }

    /** Sends the whole configuration, at most once in an interval for the same drift. */
    private boolean resend(boolean isNew) {
        Instant now = context.clock().instant();
        if (!isNew && now.isBefore(corrected.plus(interval))) {
            return false;
        }
        corrected = now;
        act();
        backlog.correct();
        return true;
    }

    private Drift drift(Observed.Compared compared, Predicate<Edit> counts) {
        return Drift.of(compared, context.clock().instant(), counts);
    }

    /** Publishes the result of a comparison, with the differences that count. */
    private Drift show(Observed.Compared compared, long doubts, Predicate<Edit> counts) {
        Drift drift = drift(compared, counts);
        failures = 0;
        last = new Checked(context.id().name(), Optional.of(drift), compared.remark());
        settled = drift.count() == 0 ? null : settled;
        if (!compared.unknown().isEmpty()) {
            context.report().unverified(Cause.NOT_SHOWN, StateReport.notShown(compared.unknown()));
        }
        context.report().drift(drift.count(), compared.additions().size(), doubts);
        return drift;
    }

    private Duration settle(Observed.Compared compared, Drift drift) {
        Drift before = settled;
        settled = drift;
        boolean isNew = before == null
                || !wanted(before.edits()).containsAll(wanted(drift.edits()))
                || !wanted(before.unfit()).containsAll(wanted(drift.unfit()));
        if (drift.count() == 0) {
            return interval;
        }
        log.atInfo()
                .addKeyValue("target", target)
                .addKeyValue("differences", drift.count())
                .log("the backend differs from its configuration");
        switch (policy) {
            case CORRECT -> {
                // A value that comes back after each delete may be the device's own.
                List<Edit> correctable = compared.correctable(Correction.AUTOMATIC);
                boolean isOnlyKept = correctable.stream().map(Edit::path).allMatch(compared.kept()::contains);
                if (!correctable.isEmpty() && (isNew || !isOnlyKept) && resend(isNew)) {
                    return SOON;
                }
            }
            case ADOPT -> {
                if (context.report().hasJustDiffered()) {
                    return RECHECK; // adopting an outdated answer would undo the change
                }
                if (compared.hasLostMost()) {
                    context.report()
                            .problem(
                                    "the backend has lost most of its configuration; that is only taken over on request");
                } else if (drift.edits().isEmpty()) {
                    context.report().problem(Drift.NOT_ADOPTABLE);
                } else {
                    adopt(drift, Sets.union(compared.kept(), compared.returned()));
                }
            }
            case REPORT, OBSERVE -> {
                return interval;
            }
        }
        return isNew ? SOON : interval; // a backend that keeps to its own value is not asked without end
    }

    /** The edits without what the backend has: one that stores a hash may have another one each time. */
    private static Set<Edit> wanted(List<Edit> edits) {
        return edits.stream()
                .map(edit -> edit instanceof Edit.Put put ? new Edit.Put(put.path(), put.json(), null) : edit)
                .collect(Collectors.toSet());
    }

    /** What a user has deleted returns only on request. */
    private void adopt(Drift drift, Set<Path> kept) {
        try {
            TargetSnapshot now = context.targets().require(target).snapshot();
            List<Operation> operations = drift.adoption(
                    now,
                    drift.edits().stream()
                            .filter(edit -> !kept.contains(edit.path()))
                            .toList());
            if (!operations.isEmpty()) {
                act();
                adoption.commit(context.id(), now.revision(), operations);
            }
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Conflict)) { // somebody was faster: it is looked at again
                context.report()
                        .problem("what the backend has cannot be taken over: "
                                + e.failure().message());
            }
        }
    }
}
