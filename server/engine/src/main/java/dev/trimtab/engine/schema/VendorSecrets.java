package dev.trimtab.engine.schema;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where the recogniser errs in the modules whose names begin with {@code prefix}. The patterns go by names and types, since groupings put a
 * leaf in many places.
 *
 * @param types matches the names of further secret typedefs
 * @param leaves matches the ends of the paths of further secret leaves that are no keys, up to three names
 * @param keys the same of keys
 * @param harmless the same of leaves and keys that only look like secrets
 */
public record VendorSecrets(String prefix, String types, String leaves, String keys, String harmless) {
    /** Tests whether a text leaf is such a further secret. */
    Predicate<SchemaNode> adds() {
        Predicate<String> ofTypes = Pattern.compile(types).asMatchPredicate();
        Predicate<SchemaNode> ofLeaves = ending(leaves);
        Predicate<SchemaNode> ofKeys = ending(keys);
        return leaf -> (leaf.isKey() ? ofKeys : ofLeaves).test(leaf)
                || (!types.isEmpty()
                        && leaf.module().startsWith(prefix)
                        && SecretFinder.textTypes(leaf.type()).anyMatch(ofTypes));
    }

    /** Tests whether a text leaf is known to be none. */
    public Predicate<SchemaNode> clears() {
        return ending(harmless);
    }

    /** Whether it names further secrets, and none of them is at or below a node. A release that lacks a harmless leaf loses nothing. */
    public boolean missesAll(SchemaNode root) {
        return !(types + leaves + keys).isEmpty() && !has(root, adds());
    }

    private static boolean has(SchemaNode node, Predicate<SchemaNode> isWanted) {
        return SecretFinder.isText(node)
                ? isWanted.test(node)
                : node.children().stream().anyMatch(child -> has(child, isWanted));
    }

    private Predicate<SchemaNode> ending(String names) {
        Pattern pattern = Pattern.compile("/(" + names + ")$");
        return leaf -> !names.isEmpty()
                && leaf.module().startsWith(prefix)
                && pattern.matcher(end(leaf, 3)).find();
    }

    private static String end(@Nullable SchemaNode node, int names) {
        return node == null || names == 0 ? "" : end(node.parent(), names - 1) + "/" + node.name();
    }
}
