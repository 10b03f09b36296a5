package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;

/** Refuses a command that has no mistake, and names the check that is in its way. A program can go on, and try again later. */
public class BlockedException extends FailureException {
    private static final long serialVersionUID = 1;

    private final Check check;
    private final String branch;

    public BlockedException(Check check, Failure.FailedPrecondition failure) {
        this(check, failure, "");
    }

    /** For a change that has gone to a branch instead. */
    public BlockedException(Check check, Failure.FailedPrecondition failure, String branch) {
        super(failure);
        this.branch = branch;
        this.check = check;
    }

    /** Empty if it has gone to none. */
    public String branch() {
        return branch;
    }

    public Check check() {
        return check;
    }
}
