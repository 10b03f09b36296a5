package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * When places of one target were changed last, by one loop or by others. It is a record of the store that is written with
 * the transaction, so it outlasts a restart and a change of leader.
 */
final class Marks {
    private static final String KEYS = "loops/";
    /** More places than this become one mark for the whole target. */
    private static final int PLACES_MAX = 256;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String key;
    private final Optional<StoredRecord> record;
    private final List<Mark> marks;

    record Mark(Path path, String by, Instant time) {}

    private Marks(String key, Optional<StoredRecord> record) {
        this.key = key;
        this.record = record;
        this.marks = record.map(Marks::decode).orElse(List.of());
    }

    /** The loop's own changes. */
    static Marks writes(RecordStore store, Loop loop, TargetId target) {
        return read(store, KEYS + loop.name() + "/" + target + "/writes");
    }

    /** Changes of its leaves by others. */
    static Marks holds(RecordStore store, Loop loop, TargetId target) {
        return read(store, KEYS + loop.name() + "/" + target + "/holds");
    }

    private static Marks read(RecordStore store, String key) {
        return new Marks(key, store.find(key));
    }

    /** Removes the records of loops that are gone, and of targets that a loop no longer has. */
    static void removeUnused(RecordStore store, Supplier<Map<String, Loop>> present) {
        List<StoredRecord> records = store.records(KEYS);
        Map<String, Loop> loops = present.get();
        for (StoredRecord record : records) {
            String[] parts = record.key().split("/", -1);
            Loop loop = loops.get(parts[1]);
            if (loop == null || !loop.targets().contains(new TargetId(parts[2]))) {
                store.change(List.of(RecordChange.remove(record)));
            }
        }
    }

    String key() {
        return key;
    }

    List<Mark> after(Instant time) {
        return marks.stream().filter(mark -> mark.time().isAfter(time)).toList();
    }

    /** The newest mark at or above a place, if it is after a time. */
    Optional<Mark> covering(Path place, Instant time) {
        return after(time).stream().filter(mark -> mark.path().contains(place)).max(Comparator.comparing(Mark::time));
    }

    /** Adds marks, and drops those that are older than {@code kept}. */
    RecordChange with(Set<Path> places, String by, Instant now, Duration kept) {
        List<Mark> next = new ArrayList<>(after(now.minus(kept)));
        next.removeIf(mark -> places.contains(mark.path()));
        places.forEach(place -> next.add(new Mark(place, by, now)));
        byte[] value = encode(next.size() > PLACES_MAX ? List.of(new Mark(Path.ROOT, by, now)) : next);
        return record.map(present -> RecordChange.replace(present, value))
                .orElseGet(() -> RecordChange.create(key, value));
    }

    Optional<RecordChange> removal() {
        return record.map(RecordChange::remove);
    }

    private static byte[] encode(List<Mark> marks) {
        ArrayNode json = JSON.createArrayNode();
        marks.forEach(mark -> json.addObject()
                .put("path", mark.path().toString())
                .put("by", mark.by())
                .put("time", mark.time().toString()));
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static List<Mark> decode(StoredRecord record) {
        try {
            return JSON.readTree(record.value())
                    .valueStream()
                    .map(mark -> new Mark(
                            Path.parse(mark.path("path").asText()),
                            mark.path("by").asText(),
                            Instant.parse(mark.path("time").asText())))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("record " + record.key() + " cannot be read", e);
        }
    }
}
