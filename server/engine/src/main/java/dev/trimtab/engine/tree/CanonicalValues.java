package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Gives the values that come from outside their canonical form (RFC 6991). A value that is stored at the same place in the same
 * spelling stays, so that writing back what was read changes nothing. Source: docs/adr/0039.
 */
public final class CanonicalValues {
    private static final int VIOLATIONS_MAX = 100;

    private CanonicalValues() {}

    /**
     * What a client writes. Two spellings of one key, or of one value of a leaf-list, are a violation.
     *
     * @param stored the root of the present configuration; null where there is none
     */
    public static Decoded written(Instance at, Decoded decoded, @Nullable NormalizedNode stored) {
        NormalizedNode node = decoded.node();
        if (node == null) {
            return decoded;
        }
        SchemaNode root = at.schema().root();
        var walk = new CanonicalWalk(root, stored, Set.of(), true);
        NormalizedNode canonical = walk.of(at, node);
        SchemaNode annotated = root.annotated();
        List<MapEntryNode> annotations = annotated == null
                ? decoded.annotations()
                : decoded.annotations().stream()
                        .map(entry -> walk.annotation(annotated, entry))
                        .toList();
        if (walk.collisions().isEmpty()) {
            return new Decoded(canonical, annotations, List.of());
        }
        List<Violation> duplicates = walk.collisions().stream()
                .limit(VIOLATIONS_MAX)
                .map(CanonicalValues::duplicate)
                .toList();
        return new Decoded(null, List.of(), duplicates);
    }

    /**
     * What a backend reports or a migration makes. What means the same as a stored value gets its spelling. Entries whose keys would collide keep their spelling.
     *
     * @param stored the root of the configuration that it will be compared with; null where there is none
     */
    public static NormalizedNode of(Instance at, NormalizedNode node, @Nullable NormalizedNode stored) {
        return new CanonicalWalk(at.schema().root(), stored, Set.of(), false).of(at, node);
    }

    private static Violation duplicate(CanonicalWalk.Spelling spelling) {
        SchemaNode schema = spelling.schema();
        if (schema.isSecretInYang()) {
            return new Violation(spelling.path(), "leaf-list", null, "a value comes twice", null);
        }
        String written = schema.type().canonical(spelling.written());
        String same = "'" + written + "' is the same as '" + schema.type().canonical(spelling.canonical()) + "'";
        return schema.isKey()
                ? new Violation(spelling.path().parent(), "key", written, "the entry comes twice: " + same, null)
                : new Violation(spelling.path(), "leaf-list", written, "a value comes twice: " + same, null);
    }
}
