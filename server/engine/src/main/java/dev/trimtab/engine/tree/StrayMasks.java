package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Finds masks and sealed texts that a change would store as values. Exports still have them after a mark is taken back. */
public final class StrayMasks {

    private static final String SEALED = "sealed:v1:";
    private static final int VIOLATIONS_MAX = 100;

    private StrayMasks() {}

    /** One violation for each such leaf that the edits change. {@code before} and {@code after} are roots. */
    public static List<Violation> in(
            LoadedModel model, List<Edit> edits, @Nullable NormalizedNode before, @Nullable NormalizedNode after) {
        return edits.stream()
                .filter(edit -> edit instanceof Edit.Put put
                        && (put.json().contains(Mask.JSON) || put.json().contains(SEALED)))
                .map(edit -> PathResolver.logged(model, edit.path()))
                .flatMap(at -> read(after, at).stream()
                        .flatMap(node -> SecretLeaves.matching(at, node, leaf -> isNew(leaf, before)).stream()))
                .limit(VIOLATIONS_MAX)
                .map(leaf -> new Violation(
                        leaf.instance().path(),
                        "secret",
                        null,
                        "'" + Mask.TEXT
                                + "' or a sealed text would become the value itself, perhaps because the leaf is no secret any more; write the real value, or export again",
                        null))
                .toList();
    }

    private static boolean isNew(Match leaf, @Nullable NormalizedNode before) {
        return !leaf.instance().schema().isSecretInYang()
                && texts(leaf.node())
                        .filter(text -> text.equals(Mask.TEXT) || text.startsWith(SEALED))
                        .anyMatch(text -> read(before, leaf.instance()).stream()
                                .flatMap(StrayMasks::texts)
                                .noneMatch(text::equals));
    }

    private static Stream<String> texts(NormalizedNode node) {
        return node instanceof LeafSetNode<?> list
                ? list.body().stream().flatMap(StrayMasks::texts)
                : Stream.of(node.body().toString());
    }

    private static Optional<NormalizedNode> read(@Nullable NormalizedNode root, Instance at) {
        return root == null ? Optional.empty() : NormalizedNodes.findNode(root, at.id());
    }
}
