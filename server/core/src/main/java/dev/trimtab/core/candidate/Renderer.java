package dev.trimtab.core.candidate;

import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Adds derived values to a candidate before it is validated. Thread-safe. See ADR 110. */
public interface Renderer {
    /** Whether it has inputs on a target, or may read or write it. Asked for every command, so it must be quick. */
    boolean concerns(@Nullable NormalizedNode system, TargetId target);

    /** Whether two configurations of {@code system} mean the same to it. */
    boolean isSame(@Nullable NormalizedNode system, @Nullable NormalizedNode other);

    /**
     * Renders what a command makes necessary. It may be called several times for one command.
     *
     * @return the targets whose state changes, or whose rendered values are overwritten
     * @throws dev.trimtab.engine.failure.FailureException if the command has to be refused
     */
    Map<TargetId, ? extends Rendered> render(Workspace workspace);

    /** The leaves of a target's model that templates allocate. It does not fail. */
    Set<SchemaNode> allocatedLeaves(NormalizedNode system, TargetId target);

    /**
     * The leaves of a service's instances that name the targets of some of its rules. A rule that selects by labels has none.
     *
     * @throws dev.trimtab.engine.failure.FailureException if a rule gets the name in another way
     */
    default Set<SchemaNode> targetNames(NormalizedNode system, String service, Set<String> rules) {
        return Set.of();
    }

    /** The states of all targets that have rendered values, from committed configurations. */
    Map<TargetId, RenderState> renderAll(Function<TargetId, Optional<Configuration>> committed);

    /** The whole tree of a target. */
    record Configuration(ServedModel served, NormalizedNode root) {
        static Configuration of(ServedModel served, @Nullable NormalizedNode root) {
            return new Configuration(served, root == null ? CatalogChanges.emptyRoot(served) : root);
        }

        static Configuration of(WorkingTree.BaseSnapshot baseSnapshot) {
            return of(baseSnapshot.tree().served(), baseSnapshot.root());
        }
    }
}
