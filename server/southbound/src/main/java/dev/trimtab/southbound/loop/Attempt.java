package dev.trimtab.southbound.loop;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.Departures;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One planned attempt to bring a backend to a goal.
 *
 * @param changes those that lead to the goal; empty for an adapter
 * @param isWrite whether there is anything to send. An adapter sometimes needs a change without operations
 * @param isDoubtful whether the backend has to be compared afterwards, whatever it shows of the change
 * @param timer null unless the device can roll a commit back by itself
 */
public record Attempt(
        Goal goal,
        DeliveryPlan plan,
        List<LoggedChange> changes,
        boolean isWrite,
        boolean isDoubtful,
        @Nullable Timer timer) {
    /**
     * The use of a device's own timer.
     *
     * @param deadline when the server undoes the goal's commit; null if that needs no confirmation, or has got it
     * @param outlastsSession whether the device keeps the commit when the session ends
     * @param isRunning whether the device has the goal's commit from an earlier session, so that nothing is sent
     */
    public record Timer(@Nullable Instant deadline, boolean outlastsSession, boolean isRunning) {}

    public boolean outlastsSession() {
        return timer != null && timer.outlastsSession();
    }

    public boolean isAtDevice() {
        return timer != null && timer.isRunning();
    }

    public TargetSnapshot to() {
        return goal.to();
    }

    /**
     * Returns where the plan differs from the configuration, for the audit log. A pure correction has no such nodes, since the log names
     * the drift that it overwrites.
     */
    public Departures departures(ManagementPolicy policy) {
        return changes.isEmpty() && !plan.writesOldValues() ? Departures.NONE : plan.departures(to(), policy);
    }

    /** The time at which the goal's commit is undone, if the device is to do that. */
    @Nullable Instant deadline() {
        return timer == null ? null : timer.deadline();
    }

    /** Whether one of the changes was a confirmed commit, and no later one undoes it. */
    boolean hasTimedChange() {
        return changes.stream()
                .anyMatch(change -> change.lineage().is(Lineage.Mark.TIMED)
                        && changes.stream()
                                .noneMatch(undo -> undo.lineage().undone().equals(change.revision())));
    }

    /** Whether one of the changes takes something over from a backend. */
    boolean isImport(BackendId backend) {
        return changes.stream()
                .anyMatch(change ->
                        change.isImportAt(backend) && !change.lineage().isUndo());
    }

    /** Whether a refusal of the old values that an undo restores would keep a later change from the backend. */
    boolean oldValuesBlockLaterChange(BackendId backend) {
        return plan.writesOldValues()
                && changes.size() > 1
                && !changes.getLast().lineage().isUndo()
                && !changes.getLast().isImportAt(backend);
    }
}
