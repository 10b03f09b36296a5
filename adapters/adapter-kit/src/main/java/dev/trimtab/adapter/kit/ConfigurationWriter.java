package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Makes JSON of the configurations of one target, one after the other, and of each only what changed: an entry of a list at the root that is
 * the same as before keeps its JSON. Not thread-safe.
 */
final class ConfigurationWriter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonWriter.Options WITH_DEFAULTS = new JsonWriter.Options(true, true, Content.CONFIG, 0);

    private final ServedModel served;
    private IdentityHashMap<NormalizedNode, JsonNode> written = new IdentityHashMap<>();

    ConfigurationWriter(ServedModel served) {
        this.served = served;
    }

    Configuration write(@Nullable NormalizedNode root) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (root != null) {
            Existence existence = served.validator().existence(root);
            IdentityHashMap<NormalizedNode, JsonNode> now = new IdentityHashMap<>();
            for (SchemaNode member : served.model().root().children()) {
                if (member.config()) {
                    write(member, root, existence, now, json);
                }
            }
            written = now;
        }
        return new Configuration(json);
    }

    private void write(
            SchemaNode member,
            NormalizedNode root,
            Existence existence,
            IdentityHashMap<NormalizedNode, JsonNode> now,
            ObjectNode json) {
        Path path = Path.ROOT.child(PathResolver.pathName(member));
        List<Match> matches = PathResolver.expand(served.model(), path, root, existence, false);
        if (member.kind() == Kind.LIST && !matches.isEmpty()) {
            ArrayNode entries = member.orderedByUser() ? new UserOrderedList() : json.arrayNode();
            json.set(member.qualifiedName(), entries);
            matches.forEach(entry -> entries.add(value(entry, existence, now)));
            return;
        }
        for (Match match : matches) {
            JsonNode value = value(match, existence, now);
            if (!value.isObject() || !value.isEmpty() || member.presence()) {
                json.set(member.qualifiedName(), value);
            }
        }
    }

    /** A default that depends on other nodes may be another although its entry is the same. */
    private JsonNode value(Match match, Existence existence, IdentityHashMap<NormalizedNode, JsonNode> now) {
        SchemaNode schema = match.instance().schema();
        JsonNode before = existence.isConditional(schema) ? null : written.get(match.node());
        JsonNode value = before == null ? value(match, existence) : before;
        now.put(match.node(), value);
        return value;
    }

    private static JsonNode value(Match match, Existence existence) {
        byte[] text = JsonWriter.write(match.instance(), match.node(), WITH_DEFAULTS, Visibility.ALL, existence);
        try {
            JsonNode value = JSON.readTree(text);
            markOrder(match.instance().schema(), value);
            return value instanceof ObjectNode members ? inside(match.instance().schema(), members) : value;
        } catch (IOException e) {
            throw new UncheckedIOException("what was written as JSON cannot be read", e);
        }
    }

    /** JSON alone does not tell a translation which lists it must not sort. */
    private static void markOrder(SchemaNode schema, JsonNode node) {
        if (node.isArray()) {
            node.forEach(entry -> markOrder(schema, entry));
            return;
        }
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            SchemaNode child = member.getValue().isContainerNode() ? schema.child(member.getKey()) : null;
            if (child != null) {
                markOrder(child, member.getValue());
                if (child.kind() == Kind.LIST
                        && child.orderedByUser()
                        && member.getValue() instanceof ArrayNode entries) {
                    member.setValue(new UserOrderedList().addAll(entries));
                }
            }
        }
    }

    /** Inside a node, only the names of other modules are qualified (RFC 7951 section 4). */
    private static ObjectNode inside(SchemaNode parent, ObjectNode members) {
        String own = parent.module() + ":";
        ObjectNode plain = JsonNodeFactory.instance.objectNode();
        members.properties().forEach(member -> {
            String name = member.getKey();
            plain.set(name.startsWith(own) ? name.substring(own.length()) : name, member.getValue());
        });
        return plain;
    }
}
