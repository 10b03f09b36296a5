package dev.trimtab.southbound.plan.undo;

import com.google.common.collect.Streams;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.GoneEntries;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Replays the changes that a device has yet to get, to find what their imports and undos mean for it. An import and its undo move the start
 * of the route, so nothing is written for them. Any other undo adds the device's earlier values to the end of the route. Source: ADR 130.
 */
public final class Replay {
    private final DeliveryState state;
    private final DeviceReads reads;
    private final Route route;
    private final TargetSnapshot intended;
    private final ImportedStart start;
    private final Savings savings;
    private final Restores restores;
    private final MergedLists merged;

    /** What the device shows where the changes write. */
    private final Optional<PresentTree> present;

    /**
     * What a change overwrites.
     *
     * @param nodes empty if a device without read-back could not be read
     * @param named what else it overwrites, and only names. {@code PriorState} saves for the output of services
     * @param isNew false if an earlier try has stored all of it
     */
    public record Saving(LoggedChange change, Optional<List<Node>> nodes, List<Node> named, boolean isNew) {
        /**
         * Returns this saving with more values to store, and with a node that is only named. A node that is saved already keeps its value,
         * and gets the new cause.
         */
        public Saving adding(List<Node> more, Node alsoNamed) {
            Optional<List<Node>> all = nodes.map(saved -> {
                Map<Path, Node> byPath = new LinkedHashMap<>();
                saved.forEach(node -> byPath.put(node.path(), node));
                more.forEach(node -> byPath.merge(
                        node.path(), node, (old, _) -> new Node(old.path(), old.kind(), old.text(), node.cause())));
                return List.copyOf(byPath.values());
            });
            return new Saving(
                    change,
                    all,
                    Stream.concat(named.stream(), Stream.of(alsoNamed)).toList(),
                    isNew || !all.equals(nodes));
        }

        public Saving with(UnaryOperator<Node> mapping) {
            return new Saving(change, nodes.map(all -> all.stream().map(mapping).toList()), named, isNew);
        }
    }

    /** Replays some changes. It reads the device at most once. */
    public Replay(DeliveryState state, DeviceReads reads, Route route, List<LoggedChange> changes) {

        this.state = state;
        this.reads = reads;
        this.route = route;
        this.intended = route.to();
        this.start = new ImportedStart(state, route, changes.size() > 1);
        this.savings = new Savings(state, reads, route, start, changes);
        this.merged = new MergedLists(state, intended, changes);
        List<Overwrites> all = savings.toRead();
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
        this.restores = new Restores(state, reads, intended, savings, present);
        for (LoggedChange change : changes) {
            if (change.isImportAt(state.id())) {
                start.skip(change, restores);
                merged.skip(change);
            }
            start.sentPart(change).ifPresent(part -> write(part, changes.size() > 1));
        }
        restores.giveWay(start.from());
    }

    /** The entries that an undo deletes as a whole, since the device had lacked them. Somebody may have edited any of their nodes. */
    private Stream<Path> entriesTakenAway(LoggedChange change) {
        Revision undone = change.lineage().undone();
        return undone.equals(Revision.NONE)
                ? Stream.empty()
                : savings.of(undone).stream()
                        .flatMap(List::stream)
                        .filter(node -> node.kind() == Kind.ABSENT)
                        .map(Node::path)
                        .filter(path ->
                                Nodes.at(intended, path).stream().anyMatch(node -> Nodes.isEntity(node.instance())));
    }

    private void write(LoggedChange change, boolean isBatch) {
        Map<Path, Node> covered = restores.nodes().isEmpty()
                ? Map.of()
                : restores.cover(savings.overwrites(change).changed());
        restores.coverByOutput(change);
        boolean isFirstTry = savings.isFirstTry(change, present);
        List<Node> kept = List.of();
        if (isFirstTry) {
            savings.addFirst(change, present, covered);
        } else {
            kept = savings.addRetry(change, present);
        }
        if (change.change().isOnlyRendered() && isBatch) {
            savings.noteOutput(change);
        }
        if (change.lineage().isUndo()) {
            restores.add(change, savings.overwrites(change).changed(), isFirstTry, !isBatch);
            present.ifPresent(tree -> savings.saveRestored(
                    change, restores, new RestoreOverwrites(tree, start.from(), intended, state, reads)));
        }
        kept.forEach(node -> restores.nodes().put(node.path(), node));
        if (!merged.paths().isEmpty()) {
            savings.merge(change, isFirstTry, merged, restores);
        }
    }

