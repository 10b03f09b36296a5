package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the functions have handed back for the entries of one target. These are secrets, and only the action {@code outputs} gives them. Thread-safe. */
final class Outputs {
    private static final int CHARACTERS_MAX = 16_384;

    private final Storage storage;
    private final String prefix;
    private final Map<String, ObjectNode> rows = new ConcurrentHashMap<>();

    Outputs(Storage storage, TargetId target) {
        this.storage = storage;
        this.prefix = "client/outputs/" + target + "/";
        try {
            for (var row : storage.read(prefix).entrySet()) {
                rows.put(row.getKey(), (ObjectNode) JSON.readTree(row.getValue()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the adapter's storage cannot be read", e);
        }
    }

    private String row(ObjectKey key) {
        return prefix + key.kind() + " " + key.name();
    }

    /** Returns a copy, which is empty if the entry has none. */
    ObjectNode of(ObjectKey key) {
        return rows.getOrDefault(row(key), JSON.createObjectNode()).deepCopy();
    }

    void store(ObjectKey key, ObjectNode outputs) throws BackendException {
        if (outputs.toString().length() > CHARACTERS_MAX) {
            throw new BackendRefusedException("the outputs of an entry have more than 16,384 characters");
        }
        if (!outputs.equals(of(key))) {
            write(Collections.singletonMap(row(key), outputs.isEmpty() ? null : outputs.deepCopy()));
        }
    }

    void forget(ObjectKey key) throws BackendUnavailableException {
        if (rows.containsKey(row(key))) {
            write(Collections.singletonMap(row(key), null));
        }
    }

    /** Gives an entry's outputs to its new name. */
    void move(ObjectKey from, ObjectKey to) throws BackendUnavailableException {
        ObjectNode outputs = rows.get(row(from));
        if (outputs != null) {
            Map<String, @Nullable ObjectNode> changes = new HashMap<>();
            changes.put(row(from), null);
            changes.put(row(to), outputs);
            write(changes);
        }
    }

    void clear() throws BackendUnavailableException {
        for (String row : rows.keySet()) {
            write(Collections.singletonMap(row, null));
        }
    }

    private void write(Map<String, @Nullable ObjectNode> changes) throws BackendUnavailableException {
        Map<String, @Nullable String> texts = new HashMap<>();
        changes.forEach((row, outputs) -> texts.put(row, outputs == null ? null : outputs.toString()));
        try {
            storage.write(texts);
        } catch (IOException e) {
            throw new BackendUnavailableException("the outputs of an entry cannot be stored: " + e.getMessage());
        }
        changes.forEach((row, outputs) -> rows.compute(row, (_, _) -> outputs));
    }
}
