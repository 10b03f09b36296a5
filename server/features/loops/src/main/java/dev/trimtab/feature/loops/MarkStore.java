package dev.trimtab.feature.loops;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The {@link Marks} of all loops. Changes that are built side by side would contend for one record, and all but one would be built again.
 * So the marks of a loop and a target are spread over as many records as there are changes under way. Thread-safe.
 */
final class MarkStore {
    private static final String KEYS = "loops/";
    private static final int RECORDS_MAX = 512;
    /** After this time, the change that a record was handed to is taken to have failed. */
    private static final Duration CLAIM = Duration.ofSeconds(2);

    private final RecordStore store;
    private final Cache<Long, List<Marks.Mark>> decoded =
            CacheBuilder.newBuilder().maximumSize(4 * RECORDS_MAX).build();
    /** The records that changes under way will write, each with the version that it had then. */
    private final Cache<String, Long> claimed =
            CacheBuilder.newBuilder().expireAfterWrite(CLAIM).build();

    MarkStore(RecordStore store) {
        this.store = store;
    }

    /** The loop's own changes. */
    Marks writes(Loop loop, TargetId target) {
        return read(KEYS + loop.name() + "/" + target + "/writes");
    }

    /** Changes of its leaves by others. */
    Marks holds(Loop loop, TargetId target) {
        return read(KEYS + loop.name() + "/" + target + "/holds");
    }

    private Marks read(String key) {
        List<StoredRecord> records = store.records(key);
        return new Marks(
                key,
                records,
                records.stream().flatMap(record -> marks(record).stream()).toList());
    }

    private List<Marks.Mark> marks(StoredRecord record) {
        return decoded.asMap().computeIfAbsent(record.version(), _ -> Marks.decode(record));
    }

    /** Adds marks to a record that no other change is about to write, and drops those in it that are older than {@code kept}. */
    synchronized RecordChange add(Marks to, Set<Path> places, String by, Instant now, Duration kept) {
        String key = IntStream.range(0, RECORDS_MAX)
                .mapToObj(i -> i == 0 ? to.key() : to.key() + "/" + i)
                .filter(one -> !Objects.equals(claimed.getIfPresent(one), version(one)))
                .findFirst()
                .orElse(to.key());
        Optional<StoredRecord> record = store.find(key);
        claimed.put(key, record.map(StoredRecord::version).orElse(RecordChange.ABSENT));
        List<Marks.Mark> next = new ArrayList<>(record.map(this::marks).orElse(List.of()));
        next.removeIf(mark -> places.contains(mark.path()) || !mark.time().isAfter(now.minus(kept)));
        places.forEach(place -> next.add(new Marks.Mark(place, by, now)));
        byte[] value =
                Marks.encode(next.size() > Marks.PLACES_MAX ? List.of(new Marks.Mark(Path.ROOT, by, now)) : next);
        return record.map(present -> RecordChange.replace(present, value))
                .orElseGet(() -> RecordChange.create(key, value));
    }

    private long version(String key) {
        return store.find(key).map(StoredRecord::version).orElse(RecordChange.ABSENT);
    }

    /** Removes the records of loops that are gone, of targets that a loop no longer has, and those whose marks are all over. */
    void removeUnused(Supplier<Map<String, Loop>> present, Instant now) {
        List<StoredRecord> records = store.records(KEYS);
        Map<String, Loop> loops = present.get();
        for (StoredRecord record : records) {
            String[] parts = record.key().split("/", -1);
            Loop loop = loops.get(parts[1]);
            if (loop == null
                    || !loop.targets().contains(new TargetId(parts[2]))
                    || isOver(record, now.minus(loop.hold().plus(loop.longestInterval())))) {
                store.change(List.of(RecordChange.remove(record)));
            }
        }
    }

    private boolean isOver(StoredRecord record, Instant before) {
        return marks(record).stream().allMatch(mark -> mark.time().isBefore(before));
    }
}
