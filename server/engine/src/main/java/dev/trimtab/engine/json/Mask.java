package dev.trimtab.engine.json;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Value;
import dev.trimtab.model.secret.SecretForms;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.ValueNode;

/**
 * Stands for the value of a secret leaf where somebody may not read it, whatever its type. Who writes the mask back keeps the value: in the
 * nodes of such a write it stands in the place of the value, until the one that is to stay is put there.
 */
public enum Mask {
    KEPT;

    public static final String TEXT = SecretForms.MASK;
    public static final String JSON = '"' + TEXT + '"';
    public static final Value VALUE = new Value.Text(TEXT);

    /** What a text stands for that somebody wrote. */
    static boolean isWritten(SchemaNode schema, String text) {
        return schema.isSecret() && text.equals(TEXT);
    }

    /** Whether a text that a leaf's type refuses stands for a secret that the leaf holds. A type that takes the text keeps it as text. */
    static boolean mayBeWritten(SchemaNode schema, String text) {
        return text.equals(TEXT) && schema.canHoldSecret();
    }

    /** Whether the value of a leaf that the model does not call secret is only the mask, as text or as {@link #KEPT}. */
    public static boolean isTextOf(NormalizedNode node) {
        return switch (node) {
            case LeafSetNode<?> values ->
                values.size() == 1 && isTextOf(values.body().iterator().next());
            case ValueNode<?> leaf -> leaf.body() == KEPT || leaf.body().equals(TEXT);
            default -> node.body().equals(JSON);
        };
    }

    /** Whether a leaf, a leaf-list or content without a schema has the mask in the place of its value. */
    public static boolean isIn(NormalizedNode node) {
        return node instanceof LeafSetNode<?> values
                ? values.body().stream().anyMatch(value -> value.body().equals(KEPT))
                : node.body().equals(KEPT) || node.body().equals(JSON);
    }
}
