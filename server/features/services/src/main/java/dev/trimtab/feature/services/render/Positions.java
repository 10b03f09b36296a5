package dev.trimtab.feature.services.render;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.Instance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/** The members of an ordered list, on their way back to where they were. */
record Positions(Instance list, List<NormalizedNode> members) {
    /** Puts each movable member behind the nearest one that was before it in an earlier state of the list. */
    Positions asIn(Optional<NormalizedNode> earlier, Set<YangInstanceIdentifier> movable) {
        if (movable.isEmpty() || !(earlier.orElse(null) instanceof NormalizedNodeContainer<?> known)) {
            return this;
        }
        Map<PathArgument, NormalizedNode> present = Maps.uniqueIndex(members, NormalizedNode::name);
        ListMultimap<PathArgument, NormalizedNode> behind = ArrayListMultimap.create();
        Set<PathArgument> moved = new HashSet<>();
        PathArgument start = list.schema().id();
        PathArgument last = start;
        for (NormalizedNode old : known.body()) {
            NormalizedNode member = present.get(old.name());
            if (member != null && movable.contains(list.id().node(old.name()))) {
                behind.put(last, member);
                moved.add(old.name());
            } else if (member != null) {
                last = old.name();
            }
        }
        List<NormalizedNode> result = new ArrayList<>(behind.get(start));
        for (NormalizedNode member : members) {
            if (!moved.contains(member.name())) {
                result.add(member);
                result.addAll(behind.get(member.name()));
            }
        }
        return new Positions(list, result);
    }
}
