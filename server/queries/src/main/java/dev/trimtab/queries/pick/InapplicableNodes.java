package dev.trimtab.queries.pick;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** Finds the nodes that a configuration has no place for: their {@code when} is false, or another case of their choice is taken. */
public final class InapplicableNodes {
    private final VisibleTarget visible;
    private final Existence existence;
    private final List<String> found = new ArrayList<>();

    private InapplicableNodes(VisibleTarget visible, Existence existence) {
        this.visible = visible;
        this.existence = existence;
    }

    /** The topmost ones in a node and its containers, each as its path from that node. What is hidden is left out. */
    public static List<String> below(VisibleTarget visible, Path node) {
        TargetSnapshot snapshot = visible.view().snapshot();
        Instance at = visible.resolve(node);
        var search = new InapplicableNodes(
                visible,
                snapshot.served()
                        .validator()
                        .conditions(snapshot.read(YangInstanceIdentifier.of()).orElseThrow()));
        search.walk(at.schema(), at.id(), at.path(), "");
        return search.found;
    }

    private void walk(SchemaNode parent, YangInstanceIdentifier id, Path path, String prefix) {
        for (SchemaNode child : parent.children()) {
            Path place = path.child(child.name());
            if (!child.config() || !visible.visibility().visible(place)) {
                continue;
            }
            if (!existence.allows(id, child)) {
                found.add(prefix + child.name());
            } else if (child.kind() == SchemaNode.Kind.CONTAINER) {
                walk(child, visible.resolve(place).id(), place, prefix + child.name() + "/");
            }
        }
    }
}
