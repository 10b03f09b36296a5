package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.Failure;

/** Refuses a change of values that a service instance owns. */
public final class ServiceOwnsException extends BlockedException {
    private static final long serialVersionUID = 1;

    public ServiceOwnsException(Failure.FailedPrecondition failure) {
        super(Check.OWNERSHIP, failure);
    }
}
