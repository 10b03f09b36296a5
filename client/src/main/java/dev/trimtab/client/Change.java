package dev.trimtab.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Operations on one target that become one transaction. Not thread-safe. */
public final class Change {
    private static final String UNDO_IF_REFUSED = "undo-if-refused";

    private final String target;
    private final ObjectNode body = Json.object();
    private final ArrayNode operations = body.putArray("operations");

    private final List<String> allowedEffects = new ArrayList<>();
    private final Map<String, String> query = new HashMap<>();
    private boolean importsFirst;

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

    /** Has the change undone unless all that worked before still works. Its outcome is {@link Outcome.Status#STARTED}. */
    public Change verify() {
        return verify(new Verify());
    }

    /** Has the change verified with other options than the server's defaults. */
    public Change verify(Verify options) {
        body.set("verify", options.json());
        return this;
    }

    /** Has the change validated now, and made at a time. Its outcome is {@link Outcome.Status#STARTED}. */
    public Change startAt(Instant time) {
        query.put("start-at", time.toString());
        return this;
    }

    /** Sets how long after {@link #startAt} the change may still start, in whole seconds. The server's default is one hour. */
    public Change startWithin(Duration time) {
        query.put("start-within", Long.toString(time.toSeconds()));
        return this;
    }

    /** First imports the entries that any of the operations refers to, if only the device has them. */
    public Change importFirst() {
        importsFirst = true;
        return this;
    }

    /** Has the commit wait for the backends, and undoes the change if one of them refuses it during that wait. */
    public Change undoIfRefused() {
        query.put(UNDO_IF_REFUSED, "true");
        return this;
    }

    /** Whether the server waits for the backends, even if the request names no time. */
    boolean waitsForBackends() {
        return query.containsKey(UNDO_IF_REFUSED);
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
        if (importsFirst) {
            operations.forEach(operation -> ((ObjectNode) operation).put("import", true));
        }
        var request = new ApiRequest("POST", "/api/v1/transactions")
                .body(body)
                .header("Idempotency-Key", UUID.randomUUID().toString());
        for (Map.Entry<String, String> parameter : query.entrySet()) {
            request = request.query(parameter.getKey(), parameter.getValue());
        }
        return allowedEffects.isEmpty() ? request : request.query("allow-effects", String.join(",", allowedEffects));
    }
}
