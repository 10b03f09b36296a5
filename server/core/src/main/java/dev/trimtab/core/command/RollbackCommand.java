package dev.trimtab.core.command;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;

/**
 * A request to undo a transaction. Its options are those of a {@link Command}.
 *
 * @param index of the transaction
 * @param comment if it is empty, the history says what was undone
 */
public record RollbackCommand(
        Principal principal,
        long index,
        String comment,
        String idempotencyKey,
        boolean dryRun,
        Source source,
        boolean noOverwrite,
        Consent consent) {
    public RollbackCommand(
            Principal principal, long index, String comment, String idempotencyKey, boolean dryRun, Source source) {
        this(principal, index, comment, idempotencyKey, dryRun, source, false, Consent.NONE);
    }

    /** Creates a rollback that somebody asks for. */
    public RollbackCommand(Principal principal, long index, String comment, String idempotencyKey, boolean dryRun) {
        this(
                principal,
                index,
                comment,
                idempotencyKey,
                dryRun,
                principal.source().undo());
    }

    public RollbackCommand withNoOverwrite(boolean wanted) {
        return new RollbackCommand(principal, index, comment, idempotencyKey, dryRun, source, wanted, consent);
    }

    public RollbackCommand allowing(Consent more) {
        return new RollbackCommand(
                principal, index, comment, idempotencyKey, dryRun, source, noOverwrite, consent.and(more));
    }

    /** One that the server makes by itself, in the name of who made the transaction. */
    public static RollbackCommand automatic(Source source, Principal principal, long index, String comment) {
        return new RollbackCommand(principal, index, comment, "", false, source);
    }
}
