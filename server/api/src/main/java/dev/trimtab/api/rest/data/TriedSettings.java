package dev.trimtab.api.rest.data;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.transaction.TransactionRequest;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The server's settings as an administrator's uncommitted changes would leave them, for calls to other systems that try them out. Such a call
 * may use only what its sender could commit alone: otherwise it would be a way around approvals and Git. See ADR 106.
 *
 * @param system as the change set of the request and the operations in its body leave it
 * @param needsOthers whether these changes would go to approvers or to a branch first
 */
public record TriedSettings(TargetView system, boolean needsOthers) {

    /** Refuses whoever does not administer the server. */
    public static void requireAdministrator(Authorizer authorizer, Principal principal, String deed) {
        if (!authorizer.decide(principal, Action.ADMIN, TargetId.SYSTEM).allows(Path.ROOT)) {
            throw new Failure.Denied(principal.subject() + " may not " + deed).asException();
        }
    }

    /** Reads the request, and fails as a commit of its changes of {@code system} would. Nothing is kept. */
    public static TriedSettings of(TransactionService transactions, ChangeSets changeSets, Call<?> call) {
        Principal principal = call.principal();
        String id = call.query().text("change-set");
        List<Operation> stored =
                id == null ? List.of() : changeSets.require(principal, id).operations();
        List<Operation> operations = Stream.concat(
                        stored.stream(),
                        TransactionRequest.operations(call.ctx().bodyAsBytes(), transactions::checkCount).stream())
                .filter(operation -> operation.target().equals(TargetId.SYSTEM))
                .toList();
        return of(transactions, changeSets, principal, operations);
    }

    /** The same for some operations on {@code system}. */
    public static TriedSettings of(
            TransactionService transactions, ChangeSets changeSets, Principal principal, List<Operation> operations) {
        Optional<Objection> objection = operations.isEmpty()
                ? Optional.empty()
                : Objection.deciding(
                        transactions.tryOut(new Command(principal, operations)).objections());
        if (objection.orElse(null) instanceof Objection.Denial denial) {
            throw denial.refusal();
        }
        VisibleTarget tried = changeSets
                .tryOut(principal, null, operations, TargetId.SYSTEM)
                .orElseThrow(() -> Targets.notFound(TargetId.SYSTEM));
        return new TriedSettings(tried.view(), objection.isPresent());
    }
}
