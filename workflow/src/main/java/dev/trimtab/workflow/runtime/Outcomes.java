package dev.trimtab.workflow.runtime;

import dev.trimtab.core.store.CommittedTransaction;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What backends answered to a transaction. */
final class Outcomes {
    private Outcomes() {}

    private static CommittedTransaction transaction(long index, WorkflowServices parts) {
        return parts.store()
                .transaction(index)
                .orElseThrow(() -> new Failure.NotFound("transaction " + index + " does not exist").asException());
    }

    /** Gives what changes with everything that the answers below depend on, such as the confirmation of a later transaction. */
    static Supplier<Object> present(long index, WorkflowServices parts) {
        Map<TargetId, Revision> revisions = transaction(index, parts).revisions();
        return () -> List.of(
                parts.outcomes().of(index, revisions).stream()
                        .map(TargetResult::status)
                        .toList(),
                parts.targets().require(TargetId.SYSTEM).snapshot().revision());
    }

    /** The targets whose backends have yet to confirm it. */
    static List<String> missing(long index, WorkflowServices parts) {
        CommittedTransaction transaction = transaction(index, parts);
        List<TargetId> applied = answers(transaction, parts).stream()
                .filter(answer -> !answer.wasRefused())
                .map(TargetResult::target)
                .toList();
        return transaction.revisions().keySet().stream()
                .filter(target -> parts.backends().test(target) && !applied.contains(target))
                .map(TargetId::value)
                .toList();
    }

    /** Whether any of its targets has a backend. */
    static boolean concernsBackends(long index, WorkflowServices parts) {
        return transaction(index, parts).revisions().keySet().stream().anyMatch(parts.backends());
    }

    /** Of a transaction that all backends have answered and none has refused: applied, superseded or not-verified. */
    static String word(long index, WorkflowServices parts) {
        return answers(transaction(index, parts), parts).stream()
                .map(TargetResult::status)
                .filter(status -> status != TargetResult.Status.APPLIED)
                .findFirst()
                .orElse(TargetResult.Status.APPLIED)
                .word();
    }

    /** Why a backend has refused it; it may have taken a later transaction since, with what was left of this one. */
    static Optional<Problem> refusal(long index, WorkflowServices parts) {
        return answers(transaction(index, parts), parts).stream()
                .filter(TargetResult::wasRefused)
                .findFirst()
                .map(answer -> Problem.standard(
                        "communication", 502, "the backend of " + answer.target() + " refused: " + answer.message()));
    }

    private static List<TargetResult> answers(CommittedTransaction transaction, WorkflowServices parts) {
        return parts.outcomes().of(transaction.index(), transaction.revisions());
    }
}
