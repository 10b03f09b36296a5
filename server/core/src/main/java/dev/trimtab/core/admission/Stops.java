package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Recognises a command that only stops something in {@code system}, or only suspends SIM cards. That must be possible whoever owns the values. */
record Stops(Authorizer authorizer, List<StopValue> values, Predicate<TargetChange> isSuspension) {

    /** A command that also writes values that its author cannot read is no stop: letting it through would reveal that they are unchanged. */
    boolean isStop(Candidate candidate) {
        Command command = candidate.pending().command();
        Map<TargetId, Candidate.Part> parts = candidate.parts();
        return !parts.isEmpty()
                && !command.is(Trait.PROPOSES)
                && command.confirmation() == null
                && (candidate.isOfSystem()
                        ? parts.size() == 1
                                && command.is(Trait.INTERACTIVE)
                                && parts.values().stream()
                                        .flatMap(part -> part.edits().stream())
                                        .allMatch(this::stops)
                        : parts.values().stream().allMatch(part -> suspends(command, part.change())))
                && command.operations().stream().map(Operation::target).allMatch(parts::containsKey)
                && parts.entrySet().stream()
                        .allMatch(part -> UnreadableWrites.of(
                                        authorizer,
                                        candidate.pending(),
                                        part.getKey(),
                                        part.getValue().tree().served().model())
                                .isEmpty());
    }

    /** An undo and the server's own changes keep their source, which other checks depend on. */
    private boolean suspends(Command command, TargetChange change) {
        return isSuspension.test(change)
                && !change.isOnlyRendered()
                && (command.is(Trait.INTERACTIVE) || command.is(Trait.REQUESTS_APPROVAL))
                && !command.is(Trait.UNDO_AT_BACKENDS);
    }

    private boolean stops(Edit edit) {
        return values.stream().anyMatch(value -> value.isWrittenBy(edit));
    }
}
