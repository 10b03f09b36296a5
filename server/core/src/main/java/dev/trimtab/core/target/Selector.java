package dev.trimtab.core.target;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses targets by their {@linkplain TargetLabels labels}, in the syntax of Kubernetes' label selectors (ADR 121). {@code *} is every
 * target, and a value in double quotes may have any character.
 */
public final class Selector {
    private final String text;
    private final List<Requirement> requirements;

    /** @param values none for a label with any value */
    record Requirement(String label, Set<String> values, boolean isNegated) {
        boolean isMetBy(Map<String, String> labels) {
            String value = labels.get(label);
            return isNegated != (value != null && (values.isEmpty() || values.contains(value)));
        }
    }

    private Selector(String text, List<Requirement> requirements) {
        this.text = text;
        this.requirements = requirements;
    }

    /** Reads one.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}, which names the place and the cause */
    public static Selector parse(String text) {
        return new Selector(text.strip(), new SelectorParser(text).requirements());
    }

    /** {@code system} has no labels, and is never matched. */
    public boolean matches(Map<String, String> labels) {
        return !labels.isEmpty() && requirements.stream().allMatch(one -> one.isMetBy(labels));
    }

    /** A warning for each negated label that no target has: such a typo excludes nothing. */
    public List<String> warnings(Predicate<Selector> matchesAny) {
        return requirements.stream()
                .filter(Requirement::isNegated)
                .map(Requirement::label)
                .distinct()
                .filter(label ->
                        !matchesAny.test(new Selector(label, List.of(new Requirement(label, Set.of(), false)))))
                .map(label -> "no target has the label '" + label + "', so the selector '" + text
                        + "' excludes nothing by it")
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Selector that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** As it was written. */
    @Override
    public String toString() {
        return text;
    }
}
