package dev.trimtab.access.ownership;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.Comparator;
import java.util.stream.IntStream;

/** A path without modules, in which a list without keys stands for all its entries. */
public record Place(Path path) {
    /** The more specific place comes first: the longer path, then the one with more keys. */
    public static final Comparator<Place> BY_WEIGHT = Comparator.<Place>comparingInt(
                    place -> place.path.elements().size())
            .thenComparingInt(place -> place.path.elements().stream()
                    .mapToInt(element -> element.keys().size())
                    .sum())
            .reversed();

    /** Whether {@code node} is this place or lies below it. */
    public boolean covers(Path node) {
        int size = path.elements().size();
        return size <= node.elements().size()
                && IntStream.range(0, size)
                        .allMatch(i -> agree(i, node)
                                && node.elements()
                                        .get(i)
                                        .keys()
                                        .keySet()
                                        .containsAll(
                                                path.elements().get(i).keys().keySet()));
    }

    /** Whether the two may have a node in common. */
    public boolean touches(Path node) {
        return IntStream.range(
                        0, Math.min(path.elements().size(), node.elements().size()))
                .allMatch(i -> agree(i, node));
    }

    /** Whether a reader who asks about a node is told of this place. */
    public boolean isShownAt(Path node, Visibility reader) {
        return touches(node) && (path.isRoot() || reader.visible(path));
    }

    private boolean agree(int index, Path node) {
        PathElement mine = path.elements().get(index);
        PathElement theirs = node.elements().get(index);
        return local(mine).equals(local(theirs))
                && mine.keys().entrySet().stream()
                        .allMatch(
                                key -> key.getValue().equals(theirs.keys().getOrDefault(key.getKey(), key.getValue())));
    }

    private static String local(PathElement element) {
        return element.name().substring(element.name().indexOf(':') + 1);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
