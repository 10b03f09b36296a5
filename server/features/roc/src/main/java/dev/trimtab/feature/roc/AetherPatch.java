package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.node.ListEntries;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns the objects of a multi-object patch that are of one target into operations.
 *
 * <p>An update merges the object. A delete removes the leaves that the object names, as in Aether: an empty container or list names
 * none, and a list entry whose only leaves are its keys is removed.
 *
 * <p>{@code additionalProperties} is about an object and never part of it: members that its {@code unchanged} names
 * were written only because a client's types demand them, and are left out.
 */
final class AetherPatch {
    static final String ADDITIONAL = "additionalProperties";
    private static final String UNDEFINED = "undefined";

    private final TargetId target;
    private final AetherNumbers numbers;
    private final List<Operation> operations = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();

    AetherPatch(TargetId target, ModelId model) {
        this.numbers = new AetherNumbers(model);
        this.target = target;
    }

    /** What is wrong with the keys, and with the members of what is to be deleted. */
    List<Violation> violations() {
        return violations;
    }

    List<Operation> operations() {
        return operations;
    }

    /** @param element the node at the top of the model, with one object or, for a list, with its entries */
    void update(SchemaNode element, JsonNode value) {
        for (JsonNode object : objects(value)) {
            clean(object);
            Path path = path(element.path(), element, object);
            if (path != null) {
                operations.add(new Operation.Update(
                        target, path, new Value.Json(Json.bytes(numbers.fromRoc(target, element, object)), false)));
            }
        }
    }

    void delete(SchemaNode element, JsonNode value) {
        for (JsonNode object : objects(value)) {
            clean(object);
            Path path = path(element.path(), element, object);
            if (path != null) {
                delete(path, element, object);
            }
        }
    }

    private static Iterable<JsonNode> objects(JsonNode value) {
        return value.isArray() ? value : List.of(value);
    }

    /** Whether the object names a leaf, at any depth. The keys of an entry count. */
    private boolean delete(Path path, SchemaNode schema, JsonNode object) {
        if (!object.isObject()) {
            violations.add(new Violation(path, "type", null, "the value must be an object", null));
            return true;
        }
        boolean namesLeaf = false;
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            SchemaNode child = schema.child(member.getKey());
            if (child == null) {
                violations.add(
                        new Violation(path, "unknown", null, "there is no '" + member.getKey() + "' in " + path, null));
                namesLeaf = true;
            } else if (!child.isKey()) {
                namesLeaf |= deleteMember(path.child(child.path().elements().getLast()), child, member.getValue());
            }
        }
        if (!namesLeaf && schema.kind() == SchemaNode.Kind.LIST) {
            operations.add(new Operation.Delete(target, path));
            return true;
        }
        return namesLeaf;
    }

    private boolean deleteMember(Path path, SchemaNode schema, JsonNode value) {
        return switch (schema.kind()) {
            case CONTAINER -> delete(path, schema, value);
            case LIST -> {
                for (JsonNode entry : objects(value)) {
                    Path entryPath = path(path, schema, entry);
                    if (entryPath != null) {
                        delete(entryPath, schema, entry);
                    }
                }
                yield !value.isArray() || !value.isEmpty();
            }
            default -> operations.add(new Operation.Delete(target, path));
        };
    }

    /** Path of the object; null, with a violation, when its keys are missing. */
    private @Nullable Path path(Path path, SchemaNode schema, JsonNode object) {
        if (schema.kind() != SchemaNode.Kind.LIST) {
            return path;
        }
        Path entry = ListEntries.path(path, schema, object).orElse(null);
        if (entry == null) {
            String keys = String.join(", ", schema.keys());
            violations.add(new Violation(path, "key", null, "an entry of " + path + " has no key: " + keys, null));
            return null;
        }
        if (entry.elements().getLast().keys().containsValue(UNDEFINED)) {
            violations.add(new Violation(entry, "key", UNDEFINED, "a key cannot be 'undefined'", null));
        }
        return entry;
    }

    /** The target that the {@code additionalProperties} of an object name; ROC 2.0 calls it {@code target}. */
    static String targetOf(JsonNode additional, String otherwise) {
        return additional.path("enterprise-id").asText(additional.path("target").asText(otherwise));
    }

    /** Takes out what is about the objects, at every level. */
    static void clean(JsonNode node) {
        if (node instanceof ObjectNode object && object.has(ADDITIONAL)) {
            String unchanged = object.remove(ADDITIONAL).path("unchanged").asText("");
            Arrays.stream(unchanged.split(",", -1)).map(String::strip).forEach(object::remove);
        }
        node.forEach(AetherPatch::clean);
    }
}
