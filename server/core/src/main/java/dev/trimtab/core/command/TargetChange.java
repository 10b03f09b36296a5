package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure.FailedPrecondition.Place;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A transaction's change of one target.
 *
 * @param model the model the edits are written in
 * @param revision the revision they led to
 * @param edits smallest form, deletes first, each with what was there before; of a target that was migrated, those that lead from
 *     nothing to its new configuration
 * @param migrated empty where the target kept its model
 * @param requested what the command itself asked for, if it changed the renderer's state here; there may then be no edits at all
 * @param sharesBefore the rendered nodes in which people gained or lost a share, each with whether they had one; for an undo alone
 * @param ownedLists the changed lists that the renderer owns as a whole, each with the last path elements of the members that stay; for a
 *     preview alone, and not stored
 */
public record TargetChange(
        ModelId model,
        Revision revision,
        List<Edit> edits,
        Optional<Migrated> migrated,
        Optional<List<Edit>> requested,
        Map<String, Boolean> sharesBefore,
        Map<Path, Set<String>> ownedLists,
        Lineage lineage) {
    /** In {@code sharesBefore}, if the renderer has replaced the output of an earlier release, or has brought that back. It names no node. */
    public static final String REDEPLOYED = "/";

    /** This value in {@code ownedLists} marks a list that ceases to be owned. */
    public static final Set<String> RELEASED = Set.of("*");

    public TargetChange {
        edits = List.copyOf(edits);
    }

    /** Whether the changes of a transaction are a redeploy and nothing else. Its undo cannot be rendered, and reverses the output itself. */
    public static boolean isRedeploy(Map<TargetId, TargetChange> changes) {
        return changes.values().stream().allMatch(TargetChange::isOnlyRendered)
                && changes.values().stream().anyMatch(change -> change.sharesBefore.containsKey(REDEPLOYED));
    }

    /** A change as it is stored. */
    public TargetChange(
            ModelId model,
            Revision revision,
            List<Edit> edits,
            Optional<Migrated> migrated,
            Optional<List<Edit>> requested,
            Map<String, Boolean> sharesBefore) {
        this(model, revision, edits, migrated, requested, sharesBefore, Map.of(), Lineage.NONE);
    }

    /** The leaf-lists that it merges stay so: its operations have said that. */
    public TargetChange with(Lineage given) {
        Lineage other = given.merging(lineage.merged());
        return other.equals(lineage)
                ? this
                : new TargetChange(model, revision, edits, migrated, requested, sharesBefore, ownedLists, other);
    }

    /** A change that is only shown. */
    public TargetChange(
            ModelId model,
            Revision revision,
            List<Edit> edits,
            Optional<Migrated> migrated,
            Optional<List<Edit>> requested) {
        this(model, revision, edits, migrated, requested, Map.of());
    }

    /** A change in which the renderer has no part. */
    public TargetChange(ModelId model, Revision revision, List<Edit> edits, Optional<Migrated> migrated) {
        this(model, revision, edits, migrated, Optional.empty());
    }

    /** Whether an edit deletes a node, or writes a whole list that may have lost entries. */
    public static boolean mayDelete(Edit edit) {
        String before = edit.before();
        return edit instanceof Edit.Delete || (before != null && (before.startsWith("[") || before.startsWith("{")));
    }

    /** Returns the edits without the renderer's output. */
    public List<Edit> requestedEdits() {
        return requested.orElse(edits);
    }

    /** Whether the command itself asked for nothing here. */
    public boolean isOnlyRendered() {
        return migrated.isEmpty() && requested.filter(List::isEmpty).isPresent();
    }

    /** Whether values have other owners now, and none has changed. */
    public boolean isOnlyOfOwners() {
        return migrated.isEmpty() && requested.isPresent() && edits.isEmpty();
    }

    /** Tests whether a node that it changes is the renderer's output: the command asked for nothing at, above or below it. */
    public Predicate<Path> rendered() {
        if (requested.isEmpty() || migrated.isPresent()) {
            return _ -> false;
        }
        Set<Path> own = requested.get().stream().map(Edit::path).collect(Collectors.toSet());
        Set<Path> aboveOwn = own.stream().flatMap(TargetChange::atAndAbove).collect(Collectors.toSet());
        return node -> !aboveOwn.contains(node) && atAndAbove(node).noneMatch(own::contains);
    }

    /** Above an entry is its list as a whole, which an edit can write too. */
    public static Stream<Path> atAndAbove(Path node) {
        return Stream.iterate(node, at -> !at.isRoot(), Path::parent)
                .flatMap(at ->
                        Stream.of(at, at.parent().child(at.elements().getLast().name())));
    }

    /** The edits for people to read: without those that only carry a configuration over to another model. */
    public List<Edit> ownEdits() {
        return migrated.filter(one -> !one.isWhole()).map(Migrated::edits).orElse(edits);
    }

    /** A change of a target that kept its model. */
    public TargetChange(ModelId model, Revision revision, List<Edit> edits) {
        this(model, revision, edits, Optional.empty());
    }

    /** The root of each target, and the places of its edits. */
    public static Stream<Place> places(Map<TargetId, TargetChange> changes) {
        return changes.entrySet().stream()
                .flatMap(change -> Stream.concat(
                                Stream.of(Path.ROOT),
                                change.getValue().edits().stream().map(Edit::path))
                        .map(path -> new Place(change.getKey(), path)));
    }
}
