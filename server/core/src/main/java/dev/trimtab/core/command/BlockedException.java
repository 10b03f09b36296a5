package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;

/** Refuses a command that has no mistake, and names the check that is in its way. A program can go on, and try again later. */
public class BlockedException extends FailureException {
    private static final long serialVersionUID = 1;

    private final Check check;

    public BlockedException(Check check, Failure.FailedPrecondition failure) {
        super(failure);
        this.check = check;
    }

    public Check check() {
        return check;
    }
}
