package dev.trimtab.feature.gitops.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/git/repository/latch}.
 *
 * @param targets empty for all of the repository
 * @param observed null if the leaf itself is observed
 */
public record LatchPolicy(
        String name,
        Set<String> targets,
        RulePattern place,
        @Nullable Observed observed,
        Rounding rounding,
        int hysteresisPercent,
        Duration dwellTime,
        Duration minInterval,
        @Nullable BigDecimal minimum,
        @Nullable BigDecimal maximum,
        @Nullable BigDecimal maxJump,
        boolean proposes) {
    /** Where values are observed; a null target is that of the leaf. */
    public record Observed(@Nullable TargetId target, RulePattern place, boolean restoresWhenLost) {}

    /** The leaves that say how a value is rounded. */
    record Steps(@Nullable BigDecimal multiple, Set<BigDecimal> steps, Rounding.Direction round) {
        Rounding rounding() {
            if (multiple != null) {
                return new Rounding(new Rounding.Multiple(multiple), round);
            }
            return new Rounding(
                    steps.isEmpty() ? new Rounding.Magnitude() : new Rounding.Listed(new TreeSet<>(steps)), round);
        }
    }

    @Binds
    static LatchPolicy of(
            String name,
            Set<String> targets,
            RulePattern path,
            @Nullable TargetId observedTarget,
            @Nullable RulePattern observedPath,
            boolean restoreWhenLost,
            @Setting(Setting.SELF) Steps steps,
            int hysteresis,
            Duration holdTime,
            Duration minInterval,
            @Nullable BigDecimal minimum,
            @Nullable BigDecimal maximum,
            @Nullable BigDecimal maxJump,
            String mode) {
        Observed observed = observedPath == null ? null : new Observed(observedTarget, observedPath, restoreWhenLost);
        return new LatchPolicy(
                name,
                targets,
                path,
                observed,
                steps.rounding(),
                hysteresis,
                holdTime,
                minInterval,
                minimum,
                maximum,
                maxJump,
                mode.equals("propose"));
    }

    /** The number that a leaf has, also as text; null if it has none. */
    public static @Nullable BigDecimal number(@Nullable JsonNode value) {
        return value != null && value.asText().matches("-?\\d{1,20}(\\.\\d{1,20})?")
                ? new BigDecimal(value.asText())
                : null;
    }

    public boolean isFor(TargetId target) {
        return targets.isEmpty() || targets.contains(target.value());
    }

    /** What is latched for a value. */
    public BigDecimal step(BigDecimal value) {
        BigDecimal step = rounding.round(value);
        step = minimum == null ? step : step.max(minimum);
        return new BigDecimal((maximum == null ? step : step.min(maximum))
                .stripTrailingZeros()
                .toPlainString());
    }

    /** 1 if the value has left the step of {@code latched} upwards by more than the hysteresis, -1 if downwards, else 0. */
    public int side(BigDecimal value, BigDecimal latched) {
        BigDecimal margin = value.abs().multiply(BigDecimal.valueOf(hysteresisPercent, 2));
        BigDecimal step = step(latched);
        if (step(value.subtract(margin)).compareTo(step) > 0) {
            return 1;
        }
        return step(value.add(margin)).compareTo(step) < 0 ? -1 : 0;
    }
}
