package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of {@code $workflow}, {@code $task} and {@code $runtime}. Source: the specification, "Runtime expression arguments". */
final class Descriptors {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    static final JsonNode RUNTIME = JSON.objectNode()
            .put("name", "Trimtab")
            .put(
                    "version",
                    Objects.requireNonNullElse(
                            Descriptors.class.getPackage().getImplementationVersion(), "development"));

    private Descriptors() {}

    /** What tells one instance from another. */
    static ObjectNode instance(Definition definition, Engine.Facts facts) {
        return JSON.objectNode()
                .put("id", facts.id())
                .put("name", definition.name())
                .put("version", definition.version())
                .put("startedAt", facts.started().toString())
                .put("by", facts.by());
    }

    static JsonNode workflow(Definition definition, Engine.Facts facts, JsonNode input) {
        ObjectNode workflow = instance(definition, facts);
        if (definition.dialect() == Dialect.STANDARD) {
            workflow.set("input", input);
            workflow.set("definition", definition.source().json());
            if (definition.source().namesTimeMembers()) {
                workflow.set("startedAt", time(facts.started()));
            }
        }
        return workflow;
    }

    /** @param output raw; null before there is one */
    static JsonNode task(Task.Head head, State.Begun begun, @Nullable JsonNode output) {
        ObjectNode task = JSON.objectNode().put("name", head.name()).put("reference", head.place());
        task.set("definition", head.definition());
        task.set("input", begun.input());
        task.set("output", output);
        return task.set("startedAt", time(begun.time()));
    }

    private static JsonNode time(Instant time) {
        ObjectNode json = JSON.objectNode().put("iso8601", time.toString());
        json.putObject("epoch").put("seconds", time.getEpochSecond()).put("milliseconds", time.toEpochMilli());
        return json;
    }
}
