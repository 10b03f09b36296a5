package dev.trimtab.workflow.runtime;

import dev.trimtab.changes.ChangeService;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.Traces;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.Expansion;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What workflows need of the server.
 *
 * @param backends whether a target has a backend
 * @param library what features add
 * @param logins reads credentials by their names
 * @param changeRequests gives another value when the request with an id is decided; quick
 * @param withdraw removes the open request with an id
 * @param present gives a principal with its present groups; empty if it has been removed
 */
public record WorkflowServices(
        ConfigStore store,
        Targets targets,
        TransactionService transactions,
        ChangeService changes,
        ReadService reads,
        Predicate<TargetId> backends,
        InstantSource clock,
        Library library,
        CredentialSource logins,
        ActionService actions,
        Function<String, ?> changeRequests,
        Consumer<String> withdraw,
        Function<Principal, Optional<Principal>> present,
        Traces traces) {

    dev.trimtab.core.log.Outcomes outcomes() {
        return new dev.trimtab.core.log.Outcomes(store, targets::backends);
    }

    /** Those of a change; with an author, wildcards stand for the entries that they see. */
    List<Operation> operations(Effect.Change change, @Nullable Principal author) {
        List<Operation> written = Configurations.operations(change);
        return author == null ? written : new Expansion(reads, transactions, author).ofAll(written);
    }
}
