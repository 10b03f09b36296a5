package dev.trimtab.workflow.runtime;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.action.ActionService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.TargetId;
import java.time.InstantSource;
import java.util.function.Predicate;

/**
 * What workflows need of the server.
 *
 * @param backends whether a target has a backend
 * @param library what features add
 * @param logins reads credentials by their names
 */
public record WorkflowServices(
        ConfigStore store,
        Targets targets,
        TransactionService transactions,
        ReadService reads,
        Predicate<TargetId> backends,
        InstantSource clock,
        Library library,
        CredentialSource logins,
        ActionService actions) {

    dev.trimtab.core.store.Outcomes outcomes() {
        return new dev.trimtab.core.store.Outcomes(store, targets::backends);
    }
}
