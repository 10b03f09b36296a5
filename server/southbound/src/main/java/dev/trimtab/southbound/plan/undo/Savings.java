package dev.trimtab.southbound.plan.undo;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.undo.Replay.Saving;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the values that each waiting change overwrites at a device, which are saved for its undo. Not thread-safe. */
final class Savings {
    private final DeliveryState state;
    private final DeviceReads reads;
    private final Route route;
    private final TargetSnapshot intended;
    private final ImportedStart start;
    /** The changes for which nothing is saved yet. */
    private final Map<Revision, Overwrites> unsaved;
    /** The changes with services' output, and those that are tried again. All that they overwrite is named. */
    private final Map<Revision, Overwrites> named = new HashMap<>();
    /** The services' edits of leaf-lists so far. They are merged, so a person's later change is the first that overwrites the list. */
    private final List<Edit> ofServices = new ArrayList<>();

    private final Map<Revision, Saving> savings = new LinkedHashMap<>();

    Savings(DeliveryState state, DeviceReads reads, Route route, ImportedStart start, List<LoggedChange> changes) {
        this.state = state;
        this.reads = reads;
        this.route = route;
        this.intended = route.to();
        this.start = start;
        this.unsaved = unsaved(changes);
        changes.stream()
                .filter(change ->
                        (change.change().requested().isPresent() || state.sent().mayHave(change.revision()))
                                && !state.policy().writesUnread()
                                && !change.isImportAt(state.id()))
                .forEach(change -> named.put(
                        change.revision(),
                        new Overwrites(
                                ChangedNodes.of(change, change.edits(), intended, _ -> false),
                                intended,
                                state,
                                reads)));
    }

    /**
     * Returns the changes for which values have to be saved. A change that is undone before it is sent overwrites nothing. One that may
     * have arrived keeps what was saved before its first try.
     */
    private Map<Revision, Overwrites> unsaved(List<LoggedChange> changes) {
        Set<Revision> undone =
                changes.stream().map(change -> change.lineage().undone()).collect(Collectors.toSet());
        Map<Revision, Overwrites> unsaved = new LinkedHashMap<>();
        for (LoggedChange change :
                changes.stream().flatMap(one -> start.sentPart(one).stream()).toList()) {
            Revision revision = change.revision();
            if (!state.policy().writesUnread()
                    && !change.change().isOnlyRendered()
                    && (state.sent().mayHave(revision)
                            ? state.history().overwritten(revision).isEmpty()
                            : !undone.contains(revision))) {
                unsaved.put(
                        revision,
                        new Overwrites(ChangedNodes.of(change, change.edits(), intended), intended, state, reads));
            }
        }
        return unsaved;
    }

    /** The changes whose places have to be read. */
    List<Overwrites> toRead() {
        return Stream.concat(unsaved.values().stream(), named.values().stream()).toList();
    }

    List<Saving> all() {
        return List.copyOf(savings.values());
    }

    Overwrites overwrites(LoggedChange change) {
        return Objects.requireNonNullElseGet(
                unsaved.get(change.revision()),
                () -> new Overwrites(ChangedNodes.of(change, change.edits(), intended), intended, state, reads));
    }

    /** Whether the device has nothing of a change. */
    boolean isFirstTry(LoggedChange change, Optional<PresentTree> present) {
        Overwrites first = unsaved.get(change.revision());
        List<TargetSnapshot> unanswered = start.from().stream()
                .filter(one ->
                        !ImportedStart.precedes(one, change) && one.model().equals(intended.model()))
                .toList();
        return !state.sent().mayHave(change.revision())
                || (first != null
                        && present.filter(tree -> first.isMissing(tree, unanswered))
                                .isPresent());
    }

