package dev.trimtab.feature.services.template;

import dev.trimtab.engine.schema.SchemaNode;
import java.util.List;

/** A node that a rule writes, with placeholders for its values. */
public sealed interface Shape {
    SchemaNode schema();

    /** A leaf. Its {@code name} is its element of a path, which all claims share. */
    record Leaf(SchemaNode schema, String name, Text value) implements Shape {}

    record LeafList(SchemaNode schema, List<Text> values) implements Shape {}

    /**
     * A container or a list entry.
     *
     * @param keys in the order of the schema
     * @param isClaimed false for what only lies on the way
     * @param position among the entries that the rule gives its list
     */
    record Inner(SchemaNode schema, List<Text> keys, boolean isClaimed, int position, List<Shape> children)
            implements Shape {}
}
