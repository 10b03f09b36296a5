package dev.trimtab.southbound.plan;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.Updates;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.nodes.Rules;
import dev.trimtab.southbound.plan.shared.PriorState;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The planned change for a backend, with what the planning has found. Planning has no side effects.
 *
 * @param places where the change writes or deletes
 * @param removed the nodes that the backend must lack afterwards
 * @param moved the entries that it deletes and writes again, also those of others
 * @param leftBehind the deleted nodes that stay on the backend
 * @param corrected the drift that it overwrites
 * @param leavesDrift whether the device may differ afterwards, so that it has to be compared
 * @param reads what was read of the backend so far
 * @param services the values that services overwrite, to be stored before the change is sent; null for an exclusive backend
 */
public record DeliveryPlan(
        BackendChange change,
        Restoration restoration,
        List<Path> places,
        List<Path> removed,
        List<Path> moved,
        Map<Path, LeftBehind> leftBehind,
        List<Edit> corrected,
        boolean leavesDrift,
        DeviceReads reads,
        @Nullable PriorState services) {
    public List<TargetSnapshot> from() {
        return restoration.route().from();
    }

    /** What the backend is to have afterwards: the configuration, and what is restored. */
    public TargetSnapshot to() {
        return restoration.route().to();
    }

    public boolean isWhole() {
        return places.contains(Path.ROOT);
    }

    public boolean writesOldValues() {
        return restoration.restored().stream().anyMatch(node -> node.kind() != Kind.UNKNOWN)
                || (services != null && !services.restored().isEmpty());
    }

    /** Whether one of its operations is at a node, above it or in it. */
    public boolean writes(Path node) {
        return Stream.concat(change.removals(), change.updates().stream().map(BackendChange.Update::path))
                .anyMatch(path -> Nodes.overlap(path, node));
    }

    /** The nodes whose absence an undo restores, and that the plan does not delete, since it has not seen them at the device. */
    public List<Path> assumedAbsent() {
        return restoration.restored().stream()
                .filter(node -> node.kind() == Kind.ABSENT
                        && change.removals().noneMatch(path -> Nodes.overlap(path, node.path())))
                .map(Node::path)
                .toList();
    }

    /** Returns the earlier list orders that the plan restores. They include the entries of others. */
    public List<Node> restoredOrders() {
        return restoration.restored().stream()
                .filter(node -> node.kind() == Kind.ORDER
                        && moved.stream().anyMatch(entry -> Nodes.list(entry).equals(node.path())))
                .toList();
    }

    /** Whether a read has failed while it was made. Only an undo, or a device without read-back, has a plan then. */
    public boolean isUnread() {
        return change.assumed() != null;
    }

    /** Whether the device was read at a path. Otherwise the values that an unread undo saves there are only assumed. */
    public boolean hasSeen(Path place) {
        return !isUnread() || reads.shownBefore(place, to()).isPresent();
    }

    /** Returns the paths at which the plan writes without a read, and so may overwrite unknown values. */
    public List<Path> unreadPlaces() {
        if (!isUnread() || change.isEmpty()) {
            return List.of();
        }
        LoadedModel model = to().model();
        List<Path> written = new ArrayList<>(change.deletes());
        change.updates().stream()
                .map(BackendChange.Update::path)
                .filter(path -> Rules.isRule(PathResolver.logged(model, path)))
                .forEach(written::add);
        from().stream()
                .filter(one -> one.model().equals(model))
                .forEach(one -> new ChangedNodes(one, to(), places, _ -> false).walk(at -> {
                    if (to().read(at.id()).isPresent()) {
                        Stream.of(at.path())
                                .filter(_ -> Nodes.isValue(at.schema()))
                                .forEach(written::add);
                        Nodes.otherCases(model, at).forEach(other -> written.add(other.path()));
                    }
                    return true;
                }));
        return ChangedPaths.outermost(written);
    }

    public Departures departures(TargetSnapshot configuration, ManagementPolicy policy) {
        return Departures.of(this, configuration, policy.readsBack());
    }

    /**
     * Returns this plan with the nodes that its deletes are assumed to remove. Without a read, a NETCONF device can only be told to remove
     * those.
     */
    DeliveryPlan assumingItsStart() {
        return with(change.assuming(from().stream()
                .filter(one -> one.model().equals(to().model()))
                .flatMap(one -> change.deletes().stream().flatMap(path -> Nodes.at(one, path).stream()))
                .map(node -> Updates.of(node.instance(), node.node()))
                .toList()));
    }

    /** Whether it leaves a part of an undo open, since it could not see what others have at a node or in an ordered list. */
    public boolean awaitsRead() {
        return isUnread()
                && (!assumedAbsent().isEmpty()
                        || restoration.restored().stream().anyMatch(node -> node.kind() == Kind.ORDER));
    }

    /** Whether it gives a node, or something in it, a value. */
    boolean sets(Path node) {
        return !Nodes.at(to(), node).isEmpty()
                && Stream.concat(
                                change.replacements().stream().map(BackendChange.Replacement::path),
                                change.updates().stream().map(BackendChange.Update::path))
                        .anyMatch(path -> Nodes.overlap(path, node));
    }

    /**
     * Whether the plan overwrites a value of others. It does not where both ends of the route have the same value, or where ours is not
     * deleted after all.
     */
    private boolean reaches(Node value, boolean isGone) {
        if (!isGone) {
            return writes(value.path());
        }
        return deletes(value.path()) || (!Nodes.isWithin(value.path(), value.cause()) && sets(value.cause()));
    }

    /** Whether it deletes at a node, or writes another case of its choice. */
    boolean deletes(Path node) {
        return change.removals().anyMatch(path -> Nodes.overlap(path, node))
                || Nodes.instance(to().model(), node).stream()
                        .flatMap(at -> Nodes.otherCases(to().model(), at).stream())
                        .anyMatch(other -> sets(other.path()));
    }

    private boolean creates(Path entry) {
        return isWhole()
                || (places.contains(Nodes.list(entry)) && !Nodes.list(entry).equals(entry))
                || from().stream().anyMatch(one -> Nodes.at(one, entry).isEmpty());
    }

    /** The values, orders and deletions of others that it overwrites. */
    public List<Node> conflicts() {
        return restoration.savings().stream().flatMap(this::conflicts).toList();
    }

    /** Whether a leaf-list without an order keeps all that others have added, and gets nothing that they have deleted. */
    private boolean keepsValuesOfOthers(Node node) {
        Instance at = PathResolver.logged(to().model(), node.path());
        if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST || Meanings.hasOrder(at.schema())) {
            return false;
        }
        Set<String> shown = LeafListValues.meanings(at.schema(), TreeEdits.decode(to().model(), at, node.text()));
        Set<String> sent = LeafListValues.sent(at, from());
        Set<String> next = LeafListValues.sent(at, List.of(to()));
        return !next.isEmpty()
                && next.containsAll(Sets.difference(shown, sent))
                && shown.containsAll(Sets.intersection(next, sent));
    }

    /** Returns the conflicts of one change of the plan. */
    public Stream<Node> conflicts(Replay.Saving saving) {
        Map<Path, Node> nodes = new LinkedHashMap<>();
        Stream.concat(saving.nodes().orElse(List.of()).stream(), saving.named().stream())
                .forEach(node -> nodes.putIfAbsent(node.path(), node));
        Set<Path> missing = Set.copyOf(
                Maps.filterValues(nodes, node -> node.kind() == Kind.ABSENT).keySet());
        return nodes.values().stream()
                .filter(node -> hasSeen(node.path())
                        && !(node.kind() == Kind.ABSENT
                                && ChangedPaths.isWithin(node.path().parent(), missing))
                        && !saving.change().lineage().merged().contains(node.path()))
                .filter(node -> {
                    Optional<String> next = Nodes.json(to(), node.path());
                    return switch (node.kind()) {
                        case VALUE ->
                            !next.equals(Optional.of(node.text()))
                                    && !keepsValuesOfOthers(node)
                                    && reaches(node, next.isEmpty());
                        case ABSENT ->
                            !onlyReturns(node.path())
                                    && Nodes.at(to(), node.path()).stream()
                                            .anyMatch(wanted ->
                                                    !Nodes.isEntity(wanted.instance()) || creates(node.path()));
                        case UNKNOWN ->
                            !node.text().equals(Overwritten.NO_VALUE)
                                    && !next.equals(Optional.of(node.text()))
                                    && reaches(node, next.isEmpty());
                        case ORDER -> new PlannedOrder(this, node).overwritesDrift();
                        case ENTRY -> false;
                    };
                });
    }

    /**
     * Whether the plan only restores a case of a choice that our own change has removed from the device, and that the configuration lacked.
     */
    public boolean onlyReturns(Path node) {
        return to().model()
                        .root()
                        .descendant(node)
                        .filter(schema -> !schema.choices().isEmpty())
                        .isPresent()
                && from().stream().allMatch(one -> Nodes.at(one, node).isEmpty())
                && restoration.restored().stream().anyMatch(back -> Nodes.isWithin(back.path(), node));
    }

    public DeliveryPlan with(BackendChange other) {
        return new DeliveryPlan(
                other, restoration, places, removed, moved, leftBehind, corrected, leavesDrift, reads, services);
    }

    /** Returns this plan with the saved orders as they are stored. What an earlier try has stored stays as it is. */
    DeliveryPlan savingOrders(DeliveryState state) {
        List<Replay.Saving> savings = restoration.savings().stream()
                .map(saving -> saving.with(node -> node.kind() != Kind.ORDER
                                || state.history().overwritten(saving.change().revision()).stream()
                                        .anyMatch(stored -> stored.contains(node))
                        ? node
                        : new PlannedOrder(this, node).toSave()))
                .toList();
        return new DeliveryPlan(
                change,
                restoration.with(savings),
                places,
                removed,
                moved,
                leftBehind,
                corrected,
                leavesDrift,
                reads,
                services);
    }

    public DeliveryPlan correcting(List<Edit> drift, boolean leavesSome) {
        return new DeliveryPlan(
                change, restoration, places, removed, moved, leftBehind, drift, leavesSome, reads, services);
    }
}
