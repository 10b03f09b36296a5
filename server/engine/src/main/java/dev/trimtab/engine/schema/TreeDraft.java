package dev.trimtab.engine.schema;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;

/**
 * A change of a tree that is being made step by step, and can be read between the steps.
 *
 * <p>yangtools applies everything that is pending whenever a modification is read: a thousand steps that look at the tree would cost a
 * million. What no step has touched is therefore read from the tree before the change.
 */
public final class TreeDraft {
    private final DataTreeModification modification;
    private final @Nullable NormalizedNode before;
    private final Touched touched = new Touched();
    private final Set<YangInstanceIdentifier> shortened = new LinkedHashSet<>();
    /** The entries and values that were deleted, by their ordered list or leaf-list. */
    private final Map<YangInstanceIdentifier, Set<PathArgument>> deletedFrom = new HashMap<>();

    /** @param modification new, without any step */
    public TreeDraft(DataTreeModification modification) {
        this.modification = modification;
        this.before = modification.readNode(YangInstanceIdentifier.of()).orElse(null);
    }

    /** What is at {@code id} after the steps so far. */
    public Optional<NormalizedNode> read(YangInstanceIdentifier id) {
        return touched.concerns(id)
                ? modification.readNode(id).filter(node -> !isWithoutValues(node))
                : NormalizedNodes.findNode(before, id);
    }

    /** Whether a node was there before the change, and no step has touched it. */
    public boolean hasUntouched(YangInstanceIdentifier id) {
        return !touched.concerns(id) && NormalizedNodes.findNode(before, id).isPresent();
    }

    /** A leaf-list without values is none, which yangtools would keep as an empty one. */
    private static boolean isWithoutValues(NormalizedNode node) {
        return node instanceof LeafSetNode<?> leafList && leafList.isEmpty();
    }

    public void write(YangInstanceIdentifier id, NormalizedNode node) {
        forgetPlaces(id);
        touched.add(id);
        modification.write(id, node);
    }

    public void merge(YangInstanceIdentifier id, NormalizedNode node) {
        forgetPlaces(id);
        touched.add(id);
        modification.merge(id, node);
    }

    /** Makes sure that a list entry or a presence container is there. */
    public void create(YangInstanceIdentifier id, Supplier<DataContainerNode> empty) {
        forgetPlaces(id);
        Touched place = touched.addPlace(id);
        if (place.isCreated) {
            return;
        }
        place.isCreated = true;
        DataContainerNode withoutContent = empty.get();
        withoutContent.body().forEach(key -> touched.add(id.node(key.name())));
        modification.merge(id, withoutContent);
    }

    public void delete(YangInstanceIdentifier id) {
        touched.add(id);
        touched.addPlace(id.isEmpty() ? id : id.coerceParent()).isCreated = false; // it may be a key
        modification.delete(id);
        if (id.getLastPathArgument() instanceof NodeWithValue) {
            shortened.add(id.coerceParent());
        }
    }

    /** Deletes an entry of a list or a value of a leaf-list. If that is ordered and a later step adds it again, it comes last. */
    public void deleteEntry(YangInstanceIdentifier id, boolean isOrdered) {
        delete(id);
        if (isOrdered) {
            deletedFrom.computeIfAbsent(id.coerceParent(), _ -> new HashSet<>()).add(id.getLastPathArgument());
        }
    }

    /**
     * yangtools gives an entry that one modification deletes and adds again its old place. So before such an entry comes back, its list is
     * written as it is without it.
     *
     * @param added an entry, or a leaf-list; the entries above a node are created before it
     */
    private void forgetPlaces(YangInstanceIdentifier added) {
        if (deletedFrom.isEmpty() || added.isEmpty()) {
            return;
        }
        YangInstanceIdentifier list = added.coerceParent();
        if (deletedFrom.getOrDefault(list, Set.of()).contains(added.getLastPathArgument())) {
            rewrite(list);
        } else if (deletedFrom.containsKey(added)) {
            rewrite(added);
        }
    }

    private void rewrite(YangInstanceIdentifier list) {
        boolean isLeafList = requireNonNull(deletedFrom.remove(list)).iterator().next() instanceof NodeWithValue;
        var name = NodeIdentifier.create(list.getLastPathArgument().getNodeType());
        NormalizedNode present = modification
                .readNode(list)
                .orElseGet(() -> isLeafList
                        ? ImmutableNodes.newUserLeafSetBuilder()
                                .withNodeIdentifier(name)
                                .build()
                        : ImmutableNodes.newUserMapBuilder()
                                .withNodeIdentifier(name)
                                .build());
        touched.add(list);
        modification.write(list, present);
    }

    /** Ends the change and gives what a tree can prepare. */
    public DataTreeModification finish() {
        for (YangInstanceIdentifier leafList : shortened) {
            if (modification
                    .readNode(leafList)
                    .filter(TreeDraft::isWithoutValues)
                    .isPresent()) {
                modification.delete(leafList);
            }
        }
        modification.ready();
        return modification;
    }

    /** The places where steps have changed something, as a tree of their names. */
    private static final class Touched {
        private final Map<PathArgument, Touched> below = new HashMap<>();
        private boolean asAWhole;
        /** Whether an entry or a container is known to be there. */
        private boolean isCreated;

        void add(YangInstanceIdentifier id) {
            Touched at = addPlace(id);
            at.asAWhole = true;
            at.isCreated = false;
            at.below.clear();
        }

        /** Something below the place changes, or whether it is there. */
        Touched addPlace(YangInstanceIdentifier id) {
            Touched at = this;
            for (PathArgument step : id.getPathArguments()) {
                at = at.below.computeIfAbsent(step, _ -> new Touched());
            }
            return at;
        }

        /** Whether what is at {@code id} may be something else than before. */
        boolean concerns(YangInstanceIdentifier id) {
            Touched at = this;
            for (PathArgument step : id.getPathArguments()) {
                if (at.asAWhole) {
                    return true;
                }
                at = at.below.get(step);
                if (at == null) {
                    return false;
                }
            }
            return true; // the place itself, or something below it
        }
    }
}
