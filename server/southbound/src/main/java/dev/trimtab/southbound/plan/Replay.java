package dev.trimtab.southbound.plan;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Goes through the changes that a device has yet to get, and finds what their imports and undos mean for it. An import, and its undo, move
 * the start of the route, so nothing is written for them. Any other undo adds to its end what the device had before. Source: ADR 130.
 */
public final class Replay {
    private final DeliveryState state;
    private final DeviceReads reads;
    private final Route route;
    private final boolean isBatch;
    private final TargetSnapshot intended;
    private final List<TargetSnapshot> from;

    /** The edits that have moved the start. */
    private final List<Edit> unwritten = new ArrayList<>();

    private final Map<Path, Node> restores = new LinkedHashMap<>();
    /** The services' edits of leaf-lists so far. They are merged, so a person's later change is the first that overwrites the list. */
    private final List<Edit> ofServices = new ArrayList<>();

    /** The changes with services' output, and those that are tried again. All that they overwrite is named. */
    private final Map<Revision, Overwrites> named = new HashMap<>();

    private final Map<Revision, Saving> savings = new LinkedHashMap<>();

    private final MergedLists merged;

    /** What the device shows where the changes write. */
    private final Optional<PresentTree> present;

    /** The configured entries that an undone change has cost the device. */
    private final Set<Path> lost = new HashSet<>();

    /**
     * What a change overwrites.
     *
     * @param nodes empty if the device could not be read
     * @param named what else it overwrites, and only names. {@link PriorState} saves for the output of services
     * @param isNew false if an earlier try has stored all of it
     */
    public record Saving(LoggedChange change, Optional<List<Node>> nodes, List<Node> named, boolean isNew) {
        Saving with(UnaryOperator<Node> mapping) {
            return new Saving(change, nodes.map(all -> all.stream().map(mapping).toList()), named, isNew);
        }
    }

    /** Reads the device at most once. */
    public Replay(DeliveryState state, DeviceReads reads, Route route, List<LoggedChange> changes) {
        this.state = state;
        this.reads = reads;
        this.route = route;
        this.isBatch = changes.size() > 1;
        this.intended = route.to();
        this.from = new ArrayList<>(route.from());
        if (state.sent().confirmed().isEmpty() && route.isWhole()) {
            from.addFirst(Nodes.empty(intended));
        }
        Map<Revision, Overwrites> unsaved = unsaved(changes);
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
        List<Overwrites> all = Stream.concat(unsaved.values().stream(), named.values().stream())
                .toList();
        this.merged = new MergedLists(state, intended, changes);
        List<Path> places = Streams.concat(
                        all.stream().flatMap(one -> one.places().stream()),
                        merged.places(),
                        changes.stream().flatMap(this::entriesTakenAway))
                .toList();
        this.present = places.isEmpty()
                ? Optional.empty()
                : reads.optional(() -> reads.beforeWriting(
                        places, all.stream().flatMap(Overwrites::entries).toList(), intended));
        present.ifPresent(tree -> merged.read(tree, reads));
        for (LoggedChange change : changes) {
            if (change.isImportAt(state.id())) {
                skip(change);
                merged.skip(change);
            }
            sentPart(change).ifPresent(part -> write(part, unsaved.get(change.revision())));
        }
        TargetSnapshot afterwards = Nodes.written(
                intended,
                restores.values().stream()
                        .filter(node -> node.kind() == Kind.ABSENT)
                        .<Edit>map(node -> new Edit.Delete(node.path(), ""))
                        .toList());
        var returning = new ReturningNodes(state, reads, intended);
        restores.values().removeIf(node -> returning.givesWay(node, afterwards, from));
    }

    /** The entries that an undo deletes as a whole, since the device had lacked them. Somebody may have edited any of their nodes. */
    private Stream<Path> entriesTakenAway(LoggedChange change) {
        Revision undone = change.lineage().undone();
        return undone.equals(Revision.NONE)
                ? Stream.empty()
                : saved(undone).stream()
                        .flatMap(List::stream)
                        .filter(node -> node.kind() == Kind.ABSENT)
                        .map(Node::path)
                        .filter(path ->
                                Nodes.at(intended, path).stream().anyMatch(node -> Nodes.isEntity(node.instance())));
    }

