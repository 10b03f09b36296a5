package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.primitives.Longs;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads what a system returns in the terms of the model, and compares it with what was configured. */
final class EntryValues {
    private static final Set<LeafType.Base> NUMBERS = EnumSet.of(
            LeafType.Base.INT8,
            LeafType.Base.INT16,
            LeafType.Base.INT32,
            LeafType.Base.UINT8,
            LeafType.Base.UINT16,
            LeafType.Base.UINT32);

    private EntryValues() {}

    /**
     * A node that the system shows otherwise.
     *
     * @param path from the entry
     * @param found null if the system lacks the node
     * @param isOrder whether only the order of a list differs
     */
    record Deviation(Path path, SchemaNode schema, @Nullable JsonNode found, boolean isOrder) {}

    /** The name of a node in the JSON of its parent. */
    static String member(SchemaNode node) {
        return requireNonNull(node.parent()).module().equals(node.module()) ? node.name() : node.qualifiedName();
    }

    static PathElement element(SchemaNode list, JsonNode entry) {
        Map<String, String> keys = new LinkedHashMap<>();
        list.keys().forEach(key -> keys.put(key, entry.path(key).asText()));
        return new PathElement(list.name(), keys);
    }

    /** An entry that has only the keys of a path's element. */
    static ObjectNode keys(SchemaNode list, PathElement element) {
        ObjectNode keys = JSON.createObjectNode();
        list.keyNodes()
                .forEach(key -> keys.set(
                        key.name(), typed(key, new TextNode(element.keys().getOrDefault(key.name(), "")))));
        return keys;
    }

    /** The texts that are equal for all spellings of an entry's keys. */
    static List<String> identity(SchemaNode list, JsonNode entry) {
        return list.keyNodes().stream()
                .map(key -> meaning(key, entry.path(key.name())))
                .toList();
    }

    private static String meaning(SchemaNode leaf, JsonNode value) {
        if (value.isContainerNode()) {
            return value.toString();
        }
        try {
            return leaf.type().meaning(leaf.type().parse(value.asText()));
        } catch (InvalidValueException _) {
            return value.asText();
        }
    }

    /** Gives a value the JSON form of its type, since many systems write numbers as text, or text as numbers. What does not fit stays. */
    static JsonNode typed(SchemaNode leaf, JsonNode value) {
        LeafType.Base base = leaf.type().resolved().base();
        if (base == LeafType.Base.EMPTY && value.isBoolean()) {
            return value.asBoolean() ? JSON.createArrayNode().addNull() : MissingNode.getInstance();
        }
        if (value.isContainerNode() || base == LeafType.Base.UNION) {
            return value;
        }
        String text = value.asText();
        if (NUMBERS.contains(base)) {
            Long number = Longs.tryParse(text);
            return number == null ? value : JSON.getNodeFactory().numberNode(number);
        }
        if (base == LeafType.Base.BOOLEAN) {
            return leaf.type().takes(text) ? BooleanNode.valueOf(Boolean.parseBoolean(text)) : value;
        }
        return new TextNode(text);
    }

    /** Returns the configuration or the state that is in an entry or a container, with the model's names and types. */
    static ObjectNode part(SchemaNode schema, JsonNode shown, boolean isConfiguration) {
        ObjectNode part = JSON.createObjectNode();
        shown.forEachEntry((name, value) -> {
            SchemaNode child = name.startsWith("@") || value.isNull() ? null : schema.child(name);
            if (child != null
                    && (isConfiguration ? child.config() : !child.config() || child.hasStateBelow() || child.isKey())) {
                JsonNode fitted = fitted(child, value, isConfiguration);
                if (!fitted.isMissingNode() && !(fitted.isContainerNode() && fitted.isEmpty() && !child.presence())) {
                    part.set(member(child), fitted);
                }
            }
        });
        return part;
    }

    private static JsonNode fitted(SchemaNode schema, JsonNode value, boolean isConfiguration) {
        return switch (schema.kind()) {
            case LEAF -> typed(schema, value);
            case LEAF_LIST -> each(value, one -> typed(schema, one));
            case LIST -> each(value, one -> one.isObject() ? part(schema, one, isConfiguration) : one);
            case CONTAINER -> value.isObject() ? part(schema, value, isConfiguration) : value;
            default -> value;
        };
    }

