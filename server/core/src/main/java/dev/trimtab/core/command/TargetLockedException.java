package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;

/** Refuses a command because one of its targets waits for a commit to be confirmed. The same command may pass later. */
public final class TargetLockedException extends FailureException {
    private static final long serialVersionUID = 1;

    public TargetLockedException(String message) {
        super(new Failure.FailedPrecondition(message));
    }
}