    /** An import sends nothing. Under the policy adopt, its undo sends the restored values; otherwise the drift would be adopted again. */
    private Optional<LoggedChange> sentPart(LoggedChange change) {
        if (!change.isImportAt(state.id())) {
            return Optional.of(change);
        }
        List<Edit> edits =
                change.edits().stream().filter(edit -> isSent(edit, change)).toList();
        return Optional.of(new LoggedChange(
                        change.transaction(), new TargetChange(change.change().model(), change.revision(), edits)))
                .filter(_ -> !edits.isEmpty());
    }

    /** A list that is written as a whole would lose its imported entries, and a leaf-list its singly imported values. */
    private boolean isSent(Edit edit, LoggedChange ofImport) {
        return state.policy().adoptsDrift()
                && ofImport.lineage().isUndo()
                && edit instanceof Edit.Put
                && ofImport.lineage().merged().stream().noneMatch(list -> Nodes.isWithin(list, edit.path()))
                && !(ofImport.change().model().equals(intended.model().id())
                        && UserOrder.isList(PathResolver.logged(intended.model(), edit.path())));
    }

    /** A change that is undone before it is sent overwrites nothing. One that may have arrived keeps what was saved before its first try. */
    private Map<Revision, Overwrites> unsaved(List<LoggedChange> changes) {
        Set<Revision> undone =
                changes.stream().map(change -> change.lineage().undone()).collect(Collectors.toSet());
        Map<Revision, Overwrites> unsaved = new LinkedHashMap<>();
        for (LoggedChange change :
                changes.stream().flatMap(one -> sentPart(one).stream()).toList()) {
            Revision revision = change.revision();
            if (!state.policy().writesUnread()
                    && !change.change().isOnlyRendered()
                    && (state.sent().mayHave(revision) ? saved(revision).isEmpty() : !undone.contains(revision))) {
                unsaved.put(revision, new Overwrites(nodes(change), intended, state, reads));
            }
        }
        return unsaved;
    }

    private ChangedNodes nodes(LoggedChange change) {
        return ChangedNodes.of(change, change.edits(), intended);
    }

    private static boolean precedes(TargetSnapshot configuration, LoggedChange change) {
        return configuration.revision().compareTo(change.revision()) < 0
                && configuration.model().id().equals(change.change().model());
    }

    /** Where the device still has later changes, the undo of an import first restores the imported values. */
    private void skip(LoggedChange change) {
        boolean isUndo = change.lineage().isUndo();
        List<Edit> settled = new ArrayList<>();
        List<Edit> overtaken = new ArrayList<>();
        for (Edit edit : change.edits()) {
            if (!isSent(edit, change)) {
                (!isUndo || isAsBefore(edit, change) || !wasImported(edit, change) ? settled : overtaken).add(edit);
            }
        }
        if (!isUndo && !restores.isEmpty()) {
            cover(nodes(change));
        }
        from.replaceAll(one -> precedes(one, change) ? withImport(one, settled, change) : one);
        if (change.change().model().equals(intended.model().id())) {
            unwritten.addAll(settled);
        }
        ChangedNodes.of(change, overtaken, intended)
                .reversed()
                .values()
                .forEach(node -> restores.putIfAbsent(node.path(), node));
    }

