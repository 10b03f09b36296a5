package dev.trimtab.southbound.archive;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.LeafConsumer;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.plan.undo.Restoration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares two trees of one model by their values and entries. A container without presence is never a part by itself. */
final class TreeParts {
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    private TreeParts() {}

    /** The edits from one tree to another, deletes first. */
    static List<Edit> edits(TargetSnapshot from, TargetSnapshot to) {
        return TreeEdits.edits(from.model(), from.root(), to.root()).stream()
                .flatMap(edit -> parts(from.model(), edit))
                .toList();
    }

    private static Stream<Edit> parts(LoadedModel model, Edit edit) {
        Instance at = PathResolver.logged(model, edit.path());
        if (at.schema().kind() != SchemaNode.Kind.CONTAINER || at.schema().presence()) {
            return Stream.of(edit);
        }
        return TreeEdits.edits(
                        at,
                        TreeEdits.decode(model, at, Objects.requireNonNullElse(edit.before(), "{}")),
                        TreeEdits.decode(model, at, edit instanceof Edit.Put put ? put.json() : "{}"))
                .stream()
                .flatMap(part -> parts(model, part));
    }

    /** Visits the values, entries and presence containers in which two trees differ. The visitor says whether to go on inside. */
    static void differing(TargetSnapshot one, TargetSnapshot other, Instance parent, Predicate<Instance> visitor) {
        Stream.of(one, other)
                .flatMap(tree -> Nodes.below(tree, parent).stream())
                .map(Match::instance)
                .filter(at -> !at.schema().isKey() && !at.path().hasWildcard())
                .distinct()
                .filter(at -> !UserOrder.isSame(
                        one.read(at.id()).orElse(null), other.read(at.id()).orElse(null)))
                .forEach(at -> {
                    boolean isValue = Nodes.isValue(at.schema());
                    if (((!isValue && !Nodes.isEntity(at)) || visitor.test(at)) && !isValue) {
                        differing(one, other, at, visitor);
                    }
                });
    }

    /** Visits the leaves and leaf-lists of a tree. */
    static void walk(TargetSnapshot tree, LeafConsumer visitor) {
        Leaves.walk(Instance.root(tree.model()), tree.root(), CONFIGURED, Visibility.ALL, Existence.STORED, visitor);
    }

    /** Returns the paths of the values that are no defaults, in a set that may be changed. */
    static Set<Path> values(TargetSnapshot tree) {
        Set<Path> paths = new HashSet<>();
        walk(tree, (path, leaf, value) -> {
            if (leaf.defaults().isEmpty()
                    || Nodes.at(tree, path).stream().noneMatch(one -> Nodes.isDefault(leaf, one.node()))) {
                paths.add(path);
            }
        });
        return paths;
    }

    /** Returns a tree after some edits. An entry that they add to an ordered list gets the position that it has in {@code placed}. */
    static TargetSnapshot written(TargetSnapshot tree, List<Edit> edits, TargetSnapshot placed) {
        return Restoration.with(
                Nodes.written(tree, edits),
                edits.stream()
                        .filter(edit -> edit instanceof Edit.Put
                                && UserOrder.isEntry(PathResolver.logged(tree.model(), edit.path())))
                        .map(edit -> Nodes.list(edit.path()))
                        .distinct()
                        .map(list -> Restoration.positions(list, placed, tree))
                        .toList());
    }

    /** Returns the edit that sets a node to its value in a tree. */
    static Edit as(TargetSnapshot tree, Instance at) {
        return tree.read(at.id())
                .<Edit>map(node -> new Edit.Put(at.path(), JsonWriter.text(at.schema(), node), null))
                .orElseGet(() -> new Edit.Delete(at.path(), ""));
    }
}
