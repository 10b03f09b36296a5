package dev.trimtab.adapter.kit;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.internal.Positions;
import dev.trimtab.adapter.kit.internal.Splice;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.validation.ServedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.SystemMapNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * Makes JSON of the configurations of one target, one after the other, and of each only what changed: an entry of an outermost list, or of a
 * long list inside one, that is the same as before keeps its JSON. Thread-safe.
 */
final class ConfigurationWriter {

    /** A list inside an entry is followed from this length on. */
    private static final int LONG = 64;

    private final ServedModel served;
    private final boolean withDefaults;
    private final Map<SchemaNode, Written> written = new HashMap<>();

    /**
     * @param entries of a list, in the order of its JSON
     * @param values the JSON of these entries
     * @param inner the long lists in these entries, by the names of the entry and of the list
     */
    private record Written(
            NormalizedNode node,
            JsonNode json,
            List<NormalizedNode> entries,
            List<JsonNode> values,
            Map<PathArgument, Map<PathArgument, Written>> inner) {}

    ConfigurationWriter(ServedModel served) {
        this(served, true);
    }

    ConfigurationWriter(ServedModel served, boolean withDefaults) {
        this.served = served;
        this.withDefaults = withDefaults;
    }

    synchronized Configuration write(@Nullable NormalizedNode root) {
        return new Configuration(
                root == null
                        ? JsonNodeFactory.instance.objectNode()
                        : members(
                                served.model().root(),
                                root,
                                withDefaults ? served.validator().existence(root) : Existence.STORED));
    }

    private ObjectNode members(SchemaNode parent, NormalizedNode root, Existence existence) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (SchemaNode member : parent.children()) {
            List<Match> matches = member.config()
                    ? PathResolver.expand(served.model(), member.path(), root, existence, true)
                    : List.of();
            if (matches.isEmpty()) {
                written.remove(member);
                continue;
            }
            JsonNode value = member(matches.getFirst(), root, existence);
            if (!value.isContainerNode()
                    || !value.isEmpty()
                    || member.presence()
                    || (member.kind() == Kind.ANYDATA && !parent.module().isEmpty())) {
                json.set(parent.module().equals(member.module()) ? member.name() : member.qualifiedName(), value);
            }
        }
        return json;
    }

    /** A default that depends on other nodes may be another although its node is the same. */
    @SuppressWarnings("ReferenceEquality") // a tree shares the nodes that did not change
    private JsonNode member(Match match, NormalizedNode root, Existence existence) {
        SchemaNode schema = match.instance().schema();
        Written before = served.validator().defaultsDependOnOthers(schema) ? null : written.get(schema);
        if (before != null && before.node == match.node()) {
            return before.json;
        }
        Written now = match.node() instanceof MapNode list
                ? list(match.instance(), list, before, existence)
                : new Written(
                        match.node(),
                        schema.kind() == Kind.CONTAINER ? members(schema, root, existence) : value(match, existence),
                        List.of(),
                        List.of(),
                        Map.of());
        written.put(schema, now);
        return now.json;
    }

    @SuppressWarnings("ReferenceEquality")
    private Written list(Instance at, MapNode list, @Nullable Written before, Existence existence) {
        if (before != null && before.node == list) {
            return before;
        }
        Map<PathArgument, Map<PathArgument, Written>> inner = new HashMap<>(before == null ? Map.of() : before.inner);
        inner.keySet().removeIf(name -> list.childByArg((NodeIdentifierWithPredicates) name) == null);
        SchemaNode schema = at.schema();
        List<NormalizedNode> entries = new ArrayList<>(list.body());
        List<NormalizedNode> oldEntries = before == null ? List.of() : before.entries;
        List<JsonNode> oldValues = before == null ? List.of() : before.values;
        Splice splice = Splice.between(oldEntries, entries);
        var positions = new Positions<>(splice.middle(oldEntries));
        List<JsonNode> middle = new ArrayList<>();
        for (NormalizedNode entry : splice.middle(entries)) {
            int position = positions.of(entry);
            if (position >= 0) {
                middle.add(oldValues.get(splice.head() + position));
            } else {
                var name = ((MapEntryNode) entry).name();
                var instance = new Instance(
                        at.path().parent().child(PathExpansion.element(schema, name)),
                        schema,
                        at.id().node(name));
                middle.add(entry(instance, (MapEntryNode) entry, inner, existence));
            }
        }
        List<JsonNode> values = splice.replace(oldValues, middle);
        ArrayNode json = schema.orderedByUser()
                ? new UserOrderedList().addAll(values)
                : new ArrayNode(JsonNodeFactory.instance, values);
        return new Written(list, json, entries, values, inner);
    }

    /** Writes the {@link #stub} of an entry, which keeps the order of its members, and then puts the long lists in. */
    private JsonNode entry(
            Instance at, MapEntryNode entry, Map<PathArgument, Map<PathArgument, Written>> inner, Existence existence) {
        Map<PathArgument, Written> before = Objects.requireNonNullElse(inner.remove(entry.name()), Map.of());
        List<MapNode> lists =
                longLists(entry).filter(list -> schema(at, list) != null).toList();
        if (lists.isEmpty()) {
            return value(new Match(at, entry), existence);
        }
        var json = (ObjectNode) value(new Match(at, stub(entry)), existence);
        for (MapNode list : lists) {
            SchemaNode schema = Objects.requireNonNull(schema(at, list));
            var instance = new Instance(
                    at.path().child(PathResolver.pathName(schema)),
                    schema,
                    at.id().node(list.name()));
            Written now = list(
                    instance,
                    list,
                    served.validator().defaultsDependOnOthers(schema) ? null : before.get(list.name()),
                    existence);
            inner.computeIfAbsent(entry.name(), _ -> new HashMap<>()).put(list.name(), now);
            json.set(schema.module().equals(at.schema().module()) ? schema.name() : schema.qualifiedName(), now.json);
        }
        return json;
    }

    /** An entry with only the first entry of each long list. */
    private static MapEntryNode stub(MapEntryNode entry) {
        var stub = ImmutableNodes.builderFactory().newMapEntryBuilder(entry);
        longLists(entry)
                .forEach(list -> stub.withChild(ImmutableNodes.newSystemMapBuilder()
                        .withNodeIdentifier(list.name())
                        .withChild(stub(list.body().iterator().next()))
                        .build()));
        return stub.build();
    }

    /** The lists directly in an entry that are long, or have a long one in them. */
    private static Stream<MapNode> longLists(MapEntryNode entry) {
        return entry.body().stream()
                .filter(SystemMapNode.class::isInstance)
                .map(MapNode.class::cast)
                .filter(list -> list.size() >= LONG
                        || list.body().stream()
                                .anyMatch(inner -> longLists(inner).findAny().isPresent()));
    }

    /** Null for a list of the server's own, such as that of annotations. */
    private static @Nullable SchemaNode schema(Instance entry, MapNode list) {
        return entry.schema().child(list.name().getNodeType());
    }

    private JsonNode value(Match match, Existence existence) {
        var options = new JsonWriter.Options(true, withDefaults, Content.CONFIG, 0);
        byte[] text = JsonWriter.write(match.instance(), match.node(), options, Visibility.ALL, existence);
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
