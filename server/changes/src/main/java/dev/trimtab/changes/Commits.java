package dev.trimtab.changes;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.transaction.RollbackService;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.Referral;
import dev.trimtab.southbound.service.BackendImports;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Hands commands to the core, and asks for a second person where that is wanted. Thread-safe. */
record Commits(
        TransactionService transactions,
        ChangeRequests requests,
        ImportFirst importFirst,
        RestoreImports lent,
        Resolver resolver) {
    /** Commits some edits after their imports. A dry run assumes the imports. */
    Answer of(Change change, Resolved resolved) {
        try {
            Command command = resolved.command();
            if (command.dryRun()) {
                ImportFirst.Tried tried = resolved.imports().isEmpty()
                        ? new ImportFirst.Tried(commit(change, command, resolved.requested()), Map.of())
                        : importFirst.tryOut(command, resolved.imports(), resolved.namesManaged());
                var trial = new Answer.Trial(resolved.own(), tried.imported(), resolved.matched());
                return answer(change, resolved, tried.result(), trial);
            }
            ImportFirst.Committed first = imports(change, resolved);
            CommitResult result = commit(change, first.request(), resolved.requested());
            return answer(change, resolved, result, Answer.Trial.NONE).withWarnings(first.notices());
        } catch (MistakesException e) {
            throw resolver.refusal(resolved, e);
        }
    }

    /** Commits the imports that come before some edits, unless those would be refused or lack consent. */
    ImportFirst.Committed imports(Change change, Resolved resolved) {
        Command command = resolved.command();
        if (!resolved.effects().isEmpty()) {
            transactions.requireConsent(change.principal(), change.terms().consent(), resolved.effects());
        }
        return resolved.imports().isEmpty()
                ? new ImportFirst.Committed(command, List.of())
                : importFirst.commit(
                        command,
                        resolved.imports(),
                        resolved.back() == null ? List.of() : lent.records(resolved.imports()),
                        change.options().abandoned());
    }

    private static Answer answer(Change change, Resolved resolved, CommitResult result, Answer.Trial trial) {
        CommitResult whole = resolved.effects().isEmpty()
                ? result
                : result.withEffects(Stream.concat(
                                result.effects().stream()
                                        .filter(one -> resolved.effects().stream()
                                                .noneMatch(own -> own.kind() == one.kind()
                                                        && own.path().equals(one.path()))),
                                resolved.effects().stream())
                        .toList());
        return new Answer(change, whole, resolved.remarks(), trial, null, null);
    }

    /** Commits what a backend has as the caller's own change. */
    Answer of(Change change, BackendImports.Takeover taken) {
        Command command = change.command(taken.operations(), taken.expected())
                .on(change.terms().orCommented(taken.comment()))
                .withLineages(taken.lineages());
        List<String> remarks = taken.remark().isEmpty() ? List.of() : List.of(taken.remark());
        return new Answer(change, commit(change, command), remarks, Answer.Trial.NONE, null, null);
    }

    CommitResult commit(Change change, Command command) {
        return commit(change, command, command.operations());
    }

    private CommitResult commit(Change change, Command command, List<Operation> requested) {
        return orRequest(
                change,
                () -> transactions.commit(command, requested, change.options().abandoned()),
                () -> requests.filing().request(command));
    }

    CommitResult undo(Change change, long transaction) {
        var request = new RollbackCommand(change.author(), transaction, change.terms());
        RollbackService rollbacks = transactions.rollbacks();
        return orRequest(
                change,
                () -> rollbacks.rollBack(
                        request,
                        change.options().confirmation(),
                        change.options().abandoned()),
                () -> requests.filing().request(rollbacks.undoing(request)));
    }

    /** Commits. If a second person is missing and the options say so, it asks for one, and the refusal names that request. */
    static <T> T orRequest(Change change, Supplier<T> commit, Supplier<ChangeRequests.View> request) {
        try {
            return commit.get();
        } catch (FailureException e) {
            if (change.options().requestsApproval()
                    && e.failure() instanceof Failure.ApprovalRequired required
                    && required.request().isEmpty()) {
                throw Referral.waiting(request.get().request()).asException();
            }
            throw e;
        }
    }
}
