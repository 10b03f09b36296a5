package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Guesses;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.LeafPattern;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Map;

/** Recognises a command that only stops something, which must be possible whoever owns {@code system}. */
record Stops(Authorizer authorizer) {
    /** Leaves of {@code system}, each with the JSON of the value that stops. */
    private static final Map<Path, String> VALUES = Map.of(
            Path.parse("/system/loops/loop/mode"), "\"paused\"",
            Path.parse("/system/workflows/workflow/enabled"), "false");

    /** One that also writes what its author cannot read is none: to be let through would confirm the guess. */
    boolean isStop(Candidate candidate) {
        Command command = candidate.pending().command();
        Candidate.Part system = candidate.parts().get(TargetId.SYSTEM);
        return system != null
                && candidate.parts().size() == 1
                && command.source() == Source.CLIENT
                && command.confirmation() == null
                && system.edits().stream().allMatch(Stops::stops)
                && command.operations().stream().map(Operation::target).allMatch(TargetId.SYSTEM::equals)
                && Guesses.of(
                                authorizer,
                                command,
                                TargetId.SYSTEM,
                                system.tree().served().model())
                        .isEmpty();
    }

    private static boolean stops(Edit edit) {
        return edit instanceof Edit.Put put
                && VALUES.entrySet().stream()
                        .anyMatch(stop -> stop.getValue().equals(put.json())
                                && new LeafPattern(stop.getKey()).matches(put.path()));
    }
}
