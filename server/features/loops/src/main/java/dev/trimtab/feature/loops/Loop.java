package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An entry of {@code /system/loops}.
 *
 * @param hold how long it leaves a leaf alone that somebody else has changed
 * @param configuration the entry as JSON, with defaults; not to be modified
 */
public record Loop(
        String name,
        Mode mode,
        Set<TargetId> targets,
        Duration hold,
        List<Rule> rules,
        List<Stop> stops,
        Set<String> reviewers,
        Set<String> reviewerGroups,
        @Setting(Setting.SELF) JsonNode configuration) {
    public enum Mode {
        ACTIVE,
        PROPOSE,
        PAUSED
    }

    /** {@code /system/loops}. */
    record All(List<Loop> loops) {
        SortedMap<String, Loop> byName() {
            return new TreeMap<>(Maps.uniqueIndex(loops, Loop::name));
        }
    }

    /** Its entry in the target {@code system}. */
    Path path() {
        return Path.parse("/system/loops").child(new PathElement("loop", Map.of("name", name)));
    }

    /** A loop never reviews its own proposals. */
    boolean isReviewedBy(Principal principal) {
        return !principal.subject().equals(name)
                && (reviewers.contains(principal.subject())
                        || reviewerGroups.stream().anyMatch(principal.groups()::contains));
    }

    Optional<Rule> ruleOf(TargetId target, Path leaf) {
        return rules.stream()
                .filter(rule -> targets.contains(target) && rule.leaves().matches(leaf))
                .findFirst();
    }

    /** The longest {@code min-interval} of its rules. */
    Duration longestInterval() {
        return rules.stream()
                .map(Rule::minInterval)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    FailureException refusal(String reason, String rule, String detail) {
        return new Failure.GuardRail(name, reason, rule, detail).asException();
    }
}
