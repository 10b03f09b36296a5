package dev.trimtab.feature.services.render;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.feature.services.template.Shape;
import dev.trimtab.feature.services.template.Text;
import dev.trimtab.model.PathElement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Fills the placeholders of a rule's shapes.
 *
 * @param out gets each node to claim, with its value
 */
record ShapeFiller(XNode context, InstanceScope scope, int order, BiConsumer<NodeKey, String> out) {

    void fill(String parent, List<Shape> shapes) {
        for (Shape shape : shapes) {
            switch (shape) {
                case Shape.Leaf(SchemaNode leaf, String name, Text text) ->
                    text.find(context, scope)
                            .ifPresent(value -> out.accept(new NodeKey(parent, name), canonical(leaf, text, value)));
                case Shape.LeafList leafList -> fillValues(parent, leafList);
                case Shape.Inner inner -> fillInner(parent, inner);
            }
        }
    }

    private void fillValues(String parent, Shape.LeafList shape) {
        Set<String> seen = new HashSet<>();
        for (Text text : shape.values()) {
            for (String given : text.all(context, scope)) {
                String value = canonical(shape.schema(), text, given);
                if (seen.add(value)) {
                    out.accept(NodeKey.ofValue(parent, shape.schema(), value), sortKey(shape, seen.size()));
                }
            }
        }
    }

    private void fillInner(String parent, Shape.Inner shape) {
        Map<String, String> keys = new HashMap<>();
        for (Text text : shape.keys()) {
            SchemaNode key = shape.schema().keyNodes().get(keys.size());
            String value = canonical(key, text, text.require(context, scope));
            if (value.equals(PathElement.ANY)) {
                throw text.fault("is '*', which cannot be a key");
            }
            keys.put(key.name(), value);
        }
        NodeKey node = NodeKey.of(parent, new PathElement(PathResolver.pathName(shape.schema()), keys));
        if (shape.isClaimed()) {
            out.accept(node, sortKey(shape, shape.position()));
        }
        fill(node.toString(), shape.children());
    }

    /** Sorts as text by the rule's order, then by the position in the rule. */
    private String sortKey(Shape shape, int position) {
        return shape.schema().orderedByUser()
                ? HexFormat.of().toHexDigits(order ^ Integer.MIN_VALUE)
                        + HexFormat.of().toHexDigits(position)
                : "";
    }

    static boolean hasNegativeOrder(String sortKey) {
        return (HexFormat.fromHexDigits(sortKey, 0, 2 * Integer.BYTES) ^ Integer.MIN_VALUE) < 0;
    }

    private String canonical(SchemaNode leaf, Text text, String value) {
        LeafType type = leaf.type();
        try {
            String canonical = type.canonical(type.normalize(type.parse(value)));
            return canonical.equals(value) ? value : canonical; // the claims on a constant share its text
        } catch (InvalidValueException e) {
            boolean mayBeHidden = leaf.isSecret() || !scope.read().isEmpty();
            throw text.fault(
                    "does not fit " + leaf.path() + (mayBeHidden ? " (" + e.rule() + ")" : ": " + e.message()));
        }
    }
}
