package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A map of texts that the adapter keeps in the server's store, beside its ledger. Thread-safe. */
final class Notes {
    private final Storage storage;
    private final String prefix;
    private final Map<String, String> entries = new ConcurrentHashMap<>();

    Notes(Storage storage, String name) throws IOException {
        this.storage = storage;
        this.prefix = "client/" + name + "/";
        storage.read(prefix).forEach((key, value) -> entries.put(key.substring(prefix.length()), value));
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    Map<String, String> all() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns when those that are new or different are durable. */
    synchronized void putAll(Map<String, String> notes) throws BackendUnavailableException {
        Map<String, @Nullable String> changes = new HashMap<>();
        notes.forEach((key, value) -> {
            if (!value.equals(entries.get(key))) {
                changes.put(prefix + key, value);
            }
        });
        write(changes);
        entries.putAll(notes);
    }

    /** Returns when the notes with such keys are gone for good. */
    synchronized void removeIf(Predicate<String> isOver) throws BackendUnavailableException {
        for (List<String> keys :
                Database.portions(entries.keySet().stream().filter(isOver).toList())) {
            Map<String, @Nullable String> changes = new HashMap<>();
            keys.forEach(key -> changes.put(prefix + key, null));
            write(changes);
            keys.forEach(entries::remove);
        }
    }

    private void write(Map<String, @Nullable String> changes) throws BackendUnavailableException {
        try {
            if (!changes.isEmpty()) {
                storage.write(changes);
            }
        } catch (IOException e) {
            throw new BackendUnavailableException("the adapter's storage cannot be written: " + e.getMessage());
        }
    }
}
