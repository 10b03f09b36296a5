package dev.trimtab.southbound.apply;

import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.plan.PriorState;
import dev.trimtab.southbound.plan.Replay;
import dev.trimtab.southbound.records.BackendContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The one place that writes to a backend, while this node leads. Not thread-safe. */
public final class ChangeSender {
    private final BackendContext context;
    private final Backend backend;

    /** The master arbitration that was last reported; null before the first change. */
    private @Nullable Boolean arbitrates;

    /** Finds out what the backend has made of a change. */
    @FunctionalInterface
    public interface Verification {
        Evidence get() throws BackendUnavailableException, InterruptedException;
    }

    public ChangeSender(BackendContext context, Backend backend) {
        this.context = context;
        this.backend = backend;
    }

    /** Stores what a plan overwrites. This comes before the revision is noted as sent: from then on, the backend may show our values. */
    public void save(Plan plan) throws BackendRefusedException, BackendUnavailableException {
        for (Replay.Saving saving : plan.restoration().savings()) {
            if (saving.isNew()) {
                context.overwritten().save(context.id(), saving.change(), saving.nodes());
            }
        }
        PriorState services = plan.services();
        if (services != null) {
            services.store(context.records().prior());
        }
    }

    /** Tells a device the term, with an empty Set. */
    public void fence(long term) throws BackendRefusedException, BackendUnavailableException {
        context.results().confirmLeadership();
        if (backend.arbitrates() && context.sent().isOurs()) {
            backend.set(new BackendChange(term, List.of(), List.of(), List.of()));
        }
        context.report().arbitration(backend.arbitrates());
    }

    /**
     * Sends the parts of one change.
     *
     * @param commit null unless the change is a confirmed commit on the device
     */
    public Evidence send(Goal goal, List<BackendChange> parts, @Nullable TimedCommit commit, Verification verification)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        context.results().confirmLeadership(); // a deposed leader counts no attempt
        List<Long> transactions =
                goal.steps().stream().map(Backlog.Step::transaction).toList();
        ApplyObserver.Attempt attempt = context.observer().begin(context.id(), transactions);
        var outcome = ApplyObserver.Outcome.UNREACHABLE;
        Evidence evidence;
        try {
            set(goal.to(), parts, commit);
            evidence = verification.get();
            boolean isApplied = evidence.status() == TargetResult.Status.APPLIED
                    && !backend.features().reportsDeliveries();
            outcome = isApplied ? ApplyObserver.Outcome.APPLIED : ApplyObserver.Outcome.ACCEPTED;
        } catch (BackendRefusedException e) {
            outcome = ApplyObserver.Outcome.REFUSED;
            throw e;
        } finally {
            attempt.end(outcome);
        }

        return evidence;
    }

    private void set(TargetSnapshot intended, List<BackendChange> parts, @Nullable TimedCommit commit)
            throws BackendRefusedException, BackendUnavailableException {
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
                if (e.isUnanswered() && commit == null) { // a late confirmed commit ends with its session
                    context.lateSets().add(intended, parts.get(i));
                }
                throw e;
            } catch (BackendRefusedException e) {
                context.results().requireLeadership();
                if (i > 0 || e.isPartial()) {
                    context.sent().keptPart();
                }
                throw i == 0
                        ? e
                        : BackendRefusedException.partial("it took " + i + " of " + parts.size()
                                + " parts and refused the next: " + e.getMessage());
            }
        }
        if (!Objects.equals(arbitrates, backend.arbitrates())) {
            arbitrates = backend.arbitrates();
            context.report().arbitration(arbitrates);
        }
    }
}
