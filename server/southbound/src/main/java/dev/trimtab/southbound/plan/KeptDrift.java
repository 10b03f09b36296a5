package dev.trimtab.southbound.plan;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.shared.SharedDeviceDiff;
import dev.trimtab.southbound.plan.undo.Overwrites;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the drift that a change has to leave as it is, although it writes there. */
record KeptDrift(DeliveryState state, Route route, Set<Path> restoredOrders, DeviceReads reads) {
    KeptDrift(DeliveryState state, Restoration restoration, DeviceReads reads) {
        this(state, restoration.route(), restoration.orders().keySet(), reads);
    }

    List<Node> find(List<LoggedChange> changes) {
        if (route.isWhole() || state.policy().writesUnread()) {
            return List.of();
        }
        List<Node> kept = new ArrayList<>();
        for (LoggedChange change : changes) {
            kept.removeIf(node -> change.edits().stream().anyMatch(edit -> Nodes.overlap(edit.path(), node.path())));
            if (change.lineage().is(Lineage.Mark.KEEPS_DRIFT)
                    && !(state.policy().isExclusive() && state.policy().correctsDrift())) {
                kept.addAll(atUndo(change));
            }
        }
        kept.addAll(inLists());
        return kept;
    }

    /**
     * Whether the device has ever shown our value. Only then is another value somebody's edit. Otherwise the device itself may have
     * rewritten ours.
     */
    private boolean wasShown(LoggedChange undo) {
        return state.policy().readsBack()
                && state.history()
                        .undoneBy(undo)
                        .filter(undone -> state.history().wasApplied(undone.transaction()))
                        .isPresent();
    }

    /** What somebody has set or deleted at the device since the change that an undo takes back. */
    private List<Node> atUndo(LoggedChange undo) {
        TargetSnapshot to = route.to();
        ChangedNodes changed = ChangedNodes.of(
                undo,
                undo.edits(),
                to,
                undo.change().rendered().or(undo.lineage().merged()::contains));
        var overwrites = new Overwrites(changed, to, state, reads);
        boolean wasShown = wasShown(undo);
        PresentTree present = reads.optional(() -> reads.beforeWriting(overwrites.places(), to))
                .orElse(null);
        if (present == null || !reads.isUnderstood(present)) {
            return List.of();
        }
        List<TargetSnapshot> earlier = route.from().stream()
                .filter(one -> one.revision().compareTo(undo.revision()) < 0)
                .toList();
        TargetSnapshot shown = Nodes.with(to, present.tree());
        return Stream.concat(
                        overwrites.in(present, earlier, true).values().stream(),
                        overwrites.editedPasswords(present).stream())
                .filter(node -> (node.kind() == Kind.VALUE || node.kind() == Kind.ABSENT)
                        && (wasShown
                                || changed.before().read(at(node.path()).id()).isEmpty())
                        && !ChangedNodes.agree(shown, to, at(node.path())))
                .flatMap(node -> withItsEntry(node, shown))
                .distinct()
                .toList();
    }

    /** Returns a kept node with all of the entry that the undo would delete around it, since no part of that entry may stay alone. */
    private Stream<Node> withItsEntry(Node kept, TargetSnapshot shown) {
        return Stream.iterate(kept.path().parent(), path -> !path.isRoot(), Path::parent)
                .filter(path ->
                        Nodes.isEntity(at(path)) && Nodes.at(route.to(), path).isEmpty())
                .reduce((_, outer) -> outer)
                .map(entry -> new ChangedNodes(Nodes.empty(shown), shown, List.of(entry), _ -> false).values().stream())
                .orElseGet(() -> Stream.of(kept));
    }

    /**
     * The drift in the ordered lists of the change, at the nodes that it does not change. Such a list is sent and read back as a whole, and an
     * entry is moved by writing it again.
     */
    private List<Node> inLists() {
        List<Path> lists = lists();
        if (lists.isEmpty()) {
            return List.of();
        }
        TargetSnapshot to = route.to();
        var all = new Overwrites(new ChangedNodes(to, Nodes.empty(to), lists, _ -> false), to, state, reads);
        return reads.optional(() -> reads.beforeWriting(lists, to)).filter(reads::isUnderstood).stream()
                .flatMap(present -> all.in(present, route.from(), true).values().stream())
                .filter(this::isUnchangedDrift)
                .toList();
    }

    private List<Path> lists() {
        List<Path> places = ChangedPaths.places(
                route.to().model(),
                route.touched(),
                list -> SharedDeviceDiff.placesEntries(route.from(), route.to(), list));
        return ChangedPaths.outermost(
                        Stream.concat(places.stream(), restoredOrders.stream()).toList())
                .stream()
                .filter(place -> Nodes.isKnown(route.to().model(), place) && UserOrder.isList(at(place)))
                .toList();
    }

    private boolean isUnchangedDrift(Node node) {
        var id = at(node.path()).id();
        return switch (node.kind()) {
            case VALUE, ABSENT ->
                route.from().stream()
                        .allMatch(one -> UserOrder.isSame(
                                one.read(id).orElse(null), route.to().read(id).orElse(null)));
            case ORDER ->
                isReordered(node)
                        && !restoredOrders.contains(node.path())
                        && route.from().stream().noneMatch(one -> UserOrder.differs(one, route.to(), node.path()));
            case ENTRY, UNKNOWN -> false;
        };
    }

    private boolean isReordered(Node order) {
        return UserOrder.isOther(
                Nodes.at(route.to(), order.path()), order.text().lines().toList());
    }

    private Instance at(Path path) {
        return PathResolver.logged(route.to().model(), path);
    }
}
