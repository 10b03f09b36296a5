package dev.trimtab.claims;

import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.TargetId;

/** The claims on all targets. They are not stored: after a start or a replay they are rendered from the instances. Thread-safe. */
public record ClaimIndex(TransactionService transactions) {

    /** The claims on a target before the command of a workspace. */
    public static Claims before(Workspace workspace, TargetId target) {
        return ClaimState.of(workspace.stateBefore(target)).claims();
    }

    /**
     * The claims on a configuration. If those of an earlier revision are not known, the present ones.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} while a model that services need is being loaded
     */
    public Claims of(TargetSnapshot snapshot) {
        return ClaimState.of(transactions.renderStates().of(snapshot)).claims();
    }
}
