package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.HashCollisions;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.CanonicalValues;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/** An operation with the meaning its target's model gives it; what the committer executes. */
public sealed interface Step {
    Operation operation();

    /** The canonical path of the operation; for a deletion, the path as the client wrote it. */
    default Path path() {
        return switch (this) {
            case Remove remove -> remove.operation().path();
            case Check check -> check.at().path();
            case Allocate allocate -> allocate.at().path();
            case Write write -> write.at().path();
            case Move move -> move.at().path();
        };
    }

    /**
     * A removal; wildcards are resolved when it is executed.
     *
     * @param pattern the operation's path with canonical keys
     */
    record Remove(Operation.Delete operation, Path pattern) implements Step {}

    /** A condition. */
    record Check(Operation.Require operation, Instance at) implements Step {
        /**
         * Looks at the configuration before the command changes it.
         *
         * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} if the node does not exist, or as
         *     the condition says
         */
        void requireHolds(LoadedModel model, TreeDraft draft) {
            Optional<NormalizedNode> node = draft.read(at.id());
            Operation.Condition condition = operation.condition();
            if (condition == null) {
                if (node.isEmpty()) {
                    throw new Failure.NotFound(operation.path() + " does not exist").asException();
                }
                return;
            }
            NormalizedNode annotations =
                    Annotations.below(model).flatMap(draft::read).orElse(null);
            condition.check().failure(at, node.orElse(null), annotations).ifPresent(failure -> {
                throw failure.asException();
            });
        }
    }

    /** An entry that gets another position, and the entry that the position refers to. */
    record Move(
            Operation.Move operation, Instance at, @Nullable Instance point) implements Step {}

    /** A leaf whose value {@link Allocations} chooses. */
    record Allocate(Operation.Allocate operation, Instance at) implements Step {}

    /** A value for one node, with the annotations in it. */
    record Write(Operation operation, Instance at, NormalizedNode node, List<MapEntryNode> annotations)
            implements Step {}

    /**
     * Decodes the operations on one target: those that can be.
     *
     * @param root its present configuration; null where there is none
     */
    static List<Step> decode(
            LoadedModel model, @Nullable NormalizedNode root, List<Operation> operations, Mistakes mistakes) {
        List<Step> steps = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            mistakes.attempt(operation, () -> {
                List<Violation> violations = new ArrayList<>();
                Step step = decode(model, root, operation, violations);
                if (violations.isEmpty()) {
                    step.checkKeys(root);
                    steps.add(step);
                } else {
                    mistakes.add(operation, new Failure.Invalid(operation.target(), violations));
                }
            });
        }
        return steps;
    }

    /**
     * Refuses keys that were chosen to collide with those of other requests.
     *
     * @param root the present configuration; null where there is none
     */
    private void checkKeys(@Nullable NormalizedNode root) {
        if (root != null && this instanceof Write write) {
            HashCollisions.check(write.at(), write.node(), root);
        }
    }

    /**
     * Decodes {@code operation}.
     *
     * @param violations gets every value that does not fit its type; the step is of no use then
     * @throws dev.trimtab.engine.failure.FailureException with {@code UnknownNode} or {@code Malformed}
     */
    private static Step decode(
            LoadedModel model, @Nullable NormalizedNode root, Operation operation, List<Violation> violations) {
        Path path = CanonicalPaths.of(model, operation.path(), root);
        return switch (operation) {
            case Operation.Delete delete -> {
                PathResolver.checkDeletable(model, delete.path());
                yield new Remove(delete, path);
            }
            case Operation.Values values -> {
                Instance at = PathResolver.resolve(model, path, violations);
                ValueEdits.requireLeafList(values, at);
                yield write(operation, at, model, root, values.value(), violations);
            }
            case Operation.Move move -> {
                Instance at = PathResolver.resolve(model, path, violations);
                Path point = move.position().pointBeside(model, at);
                yield new Move(
                        move,
                        at,
                        point == null
                                ? null
                                : PathResolver.resolve(model, CanonicalPaths.of(model, point, root), violations));
            }
            case Operation.Require require -> new Check(require, PathResolver.resolve(model, path, violations));
            case Operation.Allocate allocate -> new Allocate(allocate, PathResolver.resolve(model, path, violations));
            case Operation.Replace(var _, var _, Value value) ->
                write(operation, PathResolver.resolve(model, path, violations), model, root, value, violations);
            case Operation.Update(var _, var _, Value value) ->
                write(operation, PathResolver.resolve(model, path, violations), model, root, value, violations);
            case Operation.Create(var _, var _, Value value) ->
                write(operation, PathResolver.resolve(model, path, violations), model, root, value, violations);
        };
    }

    private static Step write(
            Operation operation,
            Instance at,
            LoadedModel model,
            @Nullable NormalizedNode root,
            Value value,
            List<Violation> violations) {
        Decoded decoded = CanonicalValues.written(at, ValueReader.readAnnotated(model, at, value), root);
        violations.addAll(decoded.violations());
        NormalizedNode node = decoded.node();
        return new Write(operation, at, node == null ? absent(at) : node, decoded.annotations());
    }

    /** Stands in for a value that did not decode; never reaches a tree, since its violations stop the command. */
    private static NormalizedNode absent(Instance at) {
        return ImmutableNodes.leafNode(at.schema().qname(), "");
    }
}
