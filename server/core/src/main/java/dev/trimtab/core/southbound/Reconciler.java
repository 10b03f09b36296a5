package dev.trimtab.core.southbound;

import dev.trimtab.core.southbound.BackendChange.Reminder;
import dev.trimtab.core.store.Skipped;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one target's backend to the intended configuration.
 *
 * <p>Signals say that something changed, never what: each round reads intended and applied, sends the difference, and may run
 * twice. In a new session with the backend nothing is taken for granted: it gets the whole configuration, as one atomic change. Where
 * the backend is not this server's alone, that change touches only what the server has set there.
 */
final class Reconciler implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration RETRY_FIRST = Duration.ofMillis(200);
    private static final Duration RETRY_MAX = Duration.ofSeconds(10);
    private static final Duration REFUSED_RETRY = Duration.ofSeconds(60);

    private final TargetId target;
    private final ModelId model;
    private final Targets targets;
    private final boolean exclusive;
    /** Whether each new session gets all that is intended, whatever the backend has. */
    private final boolean corrects;

    private final Held held;
    private final Backend backend;
    private final Backlog backlog;
    private final Results results;
    private final StateReport report;
    private final InstantSource clock;
    private final long term;
    private final Runnable onApplied;

    /** What the backend confirmed in the present session; null when that is not known. */
    private @Nullable TargetSnapshot applied;

    /** Whether the backend has refused something since it confirmed last. */
    private boolean hasRefused;

    private long session;
    private Duration pause = RETRY_FIRST;

    /** @param onApplied called after each change that the backend has confirmed */
    Reconciler(Context context, Backend backend, Backlog backlog, long term, Runnable onApplied) {
        this.target = context.settings().target();
        this.model = context.settings().model();
        this.targets = context.targets();
        this.results = context.results();
        this.report = context.report();
        this.clock = context.clock();
        this.exclusive = context.connection().exclusive();
        this.corrects = context.connection().drift().policy() == Policy.CORRECT;
        this.held = context.held();
        this.backend = backend;
        this.backlog = backlog;
        this.term = term;
        this.onApplied = onApplied;
    }

    /** What every reconciler of a server shares, and what it knows of its target. */
    record Context(
            TargetSettings settings,
            ConnectionSettings connection,
            Held held,
            Targets targets,
            Results results,
            StateReport report,
            InstantSource clock) {}

    @Override
    public void run() {
        try (backend) {
            report.term(term);
            long wait = 0;
            while (backlog.await(wait)) {
                wait = round();
            }
        } catch (InterruptedException e) {
            log.atDebug().addKeyValue("target", target).log("reconciler is told to stop");
        }
    }

    /** One look and, where it is needed, one change; answers the milliseconds to wait for a signal, 0 for without end. */
    private long round() throws InterruptedException {
        Optional<TargetView> view = targets.find(target);
        if (view.isEmpty() || !view.get().model().id().equals(model)) {
            return 0; // the settings are about to change, or the trees are: another reconciler comes, or another signal
        }
        TargetSnapshot intended = view.get().snapshot();
        report.intended(intended.revision());
        long present = backend.session();
        if (present == 0) {
            session = 0;
            report.disconnected(backend.problem());
            return 0;
        }
        if (present != session) {
            session = present;
            applied = corrects ? null : confirmed(intended);
            report.connected();
        }
        Backlog.Waiting waiting = backlog.waiting();
        if (applied == null || waiting.whole() || !applied.model().equals(intended.model())) {
            return send(null, held.next(intended), waiting);
        }
        return waiting.incomplete() ? send(applied, intended, waiting) : follow(applied, waiting);
    }

    /**
     * What the backend confirmed before this session, where the target's settings say that it is not given that again; null where that is
     * not known. What has changed since is left to be sent.
     */
    private @Nullable TargetSnapshot confirmed(TargetSnapshot intended) {
        List<TargetSnapshot> before = held.snapshots();
        if (before.size() != 1 || !before.getFirst().model().equals(intended.model())) {
            return null;
        }
        TargetSnapshot last = before.getFirst();
        if (last.revision().equals(intended.revision())) {
            report.applied(last.revision());
        } else {
            backlog.missed(intended.revision());
        }
        return last;
    }

    /** Goes as far as the changes that were handed over: the trees may be ahead of them, and what differs there is not known yet. */
    private long follow(TargetSnapshot from, Backlog.Waiting waiting) throws InterruptedException {
        TargetSnapshot to = waiting.newest();
        if (to == null || to.revision().compareTo(from.revision()) <= 0) {
            backlog.confirmed(from.revision());
            return 0;
        }
        return send(from, to, waiting);
    }

    /** @param from what the backend has of ours; null when that is not known */
    private long send(@Nullable TargetSnapshot from, TargetSnapshot intended, Backlog.Waiting waiting)
            throws InterruptedException {
        report.pending();
        try {
            BackendChange change = change(from, intended, waiting);
            if (!change.isEmpty() || keepsPartOfRefused()) {
                if (exclusive && isAdapter()) {
                    change = change.with(
                            from == null
                                    ? Difference.reminder(term, intended, held.snapshots())
                                    : Reminder.OF_DIFFERENCE);
                }
                if (!maySend(intended, change)) {
                    return 0;
                }
                backend.set(change);
            }
        } catch (BackendRefusedException e) {
            return refused(intended, waiting, e);
        } catch (BackendUnavailableException e) {
            return unavailable(e);
        }
        applied = intended;
        hasRefused = false;
        held.confirmed(intended);
        pause = RETRY_FIRST;
        noteApplied(intended);
        backlog.confirmed(intended.revision());
        report.applied(intended.revision());
        onApplied.run();
        log.atInfo()
                .addKeyValue("target", target)
                .addKeyValue("transaction", intended.transaction())
                .addKeyValue("revision", intended.revision().value())
                .log("applied by the backend");
        backlog.signal(); // something may have been committed meanwhile
        return 0;
    }

    /**
     * When one system behind an adapter refuses a change, the others keep their part of it. The adapter has to hear that the change is
     * undone, although that leaves no difference to what it confirmed last: it gets an empty change.
     */
    private boolean keepsPartOfRefused() throws BackendUnavailableException {
        return hasRefused && isAdapter();
    }

    private boolean isAdapter() throws BackendUnavailableException {
        return SystemsBehind.areToldWith(Observation.modules(backend));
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

    private BackendChange change(@Nullable TargetSnapshot from, TargetSnapshot to, Backlog.Waiting waiting)
            throws BackendUnavailableException {
        if (from == null) {
            return exclusive ? Difference.whole(term, to) : Amendment.whole(term, held.snapshots(), to, backend);
        }
        List<Path> touched = waiting.incomplete() ? Difference.paths(from, to) : touched(waiting, from);
        return exclusive
                ? Difference.between(term, from, to, touched)
                : Amendment.between(term, from, to, touched, backend);
    }

    private long refused(TargetSnapshot intended, Backlog.Waiting waiting, BackendRefusedException refusal)
            throws InterruptedException {
        pause = RETRY_FIRST;
        hasRefused = true;
        List<Backlog.Step> steps = waiting.steps();
        for (Backlog.Step step : steps.subList(Math.max(0, steps.size() - TargetResult.KEPT), steps.size())) {
            if (step.revision().compareTo(intended.revision()) < 0) {
                noteRefused(step.transaction(), step.revision(), refusal);
            }
        }
        noteRefused(intended.transaction(), intended.revision(), refusal);
        report.refused(reason(refusal));
        held.refused();
        log.atWarn()
                .addKeyValue("target", target)
                .addKeyValue("transaction", intended.transaction())
                .addKeyValue("reason", reason(refusal))
                .log("refused by the backend");
        return REFUSED_RETRY.toMillis();
    }

    private long unavailable(BackendUnavailableException reason) {
        // Whether it changed is not known, so the next change is the whole configuration.
        applied = null;
        report.unreachable(reason(reason));
        log.atWarn()
                .addKeyValue("target", target)
                .addKeyValue("reason", reason(reason))
                .log("backend did not answer");
        Duration now = pause;
        pause = Pauses.after(pause, RETRY_MAX);
        return now.toMillis();
    }

    private static String reason(Exception exception) {
        return String.valueOf(exception.getMessage());
    }

    private void noteApplied(TargetSnapshot sent) throws InterruptedException {
        Revision revision = sent.revision();
        Skipped skipped = Skipped.before(revision, backlog.carriedBy(revision));
        note(new TargetResult(
                target, sent.transaction(), revision, TargetResult.Status.APPLIED, clock.instant(), "", skipped));
    }

    private void noteRefused(long transaction, Revision revision, BackendRefusedException refusal)
            throws InterruptedException {
        note(new TargetResult(
                target, transaction, revision, TargetResult.Status.REFUSED, clock.instant(), reason(refusal)));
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
