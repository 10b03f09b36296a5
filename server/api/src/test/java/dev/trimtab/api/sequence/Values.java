package dev.trimtab.api.sequence;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Flattens configurations: each leaf but the keys with its value, and each entry, presence container and value of a leaf-list with "". */
public final class Values {
    private Values() {}

    /** In the order of the tree. */
    public static Map<NodeKey, String> of(TargetSnapshot snapshot) {
        return of(Instance.root(snapshot.model()), snapshot.root());
    }

    public static Map<NodeKey, String> of(Instance at, NormalizedNode node) {
        Map<NodeKey, String> values = new LinkedHashMap<>();
        add(at.schema(), NodeKey.of(at.path()), node, values);
        return values;
    }

    /** The nodes that an edit changes, each with its new value; empty for one that it deletes. */
    public static Map<NodeKey, Optional<String>> changedBy(Edit edit, LoadedModel model) {
        Instance at = PathResolver.logged(model, edit.path());
        Map<NodeKey, String> before =
                edit.before() == null ? Map.of() : of(at, TreeEdits.decode(model, at, edit.before()));
        Map<NodeKey, String> after =
                edit instanceof Edit.Put put ? of(at, TreeEdits.decode(model, at, put.json())) : Map.of();
        return Maps.toMap(
                Sets.filter(
                        Sets.union(before.keySet(), after.keySet()),
                        node -> !Objects.equals(before.get(node), after.get(node))),
                node -> Optional.ofNullable(after.get(node)));
    }

    public static SchemaNode schema(LoadedModel model, NodeKey node) {
        return model.root().descendant(node.path()).orElseThrow();
    }

    private static void add(SchemaNode schema, NodeKey key, NormalizedNode node, Map<NodeKey, String> values) {
        switch (node) {
            case MapNode list ->
                list.body().forEach(entry -> add(schema, NodeKey.ofMember(key.parent(), schema, entry), entry, values));
            case LeafSetNode<?> list ->
                list.body().forEach(value -> values.put(NodeKey.ofMember(key.parent(), schema, value), ""));
            case DataContainerNode inner -> {
                if (inner instanceof MapEntryNode || (schema.presence() && !(inner instanceof ChoiceNode))) {
                    values.put(key, "");
                }
                for (DataContainerChild child : inner.body()) {
                    if (child instanceof ChoiceNode) {
                        add(schema, key, child, values);
                    } else {
                        SchemaNode below = schema.child(child.name().getNodeType());
                        add(below, new NodeKey(key.toString(), "/" + PathResolver.pathName(below)), child, values);
                    }
                }
            }
            default -> {
                if (!schema.isKey()) {
                    values.put(key, Mask.isIn(node) ? Mask.TEXT : schema.type().canonical(node.body()));
                }
            }
        }
    }
}
