package dev.trimtab.feature.gitops.settings;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.NavigableSet;
import java.util.Objects;

/** The steps of a latched leaf, and which one a value belongs to. */
public record Rounding(Steps steps, Direction direction) {
    public enum Direction {
        UP,
        NEAREST,
        DOWN
    }

    /** Which values are steps. */
    public sealed interface Steps {
        /** The highest step that is not above {@code value}, or else the lowest. */
        BigDecimal below(BigDecimal value);

        /** The lowest step that is not below {@code value}, or else the highest. */
        BigDecimal above(BigDecimal value);
    }

    /** The multiples of a number. */
    public record Multiple(BigDecimal of) implements Steps {
        @Override
        public BigDecimal below(BigDecimal value) {
            return value.divide(of, 0, RoundingMode.FLOOR).multiply(of);
        }

        @Override
        public BigDecimal above(BigDecimal value) {
            return below(value.negate()).negate();
        }
    }

    /** Zero and the powers of ten, with either sign. */
    public record Magnitude() implements Steps {
        @Override
        public BigDecimal below(BigDecimal value) {
            if (value.signum() <= 0) {
                return value.signum() == 0
                        ? BigDecimal.ZERO
                        : above(value.negate()).negate();
            }
            return BigDecimal.ONE.scaleByPowerOfTen(value.precision() - value.scale() - 1);
        }

        @Override
        public BigDecimal above(BigDecimal value) {
            if (value.signum() < 0) {
                return below(value.negate()).negate();
            }
            BigDecimal below = below(value);
            return below.compareTo(value) == 0 ? below : below.scaleByPowerOfTen(1);
        }
    }

    /** Values that somebody has listed. */
    public record Listed(NavigableSet<BigDecimal> values) implements Steps {
        @Override
        public BigDecimal below(BigDecimal value) {
            return Objects.requireNonNullElse(values.floor(value), values.first());
        }

        @Override
        public BigDecimal above(BigDecimal value) {
            return Objects.requireNonNullElse(values.ceiling(value), values.last());
        }
    }

    public BigDecimal round(BigDecimal value) {
        BigDecimal below = steps.below(value);
        BigDecimal above = steps.above(value);
        return switch (direction) {
            case UP -> above;
            case DOWN -> below;
            case NEAREST -> value.subtract(below).compareTo(above.subtract(value)) < 0 ? below : above;
        };
    }
}
