package dev.trimtab.core.transaction;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.KeptAnnotations;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Turns stored edits into operations that make exactly those edits, for undos and proposals. */
public final class EditOperations {
    private EditOperations() {}

    /**
     * Annotations come after their nodes, which lose them when they are replaced.
     *
     * @param present empty unless the target exists with the model of the edits
     */
    public static List<Operation> of(TargetId target, Stream<Edit> edits, Optional<TargetSnapshot> present) {
        return edits.sorted(Comparator.comparing(edit -> Annotations.isAt(edit.path())))
                .flatMap(edit -> edit instanceof Edit.Put put && put.before() != null && present.isPresent()
                        ? change(put, present.get())
                        : Stream.of(Operation.of(target, edit)))
                .toList();
    }

    /** Gives a node another value, and leaves it its annotations. */
    private static Stream<Operation> change(Edit.Put put, TargetSnapshot present) {
        TargetId target = present.target();
        Instance at = PathResolver.resolve(present.model(), put.path());
        if (at.schema().kind() != SchemaNode.Kind.LIST) { // a value, which an update replaces
            return Stream.of(new Operation.Update(
                    target, put.path(), new Value.Json(put.json().getBytes(StandardCharsets.UTF_8), true)));
        }
        NormalizedNode root = present.read(YangInstanceIdentifier.of()).orElseThrow();
        Stream<Edit> kept = KeptAnnotations.of(present.model(), root, at, put.json()).stream()
                .map(one -> new Edit.Put(
                        one.instance().path(), JsonWriter.text(one.instance().schema(), one.node()), null));
        return Stream.concat(Stream.of(put), kept).map(edit -> Operation.of(target, edit));
    }
}
