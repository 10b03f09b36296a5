package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;

/** A condition in jq on the value at a place, for functions that are written in Java. Thread-safe. */
public final class PlaceCondition {
    private final Query query;
    private final JsonNode context;

    /**
     * @param context what it sees as {@code $context}
     * @throws IllegalArgumentException if it is no expression
     */
    public PlaceCondition(String text, JsonNode context) {
        this.query = Query.compile(text);
        this.context = context;
    }

    public boolean holds(String target, String path, JsonNode value) throws ProblemException {
        JsonNode place =
                JsonNodeFactory.instance.objectNode().put("target", target).put("path", path);
        return query.holds(new Query.Data(value, Map.of("place", place, "context", context)));
    }
}
