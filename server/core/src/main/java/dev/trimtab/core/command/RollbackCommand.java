package dev.trimtab.core.command;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;

/**
 * A request to undo a transaction.
 *
 * @param index of the transaction
 * @param terms without a comment, the history says what was undone
 */
public record RollbackCommand(Principal principal, long index, Terms terms, Source source) {
    /** Creates a rollback that somebody asks for. */
    public RollbackCommand(Principal principal, long index, Terms terms) {
        this(principal, index, terms, principal.source().undo());
    }

    /** One that the server makes by itself, in the name of who made the transaction. */
    public static RollbackCommand automatic(Source source, Principal principal, long index, String comment) {
        return new RollbackCommand(principal, index, Terms.NONE.commented(comment), source);
    }
}
