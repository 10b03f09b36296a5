package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.entries.EntryValues.Deviation;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The values that a system has shown in place of those that one target has written. Another write would only have the same result, so they
 * are stored, and count as the written ones. Thread-safe.
 */
final class Respellings {
    private static final String WRITTEN = "written";
    private static final String SHOWN = "shown";
    private static final String SECRET = "secret";

    private final Storage storage;
    private final String prefix;
    /** For each object, the members of its body that the system shows otherwise. */
    private final Map<String, JsonNode> objects = new ConcurrentHashMap<>();

    Respellings(Storage storage, TargetId target) {
        this.storage = storage;
        this.prefix = "client/shown/" + target + "/";
        try {
            for (var row : storage.read(prefix).entrySet()) {
                objects.put(row.getKey(), JSON.readTree(row.getValue()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the adapter's storage cannot be read", e);
        }
    }

    private String row(ObjectKey key) {
        return prefix + key.kind() + " " + key.name();
    }

    boolean isEmpty() {
        return objects.isEmpty();
    }

    /** Whether the system has shown another value for something that is no secret. */
    boolean hasVisible(ObjectKey key) {
        JsonNode members = objects.get(row(key));
        return members != null
                && members.valueStream().anyMatch(one -> !one.path(SECRET).asBoolean());
    }

    /**
     * Returns what a system shows, with the written values in the place of their known forms.
     *
     * @param onlySecrets whether the other values stay as they are shown
     */
    JsonNode asWritten(ObjectKey key, JsonNode shown, boolean onlySecrets) {
        JsonNode members = objects.get(row(key));
        if (members == null) {
            return shown;
        }
        ObjectNode written = JSON.createObjectNode().setAll((ObjectNode) shown);
        members.forEachEntry((name, one) -> {
            if ((!onlySecrets || one.path(SECRET).asBoolean())
                    && one.path(SHOWN).toString().equals(shown.path(name).toString())) {
                written.set(name, one.path(WRITTEN));
            }
        });
        return written;
    }

    /** Returns what the system has shown after the last write of a body. */
    JsonNode asShown(ObjectKey key, JsonNode body) {
        ObjectNode shown = JSON.createObjectNode().setAll((ObjectNode) EntryObjects.expected(body));
        objects.getOrDefault(row(key), MissingNode.getInstance())
                .forEachEntry((name, one) -> shown.set(name, one.path(SHOWN)));
        return shown;
    }

    /** Notes what the system shows after the write of a body. */
    void note(Shape shape, ObjectKey key, JsonNode body, JsonNode shown) throws BackendUnavailableException {
        ObjectNode members = JSON.createObjectNode();
        JsonNode expected = EntryObjects.expected(body);
        if (!EntryObjects.isOrder(shape, key)) {
            expected.forEachEntry((name, value) -> {
                List<Deviation> deviations = EntryValues.deviations(
                        shape.schema(), JSON.createObjectNode().set(name, value), shown, false);
                if (!deviations.isEmpty()) {
                    members.set(
                            name,
                            member(
                                    value,
                                    shown.path(name),
                                    deviations.stream()
                                            .allMatch(one -> one.schema().isSecret())));
                }
            });
        } else if (!EntryObjects.deviations(shape, body, shown).isEmpty()) {
            expected.forEachEntry((name, value) -> members.set(name, member(value, shown.path(name), false)));
        }
        store(row(key), members);
    }

    private static ObjectNode member(JsonNode written, JsonNode shown, boolean isSecret) {
        ObjectNode member = JSON.createObjectNode().put(SECRET, isSecret).set(WRITTEN, written);
        return shown.isMissingNode() ? member : member.set(SHOWN, shown);
    }

    void forget(ObjectKey key) throws BackendUnavailableException {
        store(row(key), JSON.createObjectNode());
    }

    void clear() throws BackendUnavailableException {
        for (String row : objects.keySet()) {
            store(row, JSON.createObjectNode());
        }
    }

    private void store(String row, ObjectNode members) throws BackendUnavailableException {
        if (members.isEmpty() ? !objects.containsKey(row) : members.equals(objects.get(row))) {
            return;
        }
        try {
            storage.write(Collections.singletonMap(row, members.isEmpty() ? null : members.toString()));
        } catch (IOException e) {
            throw new BackendUnavailableException("what the system shows cannot be stored: " + e.getMessage());
        }
        objects.compute(row, (_, _) -> members.isEmpty() ? null : members);
    }
}
