package dev.trimtab.southbound.adapter;

import com.google.common.hash.Hashing;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An adapter's storage as records of the store, below {@code ledgers/}. A record holds the length of its key, the key and the value. */
final class RecordStorage implements Storage {
    /** A longer key is stored as this many characters and a digest. */
    private static final int KEY_CHARS_MAX = 250;

    private static final int BATCH_BYTES_MAX = 4 << 20;

    private final RecordStore store;
    private final String space;
    private final Table<String> table;
    private final long generation;

    /** @param name tells it from the storage of other adapters and targets */
    RecordStorage(RecordStore store, String name, long generation) {
        this.store = store;
        this.space = "ledgers/" + name + "/";
        this.table = new Table<>(store, space, Codec.TEXT);
        this.generation = generation;
    }

    @Override
    public SortedMap<String, String> read(String prefix) {
        SortedMap<String, String> entries = new TreeMap<>();
        for (Table.Row<String> row : table.rows(start(prefix))) {
            String text = row.value();
            int keyStart = text.indexOf(' ') + 1;
            int keyEnd = keyStart + Integer.parseInt(text, 0, keyStart - 1, 10);
            String key = text.substring(keyStart, keyEnd);
            if (key.startsWith(prefix)) {
                entries.put(key, text.substring(keyEnd));
            }
        }
        return entries;
    }

    /** Writers of different keys do not wait for each other, and share the log's fsync. */
    @Override
    public void write(Map<String, @Nullable String> changes) throws IOException {
        List<RecordChange> batch = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<String, @Nullable String> change : changes.entrySet()) {
            String key = recordKey(change.getKey());
            Optional<String> value = Optional.ofNullable(change.getValue())
                    .map(text -> change.getKey().length() + " " + change.getKey() + text);
            Optional<Table.Row<String>> present = table.find(key);
            if (value.isPresent() || present.isPresent()) {
                batch.add(table.change(key, present, value));
                bytes += space.length()
                        + key.length()
                        + batch.getLast().value().map(content -> content.length).orElse(0);
            }
            if (bytes >= BATCH_BYTES_MAX) {
                commit(batch);
                bytes = 0;
            }
        }
        commit(batch);
    }

    private void commit(List<RecordChange> batch) throws IOException {
        try {
            if (!batch.isEmpty() && !store.change(List.copyOf(batch))) {
                throw new IOException("an entry below " + space + " was changed at the same time");
            }
            batch.clear();
        } catch (FailureException e) {
            throw new IOException(e.failure().message(), e);
        }
    }

    private static String recordKey(String key) {
        return key.length() <= KEY_CHARS_MAX
                ? key
                : start(key) + Hashing.sha256().hashString(key, StandardCharsets.UTF_8);
    }

    private static String start(String key) {
        return key.substring(0, Math.min(key.length(), KEY_CHARS_MAX));
    }

    @Override
    public long generation() {
        return generation;
    }
}
