package dev.trimtab.southbound.drift;

import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.state.Cause;
import java.time.Instant;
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
}
