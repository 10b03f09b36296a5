package dev.trimtab.southbound.drift;

import com.google.common.collect.Iterables;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.Notation;
import dev.trimtab.southbound.diff.OwnDeletes;
import dev.trimtab.southbound.diff.PresentTree;
import dev.trimtab.southbound.diff.SharedLeafLists;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.state.Observation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/**
 * Compares a backend's configuration with the one that it was sent, using the model. Another notation of a value, an omitted default and an
 * insignificant order are no drift. Configuration by others is ignored.
 */
final class DriftCheck {
    private final TargetSnapshot given;
    private final Claims claims;
    private final PresentTree present;
    /** Lists that their user orders, and whether the order is another one. */
    private final Map<Path, Boolean> moved = new HashMap<>();

    private final List<Edit> edits = new ArrayList<>();

    /** How many of the leaves that it was given the backend has, with whatever value, and how many it lacks. */
    private long kept;

    private long lost;

    /**
     * The result of a comparison.
     *
     * @param edits what would lead the backend back
     * @param hasLostMost whether it lacks most of what it was given. After a reset it may well have something: what it has from the factory,
     *     and what was changed since
     * @param isUnderstood false if it has something, and none of it fits the model. It has then lost our configuration, or uses another
     * model
     * @param unfit see {@link Drift#unfit}
     */
    record Found(List<Edit> edits, List<Edit> unfit, boolean hasLostMost, boolean isUnderstood) {}

    private DriftCheck(TargetSnapshot given, Claims claims, PresentTree present) {
        this.claims = claims;
        this.given = given;
        this.present = present;
    }

    /**
     * Asks the backend for the parts in which something was given to it.
     *
     * @param late configurations of Sets that got no answer; what only they have is a difference, too
     * @throws BackendRefusedException where it does not tell what it has
     */
    static Found of(TargetSnapshot given, Claims claims, List<TargetSnapshot> late, Backend backend)
            throws BackendRefusedException, BackendUnavailableException {
        Inspection inspection = backend.inspection().orElse(null);
        if (inspection != null) {
            return ReportedDrift.of(given, inspection.drift());
        }
        List<Path> parts = ChangedPaths.outermost(Stream.concat(Stream.of(given), late.stream())
                .flatMap(one -> parts(one).stream())
                .toList());
        List<Reading> readings = new ArrayList<>();
        for (Path part : parts) {
            readings.addAll(backend.read(part));
        }
        if (parts.isEmpty() && Observation.modules(backend).isEmpty()) {
            backend.read(Path.ROOT); // there is nothing to compare, but it has to answer
        }
        PresentTree present = PresentTree.of(given.model(), readings, given.root());
        var check = new DriftCheck(given, claims, present);
        Nodes.below(given, Instance.root(given.model())).forEach(check::compare);
        for (TargetSnapshot one : late) {
            StaleNodes.of(one, given, Path.ROOT).forEach(node -> check.compareLeftover(one, node));
        }
        boolean isUnderstood = !present.isEmpty() || present.foreign().isEmpty();
        return new Found(check.edits.stream().distinct().toList(), List.of(), check.lost > check.kept, isUnderstood);
    }

    /** The containers at the top that have something; all of it where there are lists, which have no path of their own. */
    private static List<Path> parts(TargetSnapshot given) {
        List<Match> top = Nodes.below(given, Instance.root(given.model()));
        return top.stream().allMatch(one -> one.instance().schema().kind() == Kind.CONTAINER)
                ? top.stream().map(one -> one.instance().path()).toList()
                : List.of(Path.ROOT);
    }

    /** A node that a late Set may have added. It counts as ours if the backend has it with that very value. */
    private void compareLeftover(TargetSnapshot late, Match node) {
        Instance at = node.instance();
        Optional<NormalizedNode> theirs = present.tree().readNode(at.id());
        if (theirs.isEmpty() || given.read(at.id()).isPresent() || at.schema().isKey() || OwnDeletes.repeatsKey(node)) {
            return;
        }
        if (theirs.get().equals(node.node())) {
            if (!Nodes.isDefault(at.schema(), node.node())) {
                edits.add(new Edit.Delete(at.path(), JsonWriter.text(at.schema(), node.node())));
            }
        } else if (node.node() instanceof DataContainerNode) {
            Nodes.below(late, at).forEach(child -> compareLeftover(late, child));
        }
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
            if (theirs.isEmpty()
                    ? !Nodes.isDefault(schema, ours.node())
                    : !isSame(schema, ours.node(), withoutOthers(ours, theirs.get()))) {
                add(ours, theirs);
            }
        } else if (theirs.isEmpty() && (at.isEntry() || schema.presence())) {
            add(ours, theirs);
        } else {
            Nodes.below(given, at).forEach(this::compare);
        }
    }

    private NormalizedNode withoutOthers(Match ours, NormalizedNode theirs) {
        return SharedLeafLists.isShared(ours, claims)
                ? SharedLeafLists.common(ours.instance().schema(), theirs, ours.node())
                : theirs;
    }

    private void add(Match ours, Optional<NormalizedNode> theirs) {
        SchemaNode schema = ours.instance().schema();
        String before = theirs.map(node -> JsonWriter.text(schema, node)).orElse(null);
        edits.add(new Edit.Put(ours.instance().path(), JsonWriter.text(schema, ours.node()), before));
        lost += theirs.isEmpty() ? leaves(ours.node()) : 0;
    }

    /** A leaf-list counts as one, and so does a container that is empty. */
    static long leaves(NormalizedNode node) {
        return node instanceof NormalizedNodeContainer<?> parent && !(node instanceof LeafSetNode<?>)
                ? Math.max(
                        1, parent.body().stream().mapToLong(DriftCheck::leaves).sum())
                : 1;
    }

    /** Whether the entry is in a reordered list. That is reported once, and its entries are not compared. */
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

    /** Whether the entries that both have are in the same order. */
    private static boolean isInOrder(MapNode ours, MapNode theirs) {
        return Iterables.elementsEqual(
                Iterables.filter(ours.asMap().keySet(), key -> theirs.childByArg(key) != null),
                Iterables.filter(theirs.asMap().keySet(), key -> ours.childByArg(key) != null));
    }

    private static boolean isSame(SchemaNode schema, NormalizedNode ours, NormalizedNode theirs) {
        return UserOrder.isSame(ours, theirs)
                || (schema.kind() == Kind.LEAF
                        && Notation.isSame(
                                schema.type().canonical(ours.body()),
                                schema.type().canonical(theirs.body())));
    }
}
