package dev.trimtab.feature.loops;

import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Refuses guard rails that would guard nothing, and two rules for one leaf. */
final class LoopValidation {
    private final Function<TargetId, Optional<LoadedModel>> models;
    private final List<Violation> violations = new ArrayList<>();

    private LoopValidation(Function<TargetId, Optional<LoadedModel>> models) {
        this.models = models;
    }

    /** Looks only at loops whose targets, rules or conditions have changed, so that a loop can always be paused. */
    static Verdict check(
            Map<String, Loop> before, Map<String, Loop> after, Function<TargetId, Optional<LoadedModel>> models) {
        var validation = new LoopValidation(models);
        for (Loop loop : after.values()) {
            Loop old = before.get(loop.name());
            if (old == null
                    || !old.targets().equals(loop.targets())
                    || !Set.copyOf(old.rules()).equals(Set.copyOf(loop.rules()))
                    || !Set.copyOf(old.stops()).equals(Set.copyOf(loop.stops()))) {
                loop.rules().forEach(rule -> validation.check(loop, rule, after.values()));
                loop.stops().forEach(stop -> validation.check(loop, stop));
            }
        }
        return Verdict.ofSettings(validation.violations);
    }

    private void check(Loop loop, Rule rule, Collection<Loop> all) {
        Path at = place(loop, "rule", rule.name());
        for (TargetId target : loop.targets()) {
            leaf(at, target, rule.leaves(), rule.needsNumbers()).ifPresent(leaf -> {
                if (!leaf.config() || leaf.isKey() || leaf.isSecret() || leaf.isInSecretList()) {
                    add(at, rule.leaves(), "a loop cannot own state, a key or a secret");
                }
                rule.values().stream()
                        .filter(value -> !leaf.type().takes(value))
                        .forEach(value -> add(at, rule.leaves(), "the leaf cannot have the value '" + value + "'"));
            });
        }
        for (Loop other : all) {
            if (!Collections.disjoint(loop.targets(), other.targets())) {
                other.rules().stream()
                        .filter(theirs -> !(other.name().equals(loop.name()) && theirs.equals(rule)))
                        .filter(theirs -> theirs.leaves().matches(rule.leaves().path()))
                        .forEach(theirs -> add(
                                at,
                                rule.leaves(),
                                "a leaf has one owner, and rule " + theirs.name() + " of loop " + other.name()
                                        + " has this one"));
            }
        }
    }

    private void check(Loop loop, Stop stop) {
        Path at = place(loop, "stop", stop.name());
        for (TargetId target : stop.target() == null ? loop.targets() : Set.of(stop.target())) {
            leaf(at, target, stop.leaves(), stop.comparison().needsNumbers()).ifPresent(leaf -> {
                if (leaf.isSecret() || leaf.isInSecretList()) {
                    add(at, stop.leaves(), "a condition cannot read a secret");
                } else if (!stop.comparison().needsNumbers()
                        && !leaf.type().takes(stop.comparison().operand())) {
                    add(
                            at,
                            stop.leaves(),
                            "the leaf cannot have the value '"
                                    + stop.comparison().operand() + "'");
                }
            });
        }
    }

    private Optional<SchemaNode> leaf(Path at, TargetId target, RulePattern pattern, boolean needsNumbers) {
        Optional<LoadedModel> model = models.apply(target);
        Optional<SchemaNode> leaf = model.flatMap(pattern::in);
        if (model.isEmpty()) {
            add(at, pattern, "there is no target " + target + " yet; add it first");
        } else if (leaf.isEmpty()) {
            add(at, pattern, "the model of target " + target + " has no such leaf");
        } else if (needsNumbers && !LeafValues.isNumber(leaf.get())) {
            add(at, pattern, "the leaf is no number");
        }
        return leaf;
    }

    private static Path place(Loop loop, String list, String name) {
        return loop.path().child(new PathElement(list, Map.of("name", name))).child("path");
    }

    private void add(Path at, RulePattern value, String message) {
        violations.add(new Violation(at, "guard-rail", value.toString(), message, null));
    }
}
