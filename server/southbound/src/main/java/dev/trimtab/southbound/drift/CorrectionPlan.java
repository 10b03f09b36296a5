package dev.trimtab.southbound.drift;

import dev.trimtab.model.Path;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a correction of one backend would overwrite.
 *
 * @param checked the differences between the backend and the configuration, with the changes that wait
 * @param deletesMost whether it deletes most of the backend's values, and so needs a request that allows that
 * @param hold why the backend is held; null if it is not
 */
public record CorrectionPlan(
        Checked checked, boolean deletesMost, @Nullable Cause hold) {
    public static CorrectionPlan of(String backend, Observed observed, Instant now, @Nullable Cause hold) {
        return switch (observed) {
            case Observed.Compared found ->
                new CorrectionPlan(
                        new Checked(backend, Optional.of(Drift.of(found, now, _ -> true)), found.remark()),
                        found.deletesMost(),
                        hold);
            case Observed.Unknown unknown ->
                new CorrectionPlan(Checked.unknown(backend, unknown.reason()), false, hold);
        };
    }

    /** Returns this plan for the case that the device's own host keys are imported first. */
    public CorrectionPlan keeping(List<Path> hostKeys) {
        return hostKeys.isEmpty()
                ? this
                : new CorrectionPlan(
                        new Checked(
                                checked.backend(),
                                checked.drift().map(found -> found.without(hostKeys)),
                                "the device keeps its own host key, which is imported first: "
                                        + StateReport.listed(hostKeys)),
                        deletesMost,
                        hold);
    }
}
