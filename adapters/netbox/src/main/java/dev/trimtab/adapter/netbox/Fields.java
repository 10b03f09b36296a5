package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Locale;

/** Brings what NetBox answers into the form in which it is written, and compares the two. */
final class Fields {
    /** A member of a body that is not sent. It is false in what was read of an object without the tag. */
    static final String TAGGED = "tagged";

    private Fields() {}

    /** The fields that the adapter may write: IDs in place of nested objects, and values in place of choices. */
    static ObjectNode flat(Kind kind, JsonNode object) {
        ObjectNode flat = JsonNodeFactory.instance.objectNode();
        for (String field : kind.fields()) {
            JsonNode value = flat(object.path(field));
            flat.set(
                    field,
                    field.equals("mac_address")
                            ? TextNode.valueOf(value.asText().toLowerCase(Locale.ROOT))
                            : value);
        }
        return flat;
    }

    private static JsonNode flat(JsonNode value) {
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream().map(Fields::flat).toList());
        }
        if (value.has("rear_port")) {
            return value;
        }
        if (value.has("object_id")) {
            return termination(value.path("object_type").asText(), value.path("object_id"));
        }
        JsonNode plain = value.isObject() ? value.path(value.has("value") ? "value" : "id") : value;
        return plain.isMissingNode() ? NullNode.getInstance() : plain;
    }

    static ObjectNode termination(String type, JsonNode id) {
        return JsonNodeFactory.instance.objectNode().put("object_type", type).set("object_id", id);
    }

    /** The members of {@code wanted} that {@code held} has otherwise. */
    static ObjectNode differing(JsonNode wanted, JsonNode held) {
        ObjectNode differing = JsonNodeFactory.instance.objectNode();
        for (var field : wanted.properties()) {
            if (!field.getKey().equals(TAGGED) && !isSame(field.getValue(), held.path(field.getKey()))) {
                differing.set(field.getKey(), field.getValue());
            }
        }
        return differing;
    }

    /** The fields that a change sets, and those that it no longer sets, with the value that clears them. */
    static ObjectNode changed(JsonNode before, JsonNode after) {
        ObjectNode changed = JsonNodeFactory.instance.objectNode();
        before.propertyStream()
                .filter(field -> !after.has(field.getKey()))
                .forEach(field -> changed.set(field.getKey(), cleared(field.getValue())));
        after.propertyStream()
                .filter(field -> !field.getValue().equals(before.get(field.getKey())))
                .forEach(field -> changed.set(field.getKey(), field.getValue()));
        return changed;
    }

    private static JsonNode cleared(JsonNode value) {
        if (value.isArray()) {
            return JsonNodeFactory.instance.arrayNode();
        }
        if (value.isBoolean()) {
            return BooleanNode.TRUE; // only is_full_depth can become undescribed
        }
        return value.isTextual() ? TextNode.valueOf("") : NullNode.getInstance();
    }

    /** NetBox strips the spaces around a text. */
    static boolean isSame(JsonNode one, JsonNode other) {
        return (isEmpty(one) && isEmpty(other))
                || one.equals(
                        (a, b) -> a.isNumber() && b.isNumber()
                                ? a.decimalValue().compareTo(b.decimalValue())
                                : a.isValueNode()
                                                && b.isValueNode()
                                                && a.asText()
                                                        .strip()
                                                        .equals(b.asText().strip())
                                        ? 0
                                        : 1,
                        other);
    }

    static boolean isEmpty(JsonNode value) {
        return value.isContainerNode() ? value.isEmpty() : value.asText("").isBlank();
    }
}
