package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;

/** Durations as the language has them: {@code PT15M}, or an object with days, hours, minutes, seconds and milliseconds. */
final class Durations {
    private static final Duration MAX = Duration.ofDays(3660);
    private static final Map<String, Duration> UNITS = Map.of(
            "days", Duration.ofDays(1),
            "hours", Duration.ofHours(1),
            "minutes", Duration.ofMinutes(1),
            "seconds", Duration.ofSeconds(1),
            "milliseconds", Duration.ofMillis(1));

    private Durations() {}

    /** @throws IllegalArgumentException with what is wrong */
    static Duration parse(JsonNode value, Dialect dialect) {
        Duration duration;
        try {
            duration = value.isObject() ? sum(value, dialect) : Duration.parse(value.asText());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(wrong(value), e);
        }
        if (duration.isNegative() || duration.compareTo(MAX) > 0) {
            throw new IllegalArgumentException(wrong(value));
        }
        return duration;
    }

    private static Duration sum(JsonNode value, Dialect dialect) {
        Duration sum = Duration.ZERO;
        for (var part : value.properties()) {
            Duration unit = UNITS.get(part.getKey());
            if (unit == null || !part.getValue().canConvertToLong()) {
                throw new IllegalArgumentException(wrong(value));
            }
            sum = sum.plus(unit.multipliedBy(part.getValue().longValue()));
            if (dialect == Dialect.STANDARD) {
                double fraction = part.getValue().doubleValue() % 1;
                sum = sum.plusNanos(Math.round(fraction * unit.toNanos()));
            }
        }
        return sum;
    }

    private static String wrong(JsonNode value) {
        return value + " is no duration of at most ten years, such as PT15M or {minutes: 15}";
    }
}
