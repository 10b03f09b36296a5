package dev.trimtab.api.rest.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.contract.fleet.FigureDto;
import dev.trimtab.contract.fleet.HealthCountDto;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.queries.list.RowQuestion;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One figure of a model's hints: counts the entries of a list by the rules of their health. For one request. */
final class FigureCounter {
    private final FigureDto figure;
    private final List<Rule> rules;
    private final RowQuestion question;
    private final int[] totals;

    private record Rule(String title, String leaf, String value, String tone) {}

    /** @param hints of the model, by the paths of their nodes */
    FigureCounter(JsonNode hint, Map<String, ObjectNode> hints) {
        figure = new FigureDto(hint.path("title").asText(), hint.path("path").asText());
        rules = hints.getOrDefault(figure.path(), Json.object())
                .path("health")
                .valueStream()
                .map(rule -> new Rule(
                        rule.path("title").asText(),
                        rule.path("leaf").asText(),
                        rule.path("value").asText(),
                        rule.path("tone").asText()))
                .toList();
        // A path that has a hint is well-formed.
        question = new RowQuestion(
                rules.isEmpty() ? "/" : figure.path(),
                "",
                String.join(",", rules.stream().map(Rule::leaf).distinct().toList()));
        totals = new int[rules.size() + 2];
    }

    /** The figure of one target. It is added to the {@link #total}. */
    FigureDto count(VisibleTarget target) {
        if (rules.isEmpty()) {
            return figure;
        }
        RowQuestion.Result result = question.ask(target);
        var counts = new int[totals.length];
        result.rows().forEach(row -> counts[firstRuleThatFits(row.values())]++);
        counts[rules.size() + 1] = result.gap().isEmpty() ? 0 : 1;
        Arrays.setAll(totals, index -> totals[index] + counts[index]);
        return dto(counts);
    }

    FigureDto total() {
        return rules.isEmpty() ? figure : dto(totals);
    }

    /** Its index; the number of rules if none fits. */
    private int firstRuleThatFits(Map<String, String> values) {
        return (int) rules.stream()
                .takeWhile(rule -> !rule.value().equals(values.get(rule.leaf())))
                .count();
    }

    /** @param counts of the entries of each rule, then of the other entries, then of the targets that were not counted */
    private FigureDto dto(int[] counts) {
        return figure.withCounts(IntStream.range(0, rules.size())
                        .mapToObj(index -> new HealthCountDto(
                                rules.get(index).title(), rules.get(index).tone(), counts[index]))
                        .toList())
                .withUnknown(counts[rules.size()])
                .withUncounted(counts[rules.size() + 1]);
    }
}
