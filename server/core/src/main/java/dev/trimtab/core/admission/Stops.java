package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Recognises a command that only stops something, which must be possible whoever owns {@code system}. */
record Stops(Authorizer authorizer, List<StopValue> values) {

    /** A command that also writes values that its author cannot read is no stop: letting it through would reveal that they are unchanged. */
    boolean isStop(Candidate candidate) {
        Command command = candidate.pending().command();
        Candidate.Part system = candidate.parts().get(TargetId.SYSTEM);
        return system != null
                && candidate.parts().size() == 1
                && command.is(Trait.INTERACTIVE)
                && !command.is(Trait.PROPOSES)
                && command.confirmation() == null
                && system.edits().stream().allMatch(this::stops)
                && command.operations().stream().map(Operation::target).allMatch(TargetId.SYSTEM::equals)
                && UnreadableWrites.of(
                                authorizer,
                                candidate.pending(),
                                TargetId.SYSTEM,
                                system.tree().served().model())
                        .isEmpty();
    }

    private boolean stops(Edit edit) {
        return values.stream().anyMatch(value -> value.isWrittenBy(edit));
    }
}
