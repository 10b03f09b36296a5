package dev.trimtab.app.gnmi;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.southbound.Southbound;
import dev.trimtab.core.store.TargetResult;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Waits for backends on behalf of a client that asked for it. */
final class BackendAnswers {
    private final Southbound southbound;
    private final TransactionService transactions;

    BackendAnswers(Southbound southbound, TransactionService transactions) {
        this.southbound = southbound;
        this.transactions = transactions;
    }

    /**
     * What the backends of a transaction's targets answered; a target without a backend has no answer.
     *
     * @param undoing who wants the whole transaction undone if a backend refuses it; null if it is to stay
     * @throws dev.trimtab.engine.failure.FailureException with {@code Refused} when one did, and {@code OutcomeUnknown} when one has not
     *     answered in time
     */
    List<TargetResult> await(CommitResult result, Duration wait, @Nullable Principal undoing) {
        List<TargetResult> answers;
        try {
            answers = southbound.awaitResults(result.index(), result.revisions(), wait);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unknown(result);
        }
        Set<TargetId> missing = new HashSet<>(result.targets().keySet());
        for (TargetResult answer : answers) {
            missing.remove(answer.target());
            if (answer.wasRefused()) {
                throw (undoing == null
                                ? new Failure.Refused(answer.target(), result.index(), answer.message(), 0)
                                : transactions.undo(undoing, answer))
                        .asException();
            }
        }
        if (missing.stream().anyMatch(southbound::drives)) {
            throw unknown(result);
        }
        return answers;
    }

    private static RuntimeException unknown(CommitResult result) {
        return new Failure.OutcomeUnknown(Long.toString(result.index())).asException();
    }
}
