package dev.trimtab.southbound.plan.undo;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * A route with what its imports and undos restore and release.
 *
 * @param restored the nodes that the device is to have as it had them before. One that is unknown gets its configured value
 * @param released the edits that take out of a sent configuration what is no longer ours
 * @param unrestored the nodes that stay as they are, since their earlier values are unknown
 * @param drifted the configured nodes at which the device is left with its own value
 * @param savings to be stored before the change is sent
 */
public record Restoration(
        Route route,
        List<Node> restored,
        List<Edit> released,
        List<Path> unrestored,
        List<Path> drifted,
        List<Replay.Saving> savings,
        boolean hasImport) {
    /** A route without imports and undos. */
    public static Restoration none(Route route, List<Replay.Saving> savings) {
        return new Restoration(route, List.of(), List.of(), List.of(), List.of(), savings, false);
    }

    /** @param placed has the positions of the entries that leave the configuration, and stay on the device */
    static Restoration of(
            Route route,
            List<Node> nodes,
            Optional<TargetSnapshot> placed,
            List<Edit> unwritten,
            List<Replay.Saving> savings) {
        TargetSnapshot intended = route.to();
        List<Node> restored = nodes.stream()
                .filter(node -> node.kind() != Kind.UNKNOWN
                        || Nodes.json(intended, node.path()).isPresent())
                .sorted(Comparator.comparing(node -> node.kind() == Kind.ORDER))
                .toList();
        TargetSnapshot to = withRestored(intended, restored, placed);
        List<Path> unrestored = new ArrayList<>();
        List<Path> drifted = new ArrayList<>();
        List<Edit> released = new ArrayList<>(unwritten);
        for (Node node : nodes) {
            Instance at = PathResolver.logged(intended.model(), node.path());
            if (intended.read(at.id()).isPresent()) {
                if (!ChangedNodes.agree(intended, to, at)) {
                    drifted.add(node.path());
                }
            } else {
                released.add(new Edit.Delete(node.path(), ""));
                if (node.kind() == Kind.UNKNOWN) {
                    unrestored.add(node.path());
                }
            }
        }
        List<Edit> spared =
                unrestored.stream().<Edit>map(path -> new Edit.Delete(path, "")).toList();
        List<TargetSnapshot> from =
                route.from().stream().map(one -> edited(one, spared, intended)).toList();
        return new Restoration(
                route.isWhole() ? new Route(from, to, route.touched(), true) : Route.between(from, to),
                restored,
                released,
                unrestored,
                drifted,
                savings,
                !unwritten.isEmpty());
    }

    /**
     * Applies the restored nodes to a configuration. An entry that leaves the configuration and stays on the device keeps its position,
     * unless its list gets an earlier order.
     */
    private static TargetSnapshot withRestored(
            TargetSnapshot intended, List<Node> restored, Optional<TargetSnapshot> placed) {
        Stream<Node> positions = restored.stream()
                .filter(node -> node.kind() != Kind.ORDER && node.kind() != Kind.ABSENT)
                .flatMap(node -> Stream.iterate(node.path(), path -> !path.isRoot(), Path::parent))
                .filter(path -> UserOrder.isEntry(PathResolver.logged(intended.model(), path))
                        && Nodes.at(intended, path).isEmpty())
                .map(Nodes::list)
                .distinct()
                .flatMap(list -> placed.stream().map(one -> positions(list, one, intended)));
        return with(
                intended,
                Stream.concat(positions, restored.stream())
                        .sorted(Comparator.comparing(node -> node.kind() == Kind.ORDER))
                        .toList());
    }

    /** The configured order, with each other entry right after the one that it follows in {@code placed}. */
    public static Node positions(Path list, TargetSnapshot placed, TargetSnapshot intended) {
        Set<String> configured = new LinkedHashSet<>(
                ChangedNodes.order(intended, list, list).text().lines().toList());
        ListMultimap<String, String> followers = ArrayListMultimap.create();
        String last = "";
        for (String entry :
                ChangedNodes.order(placed, list, list).text().lines().toList()) {
            if (configured.contains(entry)) {
                last = entry;
            } else {
                followers.put(last, entry);
            }
        }
        Stream<String> rest =
                configured.stream().flatMap(entry -> Stream.concat(Stream.of(entry), followers.get(entry).stream()));
        return new Node(
                list,
                Kind.ORDER,
                Stream.concat(followers.get("").stream(), rest).collect(Collectors.joining("\n")),
                list);
    }

    /** Returns this restoration with some drift at both ends of the route, so that the change leaves it as it is. */
    public Restoration keeping(List<Node> drift) {
        return between(drift, drift, drift.stream().map(Node::path).toList(), List.of());
    }

    /** Returns this restoration with other values of some nodes at its start and at its end. */
    public Restoration between(List<Node> starts, List<Node> ends, List<Path> differing, Collection<Path> touched) {
        if (starts.isEmpty() && ends.isEmpty()) {
            return this;
        }
        var other = new Route(
                route.from().stream().map(one -> with(one, starts)).toList(),
                with(route.to(), ends),
                Stream.concat(route.touched().stream(), touched.stream()).toList(),
                route.isWhole());
        List<Path> all = Stream.concat(drifted.stream(), differing.stream()).toList();
        return new Restoration(other, restored, released, unrestored, all, savings, hasImport);
    }

    /** Returns this restoration for a device that lacks some entries. It gets the configured ones whole, and nothing in the others. */
    public Restoration lacking(Set<Path> entries, TargetSnapshot configuration, List<Node> overwritten) {
        List<Edit> deletes =
                entries.stream().<Edit>map(path -> new Edit.Delete(path, "")).toList();
        var whole = new Route(
                route.from().stream().map(one -> Nodes.edited(one, deletes)).toList(),
                Nodes.edited(
                        route.to(),
                        deletes.stream()
                                .filter(entry ->
                                        Nodes.at(configuration, entry.path()).isEmpty())
                                .toList()),
                Stream.concat(entries.stream(), route.touched().stream()).toList(),
                false);
        List<Node> rest = restored.stream()
                .filter(node -> node.kind() == Kind.ABSENT
                        || !Nodes.at(whole.to(), node.path()).isEmpty())
                .toList();
        List<Replay.Saving> named = new ArrayList<>(savings);
        if (!named.isEmpty()) {
            Replay.Saving last = named.removeLast();
            named.add(new Replay.Saving(
                    last.change(),
                    last.nodes(),
                    Stream.concat(last.named().stream(), overwritten.stream()).toList(),
                    last.isNew()));
        }
        return new Restoration(whole, rest, released, unrestored, drifted, named, hasImport);
    }

    /**
     * Whether the restoration releases imported nodes at an exclusive device, where the next replacement would delete them. A correction
     * that a user has requested after all of the changes deletes them.
     */
    public boolean releasesExclusive(DeliveryState state, Goal goal, Supplier<List<LoggedChange>> changes) {
        return state.policy().isExclusive()
                && !released.isEmpty()
                && !goal.waiting().isRequestLast()
                && changes.get().stream()
                        .anyMatch(one -> one.lineage().isUndo()
                                && (one.isImportAt(state.id())
                                        || one.lineage().undone().equals(Revision.NONE)));
    }

    public Restoration with(List<Replay.Saving> others) {
        return new Restoration(route, restored, released, unrestored, drifted, others, hasImport);
    }

    /** Returns this restoration for a backend that counts as having the start of the route. */
    public Restoration asDifference() {
        var difference = new Route(route.from(), route.to(), route.touched(), false);
        return new Restoration(difference, restored, released, unrestored, drifted, savings, hasImport);
    }

    public TargetSnapshot withoutReleased(TargetSnapshot sent) {
        return edited(sent, released, route.to());
    }

    private static TargetSnapshot edited(TargetSnapshot sent, List<Edit> edits, TargetSnapshot intended) {
        return sent.model().equals(intended.model()) ? Nodes.written(sent, edits) : sent;
    }

    public static TargetSnapshot with(TargetSnapshot configuration, List<Node> nodes) {
        return nodes.isEmpty()
                ? configuration
                : Nodes.changed(
                        configuration, draft -> nodes.forEach(node -> write(node, draft, configuration.model())));
    }

    private static void write(Node node, TreeDraft draft, LoadedModel model) {
        Instance at = PathResolver.logged(model, node.path());
        switch (node.kind()) {
            case VALUE -> TreeEdits.put(draft, model, at, TreeEdits.decode(model, at, node.text()));
            case ENTRY -> TreeEdits.create(draft, model, at);
            case ABSENT -> TreeEdits.delete(draft, at);
            case ORDER -> reorder(at, node.text().lines().toList(), draft, model);
            case UNKNOWN -> {}
        }
    }

    private static void reorder(Instance list, List<String> order, TreeDraft draft, LoadedModel model) {
        List<Match> entries = UserOrder.arranged(PathResolver.expand(model, list.path(), draft), order);
        var sorted = ImmutableNodes.newUserMapBuilder()
                .withNodeIdentifier(list.schema().id());
        entries.forEach(entry -> sorted.withChild((MapEntryNode) entry.node()));
        if (!entries.isEmpty()) {
            TreeEdits.put(draft, model, list, sorted.build());
        }
    }

    public Map<Path, List<String>> orders() {
        return restored.stream()
                .filter(node -> node.kind() == Kind.ORDER)
                .collect(
                        Collectors.toMap(Node::path, node -> node.text().lines().toList()));
    }
}
