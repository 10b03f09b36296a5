package dev.trimtab.adapter.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A node of a configuration without its secrets, in an order that depends only on its values. */
final class PublicForm {
    private static final Comparator<JsonNode> VALUES = Comparator.comparing((JsonNode value) -> !value.isNumber())
            .thenComparing(value -> value.isNumber() ? value.decimalValue() : BigDecimal.ZERO)
            .thenComparing(value -> value.asText());

    private PublicForm() {}

    /** The members of a container, a list entry or the root, in the order of the schema. */
    static ObjectNode members(SchemaNode schema, JsonNode node) {
        ObjectNode members = JsonNodeFactory.instance.objectNode();
        schema.children().forEach(child -> add(child, node, members));
        annotate("@", node, members);
        return members;
    }

    /** Copies one member with its annotations, unless it is secret. */
    static void add(SchemaNode member, JsonNode parent, ObjectNode into) {
        String name = name(member);
        JsonNode value = parent.get(name);
        if (value == null || member.isSecret() || member.isSecretList() || holdsSecret(member, parent, value)) {
            return;
        }
        boolean isAligned =
                member.kind() == SchemaNode.Kind.LEAF_LIST && parent.has("@" + name); // its annotations go by position
        JsonNode form = isAligned ? value : value(member, value);
        if (member.kind() != SchemaNode.Kind.CONTAINER || member.presence() || !form.isEmpty()) {
            into.set(name, form);
            annotate("@" + name, parent, into);
        }
    }

    private static boolean holdsSecret(SchemaNode member, JsonNode parent, JsonNode value) {
        List<String> keys = Objects.requireNonNull(member.parent()).keys();
        return HeldSecrets.inLeaf(
                member, keys.size() == 1 ? parent.path(keys.getFirst()).asText() : "", value);
    }

    static void annotate(String name, JsonNode parent, ObjectNode into) {
        if (parent.has(name)) {
            into.set(name, sorted(parent.path(name)));
        }
    }

    /** The name of a node in the JSON of its parent: RFC 7951 section 4. */
    static String name(SchemaNode node) {
        SchemaNode parent = node.parent();
        return parent != null && parent.module().equals(node.module()) ? node.name() : node.qualifiedName();
    }

    private static JsonNode value(SchemaNode schema, JsonNode value) {
        return switch (schema.kind()) {
            case ROOT, CONTAINER -> members(schema, value);
            case LIST -> array(schema, value.valueStream().map(entry -> members(schema, entry)), byKeys(schema));
            case LEAF_LIST -> array(schema, value.valueStream(), VALUES);
            case LEAF, ANYDATA -> sorted(value);
        };
    }

    private static Comparator<JsonNode> byKeys(SchemaNode list) {
        Comparator<JsonNode> order = (_, _) -> 0;
        for (String key : list.keys()) {
            order = order.thenComparing(entry -> entry.path(key), VALUES);
        }
        return order;
    }

    private static JsonNode array(SchemaNode schema, Stream<JsonNode> values, Comparator<JsonNode> order) {
        return JsonNodeFactory.instance
                .arrayNode()
                .addAll((schema.orderedByUser() ? values : values.sorted(order)).toList());
    }

    /** Content without a schema, with its members sorted by name. */
    private static JsonNode sorted(JsonNode value) {
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream().map(PublicForm::sorted).toList());
        }
        if (!value.isObject()) {
            return value;
        }
        Map<String, JsonNode> members = new TreeMap<>();
        value.forEachEntry((name, member) -> members.put(name, sorted(member)));
        return JsonNodeFactory.instance.objectNode().setAll(members);
    }
}
