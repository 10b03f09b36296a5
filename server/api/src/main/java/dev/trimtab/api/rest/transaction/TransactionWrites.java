package dev.trimtab.api.rest.transaction;

import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changeset.ChangeSets;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Any number of changes as one transaction: POST of {@code /api/v1/transactions}. */
public record TransactionWrites(Changes changes, ChangeSets sets) {
    static final Failure MALFORMED =
            new Failure.Malformed(Path.ROOT, "an operation cannot be read; 'violations' says what is wrong with each");

    private static final String CHANGE_SET = "change-set";

    public void post(Call<?> call) {
        Context ctx = call.ctx();
        if (ctx.header("If-Match") != null || ctx.header("If-None-Match") != null) {
            throw Json.malformed("a transaction has no tag; name the expected revisions in the body's 'revisions'");
        }
        WriteOptions options = changes.options(call);
        boolean compares = call.query().truth("compare", false);
        if (compares && !options.dryRun()) {
            throw Json.malformed("'compare' is for a dry run");
        }
        List<Operation> drafts = drafts(call.query(), call.principal(), options);
        var request = TransactionRequest.of(
                ctx.bodyAsBytes(),
                Media.ofBody(ctx).strict(),
                changes::checkCount,
                changes.expansion(call.principal()));
        if (options.comment().isEmpty()) {
            options = options.commented(request.comment());
        }
        CommitResult result = commit(changes, call.principal(), drafts, request, options);
        ApiChangeDto answer = changes.outcome(
                call.ctx(), call.principal(), result, options, Changes.locate(call.ctx(), result), options.dryRun());
        if (request.isExpanded() && options.dryRun()) {
            answer = answer.withGroups(EditGroups.of(answer.targets())).withMatched(request.matched());
        }
        if (compares) {
            answer = answer.withDrift(changes.drift(call.principal(), request.all(), result));
        }
        List<String> warnings = Stream.concat(request.warnings().stream(), answer.warningsOrEmpty().stream())
                .toList();
        Changes.send(call.ctx(), answer.withWarnings(nullIfEmpty(warnings)));
    }

    /** A request, and what a dry run of it has led to. */
    public record Tried(TransactionRequest request, CommitResult result) {}

    /** Makes a dry run of a body like that of {@link #post}, with the same refusals. */
    public static Tried tried(Call<?> call, Changes changes) {
        var request = TransactionRequest.of(
                call.ctx().bodyAsBytes(),
                Media.ofBody(call.ctx()).strict(),
                changes::checkCount,
                changes.expansion(call.principal()));
        return new Tried(
                request,
                commit(
                        changes,
                        call.principal(),
                        List.of(),
                        request,
                        changes.options(call).forDryRun()));
    }

    /** The operations of the change set that the request is tried on; none for a request about the present configuration. */
    private List<Operation> drafts(Query query, Principal principal, WriteOptions options) {
        String id = query.text(CHANGE_SET);
        if (id == null) {
            return List.of();
        }
        if (!options.dryRun()) {
            throw Json.malformed(
                    "'" + CHANGE_SET + "' is for a dry run; to commit the change set, add the operations to it");
        }
        return sets.require(principal, id).operations();
    }

    private static CommitResult commit(
            Changes changes,
            Principal principal,
            List<Operation> drafts,
            TransactionRequest request,
            WriteOptions options) {
        List<Operation> operations = new ArrayList<>(drafts);
        operations.addAll(request.all());
        var change = new Changes.Request(principal, operations, request.expected(), options);
        try {
            if (request.mistakes().isEmpty()) {
                return changes.commit(change);
            }
            changes.examine(change);
        } catch (MistakesException e) {
            throw refusal(request, e.failure(), withoutNumbersOf(drafts, e.mistakes()));
        }
        throw refusal(request, MALFORMED, List.of());
    }

    /** Mistakes by the numbers that the request's own operations have, which came behind {@code drafts}. */
    private static List<Mistake> withoutNumbersOf(List<Operation> drafts, List<Mistake> mistakes) {
        return mistakes.stream()
                .map(mistake -> mistake.numbered(operation -> Math.max(0, operation - drafts.size())))
                .toList();
    }

    /** Everything that is wrong, in the order of the operations. */
    static ProblemException refusal(TransactionRequest request, Failure failure, List<Mistake> mistakes) {
        List<ApiViolationDto> all = new ArrayList<>();
        request.mistakes()
                .forEach((number, reasons) -> reasons.forEach(
                        reason -> all.add(new ApiViolationDto("malformed", reason).withOperation(number))));
        List<Integer> numbers = new ArrayList<>();
        request.operations().forEach((number, plain) -> numbers.addAll(Collections.nCopies(plain.size(), number)));
        List<Operation> operations = request.all();
        // The condition before an expanded operation is refused with it, which says nothing new.
        Predicate<Mistake> isOfCondition = mistake -> mistake.operation() > 0
                && mistake.failure() instanceof Failure.Denied
                && operations.get(mistake.operation() - 1) instanceof Operation.Require;
        for (ApiViolationDto one : MistakeJson.violations(
                mistakes.stream().filter(isOfCondition.negate()).toList(), index -> operations.get(index - 1))) {
            Integer index = one.operation();
            all.add(index == null ? one : one.withOperation(numbers.get(index - 1)));
        }
        all.sort(Comparator.comparingInt(one -> one.operationOr(Integer.MAX_VALUE)));
        Problem problem = Problems.of(request.mistakes().isEmpty() ? failure : MALFORMED);
        return new ProblemException(problem.with("violations", all));
    }
}
