package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One object of NetBox as the configuration asks for it. Each field knows its leaf, so that an edit in NetBox can be told in the model's terms. */
final class Item {
    private final ObjectKey key;
    private final Path origin;
    private final Path nearestLeaf;
    private final ObjectNode body = JsonNodeFactory.instance.objectNode();
    private final Map<String, Source> sources = new HashMap<>();
    private boolean isImplied;

    /** Reads a leaf's value from NetBox's object. */
    @FunctionalInterface
    interface Reader {
        /** An empty text or null node if the leaf is not set; null if the model has no value for it. */
        @Nullable JsonNode read(JsonNode object);
    }

    /** The node that a field is made of, and its configured value. */
    record Source(Path path, JsonNode configured, Reader reader) {}

    /**
     * @param origin the node that is gone when the object is
     * @param nearestLeaf where a difference is shown that the model has no leaf for
     */
    Item(ObjectKey key, Path origin, Path nearestLeaf) {
        this.key = key;
        this.origin = origin;
        this.nearestLeaf = nearestLeaf;
    }

    /** The object of a list entry with the key {@code name}. */
    Item(ObjectKey key, ConfigNode entry) {
        this(key, entry.path(), entry.path().child("name"));
        fixed(Kind.of(key).nameField(), entry.key("name"));
    }

    /** Gives the object the entry's display name, if there is one. */
    Item displayed(ConfigNode entry) {
        return entry.has("display-name") ? text("name", entry, "display-name") : this;
    }

    /** Says that the object has no node of its own: it follows from others. */
    Item implied() {
        isImplied = true;
        return this;
    }

    Item fixed(String field, String value) {
        return fixed(field, TextNode.valueOf(value));
    }

    Item fixed(String field, JsonNode value) {
        body.set(field, value);
        return this;
    }

    Item bound(String field, JsonNode value, ConfigNode node, String leaf, Reader reader) {
        sources.put(field, new Source(node.path().child(leaf), node.subtree(leaf), reader));
        return fixed(field, value);
    }

    /** A text, or one of NetBox's choices. */
    Item text(String field, ConfigNode node, String leaf) {
        return bound(
                field,
                TextNode.valueOf(node.optionalText(leaf).orElse("")),
                node,
                leaf,
                object -> plain(object, field));
    }

    Item described(ConfigNode node) {
        return text("description", node, "description");
    }

    /** A number of rack units. RFC 7951 writes a half one as text. */
    Item units(String field, ConfigNode node, String leaf) {
        nullable(field, node, leaf);
        JsonNode value = body.path(field);
        return value.isTextual() ? fixed(field, DoubleNode.valueOf(value.asDouble())) : this;
    }

    /** A value that is null in NetBox while the leaf is not set. */
    Item nullable(String field, ConfigNode node, String leaf) {
        JsonNode value = node.subtree(leaf);
        return bound(
                field,
                value.isMissingNode() ? NullNode.getInstance() : value,
                node,
                leaf,
                object -> plain(object, field));
    }

    /**
     * A reference to the object that a leaf names.
     *
     * @param name the field of that object which has the leaf's value
     */
    Item reference(String field, ConfigNode node, String leaf, Function<String, ObjectKey> target, String name) {
        JsonNode value = node.optionalText(leaf)
                .<JsonNode>map(text -> target.apply(text).reference())
                .orElse(NullNode.getInstance());
        return bound(field, value, node, leaf, object -> object.path(field).path(name));
    }

    /** A reference to an entry of a list, which may have another name in NetBox than its key. */
    Item reference(
            String field,
            ConfigNode node,
            String leaf,
            Function<String, ObjectKey> target,
            Supplier<List<ConfigNode>> list) {
        reference(field, node, leaf, target, "name");
        return bound(field, body.path(field), node, leaf, object -> Names.keyOf(list.get(), object.path(field)));
    }

    /** A field's value as the model writes it: a choice without its label, a whole number without a fraction, any other number as text. */
    static JsonNode plain(JsonNode object, String field) {
        JsonNode value = object.path(field).has("value") ? object.path(field).path("value") : object.path(field);
        if (!value.isNumber()) {
            return value;
        }
        return value.canConvertToExactIntegral()
                ? LongNode.valueOf(value.asLong())
                : TextNode.valueOf(value.decimalValue().stripTrailingZeros().toPlainString());
    }

    ObjectKey key() {
        return key;
    }

    Path origin() {
        return origin;
    }

    Path nearestLeaf() {
        return nearestLeaf;
    }

    boolean isImplied() {
        return isImplied;
    }

    ObjectNode body() {
        return body;
    }

    Optional<Source> source(String field) {
        return Optional.ofNullable(sources.get(field));
    }
}
