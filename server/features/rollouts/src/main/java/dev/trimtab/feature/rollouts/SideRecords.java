package dev.trimtab.feature.rollouts;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Values that are too large for an instance. One is stored before the instance that refers to it, and removed when none does. Thread-safe. */
final class SideRecords<T> {
    private static final int CACHED = 32;
    private static final Duration FRESH = Duration.ofMinutes(10);

    private final Table<T> table;
    private final Cache<String, T> ofDryRuns = CacheBuilder.newBuilder()
            .maximumSize(CACHED)
            .expireAfterAccess(FRESH)
            .build();

    /** These are the records that an instance may be about to refer to. */
    private final Cache<String, Boolean> fresh =
            CacheBuilder.newBuilder().expireAfterWrite(FRESH).build();

    SideRecords(RecordStore store, String name, Class<T> type) {
        this(store, name, type, CACHED);
    }

    SideRecords(RecordStore store, String name, Class<T> type, int cached) {
        Codec<T> json = Codec.json(Rollout.JSON, type);
        table = new Table<>(
                        store,
                        "rollouts/" + name + "/",
                        new Codec<T>(
                                json.encode().andThen(SideRecords::zip),
                                (id, bytes) -> json.decode().apply(id, unzip(bytes))))
                .cached(cached);
    }

    void put(String id, T value, boolean isDryRun) {
        if (isDryRun) {
            ofDryRuns.put(id, value);
        } else {
            fresh.put(id, true);
            table.put(id, value);
        }
    }

    /** Fails with its transaction if somebody else changes the record first. */
    RecordChange change(String id, Function<Optional<T>, T> next) {
        Optional<Table.Row<T>> row = table.find(id);
        return table.change(id, row, Optional.of(next.apply(row.map(Table.Row::value))));
    }

    Optional<T> find(String id) {
        return table.get(id).or(() -> Optional.ofNullable(ofDryRuns.getIfPresent(id)));
    }

    Stream<String> ids() {
        return table.rows().stream().map(Table.Row::id);
    }

    void retain(Set<String> used) {
        table.removeIf(row -> !used.contains(row.id()) && fresh.getIfPresent(row.id()) == null);
    }

    private static byte[] zip(byte[] plain) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static byte[] unzip(byte[] zipped) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("a record of a rollout cannot be read", e);
        }
    }
}
