package dev.trimtab.feature.loops;

import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** What a command makes of one leaf. A leaf that is not set has its default. */
record LeafChange(
        TargetId target,
        Instance at,
        @Nullable NormalizedNode old,
        @Nullable NormalizedNode next) {
    /** The leaves that an edit changes, keys too. None for an empty container or an annotation. */
    static List<LeafChange> of(Candidate.Part part, Edit edit) {
        LoadedModel model = part.tree().served().model();
        NormalizedNode before = part.tip().getRootNode().dataBefore();
        NormalizedNode after = part.tip().getRootNode().dataAfter();
        Instance edited = PathResolver.logged(model, edit.path());
        Set<Path> leaves = new LinkedHashSet<>();
        for (NormalizedNode node : Arrays.asList(find(before, edited), find(after, edited))) {
            if (node != null) {
                Leaves.texts(edited, node, JsonWriter.Options.STRICT, Visibility.ALL, (path, _) -> leaves.add(path));
            }
        }
        return leaves.stream()
                .map(path -> PathResolver.logged(model, path))
                .map(at -> new LeafChange(part.tree().target(), at, find(before, at), find(after, at)))
                .filter(change -> !Objects.equals(change.old(), change.next()))
                .toList();
    }

    private static @Nullable NormalizedNode find(@Nullable NormalizedNode root, Instance at) {
        return NormalizedNodes.findNode(root, at.id().getPathArguments()).orElse(null);
    }

    Path path() {
        return at.path();
    }

    SchemaNode schema() {
        return at.schema();
    }

    @Nullable String before() {
        return text(old);
    }

    @Nullable String after() {
        return text(next);
    }

    private @Nullable String text(@Nullable NormalizedNode node) {
        return node != null
                ? schema().type().canonical(node.body())
                : schema().defaults().stream().findFirst().orElse(null);
    }

    /** Whether the value that it starts from is the one that readers see, and not one that is still being committed. */
    boolean startsFrom(TargetSnapshot committed) {
        return Objects.equals(old, committed.read(at.id()).orElse(null));
    }

    Operation operation() {
        return next == null
                ? new Operation.Delete(target, path())
                : new Operation.Replace(
                        target,
                        path(),
                        new Value.Json(JsonWriter.text(schema(), next).getBytes(StandardCharsets.UTF_8), true));
    }
}
