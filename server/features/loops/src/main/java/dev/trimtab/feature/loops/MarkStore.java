package dev.trimtab.feature.loops;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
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

    private static final int RECORDS_MAX = 512;
    /** After this time, the change that a record was handed to is taken to have failed. */
    private static final Duration CLAIM = Duration.ofSeconds(2);

    private final Table<List<Marks.Mark>> table;
    /** The records that changes under way will write, each with the version that it had then. */
    private final Cache<String, Long> claimed =
            CacheBuilder.newBuilder().expireAfterWrite(CLAIM).build();

    MarkStore(RecordStore store) {
        this.table = new Table<>(store, "loops/", Marks.CODEC).cached(4 * RECORDS_MAX);
    }

    /** The loop's own changes. */
    Marks writes(Loop loop, TargetId target) {
        return read(loop.name() + "/" + target + "/writes");
    }

    /** Changes of its leaves by others. */
    Marks holds(Loop loop, TargetId target) {
        return read(loop.name() + "/" + target + "/holds");
    }

    private Marks read(String key) {
        List<Table.Row<List<Marks.Mark>>> rows = table.rows(key);
        return new Marks(
                key, rows, rows.stream().flatMap(row -> row.value().stream()).toList());
    }

    /** Adds marks to a record that no other change is about to write, and drops those in it that are older than {@code kept}. */
    synchronized RecordChange add(Marks to, Set<Path> places, String by, Instant now, Duration kept) {
        String key = IntStream.range(0, RECORDS_MAX)
                .mapToObj(i -> i == 0 ? to.key() : to.key() + "/" + i)
                .filter(one -> !Objects.equals(claimed.getIfPresent(one), version(one)))
                .findFirst()
                .orElse(to.key());
        Optional<Table.Row<List<Marks.Mark>>> record = table.find(key);
        claimed.put(key, record.map(Table.Row::version).orElse(RecordChange.ABSENT));
        List<Marks.Mark> next = new ArrayList<>(record.map(Table.Row::value).orElse(List.of()));
        next.removeIf(mark -> places.contains(mark.path()) || !mark.time().isAfter(now.minus(kept)));
        places.forEach(place -> next.add(new Marks.Mark(place, by, now)));
        return table.change(
                key,
                record,
                Optional.of(next.size() > Marks.PLACES_MAX ? List.of(new Marks.Mark(Path.ROOT, by, now)) : next));
    }

    private long version(String key) {
        return table.find(key).map(Table.Row::version).orElse(RecordChange.ABSENT);
    }

    /** Removes the records of loops that are gone, of targets that a loop no longer has, and those whose marks are all over. */
    void removeUnused(Supplier<Map<String, Loop>> present, Instant now) {
        table.removeIf(row -> {
            String[] parts = row.id().split("/", -1);
            Loop loop = present.get().get(parts[0]);
            return loop == null
                    || !loop.targets().contains(new TargetId(parts[1]))
                    || row.value().stream()
                            .allMatch(mark -> mark.time()
                                    .plus(loop.hold())
                                    .plus(loop.longestInterval())
                                    .isBefore(now));
        });
    }
}
