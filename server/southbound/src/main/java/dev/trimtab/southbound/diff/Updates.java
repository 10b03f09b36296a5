package dev.trimtab.southbound.diff;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange.Update;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Makes the updates of a change, at paths that every device has. */
public final class Updates {
    private Updates() {}

    /**
     * Sends a container, or a list as a whole, within the entry or the root around it. A change has no path for a whole list, and devices
     * whose schema leaves out the containers around lists have none for those.
     */
    public static Update of(Instance at, NormalizedNode node) {
        SchemaNode schema = at.schema();
        Path path = at.path();
        NormalizedNode content = node;
        boolean standsAlone = at.isEntry();
        while (!standsAlone && (schema.kind() == Kind.CONTAINER || schema.kind() == Kind.LIST)) {
            path = path.parent();
            content = around((DataContainerChild) content, schema, path);
            schema = requireNonNull(schema.parent());
            standsAlone = schema.kind() == Kind.LIST;
        }
        return new Update(path, Difference.json(schema, content));
    }

    /** Some entries of an ordered list, in their order. */
    public static Update ofEntries(Instance list, List<Match> entries) {
        var some = ImmutableNodes.newUserMapBuilder()
                .withNodeIdentifier(list.schema().id());
        entries.forEach(entry -> some.withChild((MapEntryNode) entry.node()));
        return of(list, some.build());
    }

    /** The node at {@code path} with its keys and {@code child} alone. */
    private static ContainerNode around(DataContainerChild child, SchemaNode schema, Path path) {
        SchemaNode parent = requireNonNull(schema.parent());
        DataContainerChild inner = child;
        for (ChoiceStep choice : schema.choices().reversed()) {
            inner = ImmutableNodes.newChoiceBuilder()
                    .withNodeIdentifier(choice.id())
                    .withChild(inner)
                    .build();
        }
        var outer = ImmutableNodes.newContainerBuilder()
                .withNodeIdentifier(parent.id())
                .withChild(inner);
        for (SchemaNode key : parent.keyNodes()) {
            String value = requireNonNull(path.elements().getLast().keys().get(key.name()));
            outer.withChild(ImmutableNodes.leafNode(key.id(), key.type().parse(value)));
        }
        return outer.build();
    }
}
