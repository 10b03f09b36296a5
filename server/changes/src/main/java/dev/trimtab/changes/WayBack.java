package dev.trimtab.changes;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.EditOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.TreeSize;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.archive.Restore;
import dev.trimtab.southbound.archive.RestorePlace;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.undo.KeptImports;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the change that takes a target's stored configuration back to an earlier revision. It deletes nothing that the backend may have had then.
 * Thread-safe. Source: ADR 195.
 */
record WayBack(Kernel kernel, PastService past) {
    private static final int NAMED_MAX = 5;

    /**
     * What has happened since a revision.
     *
     * @param imports those that are not undone, the oldest first
     * @param merged the leaf-lists to which single values were added, or from which they were removed
     */
    private record Since(Deque<TargetChange> imports, Set<Path> merged) {}

    /** Refuses with {@code FailedPrecondition} if there is nothing to take back at the place, and otherwise as {@link PastService#read}. */
    Way find(Principal principal, TargetId target, Revision revision, Path path) {
        VisibleTarget reader = kernel.reads().read(principal, Action.READ, target);
        TargetSnapshot present = reader.view().snapshot();
        LoadedModel model = present.model();
        var _ = PathResolver.exists(model, path); // refuses a node that the model lacks
        TargetSnapshot then =
                inModelOf(present, past.read(principal, target, revision).view().snapshot(), revision);
        Since since = since(present, revision);
        TargetSnapshot goal = then;
        for (TargetChange imported : since.imports()) {
            if (!imported.model().equals(model.id())) {
                requireFit(imported.edits(), present, revision);
            }
            goal = KeptImports.addTo(goal, imported.edits());
        }
        var place = RestorePlace.of(path, present, goal);
        List<Edit> all = edits(present, goal, place::overlaps);
        List<String> warnings = new ArrayList<>();
        named(VisibleEdits.of(model, edits(then, goal, place::overlaps), reader.visibility()).stream())
                .ifPresent(kept -> warnings.add("what was only imported or adopted after revision " + revision
                        + " stays, since the backend may have had it all along: " + kept));
        named(VisibleEdits.told(model, all, reader.visibility()).stream()
                        .filter(edit -> VisibleEdits.isPlaceholder(model, edit)))
                .ifPresent(lists -> warnings.add("entries whose keys are secret stay as they are: " + lists));
        List<Edit> edits = allowed(principal, reader, all);
        if (edits.isEmpty()) {
            warnings.addFirst("there is nothing to restore");
            throw new Failure.FailedPrecondition(String.join("; ", warnings)).asException();
        }
        Lineage lineage = Lineage.backTo(revision).merging(stillMerged(since.merged(), present, goal));
        return new Way(
                Map.of(target, present.revision()),
                Map.of(target, lineage),
                List.of(),
                EditOperations.of(target, edits.stream(), Optional.of(present)),
                List.of(),
                Set.of(),
                warnings,
                "back to revision " + revision);
    }

    private Since since(TargetSnapshot present, Revision revision) {
        var since = new Since(new ArrayDeque<>(), new HashSet<>());
        Set<Revision> undone = new HashSet<>();
        long bytes = 0;
        for (var log = ReverseHistory.of(kernel.store(), present.target(), present.transaction() + 1);
                log.hasNext(); ) {
            TargetChange change = requireNonNull(log.next().targets().get(present.target()));
            Lineage lineage = change.lineage();
            if (change.revision().compareTo(revision) <= 0) {
                break;
            }
            if (undone.contains(change.revision())) {
                continue;
            }
            undone.add(lineage.undone());
            since.merged().addAll(lineage.merged());
            if (lineage.importedFrom() != null && !lineage.isUndo()) {
                since.imports().addFirst(change);
                bytes += change.edits().stream()
                        .flatMap(Restore::values)
                        .mapToLong(TreeSize::ofJson)
                        .sum();
                WorkingMemory.current().need(WorkingMemory.COPIES * bytes);
            }
        }
        return since;
    }

    private static List<Edit> edits(TargetSnapshot from, TargetSnapshot to, Predicate<Path> isWanted) {
        WorkingMemory.current().need(WorkingMemory.COPIES * TreeSize.ofDifference(from.root(), to.root()));
        return TreeEdits.edits(from.model(), from.root(), to.root()).stream()
                .filter(edit -> isWanted.test(edit.path()))
                .toList();
    }

    /** What is hidden stays as it is. An earlier secret returns only for somebody who could bring it back with an undo. */
    private List<Edit> allowed(Principal principal, VisibleTarget reader, List<Edit> edits) {
        var mayUndo = kernel.reads()
                .authorizer()
                .decide(principal, Action.ROLLBACK, reader.view().snapshot().target());
        return edits.stream()
                .filter(edit -> reader.visibility().visible(edit.path()))
                .flatMap(edit -> VisibleEdits.of(
                        reader.model(),
                        List.of(edit),
                        mayUndo.allows(edit.path()) ? reader.visibility().revealing() : reader.visibility())
                        .stream())
                .toList();
    }

    /** The leaf-lists in which the way back only adds and removes values, so that a device keeps its other ones. */
    private static Set<Path> stillMerged(Set<Path> lists, TargetSnapshot present, TargetSnapshot goal) {
        Set<Path> merged = new HashSet<>();
        lists.stream()
                .flatMap(list -> Nodes.instance(present.model(), list).stream())
                .forEach(at -> {
                    List<Object> from =
                            LeafLists.values(at.schema(), present.read(at.id()).orElse(null));
                    List<Object> to =
                            LeafLists.values(at.schema(), goal.read(at.id()).orElse(null));
                    if (!from.equals(to) && Meanings.keepsOrder(at.schema(), from, to)) {
                        merged.add(at.path());
                    }
                });
        return merged;
    }

    private static TargetSnapshot inModelOf(TargetSnapshot present, TargetSnapshot then, Revision revision) {
        if (then.model().id().equals(present.model().id())) {
            return then;
        }
        List<Edit> whole = edits(Nodes.empty(then), then, _ -> true);
        requireFit(whole, present, revision);
        return Nodes.written(Nodes.empty(present), whole);
    }

    /** The refusal names no node, since the reader may not see all of them. */
    private static void requireFit(List<Edit> edits, TargetSnapshot present, Revision revision) {
        if (!edits.stream().allMatch(edit -> Restore.fits(edit, present.model()))) {
            throw new Failure.FailedPrecondition("target " + present.target() + " was migrated after revision "
                            + revision + ", and its earlier values do not fit the model "
                            + present.model().id() + "; choose a later revision, or undo the migration")
                    .asException();
        }
    }

    private static Optional<String> named(Stream<Edit> edits) {
        return Way.named(edits.map(Edit::path), NAMED_MAX);
    }
}
