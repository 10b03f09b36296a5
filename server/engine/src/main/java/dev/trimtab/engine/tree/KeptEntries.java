package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** The entries that a replace leaves as they are: their keys are secrets that its author may not see, and it does not name them. */
public record KeptEntries(TreeDraft draft, LoadedModel model, List<Match> entries, List<MapEntryNode> annotations) {

    /** Looks them up before the node at {@code at} is replaced. */
    public static KeptEntries of(TreeDraft draft, LoadedModel model, Instance at, Visibility author) {
        List<Match> entries = draft.read(at.id())
                .map(node -> SecretLeaves.hiddenEntries(at, node, author))
                .orElse(List.of());
        return new KeptEntries(
                draft,
                model,
                entries,
                Annotations.below(model)
                        .filter(_ -> !entries.isEmpty())
                        .flatMap(draft::read)
                        .map(list -> List.copyOf(((MapNode) list).body()))
                        .orElse(List.of()));
    }

    /** Puts them back after the replace. Returns a violation for each node around one that the replace has removed. */
    public List<Violation> restore() {
        NormalizedNode root = entries.isEmpty()
                ? null
                : draft.read(YangInstanceIdentifier.of()).orElse(null);
        Set<Violation> violations = new LinkedHashSet<>();
        for (Match entry : entries) {
            if (NormalizedNodes.findNode(root, entry.instance().id()).isEmpty()) {
                removedAround(entry.instance().path(), root)
                        .ifPresentOrElse(
                                path -> violations.add(new Violation(
                                        path,
                                        "secret",
                                        null,
                                        "this replace would delete entries here whose keys are secrets that you may not see; keep this node, or delete it by its path",
                                        null)),
                                () -> restore(entry));
            }
        }
        return List.copyOf(violations);
    }

    private void restore(Match entry) {
        TreeEdits.put(draft, model, entry.instance(), entry.node());
        TreeEdits.annotate(
                draft,
                model,
                annotations.stream()
                        .filter(one -> entry.instance().id().contains(Annotations.node(one)))
                        .toList());
    }

    private Optional<Path> removedAround(Path entry, @Nullable NormalizedNode root) {
        return Stream.iterate(
                        entry.parent().child(entry.elements().getLast().name()), path -> !path.isRoot(), Path::parent)
                .filter(path -> isRemoved(PathResolver.logged(model, path), root))
                .findFirst();
    }

    private boolean isRemoved(Instance at, @Nullable NormalizedNode root) {
        if ((at.isEntry() || at.schema().presence())
                && NormalizedNodes.findNode(root, at.id()).isEmpty()) {
            return true;
        }
        return Objects.requireNonNull(at.schema().parent()).children().stream()
                .filter(other -> excludeEachOther(at.schema(), other))
                .map(other -> PathResolver.logged(model, at.path().parent().child(PathResolver.pathName(other))))
                .anyMatch(other -> NormalizedNodes.findNode(root, other.id()).isPresent());
    }

    private static boolean excludeEachOther(SchemaNode one, SchemaNode other) {
        return one.choices().stream()
                .anyMatch(step -> other.choices().stream()
                        .anyMatch(its -> its.choiceNode().equals(step.choiceNode())
                                && !its.caseNode().equals(step.caseNode())));
    }
}