    private static JsonNode each(JsonNode values, UnaryOperator<JsonNode> fit) {
        return values.isArray()
                ? JSON.createArrayNode().addAll(values.valueStream().map(fit).toList())
                : values;
    }

    /**
     * Returns where a system does not show what is configured in an entry. It may have further leaves, and leave out defaults.
     *
     * @param showsSecrets whether a secret that it leaves out deviates too
     */
    static List<Deviation> deviations(SchemaNode list, JsonNode expected, JsonNode shown, boolean showsSecrets) {
        List<Deviation> all = new ArrayList<>();
        compareMembers(list, expected, shown, Path.ROOT, all);
        all.removeIf(one -> !showsSecrets && one.found() == null && one.schema().isSecret());
        return all;
    }

    private static void compareMembers(
            SchemaNode schema, JsonNode expected, JsonNode shown, Path path, List<Deviation> into) {
        expected.forEachEntry((name, value) -> {
            SchemaNode child = name.startsWith("@") ? null : schema.child(name);
            if (child != null && !child.isKey()) {
                compare(child, value, shown.path(name), path, into);
            }
        });
    }

    private static void compare(SchemaNode node, JsonNode expected, JsonNode shown, Path above, List<Deviation> into) {
        Path path = above.child(node.name());
        boolean isSame = switch (node.kind()) {
            case LEAF ->
                shown.isMissingNode()
                        ? node.defaults().contains(expected.asText()) || "".equals(expected.textValue())
                        : meaning(node, expected).equals(meaning(node, shown));
            case LEAF_LIST -> areSame(node, meanings(node, expected), meanings(node, shown));
            case LIST -> {
                compareEntries(node, expected, shown, above, into);
                yield true;
            }
            case CONTAINER -> {
                boolean isLost = node.presence() && shown.isMissingNode();
                if (!isLost) {
                    compareMembers(node, expected, shown, path, into);
                }
                yield !isLost;
            }
            default -> expected.equals(shown);
        };
        if (!isSame) {
            into.add(new Deviation(path, node, shown.isMissingNode() ? null : shown, false));
        }
    }

    private static List<String> meanings(SchemaNode leafList, JsonNode values) {
        return values.valueStream().map(value -> meaning(leafList, value)).toList();
    }

    private static boolean areSame(SchemaNode list, List<?> one, List<?> other) {
        return list.orderedByUser() ? one.equals(other) : Set.copyOf(one).equals(Set.copyOf(other));
    }

    private static void compareEntries(
            SchemaNode list, JsonNode expected, JsonNode shown, Path above, List<Deviation> into) {
        Map<List<String>, JsonNode> rest = new LinkedHashMap<>();
        shown.forEach(entry -> rest.put(identity(list, entry), entry));
        List<List<String>> shownOrder = List.copyOf(rest.keySet());
        List<List<String>> order = new ArrayList<>();
        for (JsonNode entry : expected) {
            Path path = above.child(element(list, entry));
            JsonNode found = rest.remove(identity(list, entry));
            if (found == null) {
                into.add(new Deviation(path, list, null, false));
            } else {
                order.add(identity(list, entry));
                compareMembers(list, entry, found, path, into);
            }
        }
        rest.values().forEach(entry -> into.add(new Deviation(above.child(element(list, entry)), list, entry, false)));
        if (!areSame(
                list,
                order,
                shownOrder.stream().filter(one -> !rest.containsKey(one)).toList())) {
            into.add(new Deviation(above, list, shown, true));
        }
    }

    /** Whether a write would do more than a read shows: take a node of the model away, or change a secret. */
    static boolean changesUnseen(SchemaNode schema, JsonNode before, JsonNode after) {
        return Stream.concat(before.propertyStream(), after.propertyStream())
                .map(Map.Entry::getKey)
                .filter(name -> !name.startsWith("@") && !before.path(name).equals(after.path(name)))
                .anyMatch(name -> {
                    SchemaNode child = schema.child(name);
                    return child != null
                            && (!after.has(name)
                                    || child.hasSecrets()
                                    || after.path(name).isObject()
                                    || child.kind() == SchemaNode.Kind.LIST);
                });
    }
}
