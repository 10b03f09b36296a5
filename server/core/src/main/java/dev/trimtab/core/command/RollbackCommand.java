package dev.trimtab.core.command;

import dev.trimtab.core.authz.Principal;

/**
 * A request to undo a transaction. Its options are those of a {@link Command}.
 *
 * @param index of the transaction
 * @param comment if it is empty, the history says what was undone
 */
public record RollbackCommand(
        Principal principal, long index, String comment, String idempotencyKey, boolean dryRun, Command.Undo undo) {
    /** One that somebody asks for. */
    public RollbackCommand(Principal principal, long index, String comment, String idempotencyKey, boolean dryRun) {
        this(principal, index, comment, idempotencyKey, dryRun, Command.Undo.REQUESTED);
    }

    /** One that the server makes by itself, in the name of who made the transaction. */
    public static RollbackCommand automatic(Principal principal, long index, String comment) {
        return new RollbackCommand(principal, index, comment, "", false, Command.Undo.AUTOMATIC);
    }
}
