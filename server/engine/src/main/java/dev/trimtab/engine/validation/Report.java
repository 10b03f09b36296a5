package dev.trimtab.engine.validation;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects violations while a configuration is validated, up to a bound. */
final class Report {
    static final Comparator<Violation> ORDER = Comparator.comparing(
                    (Violation each) -> each.path().toString())
            .thenComparing(Violation::rule)
            .thenComparing(Violation::message)
            .thenComparing(each -> String.valueOf(each.value()));

    private final Tolerance tolerance;
    private final @Nullable Baseline baseline;
    private final List<Breach> refused = new ArrayList<>();
    private final BrokenRules.Builder admitted = new BrokenRules.Builder();
    private final Set<XNode> falseWhenNodes = new LinkedHashSet<>();
    private final List<Link> links = new ArrayList<>();

    private @Nullable Task task;
    private @Nullable XNode context;

    Report() {
        this(Tolerance.NONE, null);
    }

    /** @param baseline its violations are not reported; null to report all */
    Report(Tolerance tolerance, @Nullable Baseline baseline) {
        this.tolerance = tolerance;
        this.baseline = baseline;
    }

    /** A report that hands on every violation, and is never full. */
    static Report to(Set<String> waived, Consumer<Breach> each) {
        return new Report(
                new Tolerance(waived, breach -> {
                    each.accept(breach);
                    return true;
                }),
                null);
    }

    boolean isWaived(Task asked) {
        return !tolerance.waived().isEmpty() && tolerance.waived().contains(nameOf(asked));
    }

    private static String nameOf(@Nullable Task asked) {
        return asked == null ? "" : Objects.toString(asked.name(), "");
    }

    /** Says which rule and instance the next violations are of; a null task for those of no rule. */
    void begin(@Nullable Task next, XNode instance) {
        task = next;
        context = instance;
    }

    /** Reports {@code node}, with its value if it is a leaf. */
    void add(XNode node, String rule, String message, @Nullable String appTag) {
        add(breach(node, rule, message, appTag));
    }

    /** With another value, a leaf breaks the same {@code must} or {@code when}. But it is another dangling reference. */
    private Breach breach(XNode node, String rule, String message, @Nullable String appTag) {
        boolean valueMatters =
                node.value() != null && (node.schema().repeats() || !(rule.equals("must") || rule.equals("when")));
        var violation = new Violation(Paths.of(node), rule, isShown(node) ? node.text() : null, message, appTag);
        return new Breach(nameOf(task), violation, valueMatters ? node.text() : "", 0);
    }

    /** A leaf's value for a message. */
    static String shown(XNode leaf) {
        return isShown(leaf) ? leaf.text() : Mask.TEXT;
    }

    private static boolean isShown(XNode node) {
        return node.value() != null
                && !node.schema().node().isSecret()
                && !node.schema().node().isMarked()
                && !HeldSecrets.is(node.schema().node(), Paths.of(node), node.text());
    }

    /** Reports a node that is missing, or a list that misses its bound by {@code excess} entries. */
    void add(Path path, String rule, int excess, String message, @Nullable String appTag) {
        add(new Breach(nameOf(task), new Violation(path, rule, null, message, appTag), "", excess));
    }

    /** Answers whether it is refused. */
    private boolean add(Breach breach) {
        if (baseline != null && task != null && context != null && baseline.has(task, context, breach)) {
            return false;
        }
        if (tolerance.admits().test(breach)) {
            admitted.add(breach);
            return false;
        }
        if (!isFull()) {
            refused.add(breach);
        }
        return true;
    }

    void add(Link link) {
        links.add(link);
    }

    /** Reports a stored node that may not exist. */
    void addWithered(XNode node, String message) {
        if (add(breach(node, "when", message, null))) {
            falseWhenNodes.add(node);
        }
    }

    boolean isFull() {
        return refused.size() >= Validator.VIOLATIONS_MAX;
    }

    /** Violations by path, then rule, then message: the same whatever the order of the checks. */
    Verdict toVerdict(ConstraintIndexes indexes) {
        if (refused.isEmpty() && falseWhenNodes.isEmpty()) {
            return new Verdict(List.of(), Set.of(), indexes, links, Map.of(), admitted.build());
        }
        Set<Instance> topmost = falseWhenNodes.stream()
                .filter(node -> !isBelowWithered(node))
                .map(Paths::instance)
                .collect(Collectors.toUnmodifiableSet());
        Map<Violation, String> rules = new HashMap<>();
        refused.forEach(breach -> rules.putIfAbsent(breach.violation(), breach.rule()));
        return new Verdict(
                rules.keySet().stream().sorted(ORDER).toList(), topmost, indexes, links, rules, admitted.build());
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
