package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.Referral;
import dev.trimtab.southbound.BackendPreview;
import dev.trimtab.southbound.BackendService;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hands a decoded change to the transaction service, waits for backends where that was asked for, and answers. */
public final class Changes {
    private final Platform services;
    private final TransactionJson json;

    public Changes(Platform services, TransactionJson json) {
        this.services = services;
        this.json = json;
    }

    /** A change, decoded. */
    public record Request(
            Principal principal, List<Operation> operations, Map<TargetId, Revision> expected, WriteOptions options) {
        public Request dryRun() {
            return new Request(principal, operations, expected, options.forDryRun());
        }

        Command command() {
            return new Command(
                            principal,
                            operations,
                            options.comment(),
                            options.idempotencyKey(),
                            expected,
                            options.dryRun())
                    .awaiting(options.confirmation());
        }
    }

    /** The commit's result; the answer's status is set to 200 and may be replaced before {@link #answer}. */
    public CommitResult commit(Request request) {
        CommitResult result = orRequest(
                request.options(),
                () -> services.transactions()
                        .commit(request.command(), request.options().abandoned()),
                () -> services.changeRequests().filing().request(request.command()));
        return undoneIfRefused(request.principal(), result, request.options());
    }

    /** Commits. If a second person is missing and the options say so, it asks for one, and the refusal names that request. */
    static CommitResult orRequest(
            WriteOptions options, Supplier<CommitResult> commit, Supplier<ChangeRequests.View> request) {
        try {
            return commit.get();
        } catch (FailureException e) {
            if (options.requestsApproval() && e.failure() instanceof Failure.ApprovalRequired) {
                throw Referral.waiting(request.get().request()).asException();
            }
            throw e;
        }
    }

    /**
     * Undoes a transaction everywhere if a backend refuses it while the request waits, where the options ask for that.
     *
     * @return {@code result}, which stands
     */
    CommitResult undoneIfRefused(Principal principal, CommitResult result, WriteOptions options) {
        if (options.undoIfRefused() && result.index() > 0) {
            services.backendService().await(result, options.patience().orElseThrow(), principal);
        }
        return result;
    }

    /** Commits what a backend has as the caller's own change, and answers. */
    public void takeOver(Context ctx, Principal principal, BackendService.Takeover change, WriteOptions given) {
        WriteOptions options = given.comment().isEmpty() ? given.commented(change.comment()) : given;
        answerWithTransaction(
                ctx,
                principal,
                commit(new Request(principal, change.operations(), change.expected(), options)),
                options);
    }

    /** Whether the request's idempotency key has led to a transaction already. */
    public boolean isKeyUsed(Principal principal, WriteOptions options) {
        return earlier(principal, options).isPresent();
    }

    /** The transaction that the request's idempotency key has led to. */
    public Optional<CommitResult> earlier(Principal principal, WriteOptions options) {
        String key = options.idempotencyKey();
        return key.isEmpty() ? Optional.empty() : services.transactions().earlier(principal, key);
    }

    /** Refuses more operations than one change may have. */
    void checkCount(int operations) {
        services.transactions().checkCount(operations);
    }

    /** Refuses operations that are wrong by themselves; commits nothing. */
    void examine(Request request) {
        services.transactions().examine(request.command());
    }

    /** Undoes a transaction, as {@link #commit} does. */
    CommitResult rollBack(Principal principal, long index, WriteOptions options) {
        var request =
                new RollbackCommand(principal, index, options.comment(), options.idempotencyKey(), options.dryRun());
        CommitResult result = orRequest(
                options,
                () -> services.transactions()
                        .rollbacks()
                        .rollBack(request, options.confirmation(), options.abandoned()),
                () -> services.changeRequests()
                        .filing()
                        .request(services.transactions().rollbacks().undoing(request)));
        return undoneIfRefused(principal, result, options);
    }

    /** {@link #answer} to a request for a transaction, which is what it creates. */
    public void answerWithTransaction(Context ctx, Principal principal, CommitResult result, WriteOptions options) {
        answer(ctx, principal, result, options, locate(ctx, result));
    }

