package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The indexes of the lists that are read in the configurations of one target. Not thread-safe. */
final class ListIndexes {
    private static final int LONG = 64;
    private static final int ROUNDS_KEPT = 16;

    private final Map<Place, ListIndex> indexes = new HashMap<>();

    /** The round in which each long list was read last. */
    private final Map<Place, Long> longLists = new HashMap<>();

    private long round;

    private record Place(Path parent, String name, List<String> keys) {}

    ListIndex of(Path parent, String name, List<String> keys, JsonNode list) {
        var place = new Place(parent, name, keys);
        ListIndex index = indexes.computeIfAbsent(place, _ -> new ListIndex(parent, name, keys));
        try {
            index.follow(list);
            if (list.size() >= LONG) {
                longLists.put(place, round);
            }
            return index;
        } catch (MisreadException e) {
            indexes.remove(place);
            throw e;
        }
    }

    /** Frees the indexes of lists inside entries, except the long ones that were read lately. Those of the outermost lists stay too. */
    void trim() {
        round++;
        longLists.values().removeIf(last -> round - last > ROUNDS_KEPT);
        indexes.keySet()
                .removeIf(place -> !longLists.containsKey(place)
                        && place.parent.elements().stream()
                                .anyMatch(element -> !element.keys().isEmpty()));
    }
}
