package dev.trimtab.southbound.drift;

import com.google.common.collect.Maps;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.DeviceReads;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.reconcile.BackendContext;
import dev.trimtab.southbound.reconcile.Backlog;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.StateReport;
import dev.trimtab.southbound.state.SystemsBehind;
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
    private final Hold hold;

    private final TargetId target;
    private final Policy policy;
    private final Duration interval;
    private volatile @Nullable Drift found;
    /** Whether {@link #found} is still true. */
    private volatile boolean known;
    /** Comparisons that have ended. */
    private long looks;
    /** Comparisons that have begun. */
    private long begun;
    /** When a backend that differs was given everything the last time. */
    private Instant corrected = Instant.MIN;

    /** Pause after a comparison that got no answer. */
    private int failures;

    /** Whether the last comparison ended with an exception. */
    private volatile boolean failed;

    private boolean due;
    private boolean ended;
    /** Whether what is applied next comes from here. */
    private boolean acted;
    /** Whether somebody has asked for a correction that is not confirmed yet. */
    private boolean isCorrecting;

    public DriftWatch(BackendContext context, Backend backend, Backlog backlog, Adoption adoption, Hold hold) {
        this.hold = hold;
        this.context = context;
        this.backend = backend;
        this.backlog = backlog;
        this.adoption = adoption;
        this.target = context.settings().target();
        this.interval = context.connection().drift().interval();
        this.policy = context.connection().drift().policy();
    }

    /** Compares now, for somebody who asks. Empty while the backend is being changed or not reachable, and if it does not tell. */
    public synchronized Optional<Drift> ask() throws InterruptedException {
        long before = begun; // one that is running may have read the backend already
        look();
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (long left = PATIENCE.toMillis(); left > 0 && looks <= before && !ended; left = millisUntil(end)) {
            wait(left);
        }
        // The comparison is with what the backend accepted last. After a refusal, "no difference" would be untrue.
        return Optional.ofNullable(known && looks > before ? found : null)
                .filter(drift -> !drift.edits().isEmpty() || !context.report().hasRefused());
    }

    private static long millisUntil(long end) {
        return TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }

    /** Starts a drift check now. */
    public synchronized void look() {
        due = true;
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

    /** All that the backend has configured. */
    public DeviceConfiguration read(TargetSnapshot present) {
        if (hold.isOn() && hold.isNewer(present) && backend.inspection().isEmpty()) {
            throw new Failure.FailedPrecondition("target " + target
                            + " is held, and an import would drop what was committed since the restore;"
                            + " first end the hold with 'trimtab drift " + target + "' and --adopt or --correct")
                    .asException();
        }
        return DeviceConfiguration.of(present, backend, context.connection().drift());
    }

    /** Tells an adapter which configuration is about to be imported. A device needs no notice. */
    public void prepareImport(String json) {
        DeviceConfiguration.prepareImport(json, backend);
    }

    /** How far an import from an adapter is; empty for a device. */
    public String importProgress() {
        return DeviceConfiguration.progress(backend);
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
    public synchronized void correct() {
        isCorrecting = true;
        backlog.forget();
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
        while (await(pause)) {
            int before = failures;
            try {
                pause = check();
                failed = false;
                supervision.succeeded();
            } catch (RuntimeException | Error e) {
                failed = true;
                known = false;
                failures = before + 1;
                context.report().unverified(FAILED);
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
        if (!due && !ended) {
            wait(pause.toMillis());
        }
        due = false;
        begun = looks + 1;
        return !ended;
    }

    /** @return when to check again */
    private Duration check() {
        known = false;
        if (hold.isOn()) {
            return checkHeld();
        }
        if (context.report().hasUnverifiableSystem()) {
            return interval;
        }
        List<TargetSnapshot> held = context.held().snapshots();
        boolean isConfirmed = held.size() == 1 && context.held().confirmed().isPresent();
        if (backend.session() == 0 || !isConfirmed || !context.report().areSystemsInSync()) {
            return SOON; // a change is on its way
        }
        TargetSnapshot given = held.getFirst();
        if (context.lateSets().threaten(given.revision())) {
            return SOON; // what differs may be an earlier Set of ours, which is about to be repaired
        }
        long doubts = context.report().doubts();
        try {
            List<TargetSnapshot> late = context.lateSets().remembered().stream()
                    .filter(one -> one.model().equals(given.model()))
                    .toList();
            DriftCheck.Found compared = DriftCheck.of(context, given, late, backend, false);
            forgetRemovedEntries(given);
            if (!context.held().snapshots().equals(held)) {
                return SOON;
            }
            failures = 0;
            return compared.isUnderstood() ? settle(compared, doubts) : notUnderstood();
        } catch (BackendRefusedException e) {
            context.report().unverified(StateReport.CANNOT_BE_READ + e.getMessage());
            return interval;
        } catch (BackendUnavailableException e) {
            context.report().unverified(StateReport.NOT_COMPARED + e.getMessage());
            return retryPause(++failures);
        }
    }

    /** Ends the hold of a device that has its configuration. Whatever the drift policy, nothing is corrected or adopted. */
    private Duration checkHeld() {
        if (backend.session() == 0) {
            return interval;
        }
        TargetSnapshot now = context.targets().require(target).snapshot();
        TargetSnapshot given = context.held()
                .confirmed()
                .filter(one -> one.model().equals(now.model()))
                .orElse(now);
        try {
            if (context.connection().adapter() != null || SystemsBehind.areToldWith(Observation.modules(backend))) {
                keepHeld("an adapter cannot compare its systems before it has got the configuration", false);
                return interval;
            }
            DriftCheck.Found compared = DriftCheck.of(context, given, List.of(), backend, true);
            // A node that was adopted or changed since the restore is settled.
            int count = show(
                            compared,
                            context.report().doubts(),
                            edit -> Drift.isAsGiven(edit, now)
                                    || !(hold.isNewer(now)
                                            || Drift.configured(edit, now).equals(Optional.ofNullable(edit.before()))))
                    .count();
            boolean isRead = compared.isUnderstood()
                    && hold.uses(Stream.concat(compared.edits().stream(), compared.others().stream()));
            boolean isComparable = isRead && compared.unknown().isEmpty() && !Intact.hidesPassword(context.memory());
            if (count > 0) {
                keepHeld("it differs from the configuration", true);
            } else if (!isComparable) {
                keepHeld("not all that it has can be compared", false);
            } else {
                hold.release();
                backlog.signal();
            }
            return interval;
        } catch (BackendRefusedException | BackendUnavailableException e) {
            keepHeld("it cannot be read: " + e.getMessage(), false);
            return retryPause(++failures);
        }
    }

    private void keepHeld(String reason, boolean canAdopt) {
        if (!hold.keep(reason, canAdopt)) {
            backlog.signal();
        }
    }

    private Duration retryPause(int failed) {
        return new Backoff(SOON, interval).after(failed);
    }

    private void forgetRemovedEntries(TargetSnapshot given)
            throws BackendRefusedException, BackendUnavailableException {
        var device = new DeviceReads(backend);
        for (Path entry : Maps.filterValues(context.report().leftBehind(), why -> why != LeftBehind.NOT_SHOWN)
                .keySet()) {
            if (!Nodes.isKnown(given.model(), entry)
                    || !device.has(PathResolver.resolve(given.model(), entry), given)) {
                context.report().leftBehind(Map.of(), List.of(entry));
            }
        }
    }

    private Duration notUnderstood() {
        context.report()
                .unverified("the backend reports only nodes that the model does not know: it has lost its"
                        + " configuration, or reports it in other terms");
        if (policy == Policy.CORRECT && resend(false)) {
            return SOON;
        }
        return interval;
    }

    /** Sends the whole configuration, at most once in an interval for the same drift. */
    private boolean resend(boolean isNew) {
        Instant now = context.clock().instant();
        if (!isNew && now.isBefore(corrected.plus(interval))) {
            return false;
        }
        corrected = now;
        act();
        backlog.forget();
        return true;
    }

    /** Publishes the result of a comparison, with the differences that count. */
    private Drift show(DriftCheck.Found compared, long doubts, Predicate<Edit> counts) {
        List<Edit> edits = compared.edits().stream()
                .filter(counts.and(edit -> !context.isEnvironment(edit)))
                .toList();
        List<Edit> some = edits.subList(0, Math.min(edits.size(), Drift.EDITS_MAX));
        var drift = new Drift(
                context.clock().instant(),
                some,
                edits.size() + compared.unfit().size(),
                compared.unfit().stream().limit(Drift.EDITS_MAX - some.size()).toList(),
                compared.leftovers(),
                compared.additions().stream().limit(Drift.EDITS_MAX).toList(),
                compared.unknown().stream().limit(Drift.EDITS_MAX).toList(),
                compared.orders(),
                compared.hasLostMost());
        found = drift;
        known = true;
        if (!compared.unknown().isEmpty()) {
            context.report().unverified(StateReport.notShown(compared.unknown()));
        }
        context.report().drift(drift.count(), compared.additions().size(), doubts);
        return drift;
    }

    private Duration settle(DriftCheck.Found compared, long doubts) {
        Drift before = found;
        Drift drift = show(compared, doubts, _ -> true);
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
                boolean isOnlyKept = compared.unfit().isEmpty()
                        && drift.edits().stream().map(Edit::path).allMatch(compared.kept()::contains);
                if ((isNew || !isOnlyKept) && resend(isNew)) {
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
                } else {
                    adopt(drift, compared.kept());
                }
            }
            case REPORT -> {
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
                adoption.commit(target, now.revision(), operations);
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
