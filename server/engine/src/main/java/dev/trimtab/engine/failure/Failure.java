package dev.trimtab.engine.failure;

import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Why a request failed, in the words of the domain; each edge translates it once. */
public sealed interface Failure {

    /** Sentence for the person who sent the request; carries no secret and no host detail. */
    String message();

    /** Nobody the server knows sent the request. */
    record Unauthenticated(String message) implements Failure {}

    /** The principal is known and may not do this. */
    record Denied(String message) implements Failure {}

    /** What the request names does not exist, or is hidden from the principal. */
    record NotFound(String message) implements Failure {}

    /** The request itself is malformed: a path, a value's syntax, a combination of options. */
    record Malformed(Path path, String message) implements Failure {}

    /** The request is well-formed; the configuration it leads to breaks the model. Holds every violation found, each once. */
    record Invalid(TargetId target, List<Violation> violations) implements Failure {
        private static final int MESSAGE_MAX = 1000;

        public Invalid {
            violations = violations.stream().distinct().toList();
            if (violations.isEmpty()) {
                throw new IllegalArgumentException("an invalid configuration has violations");
            }
        }

        /** Every violation; of more than fit into 1,000 characters the first ones, and how many there are besides. */
        @Override
        public String message() {
            var message = new StringBuilder(violations.getFirst().toString());
            int told = 1;
            for (Violation next : violations.subList(1, violations.size())) {
                String sentence = "; " + next;
                if (message.length() + sentence.length() > MESSAGE_MAX) {
                    return message + "; and " + (violations.size() - told) + " more";
                }
                message.append(sentence);
                told++;
            }
            return message.toString();
        }
    }

    /** The request names a node that the model does not have. */
    record UnknownNode(Path path, String message) implements Failure {}

    /** The server does not do this: an encoding, an extension, a model. */
    record Unsupported(String message) implements Failure {}

    /** Another change came first. */
    record Conflict(TargetId target, Revision base, Revision actual) implements Failure {
        @Override
        public String message() {
            return "target " + target + " is at revision " + actual + ", the request was made for revision " + base;
        }
    }

    /** The idempotency key stands for another change of the same principal, which led to {@code transaction}; 0 if it has started an instance. */
    record KeyReused(String key, long transaction) implements Failure {
        @Override
        public String message() {
            if (transaction == 0) {
                return "the idempotency key was used for another request, or for an instance with another workflow, version or input";
            }
            return "the idempotency key '" + key + "' was used for another change, transaction " + transaction
                    + "; nothing was changed. Send this change with a new key";
        }
    }

    /**
     * Something else must be finished first.
     *
     * @param conflicts every place that is in the way; empty where it is no matter of places
     */
    record FailedPrecondition(String message, List<Place> conflicts) implements Failure {
        public FailedPrecondition {
            conflicts = List.copyOf(conflicts);
        }

        public FailedPrecondition(String message) {
            this(message, List.of());
        }

        /** A node of a target. */
        public record Place(TargetId target, Path path) {}
    }

    /**
     * The transaction was committed; a backend refused to apply it.
     *
     * @param undoneBy the transaction that has undone it on all targets; 0 if it stands
     */
    record Refused(TargetId target, long transaction, String reason, long undoneBy) implements Failure {
        @Override
        public String message() {
            return undoneBy == 0
                    ? "transaction " + transaction + " is committed, but target " + target + " refused it: " + reason
                    : "target " + target + " refused transaction " + transaction + ", and transaction " + undoneBy
                            + " has undone it on all targets: " + reason;
        }
    }

    /**
     * A loop's change is outside its guard rails.
     *
     * @param reason one word for programs, such as {@code range} or {@code held}
     * @param rule name of the rule or stop condition; empty where none applies
     */
    record GuardRail(String loop, String reason, String rule, String detail) implements Failure {
        @Override
        public String message() {
            return "loop " + loop + (rule.isEmpty() ? "" : ", rule " + rule) + ": " + detail;
        }
    }

    /** A loop may only propose. Nothing is changed until a reviewer commits the change set. */
    record Proposed(String loop, String changeSet) implements Failure {
        @Override
        public String message() {
            return "loop " + loop + " only proposes changes. This change waits as change request " + changeSet;
        }
    }

    /**
     * A second person has to approve the change. Nothing is changed.
     *
     * @param targets those in which it changes what a rule protects
     * @param request the one that waits for approvers; empty if none does
     * @param retryAfter when a program should send the change again, while its request waits
     */
    record ApprovalRequired(String message, List<TargetId> targets, String request, Duration retryAfter)
            implements Failure {}

    /** A bound of the server is reached. */
    record Throttled(String message, Duration retryAfter) implements Failure {}

    /** A target has no room for a change. Sending it again does not help until somebody deletes data or raises a limit. */
    record NoRoom(TargetId target, String message) implements Failure {}

    /** Nothing was changed; the same request may be sent again after {@code retryAfter}. */
    record Unavailable(String dependency, Duration retryAfter) implements Failure {
        /** This is the failure while the leadership moves, or while no member has it. */
        public static final Unavailable LEADER = new Unavailable("the leader of the cluster", Duration.ofSeconds(1));

        @Override
        public String message() {
            return dependency + " is not available; nothing was changed, try again";
        }
    }

    /**
     * The change may or may not have taken effect.
     *
     * @param id the caller's own transaction, which is committed; empty if it is not known whether there is one
     */
    record OutcomeUnknown(String id) implements Failure {
        /** It is not known whether the change is committed. */
        public OutcomeUnknown() {
            this("");
        }

        @Override
        public String message() {
            return id.isEmpty()
                    ? "the outcome is not known; send the change again with the same idempotency key,"
                            + " or look for it among your own transactions before you try again"
                    : "the outcome is not known; look for transaction " + id
                            + " before you try again. If the transaction is there,"
                            + " it stays also if a backend refuses it later";
        }
    }

    /**
     * What implements an action has failed. A call is never repeated by itself: it may have done a part of its work.
     *
     * @param isUnanswered whether there was no answer at all, so that the action may still go on
     */
    record ActionFailed(String message, boolean isUnanswered) implements Failure {}

    /** A defect of ours. {@code detail} goes to the log under {@code reference}, never to the caller. */
    record Internal(String reference, Throwable detail) implements Failure {
        public Internal(Throwable detail) {
            this(UUID.randomUUID().toString(), detail);
        }

        @Override
        public String message() {
            return "the server had an internal error. Its log has the details under reference " + reference;
        }
    }

    default FailureException asException() {
        return new FailureException(this);
    }
}
