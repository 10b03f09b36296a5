package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        JsonNode configuration) {
    public enum Mode {
        ACTIVE,
        PROPOSE,
        PAUSED
    }

    /** By their names. */
    static SortedMap<String, Loop> parseAll(JsonNode loops) {
        SortedMap<String, Loop> all = new TreeMap<>();
        loops.path("loop").valueStream().map(Loop::parse).forEach(loop -> all.put(loop.name(), loop));
        return all;
    }

    private static Loop parse(JsonNode json) {
        return new Loop(
                json.path("name").asText(),
                Mode.valueOf(json.path("mode").asText().toUpperCase(Locale.ROOT)),
                texts(json, "target").map(TargetId::new).collect(Collectors.toUnmodifiableSet()),
                Duration.ofSeconds(json.path("hold").asLong()),
                json.path("rule").valueStream().map(Rule::parse).toList(),
                json.path("stop").valueStream().map(Stop::parse).toList(),
                json);
    }

    static Stream<String> texts(JsonNode json, String name) {
        return json.path(name).valueStream().map(JsonNode::asText);
    }

    static @Nullable BigDecimal number(JsonNode json, String name) {
        return json.has(name) ? new BigDecimal(json.path(name).asText()).stripTrailingZeros() : null;
    }

    /** Its entry in the target {@code system}. */
    Path path() {
        return Path.parse("/system/loops").child(new PathElement("loop", Map.of("name", name)));
    }

    /** A loop never reviews its own proposals. */
    boolean isReviewedBy(Principal principal) {
        return !principal.subject().equals(name)
                && (texts(configuration, "reviewer").anyMatch(principal.subject()::equals)
                        || texts(configuration, "reviewer-group").anyMatch(principal.groups()::contains));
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
