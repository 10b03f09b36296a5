package dev.trimtab.changes;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the changes that are verified, have a start time, or go out in waves. At most one feature does that. Thread-safe. */
public interface DeferredChanges {
    /**
     * Returns the id of the change that the request's idempotency key has started.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code KeyReused} if that was another request
     */
    Optional<String> earlier(Change change, How.Deferred how);

    /** Takes a change after its dry run, or refuses it. Nothing is stored yet. */
    Job prepare(Change change, How.Deferred how, Tried tried);

    /** A change that is hidden from the reader is not found. */
    Verdict verdict(Principal reader, String id);

    /** Whether a change may still commit something. It checks no right. */
    boolean isOpen(String id);

    /** Ends a change that waits or runs, and undoes what it has done. Any other change stays as it is. */
    void abort(Principal principal, String id, String reason);

    /**
     * A change, and what its dry run has led to.
     *
     * @param reversible the effects on accounts that need consent, although an undo repairs them
     */
    record Tried(List<Part> parts, String comment, CommitResult result, Set<DestructiveEffect> reversible) {}

    /** One change that can be started. For one thread. */
    interface Job {
        /** The effects of the dry run, and the places that an automatic undo could not give back. */
        List<DestructiveEffect> effects();

        /** Looks at what works now. It refuses a change that cannot be watched, and one that is no dry run and lacks consent. Blocks. */
        Deferral plan();

        /** Stores the change, and returns its id. */
        String start();
    }
}
