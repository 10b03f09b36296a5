package dev.trimtab.changes;

/**
 * Where a deferred change stands, as one reader may see it.
 *
 * @param status as REST words it, such as {@code scheduled} or {@code rolled-back}
 * @param transaction the first one that it has committed; 0 for none
 * @param verification the outcome, such as {@code passed}; empty if there is none
 * @param reason why it has stopped or gone back; may be empty
 */
public record Verdict(String id, Stand stand, String status, long transaction, String verification, String reason) {
    public enum Stand {
        /** It waits, runs or goes back. */
        OPEN,
        KEPT,
        /** It has been undone or aborted, or a person has to decide. */
        FAILED
    }

    /** Says in one sentence where the change stands. */
    public String sentence() {
        return "the " + Deferral.NAME + " " + id + " has the status " + status
                + (reason.isEmpty() ? "" : ": " + reason);
    }
}
