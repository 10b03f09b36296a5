package dev.trimtab.changes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changerequest.Proposals;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The choices of how and when, as any way in has read them. All refusals of their mixes are here.
 *
 * @param verify the options of a verification; null for none
 * @param startWithin in seconds
 */
public record Choices(
        @Nullable Confirmation confirmation,
        boolean proposes,
        boolean undoesIfRefused,
        @Nullable JsonNode verify,
        @Nullable Instant startAt,
        @Nullable Long startWithin) {
    /**
     * Returns the way of a single transaction.
     *
     * @param request gives {@link How.Deferred#request}, and is asked only for a deferred change
     */
    public How how(Supplier<String> request) {
        How.Start start = start();
        if (verify != null) {
            requireNoOtherDecision();
            return new How.Verified(verify, start, request.get());
        }
        if (start != null) {
            requireNoOtherDecision();
            return new How.Scheduled(start, request.get());
        }
        if (proposes && confirmation != null) {
            throw Proposals.timerRefusal();
        }
        if (proposes) {
            return new How.Proposed(); // nothing is committed, so no backend can refuse it
        }
        return confirmation == null ? new How.AtOnce(undoesIfRefused) : new How.Timed(confirmation, undoesIfRefused);
    }

    public How.Deferred inWaves(String policy, String sizes, String request) {
        requireNoOtherDecision();
        return new How.InWaves(policy, sizes, verify, start(), request);
    }

    /** Returns null for a change that starts at once. */
    public How.@Nullable Start start() {
        if (startAt == null && startWithin != null) {
            throw malformed("'start-within' needs 'start-at'");
        }
        long within = startWithin == null ? How.Start.WITHIN_SECONDS : startWithin;
        if (within < 1 || within > How.Start.WITHIN_SECONDS_MAX) {
            throw malformed("'start-within' is " + within + ", not 1 to " + How.Start.WITHIN_SECONDS_MAX + " seconds");
        }
        return startAt == null ? null : new How.Start(startAt, within);
    }

    private void requireNoOtherDecision() {
        if (confirmation != null || undoesIfRefused || proposes) {
            throw malformed(
                    "a change with 'verify' or 'start-at' decides by itself whether it stays, so it cannot be used with confirm-within, undo-if-refused or propose");
        }
    }

    private static FailureException malformed(String reason) {
        return new Failure.Malformed(Path.ROOT, reason).asException();
    }
}
