package dev.trimtab.southbound.service;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The places of one target that some valid operations write, without those that their change sends anyway. An update writes only the nodes
 * in its value, and an edit of a leaf-list only the values that it names. A move writes the order of its list. Any other operation writes its
 * whole node.
 */
final class WrittenPlaces {
    private static final int UNMANAGED_MAX = 1000;

    private final VisibleTarget visible;
    private final TargetSnapshot present;
    private final Set<Path> sent;
    private final Set<Path> whole = new HashSet<>();
    private final Set<Path> orders = new HashSet<>();
    private final Multimap<Path, Operation.Values> values = ArrayListMultimap.create();

    /** The keys in these deleted paths may be wildcards. */
    private final List<Path> deleted = new ArrayList<>();

    /** A configuration with only the values of the updates. */
    private final TargetSnapshot merged;

    /** @param edits of the operations' change */
    WrittenPlaces(VisibleTarget visible, List<Operation> operations, List<Edit> edits) {
        this.visible = visible;
        this.present = visible.view().snapshot();
        this.sent = edits.stream().map(Edit::path).collect(Collectors.toSet());
        LoadedModel model = present.model();
        this.merged = Nodes.changed(Nodes.empty(present), draft -> {
            for (Operation operation : operations) {
                if (operation instanceof Operation.Update update) {
                    Instance at = visible.resolve(update.path());
                    NormalizedNode node =
                            ValueReader.readAnnotated(model, at, update.value()).node();
                    if (node != null) {
                        TreeEdits.merge(draft, model, at, node);
                    }
                } else if (operation instanceof Operation.Values edit) {
                    values.put(visible.resolve(edit.path()).path(), edit);
                } else if (operation instanceof Operation.Move) {
                    orders.add(Nodes.list(visible.resolve(operation.path()).path()));
                } else if (operation instanceof Operation.Delete) {
                    deleted.add(operation.path());
                } else if (!(operation instanceof Operation.Require)) {
                    whole.add(visible.resolve(operation.path()).path());
                }
            }
        });
    }

    /** Whether a difference of a drift check is at one of the places. */
    boolean contains(Edit difference) {
        Path path = difference.path();
        if (Nodes.isWithin(path, sent)) {
            return false;
        }
        if (difference instanceof Edit.Delete surplus && isDeleted(surplus)) {
            return true;
        }
        boolean isOrder = difference.before() != null
                && Nodes.instance(present.model(), path)
                        .filter(at -> at.schema().kind() == SchemaNode.Kind.LIST && !at.isEntry())
                        .isPresent();
        return isOrder
                ? orders.contains(path) || Nodes.isWithin(path, whole)
                : isWritten(path) || values.values().stream().anyMatch(edit -> isMissed(edit, difference));
    }

    /** Whether a difference shows that a device lacks an added value, or has a removed one. */
    private boolean isMissed(Operation.Values edit, Edit difference) {
        Instance at = visible.resolve(edit.path());
        if (!difference.path().equals(at.path())) {
            return difference.before() == null && difference.path().contains(at.path()) && !edit.isRemoval();
        }
        String shown = difference.before();
        Set<String> has = shown == null
                ? Set.of()
                : LeafListValues.meanings(at.schema(), TreeEdits.decode(present.model(), at, shown));
        return Stream.ofNullable(ValueReader.readAnnotated(present.model(), at, edit.value())
                        .node())
                .flatMap(node -> LeafListValues.meanings(at.schema(), node).stream())
                .anyMatch(value -> has.contains(value) == edit.isRemoval());
    }

    /** Whether something is written at or below a node. */
    boolean contains(Path node) {
        return !Nodes.isWithin(node, sent)
                && (isWritten(node) || values.keySet().stream().anyMatch(node::contains));
    }

    private boolean isWritten(Path node) {
        return !Nodes.at(merged, node).isEmpty()
                || Nodes.isWithin(node, whole)
                || whole.stream().anyMatch(node::contains);
    }

    private boolean isDeleted(Edit.Delete surplus) {
        return deleted.stream().anyMatch(new RulePattern(surplus.path())::touchesQuery);
    }

    /**
     * The entries that are deleted here, and that only the device has. No drift check finds those, so this reads the device.
     *
     * @param imported what the change imports first, and can therefore delete
     */
    List<Path> unmanaged(AnswerSource devices, List<Edit> imported) {
        List<Path> absent = deleted.stream()
                .filter(path -> !path.isRoot()
                        && (path.hasWildcard() || Nodes.at(present, path).isEmpty()))
                .filter(path -> present.model()
                        .root()
                        .descendant(path)
                        .filter(node -> node.kind() == SchemaNode.Kind.LIST)
                        .isPresent())
                .toList();
        List<Path> tops = absent.stream()
                .map(path -> Path.of(new PathElement(path.elements().getFirst().name())))
                .distinct()
                .toList();
        TargetSnapshot device = absent.isEmpty()
                ? null
                : devices.data(present, tops, AnswerSource.From.DEVICE).configuration();
        return device == null
                ? List.of()
                : absent.stream()
                        .flatMap(path -> Nodes.at(device, path).stream())
                        .map(entry -> entry.instance().path())
                        .filter(entry -> Nodes.at(present, entry).isEmpty()
                                && visible.visibility().visible(entry))
                        .filter(entry -> imported.stream()
                                .map(Edit::path)
                                .noneMatch(path -> path.contains(entry) || entry.contains(path)))
                        .distinct()
                        .limit(UNMANAGED_MAX)
                        .toList();
    }
}
