package dev.trimtab.core.admission;

import dev.trimtab.core.command.Diversion;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;

/** The answer of a check. */
public sealed interface Verdict {
    Verdict ALLOW = new Allow(List.of());

    /** With records to commit with the change. If one of them has changed meanwhile, the command is built and checked again. */
    record Allow(List<RecordChange> records) implements Verdict {}

    record Deny(FailureException refusal) implements Verdict {}

    record Divert(Diversion diversion) implements Verdict {}

    /** Leaves the change to {@link dev.trimtab.core.authz.Check#APPROVAL}, which asks for these approvals beside its own. */
    record Refer(List<Write.Approval> approvals) implements Verdict {}

    /** Denies a change of {@code system} that has violations, and allows one without. */
    static Verdict ofSettings(List<Violation> violations) {
        return violations.isEmpty()
                ? ALLOW
                : new Deny(new MistakesException(
                        List.of(new Mistake(0, TargetId.SYSTEM, new Failure.Invalid(TargetId.SYSTEM, violations)))));
    }
}
