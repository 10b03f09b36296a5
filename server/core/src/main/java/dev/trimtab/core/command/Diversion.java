package dev.trimtab.core.command;

import dev.trimtab.engine.failure.FailureException;

/** Sends a change to reviewers or to a branch instead of committing it. */
public interface Diversion {
    /** A description for dry runs and reviews. */
    String describe();

    /** Sends the change there, on the caller's thread. Returns what the caller is told. */
    FailureException carryOut(Command command);
}
