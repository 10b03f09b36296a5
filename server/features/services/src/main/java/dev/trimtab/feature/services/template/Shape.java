package dev.trimtab.feature.services.template;

import dev.trimtab.engine.schema.SchemaNode;
import java.util.List;

/** A node that a rule writes, with placeholders for its values. */
public sealed interface Shape {
    int FIXED = -1;

    SchemaNode schema();

    /** A leaf. Its {@code name} is its element of a path, which all claims share. */
    record Leaf(SchemaNode schema, String name, Text value) implements Shape {}

    /** A leaf-list, with a series for each value; see {@link Inner}. */
    record LeafList(SchemaNode schema, List<Text> values, List<Integer> series) implements Shape {}

    /**
     * A container or a list entry.
     *
     * @param keys in the order of the schema
     * @param isClaimed false for what only lies on the way
     * @param position among the entries that the rule gives its list
     * @param series if a loop over an ordered list gives its keys, the position of the first of the adjacent entries like it; otherwise {@link #FIXED}
     */
    record Inner(SchemaNode schema, List<Text> keys, boolean isClaimed, int position, int series, List<Shape> children)
            implements Shape {}
}
