package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Violation;
import dev.trimtab.model.secret.SecretForms;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Finds the entries that a change would add with a secret in a key that nobody has marked. Every reader would see it in their paths. */
public final class KeysWithSecrets {
    private static final int VIOLATIONS_MAX = 100;

    private KeysWithSecrets() {}

    /** One violation for each. {@code before} and {@code after} are roots. */
    public static List<Violation> in(
            LoadedModel model, List<Edit> edits, @Nullable NormalizedNode before, @Nullable NormalizedNode after) {
        if (after == null) {
            return List.of();
        }
        return edits.stream()
                .filter(edit -> edit instanceof Edit.Put put && put.json().contains("{"))
                .map(edit -> PathResolver.logged(model, edit.path()))
                .flatMap(at -> NormalizedNodes.findNode(after, at.id()).filter(KeysWithSecrets::hasSuchKey).stream()
                        .flatMap(node -> SecretLeaves.matching(at, node, leaf -> isNew(leaf, before)).stream()))
                .limit(VIOLATIONS_MAX)
                .map(key -> new Violation(
                        SecretKeys.masked(model.root(), key.instance().path()),
                        "secret",
                        null,
                        "the key has a secret, which every reader would see in the entry's path; take the secret out, or mark "
                                + key.instance().schema() + " with 'trimtab models secrets'",
                        null))
                .toList();
    }

    /** The paths of such keys in the schema, for a whole configuration. */
    public static List<String> stored(LoadedModel model, NormalizedNode root) {
        return hasSuchKey(root)
                ? SecretLeaves.matching(Instance.root(model), root, leaf -> isNew(leaf, null)).stream()
                        .map(key -> key.instance().schema().toString())
                        .distinct()
                        .sorted()
                        .toList()
                : List.of();
    }

    private static boolean hasSuchKey(NormalizedNode node) {
        return (node instanceof MapEntryNode entry
                        && entry.name().values().stream()
                                .anyMatch(key -> key instanceof String text && SecretForms.areIn(text)))
                || (node instanceof NormalizedNodeContainer<?> container
                        && container.body().stream().anyMatch(KeysWithSecrets::hasSuchKey));
    }

    private static boolean isNew(Match leaf, @Nullable NormalizedNode before) {
        return leaf.node().body() instanceof String text
                && HeldSecrets.inKey(leaf.instance().schema(), text)
                && (before == null
                        || NormalizedNodes.findNode(before, leaf.instance().id())
                                .isEmpty());
    }
}
