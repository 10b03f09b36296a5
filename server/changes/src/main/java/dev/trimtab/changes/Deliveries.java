package dev.trimtab.changes;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.southbound.service.BackendResults;
import java.time.Duration;
import java.util.List;

/** Waits for the backends of a change, and undoes it after a refusal where that is wanted. Thread-safe. */
record Deliveries(BackendResults backends) {
    /**
     * Returns the answer with what the backends have said, if its request waits for them.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Refused} if the change was to be undone
     */
    Answer await(Change change, Answer answer) {
        Duration patience = change.options().patience();
        if (patience == null || answer.delivery() != null || answer.handedOver().isPresent()) {
            return answer;
        }
        long begun = System.nanoTime();
        CommitResult result = withoutReplaced(change, answer.result());
        boolean undoes = change.options().how().undoesIfRefused();
        BackendResults.Awaited awaited = result.index() > 0
                ? backends.await(result, patience, change.principal(), undoes)
                : new BackendResults.Awaited(List.of(), true);
        List<TargetResult> unchanged = awaited.refusal().isPresent()
                ? List.of()
                : backends.awaitUnchanged(
                        change.principal(), answer.result(), patience.minusNanos(System.nanoTime() - begun));
        Answer delivered =
                answer.with(result).with(new Answer.Delivery(awaited.results(), awaited.isComplete(), unchanged));
        return undoes && !awaited.isComplete()
                ? delivered.withWarnings(
                        List.of("undo-if-refused has ended with the wait. If a backend refuses transaction "
                                + result.index() + " later, the transaction stays, and you have to undo it yourself"))
                : delivered;
    }

    /** A device that is replaced loses its services, and is left out of the wait and its answer, since it may be dead. */
    private static CommitResult withoutReplaced(Change change, CommitResult result) {
        return change.what() instanceof What.Back back
                        && back.goal() instanceof What.Goal.Version version
                        && !version.source().equals(version.target())
                ? result.withTargets(Maps.filterKeys(result.targets(), one -> !one.equals(version.source())))
                : result;
    }
}
