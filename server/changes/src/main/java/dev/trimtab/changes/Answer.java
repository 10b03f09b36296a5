package dev.trimtab.changes;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendResults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one answer to a change.
 *
 * @param result of its commit or its dry run; empty for a change that has been handed over
 * @param remarks on the request itself, such as what it has skipped
 * @param delivery null unless the request has waited for the backends
 * @param deferral null unless the change has been handed over, or is the dry run of such a change
 */
public record Answer(
        Change change,
        CommitResult result,
        List<String> remarks,
        Trial trial,
        @Nullable Delivery delivery,
        @Nullable Deferral deferral) {
    /**
     * What only the author of a dry run needs.
     *
     * @param operations those of the request, without a draft's
     * @param imported the edits of the imports that were assumed, which the result's difference does not have
     * @param matched stands for what the selectors, the wildcards or the way back have led to; null if there are none
     */
    public record Trial(
            List<Operation> operations,
            Map<TargetId, List<Edit>> imported,
            @Nullable String matched) {
        public static final Trial NONE = new Trial(List.of(), Map.of(), null);
    }

    /**
     * What the backends have answered in time.
     *
     * @param unchanged the targets that were as wanted already, and whose backends do not have that
     */
    public record Delivery(List<TargetResult> results, boolean isComplete, List<TargetResult> unchanged) {
        /** Returns a backend's refusal of the transaction, which stays committed. */
        public Optional<Failure.Refused> refusal() {
            return new BackendResults.Awaited(results, isComplete).refusal();
        }

        /** Returns a backend's refusal of what a target had already. */
        public Optional<Failure.Refused> earlierRefusal() {
            return new BackendResults.Awaited(unchanged, true).refusal();
        }
    }

    /** Creates the answer that has only a result. */
    public Answer(Change change, CommitResult result) {
        this(change, result, List.of(), Trial.NONE, null, null);
    }

    /** Returns the remarks, the warnings of the result, and those of the deferral. */
    public List<String> warnings() {
        return Stream.of(
                        remarks,
                        result.notices().warnings(),
                        deferral == null ? List.<String>of() : deferral.warnings())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the id under which the change goes on after this answer. */
    public Optional<String> handedOver() {
        return Optional.ofNullable(deferral).map(Deferral::id);
    }

    public Answer with(CommitResult other) {
        return new Answer(change, other, remarks, trial, delivery, deferral);
    }

    public Answer withWarnings(List<String> more) {
        return more.isEmpty() ? this : with(result.withNotices(result.notices().withWarnings(more)));
    }

    Answer with(Delivery other) {
        return new Answer(change, result, remarks, trial, other, deferral);
    }

    Answer with(Deferral other) {
        return new Answer(change, result, remarks, trial, delivery, other);
    }
}
