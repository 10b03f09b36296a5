package dev.trimtab.core.command;

import java.util.List;

/**
 * A client's name for one change, so that a repeated request changes nothing twice.
 *
 * @param text as the client sent it; empty for none
 * @param digest of what the client asked for ({@link OperationsDigest}, or what it undoes); empty without a key, and where the log does not have it
 */
public record IdempotencyKey(String text, String digest) {
    public static final IdempotencyKey NONE = new IdempotencyKey("", "");

    public static IdempotencyKey of(Command command) {
        return of(command.terms().idempotencyKey(), command.operations());
    }

    public static IdempotencyKey of(String text, List<Operation> operations) {
        return text.isEmpty() ? NONE : new IdempotencyKey(text, OperationsDigest.of(operations));
    }

    /** The operations of a rollback depend on the moment, so its key stands for the transaction that it undoes. */
    public static IdempotencyKey of(RollbackCommand request) {
        String text = request.terms().idempotencyKey();
        return text.isEmpty() || request.terms().dryRun()
                ? NONE
                : new IdempotencyKey(text, "rollback " + request.index());
    }

    public boolean isNone() {
        return text.isEmpty();
    }

    /** Whether both can stand for the same change; one that was noted without a digest stands for any. */
    public boolean standsForSameAs(IdempotencyKey other) {
        return digest.equals(other.digest) || digest.isEmpty() || other.digest.isEmpty();
    }
}
