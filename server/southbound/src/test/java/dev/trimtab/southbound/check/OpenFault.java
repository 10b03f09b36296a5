package dev.trimtab.southbound.check;

import com.google.common.collect.ImmutableList;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault of the server that the check finds, and that is not mended yet. The exhaustive run leaves its sequences out, and a test demands
 * that the example is still found. docs/contributing/delivery-check.md lists them.
 */
enum OpenFault {
    /** An undo saves nothing about the other case of a choice that it brings back. So the undo of that undo leaves it there. */
    RETURNED_CASE_STAYS(
            Shape.CHOICE,
            "3 an undo does not restore",
            "colleague -clock, .*undo \\d, .*undo \\d$",
            "change clock/city=u, colleague -clock, undo 1, undo 2",
            Policy.values());

    final Shape shape;
    final String rule;
    final String example;
    final ImmutableList<Policy> policies;
    private final Pattern steps;

    OpenFault(Shape shape, String rule, String steps, String example, Policy... policies) {
        this.shape = shape;
        this.rule = rule;
        this.steps = Pattern.compile(steps);
        this.example = example;
        this.policies = ImmutableList.copyOf(policies);
    }

    static boolean explains(Shape shape, Policy policy, String rule, String steps) {
        return Stream.of(values())
                .anyMatch(one -> one.shape == shape
                        && one.policies.contains(policy)
                        && one.rule.equals(rule)
                        && one.steps.matcher(steps).find());
    }
}
