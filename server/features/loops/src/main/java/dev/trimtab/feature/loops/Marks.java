package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.Table;
import dev.trimtab.model.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * When places of one target were changed last, by one loop or by others. They are records of the store that are written with
 * the transaction, so they outlast a restart and a change of leader.
 *
 * @param key with which the keys of its records begin
 */
record Marks(String key, List<Table.Row<List<Marks.Mark>>> records, List<Mark> marks) {
    /** More places than this in one record become one mark for the whole target. */
    static final int PLACES_MAX = 256;

    static final Codec<List<Mark>> CODEC = Codec.json(Marks::encode, (_, json) -> decode(json));

    record Mark(Path path, String by, Instant time) {}

    /** The newest mark of each place, if it is after a time. */
    List<Mark> after(Instant time) {
        Map<Path, Mark> newest = new LinkedHashMap<>();
        marks.stream()
                .filter(mark -> mark.time().isAfter(time))
                .sorted(Comparator.comparing(Mark::time))
                .forEach(mark -> newest.put(mark.path(), mark));
        return List.copyOf(newest.values());
    }

    /** The newest mark at or above a place, if it is after a time. */
    Optional<Mark> covering(Path place, Instant time) {
        return marks.stream()
                .filter(mark -> mark.time().isAfter(time) && mark.path().contains(place))
                .max(Comparator.comparing(Mark::time));
    }

    List<RecordChange> removal() {
        return records.stream().map(Table.Row::removal).toList();
    }

    private static JsonNode encode(List<Mark> marks) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        marks.forEach(mark -> json.addObject()
                .put("path", mark.path().toString())
                .put("by", mark.by())
                .put("time", mark.time().toString()));
        return json;
    }

    private static List<Mark> decode(JsonNode json) {
        return json.valueStream()
                .map(mark -> new Mark(
                        Path.parse(mark.path("path").asText()),
                        mark.path("by").asText(),
                        Instant.parse(mark.path("time").asText())))
                .toList();
    }
}
