package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/**
 * What became of a change that is verified or has a start time.
 *
 * @param document the rollout as the server shows it, with {@code verification} of a verified change
 */
public record Verdict(Status status, JsonNode document) {
    /** The outcomes of a verification after which nothing is known to be broken. A change that is not verified has none. */
    private static final Set<String> HARMLESS = Set.of("", "passed", "recovered");

    public enum Status {
        /** The rollout has not ended. It may wait for its start time or for a person. */
        PENDING,
        /** The change is made, and it stays. */
        KEPT,
        /** The change is undone, or it was never made. */
        UNDONE,
        /** The rollout was ended without an undo. What it has committed stays. */
        ABORTED,
        /** Somebody has to look: a step has failed, a device has not confirmed the undo, or something is still broken after it. */
        FAILED
    }

    static Verdict of(JsonNode rollout) {
        Status status = switch (rollout.path("status").asText()) {
            case "completed", "catching-up" -> Status.KEPT;
            case "rolled-back" -> hasRecovered(rollout.path("verification")) ? Status.UNDONE : Status.FAILED;
            case "aborted" -> Status.ABORTED;
            case "failed" -> Status.FAILED;
            default -> Status.PENDING;
        };
        return new Verdict(status, rollout);
    }

    private static boolean hasRecovered(JsonNode verification) {
        return HARMLESS.contains(verification.path("outcome").asText())
                && verification.path("unconfirmedUndo").isEmpty();
    }

    /** The transaction that has made the change; 0 if there is none yet. */
    public long transaction() {
        return document.path("transactions").path(0).asLong();
    }

    @Override
    public String toString() {
        String message = document.path("message").asText();
        return status.name().toLowerCase(Locale.ROOT) + (message.isEmpty() ? "" : ": " + message);
    }
}
