package dev.trimtab.cli.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What a model says about a node, as the API's JSON schema says it; for people. */
public final class SchemaText {

    private static final String INDENT = "  ";

    private SchemaText() {}

    /** Name and purpose of the node, its facts and rules, and a row for each node in it. */
    public static List<String> lines(JsonNode schema) {
        // The rules of a list's entries stand at the entries.
        JsonNode node = schema.has("items") && isList(schema) ? schema.path("items") : schema;
        List<String> lines = new ArrayList<>();
        lines.add(text(schema, "x-yang-path") + "  (" + text(schema, "x-yang-kind") + ")");
        lines.add(text(schema, "description"));
        lines.removeIf(String::isEmpty);
        section(lines, "", Table.aligned(facts(schema)));
        section(lines, "rules", rules(schema, node));
        section(lines, "", values(schema));
        section(lines, "", children(node));
        return lines;
    }

    private static void section(List<String> lines, String heading, List<String> section) {
        if (!section.isEmpty()) {
            lines.add("");
            if (!heading.isEmpty()) {
                lines.add(heading);
            }
            section.forEach(line -> lines.add(heading.isEmpty() ? line : INDENT + line));
        }
    }

    private static List<List<String>> facts(JsonNode schema) {
        List<List<String>> facts = new ArrayList<>();
        boolean isLeaf = isLeaf(schema);
        fact(facts, "type", isLeaf ? type(schema) : "");
        if (isLeaf && !schema.has("x-yang-range")) {
            schema.findValuesAsText("pattern").forEach(pattern -> fact(facts, "pattern", Plain.safe(pattern)));
        }
        fact(facts, "refers to", text(schema, "x-yang-leafref"));
        fact(facts, "unit", text(schema, "x-yang-units"));
        fact(facts, "default", isLeaf ? text(schema, "default") : "");
        fact(facts, "keys", text(schema, "x-yang-key").replace(" ", ", "));
        fact(facts, "entries", between(text(schema, "x-yang-min-elements"), text(schema, "x-yang-max-elements")));
        fact(facts, "required", schema.path("x-yang-mandatory").asBoolean() ? "yes" : "");
        fact(facts, "secret", schema.path("x-yang-secret").asBoolean() ? "shown to those who may read secrets" : "");
        fact(facts, "written by", schema.path("x-yang-config").asBoolean(true) ? "" : "the target: it is state");
        return facts;
    }

    private static void fact(List<List<String>> facts, String name, String value) {
        if (!value.isEmpty()) {
            facts.add(List.of(name, value));
        }
    }

    private static List<String> rules(JsonNode schema, JsonNode node) {
        List<String> rules = new ArrayList<>();
        for (JsonNode each : schema.equals(node) ? List.of(schema) : List.of(schema, node)) {
            each.path("x-yang-when").forEach(when -> rules.add("only if " + reason(when)));
            each.path("x-yang-must").forEach(must -> rules.add(reason(must)));
            each.path("x-yang-unique").forEach(leaves -> rules.add("no two entries have the same " + Plain.of(leaves)));
        }
        return rules;
    }

    private static String reason(JsonNode rule) {
        String expression = text(rule, "expression");
        String said = Stream.of("message", "description")
                .map(name -> text(rule, name))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        return said.isEmpty() ? expression : said + "  [" + expression + "]";
    }

    /** What each value of an enumeration means, where the model says it. */
    private static List<String> values(JsonNode schema) {
        JsonNode meanings = schema.path("x-enum-descriptions");
        if (meanings.isEmpty()) {
            return List.of();
        }
        var table = new Table(List.of("value", "meaning"));
        for (int i = 0; i < schema.path("enum").size(); i++) {
            table.row(List.of(Plain.of(schema.path("enum").path(i)), Plain.of(meanings.path(i))));
        }
        return table.lines();
    }

    private static List<String> children(JsonNode node) {
        if (node.path("properties").isEmpty()) {
            return List.of();
        }
        var table = new Table(List.of("node", "type", "default", "description"));
        add(table, "", node);
        return table.lines();
    }

    /** A row a leaf, and one a list; the nodes of containers have the container's name before theirs. */
    private static void add(Table table, String prefix, JsonNode node) {
        for (Map.Entry<String, JsonNode> child : node.path("properties").properties()) {
            String name = prefix + child.getKey();
            JsonNode schema = child.getValue();
            if (schema.path("x-yang-kind").asText().equals("container")) {
                add(table, name + "/", schema);
            } else {
                boolean required = schema.path("x-yang-mandatory").asBoolean();
                String purpose = text(schema, "description").replaceFirst("(?<=[.]) .*", "");
                table.row(List.of(name, type(schema), required ? "(required)" : text(schema, "default"), purpose));
            }
        }
    }

    /** {@code integer 1..15}. */
    private static String type(JsonNode schema) {
        if (isList(schema)) {
            return "list by " + text(schema, "x-yang-key").replace(" ", ", ");
        }
        if (schema.path("x-yang-kind").asText().equals("leaf-list")) {
            return "leaf-list: " + type(schema.path("items"));
        }
        if (schema.has("enum")) {
            return String.join(" | ", each(schema.path("enum")).map(Plain::of).toList());
        }
        if (schema.path("x-yang-type").asText().equals("union")) {
            return each(schema.path("anyOf")).map(SchemaText::type).distinct().collect(Collectors.joining(" or "));
        }
        String own = text(schema, "x-yang-type");
        String name = own.isEmpty() || own.equals("leafref") ? text(schema, "type") : own;
        String range = text(schema, "x-yang-range") + between(text(schema, "minimum"), text(schema, "maximum"));
        String length = between(text(schema, "minLength"), text(schema, "maxLength"));
        return name + (range.isEmpty() ? "" : " " + range) + (length.isEmpty() ? "" : " of " + length + " characters");
    }

    private static String between(String least, String most) {
        if (least.isEmpty()) {
            return most.isEmpty() ? "" : "at most " + most;
        }
        return most.isEmpty() ? "at least " + least : least + ".." + most;
    }

    private static boolean isList(JsonNode schema) {
        return schema.path("x-yang-kind").asText().equals("list");
    }

    private static boolean isLeaf(JsonNode schema) {
        return schema.path("x-yang-kind").asText().startsWith("leaf");
    }

    private static Stream<JsonNode> each(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static String text(JsonNode json, String name) {
        return Plain.of(json.path(name));
    }
}