    /** An import writes a list as a whole. It settles no waiting change of a node that it leaves as it is, or to which it only adds values. */
    private TargetSnapshot withImport(TargetSnapshot sent, List<Edit> edits, LoggedChange imported) {
        TargetSnapshot next = Nodes.written(sent, edits);
        if (imported.lineage().isUndo() || !isBatch || !sent.model().equals(intended.model())) {
            return next;
        }
        ChangedNodes changed = nodes(imported);
        List<Path> places = edits.stream()
                .filter(edit -> !isAsBefore(edit, sent))
                .map(Edit::path)
                .toList();
        Set<Path> lists = imported.lineage().merged();
        List<Node> waiting = new ChangedNodes(changed.before(), sent, places, _ -> false)
                .values().stream()
                        .filter(node -> node.kind() != Kind.ORDER
                                && (!changed.contains(node.path()) || lists.contains(node.path())))
                        .map(node -> lists.contains(node.path()) ? MergedLists.with(changed, sent, node.path()) : node)
                        .toList();
        return Restoration.with(next, waiting);
    }

    /** An undo also deletes what gives way to the values that return, such as another case of their choice. */
    private boolean wasImported(Edit edit, LoggedChange undo) {
        return state.history().undoneBy(undo).stream()
                .allMatch(undone -> !undone.lineage().isUndo() || edit instanceof Edit.Put);
    }

    /** Across a migration nothing can be restored, so the nodes are released as they are. */
    private boolean isAsBefore(Edit edit, LoggedChange change) {
        if (!change.change().model().equals(intended.model().id())) {
            return true;
        }
        return restores.keySet().stream().noneMatch(node -> Nodes.overlap(node, edit.path()))
                && from.stream().filter(one -> precedes(one, change)).allMatch(one -> isAsBefore(edit, one));
    }

    private static boolean isAsBefore(Edit edit, TargetSnapshot sent) {
        Instance at = PathResolver.logged(sent.model(), edit.path());
        String json = edit.before();
        return UserOrder.isSame(
                json == null ? null : TreeEdits.decode(sent.model(), at, json),
                sent.read(at.id()).orElse(null));
    }

    private void write(LoggedChange change, @Nullable Overwrites unsaved) {
        boolean isUndo = change.lineage().isUndo();
        Supplier<Overwrites> overwrites = Suppliers.memoize(
                () -> unsaved == null ? new Overwrites(nodes(change), intended, state, reads) : unsaved);
        Map<Path, Node> covered =
                restores.isEmpty() ? Map.of() : cover(overwrites.get().changed());
        coverByOutput(change);
        List<TargetSnapshot> earlier =
                from.stream().filter(one -> precedes(one, change)).toList();
        List<TargetSnapshot> unanswered = from.stream()
                .filter(one -> !precedes(one, change) && one.model().equals(intended.model()))
                .toList();
        boolean isFirstTry = !state.sent().mayHave(change.revision())
                || (unsaved != null
                        && present.filter(tree -> unsaved.isMissing(tree, unanswered))
                                .isPresent());
        if (isFirstTry) {
            boolean isUnread = present.isEmpty()
                    && ((unsaved != null && !unsaved.changed().places().isEmpty())
                            || (named.containsKey(change.revision())
                                    && !change.edits().isEmpty()));
            // An undo that is sent unread takes the device to be as the undone change has left it.
            Optional<Map<Path, Node>> found = isUnread && !state.policy().readsBack()
                    ? Optional.empty()
                    : Optional.of(
                            unsaved == null || present.isEmpty()
                                    ? new LinkedHashMap<>()
                                    : unsaved.in(
                                            present.get(),
                                            earlier.stream()
                                                    .map(one -> Nodes.written(one, ofServices))
                                                    .toList(),
                                            !route.isWhole()));
            found.ifPresent(nodes -> {
                nodes.replaceAll((_, node) -> overwrites.get().storable(node));
                nodes.putAll(covered);
            });
            savings.put(
                    change.revision(),
                    new Saving(
                            change,
                            found.map(nodes -> List.copyOf(nodes.values())),
                            ofServices(change, earlier),
                            true));
        } else {
            List<Node> edited = editedSinceFirstTry(change);
            savings.put(change.revision(), new Retry(change, this::saved).saving(edited, overwrites.get()));
        }
        if (change.change().isOnlyRendered() && isBatch) {
            ChangedNodes.of(change, change.edits(), intended, _ -> false).values().stream()
                    .filter(node -> isLeafList(node.path()))
                    .forEach(list -> ofServices.add(
                            list.kind() == Kind.VALUE
                                    ? new Edit.Put(list.path(), list.text(), null)
                                    : new Edit.Delete(list.path(), "")));
        }
        if (isUndo) {
            undo(change, overwrites.get().changed());
            if (!isFirstTry) {
                leaveOutGone(change, overwrites.get().changed());
            }
            restores.replaceAll((_, node) -> node.kind() == Kind.UNKNOWN
                            && isShownAsSent(node, overwrites.get().changed())
                    ? new Node(
                            node.path(),
                            node.text().equals(Overwritten.NO_VALUE) ? Kind.ABSENT : Kind.VALUE,
                            node.text(),
                            node.cause())
                    : node);
            present.filter(_ -> !isBatch)
                    .ifPresent(tree -> restores.replaceAll((_, node) -> new ReturningNodes(state, reads, intended)
                            .withEditsOfOthers(node, change, overwrites.get().changed(), tree)));
            present.ifPresent(tree -> saveRestored(change, new RestoreOverwrites(tree, from, intended, state, reads)));
        }
        if (!merged.paths().isEmpty()) {
            merge(change, isFirstTry, overwrites.get());
        }
    }

