package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.reconcile.ChangePlanner.Plan;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends a change to a backend, in parts if necessary, while this node leads. A device is then read back. Not thread-safe. */
final class ChangeSender {
    private final BackendContext context;
    private final Backend backend;
    private final ChangePlanner planner;
    private final BackendState state;
    private final ReadBack readBack;

    /** The master arbitration that was last reported; null before the first change. */
    private @Nullable Boolean arbitrates;

    ChangeSender(BackendContext context, Backend backend, ChangePlanner planner, BackendState state) {
        this.context = context;
        this.backend = backend;
        this.planner = planner;
        this.state = state;
        this.readBack = new ReadBack(context, backend);
    }

    /**
     * Stores the revision that is about to be sent, unless each new session replaces the device's whole configuration.
     *
     * @return false if another reconciler has taken over, or the target was removed: its empty configuration must not be sent
     */
    boolean prepare(TargetSnapshot intended, BackendChange change) {
        SentRevisions held = context.held();
        if (change.reminder() != null) {
            return held.sendingToAdapter(intended);
        }
        return (context.connection().exclusive() && context.correctsDrift()) ? held.isOurs() : held.sending(intended);
    }

    /**
     * @param change that of the plan, with its marks and origin
     * @param commit null unless the change is a confirmed commit on the device
     */
    void send(
            TargetSnapshot intended,
            Plan plan,
            BackendChange change,
            List<Backlog.Step> steps,
            @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {

        ReadBack.Before before = planner.isAdapter() ? null : readBack.before(intended, plan);
        context.results().confirmLeadership(); // a deposed leader counts no attempt
        state.isSendingToDevice = before != null;
        ApplyObserver.Attempt attempt = context.observer()
                .begin(
                        context.id(),
                        steps.stream().map(Backlog.Step::transaction).toList());
        var outcome = ApplyObserver.Outcome.UNREACHABLE;
        try {
            set(intended, change, commit);
            outcome = ApplyObserver.Outcome.APPLIED;
        } catch (BackendRefusedException e) {
            outcome = ApplyObserver.Outcome.REFUSED;
            throw e;
        } finally {
            attempt.end(outcome);
        }
        if (before != null) {
            boolean hadDoubts = plan.places().stream().anyMatch(context.memory()::hasDoubtsAbout);
            Evidence evidence = readBack.after(intended, plan, before);
            state.evidence = evidence;
            if (evidence.status() == TargetResult.Status.DIFFERS) {
                context.report().differed();
            }
            if (evidence.status() == TargetResult.Status.DIFFERS
                    || !evidence.unknown().isEmpty()
                    || hadDoubts) {
                state.unverified = evidence.unknown().isEmpty()
                        ? BackendState.UNCOMPARED
                        : StateReport.notShown(evidence.unknown());
            }
        }
    }

    private void set(TargetSnapshot intended, BackendChange change, @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException {
        List<BackendChange> parts = planner.parts(change, intended);
        for (int i = 0; i < parts.size(); i++) {
            if (i > 0) {
                context.results().requireLeadership();
            }
            try {
                if (commit == null) {
                    backend.set(parts.get(i));
                } else {
                    commit.begin(parts.get(i));
                }
            } catch (BackendUnavailableException e) {
                if (e.isUnanswered()) {
                    if (commit == null) { // a late confirmed commit ends with its session
                        context.lateSets().add(intended);
                    }
                    state.unverified = BackendState.UNANSWERED;
                }
                throw e;
            } catch (BackendRefusedException e) {
                context.results().requireLeadership();
                if (i > 0 || e.isPartial()) {
                    context.held().keptPart();
                    state.applied = null;
                }
                if (i == 0) {
                    throw e;
                }
                throw new BackendRefusedException(
                        "it took " + i + " of " + parts.size() + " parts and refused the next: " + e.getMessage());
            }
        }
        if (!Objects.equals(arbitrates, backend.arbitrates())) {
            arbitrates = backend.arbitrates();
            context.report().arbitration(arbitrates);
        }
    }
}
