package dev.trimtab.core.authz;

import dev.trimtab.core.authz.PathRule.Effect;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one role for one action on one target.
 *
 * <p>Of the rules whose path is the node's or leads to it, the one with the longest path decides; of two as long the one with more keys, then
 * the denial. Where no rule speaks, the answer is no.
 *
 * @param role its name, for people
 * @param through what gave the role to the principal, such as {@code group operator@acme}, for people
 * @param rules in the order in which they decide: the first that covers a node does
 */
public record Grant(String role, String through, List<PathRule> rules) {
    public Grant {
        rules = rules.stream().sorted(PathRule.BY_WEIGHT).toList();
    }

    Grant withCanonicalKeys(LoadedModel model) {
        Stream<PathRule> canonical =
                rules.stream().map(rule -> new PathRule(rule.effect(), CanonicalPaths.meaning(model, rule.path())));
        return new Grant(
                role,
                through,
                Stream.concat(rules.stream(), canonical).distinct().toList());
    }

    boolean allowsAnything() {
        return rules.stream().anyMatch(rule -> rule.effect() == Effect.ALLOW);
    }

    /** Whether it denies only nodes that a model lacks. */
    boolean covers(LoadedModel model) {
        return rules.stream()
                        .anyMatch(rule ->
                                rule.effect() == Effect.ALLOW && rule.path().isRoot())
                && rules.stream()
                        .filter(rule -> rule.effect() == Effect.DENY)
                        .noneMatch(rule -> mayName(model.root(), rule.path()));
    }

    private static boolean mayName(SchemaNode root, Path rule) {
        if (rule.isRoot()) {
            return true;
        }
        String first = rule.elements().getFirst().name();
        return !first.matches("[A-Za-z_][\\w.-]*")
                || root.children().stream().anyMatch(child -> child.name().equals(first));
    }

    boolean allowsEverything() {
        return rules.stream().allMatch(rule -> rule.effect() == Effect.ALLOW)
                && rules.stream().anyMatch(rule -> rule.path().equals(Path.ROOT));
    }

    /** As {@link PolicyDecision#access} has it. */
    Access access(Path node) {
        @Nullable Access heavier = null;
        for (PathRule rule : rules) {
            if (rule.covers(node)) {
                return together(heavier, whole(rule.effect()));
            }
            if (rule.touches(node)) {
                heavier = together(heavier, whole(rule.effect()));
            }
        }
        return together(heavier, Access.NONE);
    }

    /** The rules that {@link #access} goes by; empty where none speaks of the node. */
    List<PathRule> deciding(Path node) {
        List<PathRule> deciding = new ArrayList<>();
        for (PathRule rule : rules) {
            if (rule.touches(node)) {
                deciding.add(rule);
            }
            if (rule.covers(node)) {
                break;
            }
        }
        return deciding;
    }

    private static Access whole(Effect effect) {
        return effect == Effect.ALLOW ? Access.ALL : Access.NONE;
    }

    private static Access together(@Nullable Access heavier, Access next) {
        return heavier == null || heavier == next ? next : Access.SOME;
    }
}
