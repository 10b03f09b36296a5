package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A whole configuration of a target, valid by the model.
 *
 * @param json RFC 7951 JSON with the defaults in use filled in, if the backend {@linkplain Backend#takesDefaults takes them}; not changed by anybody. Where outermost lists, or long lists in their entries,
 *     have the same entries as in the configuration before, they are the same objects
 */
public record Configuration(JsonNode json) {
    /** The JSON text. */
    @Override
    public String toString() {
        return json.toString();
    }
}
