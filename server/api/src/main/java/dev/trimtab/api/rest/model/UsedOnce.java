package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import java.util.stream.Stream;

/** Marks the leaves of {@code tc:exclusive} and {@code tc:disjoint} in a schema: {@code x-used-once} has the {@code per} of each statement. */
final class UsedOnce {

    private UsedOnce() {}

    static void addTo(JsonNode schema, LoadedModel model) {
        if (schema instanceof ObjectNode leaf
                && leaf.path("x-yang-kind").asText().equals("leaf")) {
            model.root().descendant(Path.parse(leaf.path("x-yang-path").asText())).stream()
                    .flatMap(node -> Stream.of("exclusive", "disjoint")
                            .flatMap(keyword -> ConstraintStatement.of(node, keyword).stream()))
                    .forEach(claim -> {
                        ArrayNode scopes = leaf.withArrayProperty("x-used-once").addArray();
                        claim.all("per").forEach(per -> scopes.add(per.argument()));
                    });
        }
        schema.path("properties").forEach(member -> addTo(member, model));
        schema.path("items").path("properties").forEach(member -> addTo(member, model));
    }
}
