package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * A rule on who may make which change, beyond rights and the model. It sees what a valid command really changes, on every edge, and
 * also of a dry run.
 */
public interface WriteCheck {
    /**
     * Called on a builder's thread while other commands wait, so it must be quick. It may be called several times for one command.
     *
     * @return records to commit with the change. If one of them has changed meanwhile, the command is built and checked again.
     * @throws FailureException to refuse the command; {@link RecordChangedException} to be asked again when the commands before it
     *     are committed
     */
    List<RecordChange> check(Write write);

    /** Whether it is also called for the undo of a commit that was not confirmed. It must not refuse that. */
    default boolean seesEveryCommand() {
        return false;
    }

    /** Called on the caller's thread when a command has been refused, for whatever reason. Returns what the caller is told. */
    default FailureException refused(Command command, FailureException refusal) {
        return refusal;
    }

    /**
     * A valid command.
     *
     * @param parts what it changes, by target
     * @param system the configuration of {@code system} that it was built on; null while that is empty
     */
    record Write(
            Command command,
            Map<TargetId, Candidate.Part> parts,
            @Nullable NormalizedNode system,
            Instant time) {
        /** The targets that it changes or names. */
        public SortedSet<TargetId> named() {
            SortedSet<TargetId> named = new TreeSet<>(parts.keySet());
            command.operations().forEach(operation -> named.add(operation.target()));
            return named;
        }

        /** The model that a target has after it. */
        public Optional<LoadedModel> model(TargetId target, Targets targets) {
            return Optional.ofNullable(parts.get(target))
                    .map(part -> part.tree().served().model())
                    .or(() -> targets.find(target).map(TargetView::model));
        }
    }
}