    /** A retry restores nothing in an entry that somebody had deleted before the first try. It would bring back only a part. */
    private void leaveOutGone(LoggedChange undo, ChangedNodes changed) {
        Set<Path> gone = saved(undo.revision()).stream()
                .flatMap(List::stream)
                .filter(node -> node.kind() == Kind.ABSENT
                        && Nodes.at(changed.after(), node.path()).isEmpty()
                        && Nodes.at(changed.before(), node.path()).stream()
                                .anyMatch(entry -> Nodes.isEntity(entry.instance())))
                .map(Node::path)
                .collect(Collectors.toSet());
        restores.keySet().removeIf(node -> Nodes.isWithin(node, gone));
    }

    private void merge(LoggedChange change, boolean isFirstTry, Overwrites overwrites) {
        Saving saving = requireNonNull(savings.get(change.revision()));
        Map<Path, Node> nodes = new LinkedHashMap<>();
        saving.nodes().ifPresent(all -> all.forEach(node -> nodes.put(node.path(), node)));
        List<Node> ofUndone =
                change.lineage().isUndo() ? saved(change.lineage().undone()).orElse(List.of()) : List.of();
        merged.apply(change, isFirstTry ? nodes : new HashMap<>(), ofUndone, restores);
        if (isFirstTry) {
            nodes.replaceAll((path, node) -> merged.paths().contains(path) ? overwrites.storable(node) : node);
            savings.put(
                    change.revision(),
                    new Saving(change, saving.nodes().map(_ -> List.copyOf(nodes.values())), saving.named(), true));
        }
    }

    private List<Node> editedSinceFirstTry(LoggedChange change) {
        var retry = new Retry(change, this::saved);
        return present.stream()
                .flatMap(tree -> Stream.ofNullable(named.get(change.revision()))
                        .flatMap(all ->
                                all.editedSince(tree, from, change.change().rendered(), retry::restores)))
                .filter(node -> !change.lineage().merged().contains(node.path()))
                .toList();
    }

