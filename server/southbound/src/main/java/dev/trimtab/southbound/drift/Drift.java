package dev.trimtab.southbound.drift;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.diff.Nodes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The differences between a backend and its configuration.
 *
 * @param checked when the two were compared
 * @param edits what would lead the backend back, at most {@value #EDITS_MAX}
 * @param count how many differences there are, listed or not
 * @param unfit differences at an adapter's systems that the model cannot hold: they are shown, and never adopted
 * @param leftovers the paths of the deletes that remove what a late Set has left, or what the device has kept. They are never adopted
 * @param additions what others have added inside our entries and ordered lists, where that is no drift; at most {@value #EDITS_MAX}
 * @param unknown the nodes that the device does not show, or whose values cannot be read; as many
 * @param orders the device's entries of each ordered list in which one of the edits deletes an entry
 */
public record Drift(
        Instant checked,
        List<Edit> edits,
        int count,
        List<Edit> unfit,
        Set<Path> leftovers,
        List<Edit> additions,
        List<Path> unknown,
        Map<Path, List<Path>> orders) {
    static final int EDITS_MAX = 1000;

    public Drift {
        edits = List.copyOf(edits);
        unfit = List.copyOf(unfit);
        leftovers = Set.copyOf(leftovers);
        additions = List.copyOf(additions);
        unknown = List.copyOf(unknown);
        orders = Map.copyOf(orders);
    }

    /** Drift that can all be adopted. */
    public Drift(Instant checked, List<Edit> edits, int count) {
        this(checked, edits, count, List.of(), Set.of(), List.of(), List.of(), Map.of());
    }

    /**
     * The operations that adopt the drift. Nodes that changed since the comparison stay as they are, and so does the order of our
     * entries. An added entry keeps its place among them.
     *
     * @param now the configuration of the target
     * @param chosen those of the edits that are to be taken over
     */
    public List<Operation> adoption(TargetSnapshot now, List<Edit> chosen) {
        TargetId target = now.target();
        List<Operation> operations = new ArrayList<>();
        Map<Path, String> added = new HashMap<>();
        for (Edit edit : chosen) {
            Instance at = PathResolver.resolve(now.model(), edit.path());
            String present = edit.before();
            if (isOrder(at) || !isAsGiven(edit, at, now)) {
                continue;
            }
            if (present == null) {
                operations.add(new Operation.Delete(target, edit.path()));
            } else if (at.isEntry() && edit instanceof Edit.Delete && orders.containsKey(Nodes.list(at.path()))) {
                added.put(at.path(), present);
            } else {
                operations.add(replace(target, edit.path(), present));
            }
        }
        // Inner lists come last, so that the list around them does not overwrite them.
        added.keySet().stream()
                .map(Nodes::list)
                .distinct()
                .sorted(Comparator.comparingInt((Path list) -> list.elements().size())
                        .reversed())
                .forEach(list -> operations.addFirst(replace(target, list, withAdded(now, list, added))));
        return operations;
    }

    private static Operation replace(TargetId target, Path path, String json) {
        return new Operation.Replace(target, path, new Value.Json(json.getBytes(StandardCharsets.UTF_8), true));
    }

    /** An ordered list in which each added entry stands behind the one that it follows on the device. */
    private String withAdded(TargetSnapshot now, Path list, Map<Path, String> added) {
        Map<Path, String> json = new HashMap<>(added);
        List<Path> order = new ArrayList<>();
        for (Match ours : Nodes.at(now, list)) {
            order.add(ours.instance().path());
            json.put(ours.instance().path(), JsonWriter.text(ours.instance().schema(), ours.node()));
        }
        int next = 0;
        for (Path entry : orders.getOrDefault(list, List.of())) {
            if (added.containsKey(entry)) {
                order.add(next++, entry);
            } else if (json.containsKey(entry)) {
                next = order.indexOf(entry) + 1;
            }
        }
        return order.stream().map(json::get).collect(Collectors.joining(",", "[", "]"));
    }

    private boolean isAsGiven(Edit edit, Instance at, TargetSnapshot now) {
        Optional<String> configured = now.read(at.id()).map(node -> JsonWriter.text(at.schema(), node));
        return edit instanceof Edit.Put put
                ? configured.equals(Optional.of(put.json()))
                : !leftovers.contains(at.path()) && configured.isEmpty() && isEntryConfigured(at.path(), now);
    }

    /** An addition does not bring back a list entry that was deleted since. */
    private static boolean isEntryConfigured(Path node, TargetSnapshot now) {
        return DeviceConfiguration.entry(node.parent())
                .map(entry ->
                        now.read(PathResolver.resolve(now.model(), entry).id()).isPresent())
                .orElse(true);
    }

    private static boolean isOrder(Instance at) {
        return at.schema().kind() == SchemaNode.Kind.LIST && !at.isEntry();
    }
}
