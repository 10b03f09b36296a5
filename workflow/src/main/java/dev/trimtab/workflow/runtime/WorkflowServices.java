package dev.trimtab.workflow.runtime;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.TargetId;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What workflows need of the server.
 *
 * @param backends whether a target has a backend
 * @param library what features add
 * @param logins reads credentials by their names
 * @param changeRequests gives another value when the request with an id is decided; quick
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
        ActionService actions,
        Function<String, ?> changeRequests) {

    dev.trimtab.core.log.Outcomes outcomes() {
        return new dev.trimtab.core.log.Outcomes(store, targets::backends);
    }
}
