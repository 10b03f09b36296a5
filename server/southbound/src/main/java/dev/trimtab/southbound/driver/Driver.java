package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Plan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Delivery to one backend: {@link #observe}, {@link #plan} and {@link #apply}. The first five methods write nothing, and any thread may
 * call them. The others belong to the reconciler. Source: ADR 130.
 */
public interface Driver {
    /**
     * Compares the backend with a configuration.
     *
     * @param isUnsent whether the backend may never have got the configuration, as when it is held. It is then read whole
     */
    Observed observe(TargetSnapshot configuration, boolean isUnsent);

    /** As {@link #observe} for a drift check, which also tells the hold who answers. The last result may stand for the same answer. */
    default Observed check(TargetSnapshot configuration, boolean isUnsent, @Nullable LastComparison last) {
        return observe(configuration, isUnsent);
    }

    /** What an import would make of a configuration. */
    DeviceConfiguration discover(TargetSnapshot present) throws BackendRefusedException, BackendUnavailableException;

    List<BackendPreview> preview(TargetChange change, TargetSnapshot present)
            throws BackendRefusedException, BackendUnavailableException;

    /** The access that the backend has taken away, and that a configuration would give back. */
    List<Revocation> revocations(TargetSnapshot configuration)
            throws BackendRefusedException, BackendUnavailableException;

    /** Whether another address may mean other systems. */
    boolean isKnownByAddress();

    /** Begins a session, which may begin a hold. Gives a comparison with what the backend confirmed last, if that can spare it the whole configuration. */
    Optional<Observed> begin() throws BackendUnavailableException;

    /** Goes on with a change that was left {@link Outcome.Waiting}; empty if there is none. */
    default Optional<Outcome> resume() throws BackendUnavailableException, InterruptedException {
        return Optional.empty();
    }

    /** Whether there is something to send even without a new revision. */
    boolean hasWork(Instant now);

    /** Returns when {@link #hasWork} may become true by itself. */
    Optional<Instant> nextDue(Instant now);

    /** The part of a goal that is sent next. */
    Goal next(Goal goal) throws BackendRefusedException, BackendUnavailableException;

    /** Present if the goal must not be sent yet. */
    Optional<Outcome.Waiting> obstacle(Goal goal) throws BackendUnavailableException;

    Plan plan(Goal goal) throws BackendRefusedException, BackendUnavailableException;

    /** Sends a plan, and records the results of its transactions. */
    Outcome apply(Goal goal, Plan plan)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException;

    /** The drift that a plan has overwritten, once the backend has answered. */
    default List<Edit> corrected(Goal goal, Plan plan, boolean isRefused) {
        return isRefused ? List.of() : plan.corrected();
    }

    /**
     * Records a refusal.
     *
     * @param plan null if there was none yet
     * @return false if it does not stand yet, because less is to be tried at once
     */
    boolean refused(Goal goal, @Nullable Plan plan, BackendRefusedException refusal) throws InterruptedException;
}
