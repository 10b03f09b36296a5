package dev.trimtab.api.gnmi;

import dev.trimtab.changes.Verdict;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;

/** Fails a Set that has waited for the verdict of its change, if that is a failure or has not come in time. */
final class NotKeptException extends FailureException {
    private static final long serialVersionUID = 1;

    private final transient Verdict verdict;

    NotKeptException(Verdict verdict) {
        super(new Failure.FailedPrecondition(
                (verdict.stand() == Verdict.Stand.OPEN ? "the wait is over, and the change goes on: " : "")
                        + verdict.sentence()));
        this.verdict = verdict;
    }

    Verdict verdict() {
        return verdict;
    }
}