    /**
     * Saves the values for the first try of a change. An undo that is sent without a read assumes that the device is as the undone change
     * has left it.
     *
     * @param covered the restores of earlier undos that the change ends
     */
    void addFirst(LoggedChange change, Optional<PresentTree> present, Map<Path, Node> covered) {
        Overwrites first = unsaved.get(change.revision());
        List<TargetSnapshot> earlier = start.from().stream()
                .filter(one -> ImportedStart.precedes(one, change))
                .toList();
        Map<Path, Node> nodes = new LinkedHashMap<>();
        if (first != null && present.isPresent()) {
            first.in(
                            present.get(),
                            earlier.stream()
                                    .map(one -> Nodes.written(one, ofServices))
                                    .toList(),
                            !route.isWhole())
                    .forEach((path, node) -> nodes.put(path, first.storable(node)));
        }
        if (isUnreadUndo(change) && present.isEmpty()) {
            // An undo that is undone had restored what its own change had saved.
            state.history()
                    .undoneBy(change)
                    .filter(undone -> undone.lineage().isUndo())
                    .flatMap(undone -> of(undone.lineage().undone()))
                    .ifPresent(saved -> saved.forEach(node -> nodes.put(node.path(), node)));
        }
        nodes.putAll(covered);
        boolean isUnknown = present.isEmpty()
                && !state.policy().readsBack()
                && ((first != null && !first.changed().places().isEmpty())
                        || (named.containsKey(change.revision())
                                && !change.edits().isEmpty()));
        savings.put(
                change.revision(),
                new Saving(
                        change,
                        isUnknown ? Optional.empty() : Optional.of(List.copyOf(nodes.values())),
                        Stream.concat(
                                        ofServices(change, earlier, present).stream(),
                                        present.stream().flatMap(tree -> repeated(change, tree)))
                                .toList(),
                        true));
    }

    private boolean isUnreadUndo(LoggedChange change) {
        return change.lineage().isUndo() && reads.hasFailed() && state.policy().readsBack();
    }

    /** Saves what somebody has edited since the first try of a change. Returns the edits of leaves that it keeps instead. */
    List<Node> addRetry(LoggedChange change, Optional<PresentTree> present) {
        boolean keepsEdits =
                change.lineage().isUndo() && state.records().unreadUndo().includes(change.revision());
        var retry = new Retry(change, this::of);
        List<Node> edited = present.stream()
                .flatMap(tree -> Stream.ofNullable(named.get(change.revision()))
                        .flatMap(all -> all.editedSince(
                                tree, start.from(), change.change().rendered(), retry::restores)))
                .filter(node -> !change.lineage().merged().contains(node.path()))
                .toList();
        List<Node> kept = edited.stream()
                .filter(node -> keepsEdits
                        && node.kind() != Kind.UNKNOWN
                        && Nodes.isValue(PathResolver.logged(intended.model(), node.path())
                                .schema()))
                .toList();
        List<Node> overwritten =
                edited.stream().filter(node -> !kept.contains(node)).toList();
        savings.put(
                change.revision(),
                retry.saving(overwritten, overwrites(change), node -> withoutFirstTry(node, change)));
        return kept;
    }

    /** Removes the values of the first try from a leaf-list that somebody has edited since. An undo must not restore those values. */
    private Node withoutFirstTry(Node edited, LoggedChange change) {
        if (edited.kind() != Kind.VALUE
                || !isLeafList(edited.path())
                || change.lineage().isUndo()) {
            return edited;
        }
        Instance at = PathResolver.logged(intended.model(), edited.path());
        ChangedNodes changed = overwrites(change).changed();
        Set<String> earlier = of(change.revision()).stream()
                .flatMap(List::stream)
                .filter(first -> first.path().equals(edited.path()) && first.kind() == Kind.VALUE)
                .findFirst()
                .map(first ->
                        LeafListValues.meanings(at.schema(), TreeEdits.decode(intended.model(), at, first.text())))
                .orElseGet(() -> LeafListValues.sent(at, List.of(changed.before())));
        Set<String> added = Sets.difference(LeafListValues.sent(at, List.of(changed.after())), earlier);
        var shown = new Match(at, TreeEdits.decode(intended.model(), at, edited.text()));
        return added.isEmpty()
                        || !LeafListValues.meanings(at.schema(), shown.node()).containsAll(added)
                ? edited
                : LeafListValues.without(shown, added)
                        .map(rest ->
                                new Node(edited.path(), Kind.VALUE, JsonWriter.text(at.schema(), rest), edited.cause()))
                        .orElse(edited);
    }

