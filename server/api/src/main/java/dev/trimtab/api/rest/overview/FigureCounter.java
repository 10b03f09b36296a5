package dev.trimtab.api.rest.overview;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.contract.fleet.FigureDto;
import dev.trimtab.contract.fleet.HealthCountDto;
import dev.trimtab.core.read.VisibleTarget;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** One figure of a model's hints: counts the entries of a list by their health. For one thread. */
final class FigureCounter {
    private final FigureDto figure;
    private final ListHealth list;
    private final List<ListHealth.Health> healths;

    /** @param hints of the model, by the paths of their nodes */
    FigureCounter(String title, String path, Map<String, ObjectNode> hints) {
        figure = new FigureDto(title, path);
        list = new ListHealth(path, hints);
        healths = list.possible();
    }

    /** Returns the number of the entries of each health, then that of the other entries, and then 1 if the list is incomplete. */
    int[] count(VisibleTarget target, DeviceOverlay devices) {
        var counts = new int[healths.size() + 2];
        if (!healths.isEmpty()) {
            ListHealth.Counts found = list.count(target, devices);
            IntStream.range(0, healths.size())
                    .forEach(index -> counts[index] = found.known().count(healths.get(index)));
            counts[healths.size()] = found.total() - found.known().size();
            counts[healths.size() + 1] = found.isComplete() ? 0 : 1;
        }
        return counts;
    }

    /** Whether an entry should work, and does not. */
    boolean hasFault(int[] counts) {
        return IntStream.range(0, healths.size())
                .anyMatch(index -> counts[index] > 0 && healths.get(index).tone() == ListHealth.Tone.BAD);
    }

    /** @param counts as {@link #count} gives them, or their sums */
    FigureDto dto(int[] counts) {
        if (healths.isEmpty()) {
            return figure;
        }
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
