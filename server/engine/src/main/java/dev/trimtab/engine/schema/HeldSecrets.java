package dev.trimtab.engine.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.secret.SecretContent;
import dev.trimtab.model.secret.SecretDocuments;
import dev.trimtab.model.secret.SecretForms;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/** Finds the leaves that are secret by the value which they hold, although the model does not call them so. Source: ADR 237. */
public final class HeldSecrets {
    private static final Map<String, SecretContent> READERS =
            ServiceLoader.load(SecretContent.class, HeldSecrets.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .flatMap(reader -> reader.leaves().stream().map(leaf -> Map.entry(leaf, reader)))
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    /** Whether a key may be the name of a secret. The labels of all targets have the same few keys. */
    private static final LoadingCache<String, Boolean> NAMES_SECRET = CacheBuilder.newBuilder()
            .maximumSize(1000)
            .build(CacheLoader.from(
                    key -> !SecretDocuments.in(List.of(key), "any").isEmpty()));

    private HeldSecrets() {}

    /** Whether there is one at or below a node. */
    public static boolean in(Instance at, NormalizedNode node) {
        return in(at.schema(), at.path(), node);
    }

    /** The same for the node at a path. */
    public static boolean in(SchemaNode schema, Path path, NormalizedNode node) {
        return in(schema, schema.hasContent() ? keyAbove(path) : "", node);
    }

    /** Whether a leaf of a container or a list entry is one. */
    public static boolean in(SchemaNode leaf, @Nullable DataContainerNode parent, NormalizedNode node) {
        String key = leaf.hasContent() ? keyOf(parent) : "";
        return leaf.kind() == SchemaNode.Kind.LEAF ? inValue(leaf, key, node.body()) : in(leaf, key, node);
    }

    /** Whether a value of the leaf at a path makes it one. The value is a node's body, its text, or a {@link Value}. */
    public static boolean is(SchemaNode leaf, Path path, Object value) {
        return inValue(leaf, leaf.hasContent() ? keyAbove(path) : "", value);
    }

    /**
     * Whether a node is a leaf that its JSON makes one.
     *
     * @param key that of the list entry which has the leaf; empty unless it has exactly one
     */
    public static boolean inLeaf(SchemaNode node, String key, JsonNode json) {
        return switch (node.kind()) {
            case LEAF -> json.isTextual() && inText(node, key, json.asText());
            case LEAF_LIST -> json.valueStream().anyMatch(one -> inText(node, key, one.asText()));
            case ANYDATA -> inText(node, key, json.toString());
            case ROOT, CONTAINER, LIST -> false;
        };
    }

    /** The same for the leaf at a path. */
    public static boolean inLeaf(SchemaNode node, Path path, JsonNode json) {
        return inLeaf(node, keyAbove(path), json);
    }

    /** Whether a key that nobody has marked has the form of a secret. Paths have the keys, so no mask can hide it. */
    public static boolean inKey(SchemaNode leaf, String text) {
        return leaf.isKey() && SecretForms.areIn(text) && !leaf.isMarked() && !leaf.isCalledPublic();
    }

    /** Whether a node's JSON may have one. False is certain, and needs no decoding. */
    public static boolean mayBeIn(SchemaNode node, @Nullable String json) {
        return json != null && (node.hasContent() || SecretForms.areIn(json));
    }

    private static boolean in(SchemaNode schema, String key, NormalizedNode node) {
        if (!(node instanceof NormalizedNodeContainer<?> container)) {
            return inValue(schema, key, node.body());
        }
        String own = node instanceof MapEntryNode entry && schema.hasContent() ? keyOf(entry) : key;
        for (NormalizedNode child : container.body()) {
            SchemaNode below = child instanceof DataContainerChild && !(child instanceof ChoiceNode)
                    ? schema.child(child.name().getNodeType())
                    : schema;
            boolean keepsKey = child instanceof ChoiceNode || !(child instanceof DataContainerNode);
            if (below != null && in(below, keepsKey ? own : "", child)) {
                return true;
            }
        }
        return false;
    }

    private static boolean inValue(SchemaNode leaf, String key, Object value) {
        return switch (value) {
            case String text -> inText(leaf, key, text);
            case Number _, Boolean _ -> false;
            case byte[] bytes -> inText(leaf, key, Base64.getEncoder().encodeToString(bytes));
            case Value.Text(String text) -> inText(leaf, key, text);
            case Value.Binary(byte[] bytes) -> inValue(leaf, key, bytes);
            case Value.Json(byte[] json, boolean _) -> inText(leaf, key, new String(json, UTF_8));
            case Value.Sequence(List<Value> all) -> all.stream().anyMatch(one -> inValue(leaf, key, one));
            default -> false;
        };
    }

    private static boolean inText(SchemaNode leaf, String key, String text) {
        return !leaf.isKey()
                && !leaf.isCalledPublic()
                && (SecretForms.areIn(text) || (leaf.hasContent() && inContent(leaf, key, text)))
                && !leaf.repeatsKey();
    }

    /** Whether more than the form of a leaf's text can make it secret: the names in it, or the key beside it. */
    static boolean hasContent(SchemaNode leaf) {
        return leaf.kind() == SchemaNode.Kind.ANYDATA
                || READERS.containsKey(leaf.qualifiedName())
                || (leaf.kind() == SchemaNode.Kind.LEAF
                        && leaf.name().equals("value")
                        && leaf.parent() != null
                        && leaf.parent().keys().size() == 1);
    }

    private static boolean inContent(SchemaNode leaf, String key, String text) {
        SecretContent reader = READERS.get(leaf.qualifiedName());
        if (reader != null) {
            return reader.hasSecret(leaf.name(), key, text);
        }
        if (leaf.kind() == SchemaNode.Kind.LEAF) {
            return NAMES_SECRET.getUnchecked(key) && SecretDocuments.areIn(List.of(key), text);
        }
        try {
            return SecretDocuments.areIn(List.of(leaf.name()), Anydata.JSON.readValue(text, Object.class));
        } catch (JsonProcessingException _) {
            return true;
        }
    }

    /** Has the mapper, which is made at the first use. The engine's own lies in a package above this one. */
    private static final class Anydata {
        static final ObjectMapper JSON = new ObjectMapper();
    }

    private static String keyOf(@Nullable DataContainerNode parent) {
        return parent instanceof MapEntryNode entry && entry.name().size() == 1
                ? entry.name().values().iterator().next().toString()
                : "";
    }

    private static String keyAbove(Path leaf) {
        Map<String, String> keys = leaf.elements().size() < 2
                ? Map.of()
                : leaf.parent().elements().getLast().keys();
        return keys.size() == 1 ? keys.values().iterator().next() : "";
    }
}
