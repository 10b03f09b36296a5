package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Body;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Drafts;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.RefusedEditsException;
import dev.trimtab.changes.What;
import dev.trimtab.contract.reviews.ChangeSetDto;
import dev.trimtab.contract.reviews.ChangeSetListDto;
import dev.trimtab.contract.reviews.ChangeSetSummaryDto;
import dev.trimtab.contract.reviews.ChangeSetTitleDto;
import dev.trimtab.contract.reviews.ReviewDto;
import dev.trimtab.contract.reviews.ReviewsApi;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.Referral;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.reviews.changeset.ConflictsException;
import dev.trimtab.reviews.changeset.Review;
import dev.trimtab.timeline.edit.EditGroups;
import dev.trimtab.timeline.edit.TransactionJson;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The caller's drafts: {@code /api/v1/change-sets}. */
public record ChangeSetResource(
        ChangeSets sets,
        ChangeRequests changeRequests,
        ChangeService changes,
        ChangeCodec codec,
        TransactionService transactions) {
    public ChangeSetListDto list(Call<?> call) {
        Map<String, String> requests = changeRequests.ofChangeSets(call.principal());
        return new ChangeSetListDto(each(
                sets.all(call.principal()), set -> ChangeSetJson.summary(set).withApproval(requests.get(set.id()))));
    }

    public ChangeSetSummaryDto create(Call<ChangeSetTitleDto> call) {
        ChangeSet set = sets.create(call.principal(), call.largeBody().titleOr(""));
        call.ctx().header("Location", ReviewsApi.GET_CHANGE_SET.url(set.id()));
        return ChangeSetJson.summary(set);
    }

    /** Creates a change set that takes a target, or a place in it, back to an earlier revision. */
    public ChangeSetDto goBack(Call<?> call) {
        Principal principal = call.principal();
        Revision revision = call.query()
                .revision("revision")
                .orElseThrow(() -> Json.malformed("query parameter 'revision' is missing: the revision to restore"));
        Drafts.Edited way = explaining(() -> changes.drafts()
                .backTo(principal, call.target(), revision, call.query().pathOrRoot("path")));
        call.ctx().header("Location", ReviewsApi.GET_CHANGE_SET.url(way.draft().id()));
        return whole(call, way.draft()).withWarnings(nullIfEmpty(way.warnings()));
    }

    public ChangeSetDto get(Call<?> call) {
        return whole(call, sets.require(call.principal(), call.param("id")));
    }

    public ChangeSetSummaryDto rename(Call<ChangeSetTitleDto> call) {
        String title = call.largeBody().titleOr("");
        return ChangeSetJson.summary(sets.rename(call.principal(), call.param("id"), title));
    }

    public void discard(Call<?> call) {
        sets.discard(call.principal(), call.param("id"));
    }

    /** Adds operations, in the form of a transaction's. */
    public ChangeSetDto add(Call<?> call) {
        Context ctx = call.ctx();
        var request = TransactionRequest.of(
                Json.read(ctx.bodyAsBytes()), Media.ofBody(ctx).strict(), transactions::checkCount, null);
        What.Transaction wanted = request.withTargets();
        if (!wanted.expected().isEmpty() || !request.comment().isEmpty() || request.verify() != null) {
            throw Json.malformed("a draft takes 'operations' only; the comment is for the commit");
        }
        try {
            Drafts.Edited added = changes.drafts().add(call.principal(), call.param("id"), wanted, codec.options(call));
            return whole(call, added.draft()).withWarnings(nullIfEmpty(added.warnings()));
        } catch (RefusedEditsException e) {
            if (e.failure() instanceof Failure.Denied(String reason)) {
                RequestAudit.note(ctx, reason);
            }
            throw MistakeJson.refusal(e, request.unreadable());
        }
    }

    /** Takes out the changes at or below a path. */
    public ChangeSetDto restore(Call<?> call) {
        String target = call.query().text("target");
        if (target == null) {
            throw Json.malformed("query parameter 'target' is missing: whose changes are to be taken out");
        }
        Path path = call.query().pathOrRoot("path");
        return whole(call, sets.restore(call.principal(), call.param("id"), ModelRequest.target(target), path));
    }

    public ChangeSetDto remove(Call<?> call) {
        String number = call.param("number");
        if (!number.matches("\\d{1,9}")) {
            throw Json.malformed("an operation is named by its number, not by '" + number + "'");
        }
        return whole(call, sets.remove(call.principal(), call.param("id"), Long.parseLong(number)));
    }

    public ReviewDto review(Call<?> call) {
        Review review = sets.review(call.principal(), call.param("id"));
        EditGroups groups = EditGroups.ifShorter(
                each(
                        new TreeMap<>(review.preview().changes()).entrySet(),
                        one -> TransactionJson.change(one.getKey(), one.getValue())),
                codec.sentences().get());
        return checked(call.principal(), review).withGroups(groups.groups()).withSummary(groups.summary());
    }

    private ReviewDto checked(Principal principal, Review review) {
        if (!review.mistakes().isEmpty()) {
            return ChangeSetJson.review(review, List.of(), review.preview().notices());
        }
        Optional<CommitResult> dryRun = sets.dryRun(principal, review.set());
        List<Objection> objections = dryRun.map(CommitResult::objections).orElse(List.of());
        return ChangeSetJson.review(
                        review, objections, dryRun.map(CommitResult::notices).orElse(Notices.NONE))
                .withEffects(TransactionJson.effects(transactions.previews().effects(principal, review.preview())))
                .withPreviews(codec.previews().of(principal, review.preview().changes(), false))
                .withObjections(TransactionJson.objections(objections))
                .withApprovalRules(Referral.among(objections)
                        .map(needs -> ChangeRequestResource.rules(needs.rules()))
                        .orElse(null));
    }

    public void commit(Call<?> call) {
        commit(call, new What.Draft(call.param("id"), call.query().truth("force", false)));
    }

    /** Commits a draft or a change request. The body's comment comes before that of the options. */
    void commit(Call<?> call, What what) {
        Options options = codec.options(call);
        String comment = Body.read(call.ctx().bodyAsBytes(), ReviewsApi.COMMIT_CHANGE_SET)
                .commentOr("");
        var change = new Change(
                call.principal(),
                what,
                comment.isEmpty() ? options : options.on(options.terms().commented(comment)));
        codec.sendCreated(call.ctx(), explaining(() -> changes.make(change)));
    }

    /** Answers conflicts and mistakes with all of their places. */
    static <T> T explaining(Supplier<T> work) {
        try {
            return work.get();
        } catch (ConflictsException e) {
            throw new ProblemException(Problem.of(
                            409,
                            "conflict",
                            "Another change came first",
                            e.failure().message())
                    .with("conflicts", ChangeSetJson.conflicts(e.conflicts())));
        } catch (MistakesException e) {
            throw new ProblemException(
                    Problems.of(e.failure()).with("violations", MistakeJson.violations(e.mistakes(), _ -> null)));
        }
    }

    private ChangeSetDto whole(Call<?> call, ChangeSet set) {
        return ChangeSetJson.whole(sets.shown(call.principal(), set));
    }
}
