package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A node of a target as it was at one revision, with the state and the measurements of that moment.
 *
 * @param value as JSON; integers of 64 bits are strings, which {@link JsonNode#asLong()} reads.
 */
public record Snapshot(String target, long revision, String path, JsonNode value) {
    /** A change that is made only if the target is still at this revision. */
    public Change change() {
        return new Change(target).expecting(revision);
    }
}
