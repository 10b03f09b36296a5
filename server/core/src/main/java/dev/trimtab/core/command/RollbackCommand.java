package dev.trimtab.core.command;

import dev.trimtab.core.authz.Principal;

/**
 * A request to undo a transaction. Its options are those of a {@link Command}.
 *
 * @param index of the transaction
 * @param comment if it is empty, the history says what was undone
 */
public record RollbackCommand(Principal principal, long index, String comment, String idempotencyKey, boolean dryRun) {}
