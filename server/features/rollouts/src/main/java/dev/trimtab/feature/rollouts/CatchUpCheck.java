package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import dev.trimtab.workflow.runtime.StepFunction.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The health check of a member that has caught up, for one poll. Such members get the change one at a time, so that a loss has one cause,
 * and the undo of one transaction takes only that member back.
 */
record CatchUpCheck(Invocation call, Rollout rollout, Subject subject, Verifier verifier, Member member) {
    /** This member of the context says how far the check is. It is null while none is under way. */
    static final String STAGE = "catchUpCheck";

    static final String COMPARING = "comparing";
    static final String UNDOING = "undoing";

    static String stage(Invocation call) {
        return call.arguments().path("rollout").path(STAGE).asText("");
    }

    /** Lets the change settle, compares, and undoes it after a loss. Returns empty once it has passed. */
    Optional<Result> compare(HealthCheck check) {
        if (verifier.hasPassed()) {
            return Optional.empty();
        }
        if (!member.isReady()) {
            return member.isAbsent() && !member.isOffline() ? Optional.empty() : Optional.of(takeBack(check));
        }
        Instant end = Instant.parse(call.memo()
                .path("soakEnds")
                .asText(call.now().plus(subject.policy().soakTime()).toString()));
        ObjectNode next = check.memo().put("soakEnds", end.toString());
        if (call.now().isBefore(end)) {
            return Optional.of(new Wait(
                    next.put(RolloutAlarms.PLANNED, true),
                    "the soak time of " + member.name() + ", until " + end.truncatedTo(ChronoUnit.SECONDS),
                    subject.pollInterval()));
        }
        Duration waited = Duration.between(end, call.now());
        Verifier.Finding finding = verifier.compare(waited);
        return switch (finding) {
            case WORKS -> Optional.empty();
            case OPEN -> Optional.of(new Wait(next, finding.text, Verifier.pause(waited)));
            case LOST, UNKNOWN -> {
                check.fail(member, finding.text);
                yield Optional.of(takeBack(check));
            }
        };
    }

    /** The workflow comes back to this step only while the rollout is catching up, and has no problem. */
    private Result takeBack(HealthCheck check) {
        if (!check.hasFailed(member)) {
            check.fail(member, "not ready");
        }
        ObjectNode answer = check.answer().put(STAGE, UNDOING);
        answer.remove("problem");
        answer.set("stage", Rollout.JSON.valueToTree(Rollout.Stage.CATCHING_UP));
        return subject.goBack(rollout.commits().transaction(), "Going back from " + subject.title(), answer);
    }

    /** Waits until the member shows the undo, and all works again. Returns empty when that is decided, and notes it in the answer. */
    Optional<Result> awaitUndo(ObjectNode answer) {
        Duration waited = Duration.between(call.since(), call.now());
        ObjectNode memo = JsonNodeFactory.instance.objectNode();
        if (member.mayRunChange()) {
            if (!member.differs() && !member.isLate(waited, subject.policy())) {
                return Optional.of(
                        new Wait(memo, member.name() + " to be ready without the change", subject.pollInterval()));
            }
            verifier.noteUnconfirmedUndo(rollout.commits().undone().getLast(), List.of(member.name()));
            answer.put(
                    "problem", "the rollout could not be rolled back: " + member.name() + " may still have the change");
            return Optional.empty();
        }
        RolloutSteps.addNote(
                answer, "only " + member.name() + " was rolled back, and the other targets keep the change");
        long transaction = rollout.commits().undone().getLast();
        Optional<Wait> wait = verifier.awaitRecovery(transaction, call, 0);
        if (verifier.hasNotRecovered(transaction)) {
            answer.put(Verifications.NOT_RECOVERED, transaction);
        }
        return wait.map(Result.class::cast);
    }
}
