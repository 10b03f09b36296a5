package dev.trimtab.feature.services.render;

import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** What an undo has to restore in a target, and rendering cannot know: people's shares, and positions in ordered lists. Not thread-safe. */
final class Undone {
    private final LoadedModel model;
    private final Map<String, Boolean> shares = new HashMap<>();
    private final Map<YangInstanceIdentifier, Supplier<NormalizedNode>> earlier = new HashMap<>();

    /** The change is null unless the command undoes one. */
    Undone(LoadedModel model, @Nullable TargetChange change) {
        this.model = model;
        if (change != null && change.model().equals(model.id())) {
            shares.putAll(change.sharesBefore());
            change.edits().forEach(this::add);
        }
    }

    private void add(Edit edit) {
        String before = edit.before();
        if (before != null) {
            Instance at = PathResolver.logged(model, edit.path());
            earlier.put(at.id(), Suppliers.memoize(() -> TreeEdits.decode(model, at, before)));
        }
    }

    /** Whether a person had a share in a node; empty if the change left that as it was. */
    Optional<Boolean> wasPreset(NodeKey node) {
        return shares.isEmpty() ? Optional.empty() : Optional.ofNullable(shares.get(node.toString()));
    }

    /** Puts each movable member of a list back behind the nearest one that was before it. */
    List<NormalizedNode> reorder(Instance list, List<NormalizedNode> members, Set<YangInstanceIdentifier> movable) {
        Map<PathArgument, NormalizedNode> present = Maps.uniqueIndex(members, NormalizedNode::name);
        ListMultimap<PathArgument, NormalizedNode> behind = ArrayListMultimap.create();
        Set<PathArgument> moved = new HashSet<>();
        PathArgument start = list.schema().id();
        PathArgument last = start;
        for (NormalizedNode old : earlierMembers(list)) {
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
        return result;
    }

    /** None if the change only touched the end of the list. */
    private Collection<? extends NormalizedNode> earlierMembers(Instance list) {
        for (YangInstanceIdentifier at = list.id(); !at.isEmpty(); at = at.coerceParent()) {
            Supplier<NormalizedNode> node = earlier.get(at);
            if (node != null
                    && NormalizedNodes.findNode(at, node.get(), list.id()).orElse(null)
                            instanceof NormalizedNodeContainer<?> found) {
                return found.body();
            }
        }
        return List.of();
    }
}
