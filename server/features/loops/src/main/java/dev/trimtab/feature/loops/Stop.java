package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.read.LeafPattern;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A condition that stops a loop.
 *
 * @param target where the leaves are; null for the target that the loop changes
 */
record Stop(
        String name,
        @Nullable TargetId target,
        LeafPattern leaves,
        Comparison comparison,
        String operand,
        boolean stopsIfMissing) {
    enum Comparison {
        ABOVE("above", "is above"),
        BELOW("below", "is below"),
        EQUALS("equals", "is"),
        DIFFERS("differs-from", "is not");

        private final String leaf;
        private final String words;

        Comparison(String leaf, String words) {
            this.leaf = leaf;
            this.words = words;
        }
    }

    static Stop parse(JsonNode json) {
        Comparison comparison = Stream.of(Comparison.values())
                .filter(one -> json.has(one.leaf))
                .findFirst()
                .orElseThrow();
        return new Stop(
                json.path("name").asText(),
                json.has("target") ? new TargetId(json.path("target").asText()) : null,
                LeafPattern.parse(json.path("path").asText()),
                comparison,
                json.path(comparison.leaf).asText(),
                json.path("if-missing").asText().equals("stop"));
    }

    boolean needsNumbers() {
        return comparison == Comparison.ABOVE || comparison == Comparison.BELOW;
    }

    /** Refuses the change of a leaf while the condition is true. The value is not told: the loop may lack the right to read it. */
    void check(Loop loop, TargetId changed, Path leaf, Targets targets) {
        LeafPattern relevant = target == null ? leaves.beside(leaf) : leaves;
        Optional<TargetView> view = targets.find(target == null ? changed : target);
        List<Boolean> verdicts = view.flatMap(one -> leaves.in(one.model()))
                .filter(schema -> needsNumbers()
                        ? LeafPattern.isNumber(schema)
                        : schema.type().takes(operand))
                .map(schema -> relevant.values(new VisibleTarget(view.orElseThrow(), Visibility.ALL)).stream()
                        .map(found -> holds(schema, found.text()))
                        .toList())
                .orElse(List.of());
        if (verdicts.isEmpty() && stopsIfMissing) {
            throw loop.refusal("stopped", name, "it is stopped while " + relevant + " has no value");
        }
        if (verdicts.contains(true)) {
            throw loop.refusal(
                    "stopped", name, "it is stopped while " + relevant + " " + comparison.words + " " + operand);
        }
    }

    private boolean holds(SchemaNode leaf, String value) {
        return switch (comparison) {
            case ABOVE -> new BigDecimal(value).compareTo(new BigDecimal(operand)) > 0;
            case BELOW -> new BigDecimal(value).compareTo(new BigDecimal(operand)) < 0;
            case EQUALS -> LeafPattern.isSpelling(leaf, operand, value);
            case DIFFERS -> !LeafPattern.isSpelling(leaf, operand, value);
        };
    }
}