    private void saveRestored(LoggedChange undo, RestoreOverwrites overwrites) {
        Saving saving = requireNonNull(savings.get(undo.revision()));
        List<Node> saved = saving.nodes().orElse(List.of());
        List<Node> more = restores.values().stream()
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

    /** A saved secret returns only to a device that shows ours as it was sent. Otherwise it may be a hash. */
    private boolean isShownAsSent(Node secret, ChangedNodes undo) {
        Instance at = PathResolver.logged(intended.model(), secret.path());
        return !secret.text().isEmpty()
                && undo.before().read(at.id()).isPresent()
                && present.filter(shown -> ChangedNodes.agree(Nodes.with(intended, shown.tree()), undo.before(), at))
                        .isPresent();
    }

    /** The leaf-lists of services are merged, and their entries keep their positions. */
    private List<Node> ofServices(LoggedChange change, List<TargetSnapshot> earlier) {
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

    private boolean isLeafList(Path node) {
        return PathResolver.logged(intended.model(), node).schema().kind() == SchemaNode.Kind.LEAF_LIST;
    }

    /** A later change wins over a restore. Returns the restores that it ends. */
    private Map<Path, Node> cover(ChangedNodes changed) {
        Map<Path, Node> covered = new LinkedHashMap<>(Maps.filterValues(
                restores,
                node -> changed.contains(node.cause())
                        || (node.kind() == Kind.VALUE && changed.contains(node.path()))));
        restores.keySet().removeAll(covered.keySet());
        covered.replaceAll(
                (path, node) -> changed.contains(node.cause()) ? node : new Node(path, node.kind(), node.text(), path));
        return covered;
    }

    /** So does a value of a service. The claims say that too, but a dry run has only those before its change. */
    private void coverByOutput(LoggedChange change) {
        if (restores.isEmpty() || change.change().requested().isEmpty()) {
            return;
        }
        ChangedNodes output = ChangedNodes.of(
                change, change.edits(), intended, change.change().rendered().negate());
        restores.values()
                .removeIf(node -> node.kind() == Kind.VALUE
                        && output.contains(node.path())
                        && !isLeafList(node.path())
                        && Nodes.json(intended, node.path()).isPresent());
    }

    /** An undo that names no transaction takes back, for each node, the newest change that began at the value which returns. */
    private void undo(LoggedChange undo, ChangedNodes changed) {
        if (!undo.lineage().undone().equals(Revision.NONE)) {
            Optional<List<Node>> saved = saved(undo.lineage().undone());
            restore(saved, changed, changed::contains);
            // A device that has not taken a change as it was sent may have moved entries that were to stay.
            saved.stream()
                    .flatMap(List::stream)
                    .filter(node -> PlannedOrder.isUntouched(node)
                            && isDisturbed(node, changed)
                            && state.history().undoesDifference(undo))
                    .forEach(order ->
                            restores.put(order.path(), new Node(order.path(), Kind.ORDER, order.text(), order.path())));
            for (Path entry : new GoneEntries(state, reads).lostBy(undo, intended)) {
                if (!Nodes.at(intended, entry).isEmpty()) {
                    lost.add(entry);
                } else if (!changed.contains(entry)) {
                    leaveAlone(entry);
                }
            }
            return;
        }
        Set<Path> open = new HashSet<>();
        changed.walk(at -> open.add(at.path()));
        Set<Revision> undone = new HashSet<>();
        for (var log = state.history().before(undo.transaction()).iterator(); !open.isEmpty() && log.hasNext(); ) {
            LoggedChange earlier = log.next();
            if (undone.contains(earlier.revision())) {
                continue;
            }
            if (!earlier.lineage().undone().equals(Revision.NONE)) {
                undone.add(earlier.lineage().undone());
                continue;
            }
            ChangedNodes then = nodes(earlier);
            Set<Path> found = new HashSet<>();
            then.walk(at -> {
                if (ChangedNodes.agree(then.before(), changed.after(), at) && open.remove(at.path())) {
                    found.add(at.path());
                }
                return true;
            });
            if (!found.isEmpty()) {
                restore(
                        earlier.isImportAt(state.id()) ? Optional.of(then.values()) : saved(earlier.revision()),
                        changed,
                        found::contains);
            }
        }
    }

    /** Whether the device shows that a list of an undo has lost entries of a saved order, or has them in another one. */
    private boolean isDisturbed(Node order, ChangedNodes undo) {
        List<String> saved = order.text().lines().toList();
        return undo.places().stream().anyMatch(place -> Nodes.overlap(place, order.path()))
                && present.map(tree ->
                                ChangedNodes.order(Nodes.with(intended, tree.tree()), order.path(), order.path()))
                        .filter(shown -> !shown.text()
                                .lines()
                                .filter(Set.copyOf(saved)::contains)
                                .toList()
                                .equals(saved))
                        .isPresent();
    }

    private Optional<List<Node>> saved(Revision revision) {
        Saving saving = savings.get(revision);
        return saving == null ? state.history().overwritten(revision) : saving.nodes();
    }

    private void restore(Optional<List<Node>> saved, ChangedNodes changed, Predicate<Path> isUndone) {
        saved.ifPresentOrElse(
                nodes -> nodes.stream()
                        .filter(node -> !PlannedOrder.isUntouched(node) && isUndone.test(node.cause()))
                        .forEach(node -> restores.put(node.path(), node)),
                () -> changed.walk(at -> {
                    if (isUndone.test(at.path())) {
                        leaveAlone(at.path());
                    }
                    return false;
                }));
        // A node that the device hides was not absent just because the read showed nothing.
        changed.walk(at -> {
            boolean isHidden = isUndone.test(at.path()) && state.memory().hides(at.path());
            if (isHidden) {
                leaveAlone(at.path());
            }
            return !isHidden;
        });
    }

    /** Keeps a node from being deleted, since it is unknown what the device had there. */
    public void leaveAlone(Path node) {
        restores.putIfAbsent(node, new Node(node, Kind.UNKNOWN));
    }

    /**
     * The route that follows from the changes.
     *
     * @param isWhole whether all of the configuration is sent
     * @param isCorrection whether a user has requested that, so that no value of others is merged
     * @param writesOldValues false if the device has refused them
     */
    public Restoration result(Claims claims, boolean isWhole, boolean isCorrection, boolean writesOldValues)
            throws BackendRefusedException {
        List<Node> wanted = restores.values().stream()
                .filter(node -> claims.winner(NodeKey.of(node.path())) == null)
                .map(node -> new ReturningNodes(state, reads, intended).withClaimedValues(node, claims))
                .map(node -> writesOldValues || node.kind() != Kind.VALUE ? node : new Node(node.path(), Kind.UNKNOWN))
                .toList();
        boolean isMoved = !wanted.isEmpty()
                || !unwritten.isEmpty()
                || from.stream().anyMatch(one -> !one.model().equals(intended.model()));
        Restoration result = isMoved
                ? Restoration.of(
                        new Route(from, intended, route.touched(), isWhole),
                        wanted,
                        placed(isWhole),
                        unwritten,
                        List.copyOf(savings.values()))
                : Restoration.none(route, List.copyOf(savings.values()));
        List<Node> surplus = savings.values().stream()
                .flatMap(saving -> saving.nodes().stream().flatMap(List::stream))
                .filter(shown -> shown.kind() == Kind.VALUE
                        && wanted.stream().anyMatch(back -> back.path().equals(shown.path()) && isAtStart(back)))
                .toList();
        // The route has to start at a value of others, or an undo would write nothing where it restores what the start
        // has.
        result = result.between(
                surplus, List.of(), List.of(), surplus.stream().map(Node::path).toList());
        if (!lost.isEmpty() && !result.route().isWhole()) {
            result = result.lacking(
                    lost,
                    intended,
                    lost.stream().map(entry -> new Node(entry, Kind.ABSENT)).toList());
        }
        return isCorrection ? result : merged.in(result, new GoneEntries(state, reads));
    }

    private boolean isAtStart(Node restored) {
        Optional<String> json = Optional.of(restored.text()).filter(_ -> restored.kind() == Kind.VALUE);
        return (json.isPresent() || restored.kind() == Kind.ABSENT)
                && from.stream()
                        .allMatch(one -> Nodes.json(one, restored.path()).equals(json));
    }

    /** A difference leaves the device's order alone where it agrees with the start of the route. A whole configuration has no such start. */
    private Optional<TargetSnapshot> placed(boolean isWhole) {
        return present.filter(_ -> isWhole)
                .map(tree -> Nodes.with(intended, tree.tree()))
                .or(() ->
                        Streams.findLast(from.stream().filter(one -> one.model().equals(intended.model()))));
    }
}
