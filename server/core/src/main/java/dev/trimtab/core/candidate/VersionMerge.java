package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** Makes operations on a configuration out of the edits of a copy that lacks what another version cannot say. Used once. */
final class VersionMerge {
    private final TargetId target;
    private final LoadedModel model;
    private final NormalizedNode root;
    private final ModelId other;
    private final List<Operation> deletes = new ArrayList<>();
    private final List<Operation> writes = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();

    VersionMerge(TargetId target, LoadedModel model, NormalizedNode root, ModelId other) {
        this.target = target;
        this.model = model;
        this.root = root;
        this.other = other;
    }

    void add(Edit edit) {
        Instance at = PathResolver.resolve(model, edit.path());
        NormalizedNode present = NormalizedNodes.findNode(root, at.id()).orElse(null);
        NormalizedNode before = decode(at, edit.before());
        NormalizedNode after = edit instanceof Edit.Put put ? decode(at, put.json()) : null;
        if (isSame(at, present, after)) {
            return;
        }
        boolean isDeletedEntry = present instanceof MapEntryNode && after == null;
        if (present == null || isDeletedEntry || isSame(at, present, before)) {
            take(edit);
        } else if (present instanceof ContainerNode container) {
            NormalizedNode empty = ImmutableNodes.newContainerBuilder()
                    .withNodeIdentifier(container.name())
                    .build();
            TreeEdits.edits(at, before == null ? empty : before, after == null ? empty : after)
                    .forEach(this::add);
        } else {
            violations.add(new Violation(
                    at.path(),
                    "version",
                    null,
                    "this would overwrite a value that " + other + " cannot show; change it in " + model.id(),
                    null));
        }
    }

    private void take(Edit edit) {
        switch (edit) {
            case Edit.Delete delete -> deletes.add(new Operation.Delete(target, delete.path()));
            case Edit.Put put ->
                writes.add(new Operation.Replace(
                        target, put.path(), new Value.Json(put.json().getBytes(StandardCharsets.UTF_8), true)));
        }
    }

    private @Nullable NormalizedNode decode(Instance at, @Nullable String json) {
        return json == null ? null : TreeEdits.decode(model, at, json);
    }

    private static boolean isSame(Instance at, @Nullable NormalizedNode one, @Nullable NormalizedNode other) {
        return TreeEdits.edits(at, one, other).isEmpty();
    }

    List<Operation> operations() {
        return Stream.concat(deletes.stream(), writes.stream()).toList();
    }

    List<Violation> violations() {
        return violations;
    }
}
