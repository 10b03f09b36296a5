package dev.trimtab.feature.gitops.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

    static LatchPolicy of(JsonNode json) {
        Rounding.Steps steps = json.has("multiple")
                ? new Rounding.Multiple(new BigDecimal(json.path("multiple").asText()))
                : json.has("step")
                        ? new Rounding.Listed(json.path("step")
                                .valueStream()
                                .map(step -> new BigDecimal(step.asText()))
                                .collect(Collectors.toCollection(TreeSet::new)))
                        : new Rounding.Magnitude();
        return new LatchPolicy(
                json.path("name").asText(),
                RepositorySettings.texts(json.path("target")),
                RepositorySettings.place(json.path("path")),
                json.has("observed-path")
                        ? new Observed(
                                json.has("observed-target")
                                        ? new TargetId(
                                                json.path("observed-target").asText())
                                        : null,
                                RepositorySettings.place(json.path("observed-path")),
                                json.path("restore-when-lost").asBoolean())
                        : null,
                new Rounding(
                        steps,
                        Rounding.Direction.valueOf(json.path("round").asText().toUpperCase(Locale.ROOT))),
                json.path("hysteresis").asInt(),
                Duration.ofSeconds(json.path("hold-time").asLong()),
                Duration.ofSeconds(json.path("min-interval").asLong()),
                number(json.get("minimum")),
                number(json.get("maximum")),
                number(json.get("max-jump")),
                json.path("mode").asText().equals("propose"));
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