    /**
     * Answers with what a change led to, once its backends have answered where the request waits for them.
     *
     * @param status what a change that came through is answered with
     */
    public void answer(Context ctx, Principal principal, CommitResult result, WriteOptions options, int status) {
        ObjectNode body = outcome(ctx, principal, result, options, status, options.dryRun());
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    /** {@link #answerWithTransaction} with a summary of the change among its members, in the place of a dry run's edits. */
    public void answerWithSummary(
            Context ctx, Principal principal, CommitResult result, WriteOptions options, ObjectNode summary) {
        ObjectNode body = outcome(ctx, principal, result, options, locate(ctx, result), false);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body.setAll(summary)));
    }

    /** Says where a new transaction is, and gives the status for it. */
    private static int locate(Context ctx, CommitResult result) {
        if (result.index() == 0) {
            return 200;
        }
        ctx.header("Location", TransactionResource.url(result.index()));
        return 201;
    }

    /** Sets the status and the headers, and gives the body. */
    private ObjectNode outcome(
            Context ctx,
            Principal principal,
            CommitResult result,
            WriteOptions options,
            int status,
            boolean withEdits) {
        if (result.index() > 0) {
            ctx.header(TransactionResource.HEADER, Long.toString(result.index()));
        }
        Optional<List<TargetResult>> results =
                options.patience().filter(_ -> result.index() > 0).map(wait -> await(ctx, result, wait, options));
        ArrayNode targets = targets(result, withEdits, results);
        List<String> statuses = targets.findValuesAsText("status");
        boolean pending = statuses.contains("pending") || statuses.contains("unreachable");
        if (pending) {
            ctx.header("Location", TransactionResource.url(result.index()));
        }
        ObjectNode body = body(result, targets);
        if (options.dryRun()) {
            addPreviews(principal, result.targets(), result.isUndo(), body);
            addObjections(result.objections(), body);
        } else {
            pendingCommit(principal, result, options.confirmation())
                    .ifPresent(commit -> body.set("pending-commit", PendingCommitResource.json(commit)));
        }
        ctx.status(pending ? 202 : status);
        return body;
    }

    /** A request that is sent again finds the commit of the first one by its transaction. */
    private Optional<PendingCommit> pendingCommit(
            Principal principal, CommitResult result, @Nullable Confirmation wanted) {
        return wanted == null
                ? Optional.empty()
                : services.transactions().confirmedCommits().all(principal).stream()
                        .filter(commit -> result.index() > 0
                                ? commit.transaction() == result.index()
                                : commit.id().equals(wanted.id()))
                        .findFirst();
    }

    /** Adds why a change would not be committed as it is. */
    public static void addObjections(List<Objection> objections, ObjectNode body) {
        objections.forEach(one -> body.withArrayProperty("objections")
                .addObject()
                .put("check", one.check().word())
                .put("outcome", one instanceof Objection.Denial ? "deny" : "divert")
                .put("detail", one.message()));
    }

    /** Adds what the adapters would do for changes that are not committed, if they tell. */
    public void addPreviews(Principal principal, Map<TargetId, TargetChange> changes, boolean isUndo, ObjectNode body) {
        new TreeMap<>(changes).forEach((target, change) -> {
            for (BackendPreview preview : services.backendService().previews(principal, target, change, isUndo)) {
                body.withArrayProperty("previews")
                        .addObject()
                        .put("target", target.value())
                        .put("backend", preview.backend())
                        .put("system", preview.system())
                        .put("outcome", preview.outcome().name().toLowerCase(Locale.ROOT))
                        .put("text", preview.text());
            }
        });
    }

    /** Adds the destructive effects of a change set that is valid. */
    void addEffects(Principal principal, Preview preview, ObjectNode body) {
        addEffects(services.transactions().previews().effects(principal, preview), body);
    }

    public static void addEffects(List<DestructiveEffect> effects, ObjectNode body) {
        effects.forEach(effect -> body.withArrayProperty("effects")
                .addObject()
                .put("target", effect.target().value())
                .put("backend", effect.backend())
                .put("system", effect.system())
                .put("kind", effect.kind().toString())
                .put("path", effect.path().toString())
                .put("text", effect.text()));
    }

    private List<TargetResult> await(Context ctx, CommitResult result, Duration wait, WriteOptions options) {
        ctx.header("Preference-Applied", "wait=" + wait.toSeconds());
        BackendService.Awaited awaited = services.backendService()
                .await(result, options.undoIfRefused() ? Duration.ZERO : wait, null); // undoneIfRefused has waited
        awaited.refusal().ifPresent(refused -> {
            ArrayNode targets = targets(result, false, Optional.of(awaited.results()));
            throw new ProblemException(Problems.of(refused).with("targets", targets));
        });
        return awaited.results();
    }

    private ArrayNode targets(CommitResult result, boolean withEdits, Optional<List<TargetResult>> results) {
        ArrayNode targets = Json.array();
        new TreeMap<>(result.targets()).forEach((target, change) -> {
            ObjectNode entry = targets.addObject().put("target", target.value());
            json.revision(target, change.revision(), entry);
            results.ifPresent(all -> json.status(result.index(), target, change.revision(), all, entry));
            if (withEdits) {
                TransactionJson.change(change, entry);
            }
        });
        return targets;
    }

    private static ObjectNode body(CommitResult result, ArrayNode targets) {
        ObjectNode body = Json.object();
        if (result.index() > 0) {
            body.put("transaction", result.index());
        }
        body.put("changed", !result.targets().isEmpty())
                .put("time", result.time().toString());
        addEffects(result.effects(), body);
        body.set("targets", targets);
        result.allocated()
                .forEach(one -> body.withArrayProperty("allocated")
                        .addObject()
                        .put("target", one.target().value())
                        .put("path", one.path().toString())
                        .put("value", one.value()));
        return body;
    }
}
