package dev.trimtab.southbound.plan;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the drift in the ordered lists of a change, at the nodes that it does not change. Such a list is sent and read back as a whole, and
 * an entry is moved by writing it again. Both would otherwise correct that drift unasked.
 */
record ListDrift(BackendContext context, Backend backend, Route route) {
    /** @param read gives the device's configuration at some places, or nothing */
    List<Node> find(Function<List<Path>, Optional<PresentTree>> read) {
        List<Path> lists = route.isWhole() || context.connection().exclusive() ? List.of() : lists();
        if (lists.isEmpty()) {
            return List.of();
        }
        TargetSnapshot to = route.to();
        var all = new Overwrites(new ChangedNodes(to, Nodes.empty(to), lists, _ -> false), to, context, backend);
        return read.apply(lists).filter(PresentTree::isUnderstood).stream()
                .flatMap(present -> all.in(present, route.from(), true).values().stream())
                .filter(this::isUnchangedDrift)
                .toList();
    }

    private List<Path> lists() {
        return ChangedPaths.outermost(ChangedPaths.places(route.to().model(), route.touched(), this::placesEntries))
                .stream()
                .filter(place -> Nodes.isKnown(route.to().model(), place) && UserOrder.isList(at(place)))
                .toList();
    }

    private boolean placesEntries(Path list) {
        return route.from().stream().anyMatch(one -> UserOrder.placesEntries(one, route.to(), list));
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
