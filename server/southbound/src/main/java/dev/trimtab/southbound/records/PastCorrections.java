package dev.trimtab.southbound.records;

import static dev.trimtab.engine.json.Jackson.JSON;

import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The newest automatic corrections of each target, for the history. It stores paths, and no values. Thread-safe; calls block. */
public final class PastCorrections {
    private static final int KEPT_MAX = 20;
    private static final int PATHS_MAX = 10;
    private static final Codec<Past[]> CODEC = Codec.json(JSON, Past[].class).compressed();

    private final Table<Past[]> table;

    /**
     * One correction.
     *
     * @param time in milliseconds since 1970. No two corrections of a target have the same
     * @param paths the first of the corrected nodes
     * @param count how many nodes were corrected
     */
    public record Past(String target, long time, List<String> paths, int count) {}

    public PastCorrections(RecordStore store) {
        this.table = new Table<>(store, BackendRecords.CORRECTIONS, CODEC);
    }

    public void add(TargetId target, Instant time, List<Path> nodes) {
        List<String> paths = nodes.stream().limit(PATHS_MAX).map(Path::toString).toList();
        table.update(target.value(), stored -> {
            long earliest = stored.map(all -> all[0].time() + 1).orElse(0L);
            var next = new Past(target.value(), Math.max(earliest, time.toEpochMilli()), paths, nodes.size());
            return Optional.of(Stream.concat(Stream.of(next), stored.stream().flatMap(Stream::of))
                    .limit(KEPT_MAX)
                    .toArray(Past[]::new));
        });
    }

    /** Returns the corrections of one target, or of all if none is given. */
    public Stream<Past> of(Optional<TargetId> target) {
        return target.map(one -> table.get(one.value()).stream())
                .orElseGet(() -> table.rows().stream().map(Table.Row::value))
                .flatMap(Stream::of);
    }
}
