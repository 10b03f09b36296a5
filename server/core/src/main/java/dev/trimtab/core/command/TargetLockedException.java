package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;

/** Refuses a command because one of its targets waits for a commit to be confirmed. The same command may pass later. */
public final class TargetLockedException extends BlockedException {
    private static final long serialVersionUID = 1;

    private final transient TargetId target;

    public TargetLockedException(TargetId target, String message) {
        super(Check.LOCK, new Failure.FailedPrecondition(message));
        this.target = target;
    }

    public TargetId target() {
        return target;
    }
}
