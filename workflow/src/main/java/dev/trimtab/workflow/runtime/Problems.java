package dev.trimtab.workflow.runtime;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.Problem;

/** What the server refuses, as an error that a workflow can catch. */
final class Problems {
    private Problems() {}

    static Problem of(Failure failure) {
        String detail = failure.message();
        return switch (failure) {
            case Failure.Unauthenticated _ -> Problem.standard("authentication", 401, detail);
            case Failure.Denied _ -> Problem.standard("authorization", 403, detail);
            case Failure.NotFound _, Failure.UnknownNode _ -> Problem.standard("validation", 404, detail);
            case Failure.Malformed _ -> Problem.standard("validation", 400, detail);
            case Failure.Invalid _ -> Problem.standard("validation", 422, detail);
            case Failure.Conflict _,
                    Failure.FailedPrecondition _,
                    Failure.KeyReused _,
                    Failure.GuardRail _,
                    Failure.ApprovalRequired _,
                    Failure.Proposed _ -> Problem.standard("runtime", 409, detail);
            case Failure.Unsupported _ -> Problem.standard("runtime", 501, detail);
            case Failure.Refused _ -> Problem.standard("communication", 502, detail);
            case Failure.ActionFailed failed ->
                Problem.standard("communication", failed.isUnanswered() ? 504 : 502, detail);
            case Failure.Throttled _, Failure.NoRoom _ -> Problem.standard("runtime", 429, detail);
            case Failure.Unavailable _ -> Problem.standard("communication", 503, detail);
            case Failure.OutcomeUnknown _ -> Problem.standard("communication", 504, detail);
            case Failure.Internal _ -> Problem.standard("runtime", 500, detail);
        };
    }

    /** Whether the same may work a little later, so that the step is not at fault. */
    static boolean isPassing(Failure failure) {
        return failure instanceof Failure.Unavailable
                || failure instanceof Failure.OutcomeUnknown
                || failure instanceof Failure.Throttled;
    }
}
