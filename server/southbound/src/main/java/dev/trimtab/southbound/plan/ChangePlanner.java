package dev.trimtab.southbound.plan;

import com.google.common.collect.Maps;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.plan.shared.Basis;
import dev.trimtab.southbound.plan.shared.PlanOptions;
import dev.trimtab.southbound.plan.shared.SharedDeviceDiff;
import dev.trimtab.southbound.plan.undo.Restoration;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.LateSets;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns a route into the operations of one Set. */
public record ChangePlanner(DeliveryState state, long term) {
    /** Plans the change for a shared backend. It touches only the nodes that the server has set. */
    public DeliveryPlan shared(Restoration restoration, Claims claims, PlanOptions options, DeviceReads reads)
            throws BackendRefusedException, BackendUnavailableException {
        Route route = restoration.route();
        var own = new OwnEntries(state, route.to());
        var basis = new Basis(
                route.sent(state),
                state.sent().unanswered().stream().map(LateSets.Request::sent).toList(),
                state.sent().confirmed(),
                claims,
                state.records().prior(),
                state.memory(),
                options.isCorrection() ? state.policy().drift().strictPaths() : List.of(),
                options,
                entry -> own.removal(entry, options.changes()));
        SharedDeviceDiff diff = route.isWhole()
                ? SharedDeviceDiff.whole(route.from(), route.to(), basis, reads)
                : SharedDeviceDiff.between(route.from(), route.to(), basis, route.touched(), reads);
        Map<Path, LeftBehind> leftBehind = new LinkedHashMap<>(diff.leftBehind());
        leftBehind.putAll(unrestored(restoration));
        if (!options.writesOldValues()) {
            diff.prior()
                    .restored()
                    .forEach(node -> leftBehind.put(node.instance().path(), LeftBehind.UNRESTORED));
        }
        List<Node> ofOthers = diff.ofOthers();
        return new DeliveryPlan(
                diff.change(term),
                own.saving(restoration, diff.takenFromOthers(), reads)
                        .keeping(diff.keptDrift())
                        .between(List.of(), ofOthers, List.of(), List.of()),
                ChangedPaths.outermost(
                        Stream.concat(diff.places().stream(), ofOthers.stream().map(Node::path))
                                .toList()),
                diff.removed(),
                diff.moved(),
                leftBehind,
                List.of(),
                false,
                reads,
                diff.prior());
    }

    /** Plans the change for an exclusive backend. It replaces the nodes that differ, whatever the backend has in them. */
    public DeliveryPlan exclusive(Restoration restoration, DeviceReads reads) {
        Route route = restoration.route();
        TargetSnapshot to = route.to();
        if (!route.isWhole()) {
            BackendChange change = Difference.between(term, route.from(), to, route.touched());
            List<Path> places = change.removals().toList();
            return new DeliveryPlan(
                    change,
                    restoration,
                    places,
                    change.deletes(),
                    List.of(),
                    unrestored(restoration),
                    List.of(),
                    false,
                    reads,
                    null);
        }
        // A NETCONF device is replaced by a comparison with what it shows.
        List<Path> hidden = state.memory().paths(DeviceMemory.Kind.HIDDEN).stream()
                .filter(path ->
                        Nodes.isKnown(to.model(), path) && Nodes.at(to, path).isEmpty())
                .toList();
        var change = new BackendChange(term, hidden, Difference.whole(term, to).replacements(), List.of());
        return new DeliveryPlan(
                change,
                restoration,
                List.of(Path.ROOT),
                route.removed(),
                List.of(),
                Map.of(),
                List.of(),
                false,
                reads,
                null);
    }

    private static Map<Path, LeftBehind> unrestored(Restoration restoration) {
        return Maps.toMap(restoration.unrestored(), _ -> LeftBehind.UNRESTORED);
    }
}
