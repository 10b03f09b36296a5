package dev.trimtab.feature.services.template;

import dev.trimtab.engine.schema.SchemaNode;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A leaf that an expression reads, and where its value goes.
 *
 * @param leaf null if the result is not the value of a leaf
 */
public record Flow(SchemaNode source, @Nullable SchemaNode leaf, int line) {

    /** Whether a secret would go to a place that is less secret. */
    public boolean leaks(Predicate<SchemaNode> isSecret) {
        boolean isSafe = leaf != null
                && leaf.kind() == SchemaNode.Kind.LEAF
                && isSecret.test(leaf)
                && (leaf.hasWriteOnly() || !source.hasWriteOnly());
        return isSecret.test(source) && !isSafe;
    }
}
