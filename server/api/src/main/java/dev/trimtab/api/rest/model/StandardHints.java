package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The health and the figures that every model with the modules of OpenConfig or the IETF has, unless its own hints name others. */
final class StandardHints {
    private static final JsonNode STANDARD = Hints.file("standard-hints.json");

    private StandardHints() {}

    /** @param hints the model's own, by the paths of their nodes */
    static void addTo(Map<String, ObjectNode> hints, LoadedModel model) {
        Map<String, String> figures = new LinkedHashMap<>();
        for (JsonNode standard : STANDARD) {
            for (JsonNode path : standard.path("lists")) {
                SchemaNode list =
                        model.root().descendant(Path.parse(path.asText())).orElse(null);
                List<JsonNode> rules = list == null ? List.of() : rules(standard, list);
                if (list != null
                        && rules.stream()
                                .anyMatch(rule -> rule.path("tone").asText().equals("good"))) {
                    hint(hints, list.path().toString())
                            .putIfAbsent("health", Json.array().addAll(rules));
                    figures.putIfAbsent(
                            standard.path("figure").asText(), list.path().toString());
                }
            }
        }
        if (!figures.isEmpty()) {
            ArrayNode all = Json.array();
            figures.forEach((title, path) -> all.addObject().put("title", title).put("path", path));
            hint(hints, "/").putIfAbsent("figure", all);
        }
    }

    /** Returns the health rules, without those whose leaf a revision, a feature or a deviation leaves out. */
    private static List<JsonNode> rules(JsonNode standard, SchemaNode list) {
        return standard.path("health")
                .valueStream()
                .filter(rule -> list.descendant(
                                Path.parse("/" + rule.path("leaf").asText()))
                        .isPresent())
                .toList();
    }

    private static ObjectNode hint(Map<String, ObjectNode> hints, String path) {
        return hints.computeIfAbsent(path, _ -> Json.object().put("path", path));
    }
}
