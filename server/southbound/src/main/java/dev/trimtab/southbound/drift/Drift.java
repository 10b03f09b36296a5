package dev.trimtab.southbound.drift;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The differences between a backend and its configuration.
 *
 * @param checked when the two were compared
 * @param edits what would lead the backend back, at most {@value #EDITS_MAX}
 * @param count how many differences there are, listed or not
 * @param unfit differences at an adapter's systems that the model cannot hold: they are shown, and never adopted
 * @param leftovers the paths of the deletes that remove what a late Set has left. They are never adopted
 * @param additions what others have added inside our entries and ordered lists, where that is no drift; at most {@value #EDITS_MAX}
 */
public record Drift(
        Instant checked, List<Edit> edits, int count, List<Edit> unfit, Set<Path> leftovers, List<Edit> additions) {
    static final int EDITS_MAX = 1000;

    public Drift {
        edits = List.copyOf(edits);
        unfit = List.copyOf(unfit);
        leftovers = Set.copyOf(leftovers);
        additions = List.copyOf(additions);
    }

    /** Drift that can all be adopted. */
    public Drift(Instant checked, List<Edit> edits, int count) {
        this(checked, edits, count, List.of(), Set.of(), List.of());
    }

    /**
     * The operations that adopt the drift. Nodes that changed since the comparison stay as they are, and the order of entries is not
     * adopted.
     *
     * @param now the configuration of the target
     * @param chosen those of the edits that are to be taken over
     */
    public List<Operation> adoption(TargetSnapshot now, List<Edit> chosen) {
        TargetId target = now.target();
        List<Operation> operations = new ArrayList<>();
        for (Edit edit : chosen) {
            Instance at = PathResolver.resolve(now.model(), edit.path());
            String present = edit.before();
            if (isOrder(at) || !isAsGiven(edit, at, now)) {
                continue;
            }
            if (present == null) {
                operations.add(new Operation.Delete(target, edit.path()));
            } else {
                var value = new Value.Json(present.getBytes(StandardCharsets.UTF_8), true);
                operations.add(new Operation.Replace(target, edit.path(), value));
            }
        }
        return operations;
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
