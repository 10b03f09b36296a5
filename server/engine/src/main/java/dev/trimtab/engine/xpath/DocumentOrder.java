package dev.trimtab.engine.xpath;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Order in which nodes appear in the tree: parents before children, children as in the model, entries as stored.
 *
 * <p>Knows where an entry stands among its siblings from one look at them; for one use on one tree.
 */
final class DocumentOrder implements Comparator<XNode> {

    private static final Comparator<XNode> BY_VALUE = Comparator.<XNode>comparingDouble(
                    leaf -> leaf.value() instanceof Number number ? number.doubleValue() : 0)
            .thenComparing(XNode::text);

    /** All instances of one child. */
    private record Family(XNode parent, XSchema child) {}

    private final Map<Family, Map<XNode, Integer>> places = new HashMap<>();

    private final boolean sortsByKeys;

    private DocumentOrder(boolean sortsByKeys) {
        this.sortsByKeys = sortsByKeys;
    }

    /** The first of some nodes, one at least. */
    static XNode first(List<XNode> nodes) {
        return nodes.size() == 1
                ? nodes.getFirst()
                : nodes.stream().min(new DocumentOrder(false)).orElseThrow();
    }

    static List<XNode> sorted(List<XNode> nodes) {
        return nodes.size() < 2
                ? nodes
                : nodes.stream().sorted(new DocumentOrder(false)).toList();
    }

    /** Entries that the user does not order are stored in any order. Here they follow their keys. */
    static List<XNode> repeatable(List<XNode> nodes) {
        return nodes.stream().sorted(new DocumentOrder(true)).toList();
    }

    @Override
    public int compare(XNode left, XNode right) {
        List<XNode> leftLine = lineage(left);
        List<XNode> rightLine = lineage(right);
        left.tree().spend(leftLine.size());
        for (int i = 0; i < Math.min(leftLine.size(), rightLine.size()); i++) {
            if (!leftLine.get(i).equals(rightLine.get(i))) {
                return compareSiblings(leftLine.get(i), rightLine.get(i));
            }
        }
        return Integer.compare(leftLine.size(), rightLine.size());
    }

    private static List<XNode> lineage(XNode node) {
        List<XNode> line = new ArrayList<>();
        for (XNode at = node; at != null; at = at.parent()) {
            line.add(at);
        }
        return line.reversed();
    }

    private int compareSiblings(XNode left, XNode right) {
        if (left.schema() != right.schema()) {
            return Integer.compare(left.schema().order(), right.schema().order());
        }
        if (sortsByKeys && !left.schema().node().orderedByUser()) {
            return Comparators.lexicographical(BY_VALUE).compare(keys(left), keys(right));
        }
        var family = new Family(requireNonNull(left.parent()), left.schema());
        Map<XNode, Integer> among = places.computeIfAbsent(family, DocumentOrder::places);
        return Integer.compare(among.getOrDefault(left, -1), among.getOrDefault(right, -1));
    }

    private static List<XNode> keys(XNode entry) {
        return entry.schema().type() != null
                ? List.of(entry)
                : entry.schema().node().keyNodes().stream()
                        .flatMap(key ->
                                entry.children(requireNonNull(entry.schema().child(key.qname()))).stream())
                        .toList();
    }

    private static Map<XNode, Integer> places(Family family) {
        Map<XNode, Integer> places = new HashMap<>();
        List<XNode> siblings = family.parent().children(family.child());
        family.parent().tree().spend(siblings.size());
        siblings.forEach(sibling -> places.put(sibling, places.size()));
        return places;
    }
}
