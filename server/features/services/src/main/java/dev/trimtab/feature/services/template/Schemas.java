package dev.trimtab.feature.services.template;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ways through a schema. */
public final class Schemas {
    private Schemas() {}

    /** From below the root down to a node. */
    public static List<XSchema> line(XSchema node) {
        List<XSchema> line = new ArrayList<>();
        for (XSchema at = node; at.parent() != null; at = requireNonNull(at.parent())) {
            line.addFirst(at);
        }
        return line;
    }

    /** How many lists there are at and above a node. */
    public static int lists(XSchema node) {
        return (int) line(node).stream().filter(Schemas::isList).count();
    }

    public static boolean isList(XSchema node) {
        return node.kind() == SchemaNode.Kind.LIST;
    }

    /** The configuration node at names with slashes between them. */
    public static Optional<XSchema> below(XSchema start, String names) {
        XSchema at = start;
        for (String name : Splitter.on('/').split(names)) {
            SchemaNode child = at.node().child(name);
            at = child == null ? null : at.child(child.qname());
            if (at == null) {
                return Optional.empty();
            }
        }
        return Optional.of(at);
    }

    public static boolean isWithin(SchemaNode node, SchemaNode ancestor) {
        for (SchemaNode at = node; at != null; at = at.parent()) {
            if (at.equals(ancestor)) {
                return true;
            }
        }
        return false;
    }
}
