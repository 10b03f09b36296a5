package dev.trimtab.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;

/**
 * What became of a change. Everything that a loop meets in its normal course is an outcome; a mistake is a {@link RefusedException}.
 *
 * @param transaction 0 if nothing was committed
 * @param document the server's whole answer, with {@code rule} and {@code reason} of a guard rail, {@code check} of a lock or of Git, {@code change-set} of a proposal,
 *     and {@code edits} in the {@code targets} of a dry run
 */
public record Outcome(Status status, long transaction, JsonNode document) {
    public enum Status {
        /** The configuration is like that already. */
        UNCHANGED,
        /** Of a dry run: it would be accepted. */
        VALID,
        /** Durable. No backend has confirmed it yet, or the target has none. */
        COMMITTED,
        /** Every backend has confirmed it. */
        APPLIED,
        /** Committed, but a backend was given a later change in its place. */
        SUPERSEDED,
        /** Committed, but a backend refused it. {@link Outcome#undoneBy} says whether it is undone. */
        REFUSED,
        /** The target has changed since it was read. Read again. */
        CONFLICT,
        /** A guard rail, a pending commit, an approval rule, Git or an effect that the change does not allow is in the way. The loop can go on. */
        BLOCKED,
        /** The loop may only propose. The change waits for a reviewer. */
        PROPOSED,
        /** A rollout verifies the change, or makes it at its start time. {@link Trimtab#awaitVerdict} waits for its end. */
        STARTED
    }

    static Outcome of(JsonNode answer) {
        if (answer.has("rollout")) {
            return new Outcome(Status.STARTED, 0, answer);
        }
        long transaction = answer.path("transaction").asLong();
        if (transaction == 0) {
            return new Outcome(answer.path("changed").asBoolean() ? Status.VALID : Status.UNCHANGED, 0, answer);
        }
        List<String> statuses = answer.path("targets")
                .valueStream()
                .map(target -> target.path("status").asText())
                .toList();
        Status status = Status.COMMITTED;
        if (statuses.contains("refused")) {
            status = Status.REFUSED;
        } else if (statuses.contains("superseded")) {
            status = Status.SUPERSEDED;
        } else if (statuses.stream().allMatch("applied"::equals)) {
            status = Status.APPLIED;
        }
        return new Outcome(status, transaction, answer);
    }

    /** Throws the refusal if it is no outcome. */
    static Outcome of(RefusedException refusal) {
        JsonNode problem = refusal.problem().document();
        Status status = switch (problem.path("type").asText().replaceFirst(".*[/:#]", "")) {
            case "conflict" -> Status.CONFLICT;
            case "guard-rail", "approval-required" -> Status.BLOCKED;
            case "proposed" -> Status.PROPOSED;
            case "refused" -> Status.REFUSED;
            default -> {
                if (!problem.has("check")) {
                    throw refusal;
                }
                yield Status.BLOCKED;
            }
        };
        return new Outcome(status, problem.path("transaction").asLong(), problem);
    }

    /** Whether a backend has yet to answer. */
    boolean isPending() {
        return status == Status.COMMITTED
                && document.path("targets").findValuesAsText("status").stream()
                        .anyMatch(one -> one.equals("pending") || one.equals("unreachable"));
    }

    /** The name of the guard rail that blocked it; empty if none did. */
    public String rule() {
        return document.path("rule").asText();
    }

    /** The id of the rollout of a change that is {@link Status#STARTED}; empty for other changes. */
    public String rollout() {
        return document.path("rollout").asText();
    }

    /** The transaction that has undone a refused change; 0 if none has. */
    public long undoneBy() {
        return document.path("undone-by").asLong();
    }

    @Override
    public String toString() {
        String made = transaction == 0 ? "" : "transaction " + transaction;
        String detail = document.path("detail").asText(status == Status.STARTED ? "rollout " + rollout() : made);
        return status.name().toLowerCase(Locale.ROOT) + (detail.isEmpty() ? "" : ": " + detail);
    }
}
