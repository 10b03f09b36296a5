package dev.trimtab.core.authz;

import dev.trimtab.model.Path;
import java.util.Comparator;

/**
 * A policy's rule for one subtree.
 *
 * @param pattern node names without their modules, with or without keys; an element without keys speaks of every entry
 */
public record PathRule(Effect effect, RulePattern pattern) {

    public enum Effect {
        ALLOW,
        DENY
    }

    /** The rule that decides comes first: the longest path, then the most keys, then the denial. */
    static final Comparator<PathRule> BY_WEIGHT = Comparator.comparing(PathRule::pattern, RulePattern.BY_WEIGHT)
            .thenComparing(PathRule::effect, Comparator.reverseOrder());

    public PathRule(Effect effect, Path path) {
        this(effect, new RulePattern(path));
    }

    static PathRule allow(String path) {
        return new PathRule(Effect.ALLOW, Path.parse(path));
    }

    static PathRule deny(String path) {
        return new PathRule(Effect.DENY, Path.parse(path));
    }

    /** Whether this rule decides a node that {@code other} would decide without it. */
    public boolean overrules(PathRule other) {
        return touches(other.path()) && BY_WEIGHT.compare(this, other) < 0;
    }

    public Path path() {
        return pattern.path();
    }

    boolean covers(Path node) {
        return pattern.covers(node);
    }

    boolean touches(Path query) {
        return pattern.touchesQuery(query);
    }
}
