package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The adapter's lists as one version of the model has them. Never changed. */
final class EntryModel {
    private static final String UNSENT = "The adapter has no functions for this node.";

    final LoadedModel model;
    private final Map<SchemaNode, Shape> bySchema = new LinkedHashMap<>();
    private final Map<String, Shape> byKind = new HashMap<>();
    /** The nodes above a list that has functions. */
    private final Set<SchemaNode> above = new HashSet<>();

    /**
     * A list of the model that has functions.
     *
     * @param levels the lists on the way to it, the outermost first and itself last
     */
    record Shape(EntryList list, Entries functions, SchemaNode schema, List<SchemaNode> levels) {
        boolean isOrdered() {
            return functions.order != null && schema.orderedByUser();
        }

        /** How many key values the entries above it have. */
        int parentKeys() {
            return levels.stream().mapToInt(level -> level.keys().size()).sum()
                    - schema.keys().size();
        }

        /** Splits key values into one object for each level that they reach. */
        List<ObjectNode> keys(List<String> values) {
            List<ObjectNode> all = new ArrayList<>();
            Iterator<String> rest = values.iterator();
            while (rest.hasNext()) {
                ObjectNode keys = JSON.createObjectNode();
                for (SchemaNode key : levels.get(all.size()).keyNodes()) {
                    keys.set(key.name(), EntryValues.typed(key, new TextNode(rest.next())));
                }
                all.add(keys);
            }
            return all;
        }
    }

    EntryModel(LoadedModel model, List<EntryList> lists) {
        this.model = model;
        for (EntryList list : lists) {
            Entries functions = list.functions();
            SchemaNode schema = model.root().descendant(list.path()).orElse(null);
            if (functions != null && schema != null && schema.kind() == SchemaNode.Kind.LIST && schema.config()) {
                List<SchemaNode> way = Stream.iterate(schema, Objects::nonNull, SchemaNode::parent)
                        .toList()
                        .reversed();
                above.addAll(way.subList(0, way.size() - 1));
                var shape = new Shape(
                        list,
                        functions,
                        schema,
                        way.stream()
                                .filter(node -> node.kind() == SchemaNode.Kind.LIST)
                                .toList());
                bySchema.put(schema, shape);
                byKind.put(list.kind().name(), shape);
                byKind.put(list.orderKind().name(), shape);
            }
        }
    }

    Collection<Shape> shapes() {
        return bySchema.values();
    }

    /** Null unless the adapter has functions for the list of this kind, and the model has that list. */
    @Nullable Shape shape(String kind) {
        return byKind.get(kind);
    }

    @Nullable Shape shape(SchemaNode list) {
        return bySchema.get(list);
    }

    /** Whether a list with functions is below a node. */
    boolean leadsToList(SchemaNode node) {
        return above.contains(node);
    }

    /** The children of a node that are lists with functions, or lead to one. */
    List<SchemaNode> ways(SchemaNode node) {
        return above.contains(node)
                ? node.children().stream()
                        .filter(child -> above.contains(child) || bySchema.containsKey(child))
                        .toList()
                : List.of();
    }

    /** Returns a copy of an entry or a container without annotations, and without the nested lists that have functions. */
    ObjectNode own(SchemaNode schema, JsonNode node) {
        ObjectNode own = JSON.createObjectNode();
        node.forEachEntry((name, value) -> {
            SchemaNode child = name.startsWith("@") ? null : schema.child(name);
            if (child != null && !bySchema.containsKey(child)) {
                boolean isOnTheWay = above.contains(child) && value.isObject();
                JsonNode rest = isOnTheWay ? own(child, value) : value;
                if (!isOnTheWay || !rest.isEmpty() || child.presence()) {
                    own.set(name, rest);
                }
            }
        });
        return own;
    }

    /** Returns the remarks on the configured nodes that are in no entry with functions. */
    List<Remark> unsent(JsonNode configuration) {
        List<Remark> remarks = new ArrayList<>();
        findUnsent(model.root(), configuration, Path.ROOT, remarks);
        return remarks;
    }

    private void findUnsent(SchemaNode schema, JsonNode node, Path path, List<Remark> into) {
        node.forEachEntry((name, value) -> {
            SchemaNode child = name.startsWith("@") ? null : schema.child(name);
            if (child == null || child.isKey() || bySchema.containsKey(child)) {
                return;
            }
            if (!above.contains(child)) {
                into.add(new Remark(path.child(child.name()), Remark.Status.NOT_SENT, UNSENT));
            } else if (value.isArray()) {
                value.forEach(entry -> findUnsent(child, entry, path.child(EntryValues.element(child, entry)), into));
            } else {
                findUnsent(child, value, path.child(child.name()), into);
            }
        });
    }
}
