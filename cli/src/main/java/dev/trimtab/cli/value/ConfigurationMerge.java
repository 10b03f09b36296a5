package dev.trimtab.cli.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.WrongInputException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Joins the parts of one configuration: objects member by member, and lists by their keys. */
public final class ConfigurationMerge {
    private ConfigurationMerge() {}

    /**
     * Adds {@code part} to {@code whole}, which is changed.
     *
     * @throws WrongInputException where they give one leaf or leaf-list different values
     */
    public static void add(ObjectNode whole, ObjectNode part, ModelNode root) {
        members(whole, part, root, "");
    }

    private static void members(ObjectNode whole, ObjectNode part, ModelNode at, String path) {
        Map<String, JsonNode> present = new HashMap<>();
        whole.properties().forEach(member -> present.put(at.memberName(member.getKey()), member.getValue()));
        part.properties().forEach(member -> {
            JsonNode before = present.isEmpty() ? null : present.get(at.memberName(member.getKey()));
            if (before == null) {
                whole.set(member.getKey(), member.getValue());
            } else {
                value(before, member.getValue(), at.child(member.getKey()), path + "/" + member.getKey());
            }
        });
    }

    private static void value(JsonNode whole, JsonNode part, ModelNode at, String path) {
        if (whole instanceof ObjectNode object && part instanceof ObjectNode more) {
            members(object, more, at, path);
        } else if (whole instanceof ArrayNode list
                && part instanceof ArrayNode more
                && !at.keys().isEmpty()) {
            entries(list, more, at, path);
        } else if (!whole.equals(part)) {
            throw new WrongInputException(path + " has another value in an earlier document");
        }
    }

    /** An entry that one part has twice stays twice, for the server to refuse. */
    private static void entries(ArrayNode whole, ArrayNode part, ModelNode list, String path) {
        List<String> keys = list.keys();
        Map<String, JsonNode> present = new HashMap<>();
        whole.forEach(entry -> present.put(predicates(entry, keys), entry));
        for (JsonNode entry : part) {
            String name = predicates(entry, keys);
            JsonNode before = keys.stream().allMatch(entry::has) ? present.remove(name) : null;
            if (before == null) {
                whole.add(entry);
            } else {
                keys.forEach(((ObjectNode) entry)::remove); // equal as texts, but perhaps once in quotes
                value(before, entry, list, path + name);
            }
        }
    }

    private static String predicates(JsonNode entry, List<String> keys) {
        var text = new StringBuilder();
        for (String key : keys) {
            String value = entry.path(key).asText().replace("\\", "\\\\").replace("]", "\\]");
            text.append('[').append(key).append('=').append(value).append(']');
        }
        return text.toString();
    }
}
