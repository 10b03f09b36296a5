package dev.trimtab.core.command;

import dev.trimtab.engine.failure.FailureException;

/** Where a change goes instead of being committed: to reviewers, or to a branch. */
public interface Diversion {
    /** What would happen, for dry runs and reviews. */
    String describe();

    /** Sends the change there, on the caller's thread. Returns what the caller is told. */
    FailureException carryOut(Command command);
}
