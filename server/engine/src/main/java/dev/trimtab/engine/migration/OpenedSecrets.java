package dev.trimtab.engine.migration;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds the recognised and marked secrets that a migration would move into public leaves. What the YANG marks is its author's decision. */
public final class OpenedSecrets {
    private static final int VIOLATIONS_MAX = 100;

    private OpenedSecrets() {}

    /** One violation for each such leaf of the new version. {@code before} and {@code after} are roots. */
    public static List<Violation> of(LoadedModel from, NormalizedNode before, LoadedModel to, NormalizedNode after) {
        Instance old = Instance.root(from);
        Set<String> secrets = new HashSet<>();
        Stream.concat(SecretLeaves.in(old, before).stream(), SecretLeaves.marked(old, before).stream())
                .filter(leaf -> !leaf.instance().schema().isSecretInYang())
                .flatMap(OpenedSecrets::texts)
                .forEach(secrets::add);
        if (secrets.isEmpty()) {
            return List.of();
        }
        // A secret that equals a public text, such as the name of its user, is not given away by that text.
        showing(old, before, secrets).forEach(leaf -> texts(leaf).forEach(secrets::remove));
        return showing(Instance.root(to), after, secrets).stream()
                .limit(VIOLATIONS_MAX)
                .map(leaf -> new Violation(
                        leaf.instance().schema().path(),
                        "secret",
                        null,
                        "the migration moves a secret here, where every reader would see it; mark this leaf with 'trimtab models secrets "
                                + to.id().name() + " " + to.id().version() + " --secret "
                                + leaf.instance().schema()
                                + "', or call the old one public",
                        null))
                .distinct()
                .toList();
    }

    private static List<Match> showing(Instance root, NormalizedNode tree, Set<String> secrets) {
        return SecretLeaves.matching(
                root,
                tree,
                leaf -> texts(leaf).anyMatch(secrets::contains)
                        && !leaf.isSecret()
                        && !leaf.instance().schema().isMarked()
                        && !leaf.instance().schema().isInSecretList());
    }

    private static Stream<String> texts(Match leaf) {
        Stream<? extends NormalizedNode> values =
                leaf.node() instanceof LeafSetNode<?> list ? list.body().stream() : Stream.of(leaf.node());
        return values.map(NormalizedNode::body).filter(String.class::isInstance).map(String.class::cast);
    }
}
