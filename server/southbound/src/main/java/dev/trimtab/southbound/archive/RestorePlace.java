package dev.trimtab.southbound.archive;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a target that a restore is limited to, whichever spelling its path has.
 *
 * @param above the nodes and lists that lie around {@code nodes}
 * @param isFound false if the path names an entry that neither side has, as after a typing error
 */
public record RestorePlace(Set<Path> nodes, Set<Path> above, boolean isFound) {
    /** Finds a path, which may have wildcards, in the two sides of a restore. */
    public static RestorePlace of(Path path, TargetSnapshot now, TargetSnapshot then) {
        Set<Path> nodes = new HashSet<>(Set.of(path));
        Path entry = Stream.iterate(path, at -> !at.isRoot(), Path::parent)
                .filter(at -> !at.elements().getLast().keys().isEmpty())
                .findFirst()
                .orElse(Path.ROOT);
        boolean isFound = entry.isRoot();
        for (TargetSnapshot side : List.of(now, then)) {
            Path spelt = side.canonical(path);
            Nodes.instance(side.model(), spelt)
                    .filter(_ -> !path.hasWildcard())
                    .map(Stream::of)
                    .orElseGet(() -> Nodes.at(side, spelt).stream().map(Match::instance))
                    .forEach(at -> nodes.add(at.path()));
            isFound = isFound || !Nodes.at(side, side.canonical(entry)).isEmpty();
        }
        return of(nodes, isFound);
    }

    /** Takes some nodes as edits name them. */
    public static RestorePlace of(Set<Path> nodes, boolean isFound) {
        Set<Path> above = new HashSet<>(Set.of(Path.ROOT));
        nodes.stream()
                .flatMap(node -> Stream.iterate(node, at -> !at.isRoot(), Path::parent))
                .forEach(at -> above.addAll(List.of(at, Nodes.list(at))));
        return new RestorePlace(nodes, above, isFound);
    }

    public boolean overlaps(Path node) {
        return above.contains(node) || Nodes.isWithin(node, nodes);
    }
}
