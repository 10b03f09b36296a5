package dev.trimtab.api.rest.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.fleet.FigureDto;
import dev.trimtab.contract.fleet.HealthCountDto;
import dev.trimtab.core.read.VisibleTarget;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** One figure of a model's hints: counts the entries of a list by their health. For one request. */
final class FigureCounter {
    private final FigureDto figure;
    private final ListHealth list;
    private final List<ListHealth.Health> healths;
    private final int[] totals;

    /** @param hints of the model, by the paths of their nodes */
    FigureCounter(JsonNode hint, Map<String, ObjectNode> hints) {
        figure = new FigureDto(hint.path("title").asText(), hint.path("path").asText());
        list = new ListHealth(figure.path(), hints);
        healths = list.possible();
        totals = new int[healths.size() + 2];
    }

    /** The figure of one target. It is added to the {@link #total}. */
    FigureDto count(VisibleTarget target) {
        if (healths.isEmpty()) {
            return figure;
        }
        ListHealth.Counts found = list.count(target);
        var counts = new int[totals.length];
        IntStream.range(0, healths.size())
                .forEach(index -> counts[index] = found.known().count(healths.get(index)));
        counts[healths.size()] = found.total() - found.known().size();
        counts[healths.size() + 1] = found.isComplete() ? 0 : 1;
        Arrays.setAll(totals, index -> totals[index] + counts[index]);
        return dto(counts);
    }

    FigureDto total() {
        return healths.isEmpty() ? figure : dto(totals);
    }

    /** @param counts of the entries of each health, then of the other entries, then of the targets that were not counted */
    private FigureDto dto(int[] counts) {
        return figure.withCounts(IntStream.range(0, healths.size())
                        .mapToObj(index -> new HealthCountDto(
                                healths.get(index).title(),
                                healths.get(index).tone().name().toLowerCase(Locale.ROOT),
                                counts[index]))
                        .toList())
                .withUnknown(counts[healths.size()])
                .withUncounted(counts[healths.size() + 1]);
    }
}
