package dev.trimtab.api.rest.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the keys of list entries in JSON. */
public final class ListEntries {
    private ListEntries() {}

    /**
     * The path of one entry.
     *
     * @param list path of the list as a whole
     * @return empty when a key is missing or is no text, number or truth
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for a key that stands for every entry
     */
    public static Optional<Path> path(Path list, SchemaNode schema, JsonNode entry) {
        Map<String, String> keys = new TreeMap<>();
        for (SchemaNode key : schema.keyNodes()) {
            JsonNode value = entry.has(key.name()) ? entry.path(key.name()) : entry.path(key.qualifiedName());
            if (!value.isTextual() && !value.isNumber() && !value.isBoolean()) {
                return Optional.empty();
            }
            if (value.asText().equals(PathElement.ANY)) {
                throw Json.malformed(
                        "the key '" + key.name() + "' of " + list + " cannot be '*', which stands for every entry");
            }
            keys.put(key.name(), value.asText());
        }
        String name = list.elements().getLast().name();
        return Optional.of(list.parent().child(new PathElement(name, keys)));
    }
}
