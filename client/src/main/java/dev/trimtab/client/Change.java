package dev.trimtab.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;

/** Operations on one target that become one transaction. Not thread-safe. */
public final class Change {
    private final String target;
    private final ObjectNode body = Json.object();
    private final ArrayNode operations = body.putArray("operations");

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
        return new ApiRequest("POST", "/api/v1/transactions")
                .body(body)
                .header("Idempotency-Key", UUID.randomUUID().toString());
    }
}
