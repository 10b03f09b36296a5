package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfZero;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.Dto;
import dev.trimtab.contract.common.ApiAllocatedDto;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiPendingCommitDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.edit.EditGroups;
import dev.trimtab.timeline.edit.EditSentences;
import dev.trimtab.timeline.edit.TransactionJson;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decodes the options of a change, and encodes its answer. It makes no change, so features share it. */
public record ChangeCodec(
        RestSettings settings,
        TransactionJson json,
        Supplier<EditSentences> sentences,
        PreviewJson previews,
        ConfirmedCommits commits) {
    private static final Set<String> UNANSWERED = Set.of("pending", "unreachable");

    public Options options(Call<?> call) {
        return WriteOptions.of(call.ctx(), call.query(), settings, null);
    }

    public Change change(Call<?> call, What what) {
        return new Change(call.principal(), what, options(call));
    }

    /** Answers a request that creates a transaction. */
    public void sendCreated(Context ctx, Answer answer) {
        send(ctx, created(ctx, answer, answer.change().isDryRun()));
    }

    /** Answers with the {@code status} if the change has succeeded, and nobody waits for a backend any more. */
    public void send(Context ctx, Answer answer, int status) {
        send(ctx, outcome(ctx, answer, status, answer.change().isDryRun()));
    }

    public static void send(Context ctx, Dto answer) {
        ctx.contentType(Media.JSON.type()).result(Json.bytes(answer.toJson()));
    }

    /** The body of {@link #sendCreated}, for a caller that adds to it and sends it. */
    public ApiChangeDto created(Context ctx, Answer answer, boolean withEdits) {
        return outcome(ctx, answer, locate(ctx, answer.result()), withEdits);
    }

    /** The answer to a dry run that a feature has made, with its equal edits in groups. */
    public ApiChangeDto preview(Principal principal, CommitResult tried) {
        ApiChangeDto body =
                body(tried, targets(tried, true, null), tried.notices().warnings());
        return grouped(withFindings(body, principal, tried, Map.of()));
    }

    /** Adds the groups of equal edits to an answer, even if it has only a few targets. */
    ApiChangeDto grouped(ApiChangeDto answer) {
        if (answer.groups() != null) {
            return answer;
        }
        EditGroups groups = EditGroups.of(answer.targets(), sentences.get());
        return answer.withGroups(groups.groups()).withSummary(groups.summary());
    }

    /** Sets the location of a new transaction, and returns the status for it. */
    private static int locate(Context ctx, CommitResult result) {
        if (result.index() == 0) {
            return 200;
        }
        ctx.header("Location", TransactionsApi.GET_TRANSACTION.url(result.index()));
        return 201;
    }

    /** Sets the status and the headers, and returns the body. A backend's refusal is a problem. */
    public ApiChangeDto outcome(Context ctx, Answer answer, int status, boolean withEdits) {
        CommitResult result = answer.result();
        if (result.index() > 0) {
            ctx.header(TransactionResource.HEADER, Long.toString(result.index()));
        }
        Answer.Delivery delivery = answer.delivery();
        List<ApiTargetChangeDto> targets = targets(result, withEdits, result.index() > 0 ? delivery : null);
        if (delivery != null) {
            requireNoRefusal(ctx, answer, delivery);
            delivery.unchanged().forEach(one -> targets.add(unchanged(one)));
        }
        boolean pending = targets.stream().anyMatch(ChangeCodec::isPending);
        if (pending) {
            locate(ctx, result);
        }
        ctx.status(pending ? 202 : status);
        ApiChangeDto body = body(result, targets, answer.warnings());
        return answer.change().isDryRun()
                ? withFindings(
                        body,
                        answer.change().principal(),
                        result,
                        answer.trial().imported())
                : body.withPendingCommit(pendingCommit(answer));
    }

    private static ApiChangeDto body(CommitResult result, List<ApiTargetChangeDto> targets, List<String> warnings) {
        return new ApiChangeDto(!result.targets().isEmpty(), targets)
                .withTransaction(nullIfZero(result.index()))
                .withTime(result.time())
                .withWarnings(nullIfEmpty(warnings))
                .withEffects(TransactionJson.effects(result.effects()))
                .withAllocated(nullIfEmpty(each(
                        result.allocated(),
                        one -> new ApiAllocatedDto(
                                one.target().value(), one.path().toString(), one.value()))));
    }

    /** Adds what only a dry run tells. */
    private ApiChangeDto withFindings(
            ApiChangeDto body, Principal principal, CommitResult tried, Map<TargetId, List<Edit>> imported) {
        EditGroups groups = EditGroups.ofMany(body.targets(), sentences.get());
        return body.withPreviews(previews.of(principal, tried.targets(), tried.isUndo(), imported))
                .withGroups(groups.groups())
                .withSummary(groups.summary())
                .withNotInEffect(TransactionJson.notInEffect(tried.notices()))
                .withObjections(TransactionJson.objections(tried.objections()))
                .withTransfers(TransactionJson.transfers(tried.notices()));
    }

    private void requireNoRefusal(Context ctx, Answer answer, Answer.Delivery delivery) {
        Duration patience = answer.change().options().patience();
        if (answer.result().index() > 0 && patience != null) {
            ctx.header("Preference-Applied", "wait=" + patience.toSeconds());
        }
        delivery.refusal().ifPresent(refused -> {
            ApiPendingCommitDto pending = pendingCommit(answer);
            String lock = pending == null
                    ? ""
                    : ". Its targets stay locked until " + pending.deadline()
                            + "; to undo it now, run: trimtab pending cancel " + pending.id();
            throw new ProblemException(Problems.of(
                            new Failure.Refused(refused.target(), refused.transaction(), refused.reason() + lock, 0))
                    .with("targets", targets(answer.result(), false, delivery)));
        });
        delivery.earlierRefusal().ifPresent(refused -> {
            throw refused.asException();
        });
    }

    private ApiTargetChangeDto unchanged(TargetResult one) {
        return json.withStatus(
                new ApiTargetChangeDto(one.target().value())
                        .withRevision(one.revision().value()),
                one.index(),
                one.target(),
                one.revision(),
                one.status() == TargetResult.Status.PENDING ? Map.of() : Map.of(one.target(), one));
    }

    private static boolean isPending(ApiTargetChangeDto target) {
        return UNANSWERED.contains(target.statusOr(""))
                || target.backendsOrEmpty().stream().anyMatch(backend -> UNANSWERED.contains(backend.status()));
    }

    /** A request that is sent again finds the commit of the first one by its transaction. */
    private @Nullable ApiPendingCommitDto pendingCommit(Answer answer) {
        Confirmation wanted = answer.change().options().confirmation();
        long index = answer.result().index();
        return wanted == null
                ? null
                : commits.all(answer.change().principal()).stream()
                        .filter(commit -> index > 0
                                ? commit.transaction() == index
                                : commit.id().equals(wanted.id()))
                        .findFirst()
                        .map(PendingCommitResource::dto)
                        .orElse(null);
    }

    private List<ApiTargetChangeDto> targets(
            CommitResult result, boolean withEdits, Answer.@Nullable Delivery delivery) {
        List<ApiTargetChangeDto> targets = new ArrayList<>();
        Map<TargetId, TargetResult> results = delivery == null ? null : TransactionJson.byTarget(delivery.results());
        new TreeMap<>(result.targets()).forEach((target, change) -> {
            ApiTargetChangeDto one = json.committed(target, change, withEdits);
            targets.add(
                    results == null ? one : json.withStatus(one, result.index(), target, change.revision(), results));
        });
        return targets;
    }
}
