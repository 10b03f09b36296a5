package dev.trimtab.workflow.runtime;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.read.VisibleTarget;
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
    static List<String> missing(long index, Principal reader, WorkflowServices parts) {
        CommittedTransaction transaction = transaction(index, parts);
        List<TargetId> applied = answers(transaction, parts).stream()
                .filter(answer -> !hasFailed(answer))
                .map(TargetResult::target)
                .toList();
        return transaction.revisions().keySet().stream()
                .filter(target -> parts.backends().test(target) && !applied.contains(target))
                .map(target -> name(target, reader, parts))
                .distinct()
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

    /** Why a backend has refused it or has something else; it may have taken a later transaction since, with what was left of this one. */
    static Optional<Problem> refusal(long index, Principal reader, WorkflowServices parts) {
        return answers(transaction(index, parts), parts).stream()
                .filter(Outcomes::hasFailed)
                .findFirst()
                .map(answer -> Problem.standard(
                        "communication",
                        502,
                        "the backend of " + name(answer.target(), reader, parts)
                                + (answer.wasRefused() ? " refused: " : " differs: ") + reason(answer, reader, parts)));
    }

    private static boolean hasFailed(TargetResult answer) {
        return answer.wasRefused() || answer.status() == TargetResult.Status.DIFFERS;
    }

    private static String name(TargetId target, Principal reader, WorkflowServices parts) {
        return parts.reads().find(reader, Action.READ, target).isPresent() ? target.value() : "a hidden target";
    }

    /** A reason may name any place, and services write where the workflow has no rights. */
    private static String reason(TargetResult answer, Principal reader, WorkflowServices parts) {
        TargetChange change =
                History.find(answer.index(), parts.store()).targets().get(answer.target());
        boolean isHidden = change != null
                && change.isOnlyRendered()
                && parts.reads()
                        .find(reader, Action.READ, answer.target())
                        .filter(VisibleTarget::isWhole)
                        .isEmpty();
        return isHidden ? BackendText.HIDDEN : answer.message();
    }

    private static List<TargetResult> answers(CommittedTransaction transaction, WorkflowServices parts) {
        return parts.outcomes().of(transaction.index(), transaction.revisions());
    }
}
