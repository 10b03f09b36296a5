package dev.trimtab.feature.loops;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.read.LeafValues;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a loop may change some leaves.
 *
 * @param values the only ones that it may set; empty for any
 */
record Rule(
        String name,
        @Setting("path") RulePattern leaves,
        @Nullable BigDecimal min,
        @Nullable BigDecimal max,
        @Nullable BigDecimal maxStep,
        List<String> values,
        Duration minInterval) {

    boolean needsNumbers() {
        return min != null || max != null || maxStep != null;
    }

    /** Refuses a value that is not allowed, or too far from the one before. */
    void check(Loop loop, LeafChange change) {
        String after = change.after();
        if (!values.isEmpty()
                && (after == null
                        || values.stream().noneMatch(value -> LeafValues.isSpelling(change.schema(), value, after)))) {
            throw loop.refusal("value", name, change.path() + " may only be " + String.join(", ", values));
        }
        if (!needsNumbers()) {
            return;
        }
        if (after == null || !LeafValues.isNumber(change.schema())) {
            throw loop.refusal("range", name, change.path() + " must stay a number");
        }
        var number = new BigDecimal(after);
        if (min != null && number.compareTo(min) < 0) {
            throw loop.refusal("range", name, change.path() + " may not be below " + plain(min));
        }
        if (max != null && number.compareTo(max) > 0) {
            throw loop.refusal("range", name, change.path() + " may not be above " + plain(max));
        }
        if (maxStep != null) {
            String before = change.before();
            if (before == null) {
                throw loop.refusal("step", name, change.path() + " has no value to step from");
            }
            if (number.subtract(new BigDecimal(before)).abs().compareTo(maxStep) > 0) {
                throw loop.refusal(
                        "step", name, change.path() + " may change by at most " + plain(maxStep) + " at once");
            }
        }
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
