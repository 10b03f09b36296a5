package dev.trimtab.southbound.diff;

import com.google.common.collect.ListMultimap;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.PriorPositions.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the entries of an ordered list that services write at their positions among those that only the device has. Calls block.
 *
 * @param restored see {@link PriorState#restoredEntries}
 */
record ServiceLists(
        Basis basis,
        TargetSnapshot intended,
        DeviceReads device,
        PriorPositions positions,
        ListMultimap<Path, Match> restored) {

    /** Whether entries return to a list, whose order then has to be read. */
    boolean hasReturning(Path list, List<Match> ours) {
        return restored.containsKey(list)
                || ours.stream()
                        .map(entry -> entry.instance().path())
                        .anyMatch(entry -> isClaimed(entry)
                                && positions.of(entry).isPresent()
                                && basis.confirmed().stream()
                                        .allMatch(one -> Nodes.at(one, entry).isEmpty()));
    }

    /**
     * The entries that have to be in this order afterwards. Those of others are among them if services write the list.
     *
     * @param deleted the nodes that the change deletes
     */
    List<Match> order(Path list, List<Match> ours, ListOnDevice present, Set<Path> deleted)
            throws BackendRefusedException {
        if (!restored.containsKey(list)
                && ours.stream().noneMatch(entry -> isClaimed(entry.instance().path()))) {
            return ours;
        }
        Set<Path> known = new HashSet<>(deleted);
        List<Match> others = new ArrayList<>(restored.get(list));
        others.forEach(entry -> known.add(entry.instance().path()));
        Map<Path, Position> returning = new HashMap<>();
        for (Match entry : ours) {
            Path path = entry.instance().path();
            known.add(path);
            if (restored.containsKey(list) || (isClaimed(path) && !present.has(path))) {
                positions.of(path).ifPresent(position -> returning.put(path, position));
            } else if (!isOwned(path)) {
                positions.forget(path);
            }
        }
        present.configured(device.areExact()).stream()
                .filter(entry -> !known.contains(entry.instance().path()))
                .forEach(others::add);
        List<Path> staying = present.paths().stream()
                .filter(entry -> !deleted.contains(entry))
                .toList();
        return new MergedOrder(others, staying).with(ours, returning);
    }

    /** Stores where the claimed entries among the deletes stand. The entries of an owned list keep the positions from before that. */
    void noteLeaving(Set<Path> deletes) throws BackendRefusedException, BackendUnavailableException {
        Map<Path, Set<Path>> lists = deletes.stream()
                .filter(path -> !path.isRoot()
                        && Nodes.isKnown(intended.model(), path)
                        && UserOrder.isEntry(PathResolver.logged(intended.model(), path))
                        && wasClaimed(path)
                        && !isOwned(path)
                        && !restored.containsKey(Nodes.list(path)))
                .collect(Collectors.groupingBy(Nodes::list, Collectors.toCollection(LinkedHashSet::new)));
        for (Map.Entry<Path, Set<Path>> leaving : lists.entrySet()) {
            Path list = leaving.getKey();
            device.ofList(PathResolver.resolve(intended.model(), list), intended)
                    .ifPresent(tree -> positions.note(
                            new ListOnDevice(intended.model(), list, tree).paths(),
                            entry -> !leaving.getValue().contains(entry)
                                    && Nodes.at(intended, entry).isEmpty(),
                            leaving.getValue()::contains));
        }
        positions.write();
    }

    private boolean isClaimed(Path entry) {
        return basis.claims().winner(NodeKey.of(entry)) != null;
    }

    private boolean isOwned(Path entry) {
        return basis.claims().ownsList(NodeKey.of(entry).list());
    }

    /** It may have been, where the earlier claims are no longer known. */
    private boolean wasClaimed(Path entry) {
        return basis.sent().stream()
                .filter(one -> !Nodes.at(one, entry).isEmpty())
                .anyMatch(one -> OwnedListChanges.claims(one)
                        .map(then -> then.winner(NodeKey.of(entry)) != null)
                        .orElse(true));
    }
}
