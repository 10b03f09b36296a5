package dev.trimtab.feature.services.render;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Collections2;
import com.google.common.collect.ListMultimap;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The members of an ordered list, on their way back to where they were. */
record Positions(List<NodeKey> members) {
    /** Puts each movable member behind the nearest one that was before it in an earlier state of the list. */
    Positions asIn(Collection<NodeKey> earlier, Set<NodeKey> movable) {
        if (movable.isEmpty() || earlier.isEmpty()) {
            return this;
        }
        Set<NodeKey> present = new HashSet<>(members);
        ListMultimap<NodeKey, NodeKey> behind = ArrayListMultimap.create();
        NodeKey start = NodeKey.of(Path.ROOT);
        NodeKey last = start;
        for (NodeKey member : Collections2.filter(earlier, present::contains)) {
            if (movable.contains(member)) {
                behind.put(last, member);
            } else {
                last = member;
            }
        }
        Set<NodeKey> moved = new HashSet<>(behind.values());
        List<NodeKey> result = new ArrayList<>(behind.get(start));
        for (NodeKey member : members) {
            if (!moved.contains(member)) {
                result.add(member);
                result.addAll(behind.get(member));
            }
        }
        return new Positions(result);
    }
}
