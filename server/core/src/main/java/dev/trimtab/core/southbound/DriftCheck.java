package dev.trimtab.core.southbound;

import com.google.common.collect.Iterables;
import dev.trimtab.core.southbound.Backend.Reading;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/**
 * Compares what a backend has with what it was given, in the terms of the model: another notation of a value, a default that is not told and
 * an order that means nothing are no differences. What others have configured there is not looked at.
 */
final class DriftCheck {
    private final TargetSnapshot given;
    private final PresentTree present;
    /** Lists that their user orders, and whether the order is another one. */
    private final Map<Path, Boolean> moved = new HashMap<>();

    private final List<Edit> edits = new ArrayList<>();

    /** How many of the leaves that it was given the backend has, with whatever value, and how many it lacks. */
    private long kept;

    private long lost;

    /**
     * What a comparison found.
     *
     * @param edits what would lead the backend back
     * @param hasLostMost whether it lacks most of what it was given. After a reset it may well have something: what it has from the factory,
     *     and what was changed since
     */
    record Found(List<Edit> edits, boolean hasLostMost) {}

    private DriftCheck(TargetSnapshot given, PresentTree present) {
        this.given = given;
        this.present = present;
    }

    /**
     * Asks the backend for the parts in which something was given to it.
     *
     * @return empty where it does not tell what it has
     */
    static Optional<Found> of(TargetSnapshot given, Backend backend) throws BackendUnavailableException {
        List<Reading> readings = new ArrayList<>();
        try {
            for (Path part : parts(given)) {
                readings.addAll(backend.read(part));
            }
        } catch (BackendRefusedException e) {
            return Optional.empty();
        }
        PresentTree present = PresentTree.of(given.model(), readings, given.root());
        Instance root = Instance.root(given.model());
        List<Match> ours = Nodes.below(given, root);
        if (present.isEmpty() && !present.foreign().isEmpty()) {
            return Optional.empty(); // it has something, and tells it in other terms than the model
        }
        var check = new DriftCheck(given, present);
        ours.forEach(check::compare);
        return Optional.of(new Found(check.edits, check.lost > check.kept));
    }

    /** The containers at the top that have something; all of it where there are lists, for which gNMI has no path. */
    private static List<Path> parts(TargetSnapshot given) {
        List<Match> top = Nodes.below(given, Instance.root(given.model()));
        return top.stream().allMatch(one -> one.instance().schema().kind() == Kind.CONTAINER)
                ? top.stream().map(one -> one.instance().path()).toList()
                : List.of(Path.ROOT);
    }

    private void compare(Match ours) {
        Instance at = ours.instance();
        if (at.path().hasWildcard() || isMoved(at)) {
            return;
        }
        Optional<NormalizedNode> theirs = present.tree().readNode(at.id());
        SchemaNode schema = at.schema();
        boolean isLeaf = switch (schema.kind()) {
            case LEAF, LEAF_LIST, ANYDATA -> true;
            case ROOT, CONTAINER, LIST -> false;
        };
        if (isLeaf) {
            kept += theirs.isPresent() ? 1 : 0;
            if (theirs.isEmpty() ? !isDefault(schema, ours.node()) : !isSame(schema, ours.node(), theirs.get())) {
                add(ours, theirs);
            }
        } else if (theirs.isEmpty() && (at.isEntry() || schema.presence())) {
            add(ours, theirs);
        } else {
            Nodes.below(given, at).forEach(this::compare);
        }
    }

    private void add(Match ours, Optional<NormalizedNode> theirs) {
        SchemaNode schema = ours.instance().schema();
        String before = theirs.map(node -> JsonWriter.text(schema, node)).orElse(null);
        edits.add(new Edit.Put(ours.instance().path(), JsonWriter.text(schema, ours.node()), before));
        lost += theirs.isEmpty() ? leaves(ours.node()) : 0;
    }

    /** A leaf-list counts as one, and so does a container that is empty. */
    private static long leaves(NormalizedNode node) {
        return node instanceof NormalizedNodeContainer<?> parent && !(node instanceof LeafSetNode<?>)
                ? Math.max(
                        1, parent.body().stream().mapToLong(DriftCheck::leaves).sum())
                : 1;
    }

    /** Whether the entry is in a list whose order is another one; that is told once, and its entries are not compared. */
    private boolean isMoved(Instance entry) {
        if (!entry.isEntry() || !entry.schema().orderedByUser()) {
            return false;
        }
        return moved.computeIfAbsent(Nodes.list(entry.path()), list -> {
            YangInstanceIdentifier id = entry.id().coerceParent();
            MapNode ours = (MapNode) given.read(id).orElseThrow();
            Optional<NormalizedNode> theirs = present.tree().readNode(id);
            if (theirs.isEmpty() || isInOrder(ours, (MapNode) theirs.get())) {
                return false;
            }
            kept += leaves(theirs.get());
            SchemaNode schema = entry.schema();
            edits.add(new Edit.Put(list, JsonWriter.text(schema, ours), JsonWriter.text(schema, theirs.get())));
            return true;
        });
    }

    /** Whether the entries that both have stand in the same order. */
    private static boolean isInOrder(MapNode ours, MapNode theirs) {
        return Iterables.elementsEqual(
                Iterables.filter(ours.asMap().keySet(), key -> theirs.childByArg(key) != null),
                Iterables.filter(theirs.asMap().keySet(), key -> ours.childByArg(key) != null));
    }

    private static boolean isDefault(SchemaNode schema, NormalizedNode ours) {
        return schema.kind() == Kind.LEAF
                && schema.defaults().equals(List.of(schema.type().canonical(ours.body())));
    }

    private static boolean isSame(SchemaNode schema, NormalizedNode ours, NormalizedNode theirs) {
        return ours.equals(theirs)
                || (schema.kind() == Kind.LEAF
                        && Notation.isSame(
                                schema.type().canonical(ours.body()),
                                schema.type().canonical(theirs.body())));
    }
}
