package dev.trimtab.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Operations on one target that become one transaction. Not thread-safe. */
public final class Change {
    private final String target;
    private final ObjectNode body = Json.object();
    private final ArrayNode operations = body.putArray("operations");

    private final List<String> allowedEffects = new ArrayList<>();

    public Change(String target) {
        this.target = target;
    }

    /** Has the change made only if the target is at this revision. */
    public Change expecting(long revision) {
        body.putObject("revisions").put(target, revision);
        return this;
    }

    /** Sets a leaf, or merges a value into a container or list entry. */
    public Change set(String path, Object value) {
        add("update", path).set("value", Json.tree(value));
        return this;
    }

    public Change delete(String path) {
        add("delete", path);
        return this;
    }

    /** Says why, for the history. */
    public Change because(String comment) {
        body.put("comment", comment);
        return this;
    }

    /** Allows kinds of destructive effects, such as {@code uninstall} or {@code overwrite}. Any other effect blocks the change. */
    public Change allowingEffects(String... kinds) {
        allowedEffects.addAll(List.of(kinds));
        return this;
    }

    public boolean isEmpty() {
        return operations.isEmpty();
    }

    private ObjectNode add(String operation, String path) {
        return operations
                .addObject()
                .put("operation", operation)
                .put("target", target)
                .put("path", path);
    }

    ApiRequest request() {
        var request = new ApiRequest("POST", "/api/v1/transactions")
                .body(body)
                .header("Idempotency-Key", UUID.randomUUID().toString());
        return allowedEffects.isEmpty() ? request : request.query("allow-effects", String.join(",", allowedEffects));
    }
}
