package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is to be said of a configuration, or of what a change adds to it; immutable.
 *
 * @param violations sorted by path, rule and message; at most {@link Validator#VIOLATIONS_MAX}; empty if the configuration is valid
 * @param falseWhenNodes every stored node whose {@code when} is not true and that no other of these contains, however many; each is
 *     among the violations too. Who finds that nobody wrote them in this change may delete them and ask again (RFC 7950 section
 *     8.2)
 * @param indexes what is known about the tree that was validated
 * @param links the references to other targets that the change touches; the caller checks that their entries exist
 * @param rules the {@linkplain Breach#rule name of the rule} of each violation
 * @param admitted the violations that the {@link Tolerance} lets pass; they are not among the others
 */
public record Verdict(
        List<Violation> violations,
        Set<Instance> falseWhenNodes,
        ConstraintIndexes indexes,
        List<Link> links,
        Map<Violation, String> rules,
        BrokenRules admitted) {
    public Verdict {
        violations = List.copyOf(violations);
        links = List.copyOf(links);
        falseWhenNodes = Set.copyOf(falseWhenNodes);
    }
}
