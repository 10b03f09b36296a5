package dev.trimtab.engine.validation;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects violations while a configuration is validated, up to a bound. */
final class Report {
    private static final Comparator<Violation> ORDER = Comparator.comparing(
                    (Violation each) -> each.path().toString())
            .thenComparing(Violation::rule)
            .thenComparing(Violation::message)
            .thenComparing(each -> String.valueOf(each.value()));

    private final Predicate<Violation> wanted;
    private final List<Violation> violations = new ArrayList<>();
    private final Set<XNode> falseWhenNodes = new LinkedHashSet<>();
    private final List<Link> links = new ArrayList<>();

    Report() {
        this(_ -> true);
    }

    /** A report of nothing but the violations that are {@code wanted}. */
    Report(Predicate<Violation> wanted) {
        this.wanted = wanted;
    }

    /** Reports {@code node}, with its value if it is a leaf. */
    void add(XNode node, String rule, String message, @Nullable String appTag) {
        add(Paths.of(node), rule, isShown(node) ? node.text() : null, message, appTag);
    }

    /** A leaf's value for a message. */
    static String shown(XNode leaf) {
        return isShown(leaf) ? leaf.text() : Mask.TEXT;
    }

    private static boolean isShown(XNode node) {
        return node.value() != null
                && !node.schema().node().isSecret()
                && !node.schema().node().isMarked();
    }

    void add(Path path, String rule, @Nullable String value, String message, @Nullable String appTag) {
        var violation = new Violation(path, rule, value, message, appTag);
        if (!isFull() && wanted.test(violation)) {
            violations.add(violation);
        }
    }

    void add(Link link) {
        links.add(link);
    }

    /** Reports a stored node that may not exist. */
    void addWithered(XNode node, String message) {
        falseWhenNodes.add(node);
        add(node, "when", message, null);
    }

    boolean isFull() {
        return violations.size() >= Validator.VIOLATIONS_MAX;
    }

    /** Violations by path, then rule, then message: the same whatever the order of the checks. */
    Verdict toVerdict(ConstraintIndexes indexes) {
        if (violations.isEmpty() && falseWhenNodes.isEmpty()) {
            return new Verdict(List.of(), Set.of(), indexes, links);
        }
        Set<Instance> topmost = falseWhenNodes.stream()
                .filter(node -> !isBelowWithered(node))
                .map(Paths::instance)
                .collect(Collectors.toUnmodifiableSet());
        return new Verdict(violations.stream().distinct().sorted(ORDER).toList(), topmost, indexes, links);
    }

    private boolean isBelowWithered(XNode node) {
        for (XNode at = node.parent(); at != null; at = at.parent()) {
            if (falseWhenNodes.contains(at)) {
                return true;
            }
        }
        return false;
    }
}