    /** Keeps a node from being deleted, since it is unknown what the device had there. */
    public void leaveAlone(Path node) {
        restores.leaveAlone(node);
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
        List<TargetSnapshot> from = start.from();
        Set<Path> lost = restores.lost();
        List<Node> wanted = restores.nodes().values().stream()
                .filter(node -> claims.winner(NodeKey.of(node.path())) == null && !(isCorrection && isDrift(node)))
                .map(node -> new ReturningNodes(state, reads, intended).withClaimedValues(node, claims))
                .map(node -> writesOldValues || node.kind() != Kind.VALUE ? node : new Node(node.path(), Kind.UNKNOWN))
                .toList();
        boolean isMoved = !wanted.isEmpty()
                || !start.unwritten().isEmpty()
                || from.stream().anyMatch(one -> !one.model().equals(intended.model()));
        Restoration result = isMoved
                ? Restoration.of(
                        new Route(from, intended, route.touched(), isWhole),
                        wanted,
                        placed(isWhole),
                        start.unwritten(),
                        savings.all())
                : Restoration.none(route, savings.all());
        List<Node> surplus = savings.all().stream()
                .flatMap(saving -> saving.nodes().stream().flatMap(List::stream))
                .filter(shown -> shown.kind() == Kind.VALUE
                        ? wanted.stream().anyMatch(back -> back.path().equals(shown.path()) && isAtStart(back))
                        : isSetAgain(shown, wanted))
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

    /** Whether a restored node would be drift. A correction that was requested after its undo has to remove that drift. */
    private boolean isDrift(Node restored) {
        Instance at = PathResolver.logged(intended.model(), restored.path());
        return switch (restored.kind()) {
            case UNKNOWN -> false;
            case ORDER ->
                UserOrder.isOther(
                        Nodes.at(intended, restored.path()),
                        restored.text().lines().toList());
            case VALUE, ENTRY, ABSENT ->
                state.policy().isExclusive()
                        || Stream.concat(Stream.of(at), Nodes.otherCases(intended.model(), at).stream())
                                .anyMatch(node -> intended.read(node.id()).isPresent());
        };
    }

    /** Whether the device lacks a leaf that one change takes away and a later one sets again. */
    private boolean isSetAgain(Node shown, List<Node> restored) {
        return shown.kind() == Kind.ABSENT
                && present.isPresent()
                && restored.stream().noneMatch(back -> Nodes.overlap(back.path(), shown.path()))
                && Nodes.at(intended, shown.path()).stream()
                        .anyMatch(leaf -> leaf.instance().schema().kind() == SchemaNode.Kind.LEAF
                                && present.get()
                                        .tree()
                                        .readNode(leaf.instance().id())
                                        .isEmpty()
                                && start.from().stream().allMatch(one -> Nodes.isIn(one, leaf)));
    }

    private boolean isAtStart(Node restored) {
        Optional<String> json = Optional.of(restored.text()).filter(_ -> restored.kind() == Kind.VALUE);
        return (json.isPresent() || restored.kind() == Kind.ABSENT)
                && start.from().stream()
                        .allMatch(one -> Nodes.json(one, restored.path()).equals(json));
    }

    /**
     * Returns the configuration that gives the positions of released entries. A difference leaves the device's order alone where it agrees
     * with the start of the route. A whole configuration has no such start.
     */
    private Optional<TargetSnapshot> placed(boolean isWhole) {
        return present.filter(_ -> isWhole)
                .map(tree -> Nodes.with(intended, tree.tree()))
                .or(() -> Streams.findLast(
                        start.from().stream().filter(one -> one.model().equals(intended.model()))));
    }
}
