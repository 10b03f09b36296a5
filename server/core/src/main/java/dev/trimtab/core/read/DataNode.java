package dev.trimtab.core.read;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.schema.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Reads a tree by the names of its nodes, without their modules and without defaults. For the server's own background work: it knows no
 * rights, and copies nothing.
 *
 * @param node null for one that is not there; all its children are missing too
 */
public record DataNode(@Nullable NormalizedNode node) {
    public static final DataNode MISSING = new DataNode(null);

    /** The root of a target's configuration or of its state. */
    public static DataNode root(TargetView view, Content content) {
        return new DataNode(view.read(YangInstanceIdentifier.of(), content).orElse(null));
    }

    public boolean exists() {
        return node != null;
    }

    /** Whether both are the same object. Trees share what a change has not touched. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(DataNode other) {
        return node == other.node;
    }

    /** The node at the end of a way through containers. */
    public DataNode at(String... names) {
        NormalizedNode present = node;
        for (String name : names) {
            present = child(present, name);
        }
        return new DataNode(present);
    }

    private static @Nullable NormalizedNode child(@Nullable NormalizedNode parent, String name) {
        if (parent instanceof DataContainerNode container) {
            for (NormalizedNode child : container.body()) {
                NormalizedNode found = child instanceof ChoiceNode
                        ? child(child, name)
                        : child.name().getNodeType().getLocalName().equals(name) ? child : null;
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** The entries of a child that is a list, in no order. */
    public List<DataNode> entries(String list) {
        return child(node, list) instanceof MapNode entries
                ? entries.body().stream().map(DataNode::new).toList()
                : List.of();
    }

    /** The same by the values of a leaf that tells them apart. */
    public Map<String, DataNode> entries(String list, String key) {
        Map<String, DataNode> byKey = new HashMap<>();
        entries(list).forEach(entry -> byKey.put(entry.text(key), entry));
        return byKey;
    }

    /** The value of a child that is a leaf; empty if it is not there. */
    public String text(String leaf) {
        NormalizedNode child = child(node, leaf);
        return child == null ? "" : child.body().toString();
    }

    /** The values of a leaf-list. */
    public List<String> texts(String leafList) {
        return child(node, leafList) instanceof LeafSetNode<?> values
                ? values.body().stream().map(value -> value.body().toString()).toList()
                : List.of();
    }

    /** The value of an integer; 0 if it is not there. */
    public long number(String leaf) {
        NormalizedNode child = child(node, leaf);
        return child == null ? 0 : ((Number) child.body()).longValue();
    }

    /** One entry of a list with a single key of the type string. It reads no other entry. */
    public DataNode entry(String list, String key, String value) {
        if (!(child(node, list) instanceof MapNode entries)) {
            return MISSING;
        }
        QName name = entries.name().getNodeType();
        return new DataNode(entries.childByArg(
                YangInstanceIdentifier.NodeIdentifierWithPredicates.of(name, QName.create(name, key), value)));
    }
}
