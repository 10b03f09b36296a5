package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a workflow wants to be given, so that people get a form and mistakes are told before anything happens. It is the part of JSON
 * Schema that a form can be made of. Immutable.
 *
 * @param schema of an object; empty if the definition says nothing, and then every input fits
 */
public record InputForm(ObjectNode schema) {
    static final InputForm ANY = new InputForm(JsonNodeFactory.instance.objectNode());

    private static final Map<String, Set<String>> KEYWORDS = Map.of(
            "string", Set.of("enum", "x-choose"),
            "integer", Set.of("minimum", "maximum"),
            "number", Set.of("minimum", "maximum"),
            "boolean", Set.of(),
            "array", Set.of("items"),
            "object", Set.of("properties", "required"));
    private static final Set<String> OF_ALL = Set.of("type", "title", "description", "default");

    /** Reads {@code input.schema} of a definition. */
    static InputForm of(Yaml schema, Faults faults) {
        faults.allow(schema, Set.of("format", "document"), "the schema of an input");
        faults.requireOneOf(schema, "format", List.of("json"));
        Yaml document = faults.require(schema, "document");
        check(document, faults);
        return document.json() instanceof ObjectNode object ? new InputForm(object) : ANY;
    }

    private static void check(Yaml schema, Faults faults) {
        if (schema.member("type").isEmpty()) {
            faults.allow(schema, OF_ALL, "an input of any type");
            return;
        }
        String type = schema.member("type").flatMap(Yaml::text).orElse("");
        Set<String> known = KEYWORDS.get(type);
        if (known == null) {
            faults.add(
                    schema,
                    "'type' is none of " + KEYWORDS.keySet().stream().sorted().toList());
            return;
        }
        schema.members().forEach((name, member) -> {
            if (!OF_ALL.contains(name) && !known.contains(name)) {
                faults.add(member, "'" + name + "' is not supported for an input of type " + type);
            }
        });
        schema.member("items").ifPresent(items -> check(items, faults));
        schema.member("properties")
                .ifPresent(properties -> properties.members().values().forEach(property -> check(property, faults)));
    }

    /** @throws ProblemException that names every member that does not fit */
    void require(JsonNode input) throws ProblemException {
        List<String> mistakes = new ArrayList<>();
        if (!schema.isEmpty()) {
            compare(input, schema, "the input", mistakes);
        }
        if (!mistakes.isEmpty()) {
            throw new ProblemException(Problem.validation(String.join("; ", mistakes)));
        }
    }

    private static void compare(JsonNode value, JsonNode schema, String name, List<String> mistakes) {
        if (!schema.has("type")) {
            return;
        }
        String type = schema.path("type").textValue();
        if (!fits(value, type)) {
            mistakes.add(name + " is no " + type);
            return;
        }
        if (schema.has("enum") && !contains(schema.get("enum"), value)) {
            mistakes.add(name + " is none of " + schema.get("enum"));
        }
        if (value.isNumber() && !isWithin(value, schema)) {
            mistakes.add(name + " is out of range");
        }
        for (JsonNode item : value.isArray() && schema.has("items") ? value : List.<JsonNode>of()) {
            compare(item, schema.get("items"), "an entry of " + name, mistakes);
        }
        for (JsonNode required : schema.path("required")) {
            if (!value.has(required.asText())) {
                mistakes.add("'" + required.asText() + "' is missing");
            }
        }
        schema.path("properties").properties().forEach(property -> {
            if (value.has(property.getKey())) {
                compare(value.get(property.getKey()), property.getValue(), "'" + property.getKey() + "'", mistakes);
            }
        });
    }

    private static boolean fits(JsonNode value, String type) {
        return switch (type) {
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            case "array" -> value.isArray();
            default -> value.isObject();
        };
    }

    private static boolean contains(JsonNode values, JsonNode value) {
        return values.valueStream().anyMatch(value::equals);
    }

    private static boolean isWithin(JsonNode value, JsonNode schema) {
        var number = value.decimalValue();
        return (!schema.has("minimum") || number.compareTo(schema.get("minimum").decimalValue()) >= 0)
                && (!schema.has("maximum")
                        || number.compareTo(schema.get("maximum").decimalValue()) <= 0);
    }
}