    /** Notes the leaf-lists of a change that has only the output of services. */
    void noteOutput(LoggedChange change) {
        ChangedNodes.of(change, change.edits(), intended, _ -> false).values().stream()
                .filter(node -> isLeafList(node.path()))
                .forEach(list -> ofServices.add(
                        list.kind() == Kind.VALUE
                                ? new Edit.Put(list.path(), list.text(), null)
                                : new Edit.Delete(list.path(), "")));
    }

    /** Takes a change into the merged leaf-lists, and saves those as the device has them before it. */
    void merge(LoggedChange change, boolean isFirstTry, MergedLists merged, Restores restores) {
        Saving saving = requireNonNull(savings.get(change.revision()));
        Map<Path, Node> nodes = new LinkedHashMap<>();
        saving.nodes().ifPresent(all -> all.forEach(node -> nodes.put(node.path(), node)));
        List<Node> ofUndone =
                change.lineage().isUndo() ? of(change.lineage().undone()).orElse(List.of()) : List.of();
        if (isUnreadUndo(change)) {
            merged.assume(change, ofUndone);
        }
        merged.apply(change, isFirstTry ? nodes : new HashMap<>(), ofUndone, restores.nodes());
        if (isFirstTry) {
            nodes.replaceAll((path, node) ->
                    merged.paths().contains(path) ? overwrites(change).storable(node) : node);
            savings.put(
                    change.revision(),
                    new Saving(change, saving.nodes().map(_ -> List.copyOf(nodes.values())), saving.named(), true));
        }
    }

    /** Saves what the nodes that an undo restores overwrite, beside its own edits. */
    void saveRestored(LoggedChange undo, Restores restores, RestoreOverwrites overwrites) {
        Saving saving = requireNonNull(savings.get(undo.revision()));
        List<Node> saved = saving.nodes().orElse(List.of());
        List<Node> more = restores.nodes().values().stream()
                .filter(node -> saved.stream().noneMatch(other -> other.path().equals(node.path())))
                .flatMap(node -> overwrites.of(node))
                .filter(node -> saved.stream().noneMatch(other -> other.path().equals(node.path())))
                .toList();
        if (saving.isNew() && saving.nodes().isPresent() && !more.isEmpty()) {
            savings.put(
                    undo.revision(),
                    new Saving(
                            undo,
                            Optional.of(
                                    Stream.concat(saved.stream(), more.stream()).toList()),
                            saving.named(),
                            true));
        }
    }

    /** The values of a commit that the device should have rolled back with its session. Somebody may have set them again. */
    private Stream<Node> repeated(LoggedChange undo, PresentTree present) {
        boolean wasLost = reads.rollsBack()
                && state.sent().unconfirmed().stream()
                        .anyMatch(one -> one.revision().equals(undo.lineage().undone()))
                && state.history()
                        .undoneBy(undo)
                        .filter(undone -> undone.lineage().is(Lineage.Mark.TIMED))
                        .isPresent();
        if (!wasLost) {
            return Stream.empty();
        }
        ChangedNodes commit = overwrites(undo).changed().reversed();
        TargetSnapshot shown = Nodes.with(intended, present.tree());
        return commit.values().stream()
                .filter(node -> node.kind() != Kind.ORDER
                        && ChangedNodes.agree(
                                commit.after(), shown, PathResolver.logged(intended.model(), node.path())))
                .map(overwrites(undo)::storable);
    }

    /** Returns the values of others that the services' output overwrites. Their leaf-lists are merged, and their entries keep their positions. */
    private List<Node> ofServices(LoggedChange change, List<TargetSnapshot> earlier, Optional<PresentTree> present) {
        Overwrites all = named.get(change.revision());
        Predicate<Path> isRendered = change.change().rendered();
        return all == null || present.isEmpty()
                ? List.of()
                : all.in(present.get(), earlier, true).values().stream()
                        .filter(node -> isRendered.test(node.cause())
                                && node.kind() != Kind.ORDER
                                && !(node.path().equals(node.cause()) && isLeafList(node.path())))
                        .toList();
    }

    boolean isLeafList(Path node) {
        return PathResolver.logged(intended.model(), node).schema().kind() == SchemaNode.Kind.LEAF_LIST;
    }

    /** What the device had before a revision; empty if that is unknown. */
    Optional<List<Node>> of(Revision revision) {
        Saving saving = savings.get(revision);
        return saving == null ? state.history().overwritten(revision) : saving.nodes();
    }
}
