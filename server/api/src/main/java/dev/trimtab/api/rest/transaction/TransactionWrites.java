package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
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
import java.util.Comparator;
import java.util.List;

/** Any number of changes as one transaction: POST of {@code /api/v1/transactions}. */
public final class TransactionWrites {
    static final Failure MALFORMED =
            new Failure.Malformed(Path.ROOT, "an operation cannot be read; 'violations' says what is wrong with each");

    private static final String CHANGE_SET = "change-set";

    private final Changes changes;
    private final ChangeSets sets;
    private final RestSettings settings;

    public TransactionWrites(Changes changes, ChangeSets sets, RestSettings settings) {
        this.changes = changes;
        this.sets = sets;
        this.settings = settings;
    }

    public void post(Context ctx, Principal principal) {
        if (ctx.header("If-Match") != null || ctx.header("If-None-Match") != null) {
            throw Json.malformed("a transaction has no tag; name the expected revisions in the body's 'revisions'");
        }
        Query query = Query.of(ctx, WriteOptions.parametersAnd(CHANGE_SET));
        WriteOptions options = WriteOptions.of(ctx, query, settings);
        List<Operation> drafts = drafts(query, principal, options);
        var request = TransactionRequest.of(ctx.bodyAsBytes(), Media.ofBody(ctx).strict(), changes::checkCount);
        if (options.comment().isEmpty()) {
            options = options.commented(request.comment());
        }
        changes.answerWithTransaction(ctx, principal, commit(principal, drafts, request, options), options);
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

    private CommitResult commit(
            Principal principal, List<Operation> drafts, TransactionRequest request, WriteOptions options) {
        List<Operation> operations = new ArrayList<>(drafts);
        operations.addAll(request.operations().values());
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
        List<ObjectNode> all = new ArrayList<>();
        request.mistakes()
                .forEach((number, reasons) -> reasons.forEach(reason -> all.add(Json.object()
                        .put(MistakeJson.NUMBER, number)
                        .put("rule", "malformed")
                        .put("message", reason))));
        List<Integer> numbers = List.copyOf(request.operations().keySet());
        List<Mistake> numbered = mistakes.stream()
                .map(mistake -> mistake.numbered(operation -> numbers.get(operation - 1)))
                .toList();
        all.addAll(MistakeJson.violations(numbered, request.operations()::get));
        all.sort(Comparator.comparingInt(one -> one.path(MistakeJson.NUMBER).asInt(Integer.MAX_VALUE)));
        Problem problem = Problems.of(request.mistakes().isEmpty() ? failure : MALFORMED);
        return new ProblemException(problem.with("violations", Json.array().addAll(all)));
    }
}
