package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.changes.What;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.reviews.ApprovalCommentDto;
import dev.trimtab.contract.reviews.ApprovalDecisionDto;
import dev.trimtab.contract.reviews.ApprovalDto;
import dev.trimtab.contract.reviews.ApprovalRuleDto;
import dev.trimtab.contract.reviews.ChangeRequestsDto;
import dev.trimtab.contract.reviews.EarlierRejectionDto;
import dev.trimtab.contract.reviews.NewChangeRequestDto;
import dev.trimtab.contract.reviews.ReviewsApi;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.timeline.edit.EditGroups;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes that wait for reviewers: {@code /api/v1/change-requests}. */
public record ChangeRequestResource(
        ChangeRequests requests,
        ReadService reads,
        History history,
        ChangeSetResource sets,
        ApproverWarnings warnings) {

    private View named(Call<?> call) {
        return requests.require(call.principal(), call.param("id"));
    }

    public ChangeRequestsDto list(Call<?> call) {
        List<String> known = Stream.of(ChangeRequest.Status.values())
                .map(ChangeRequest.Status::word)
                .toList();
        List<String> wanted = call.query().words("status", known);
        Predicate<Stream<String>> isSelected = ListChoice.selected(call, reads);
        List<View> all = requests.all(call.principal()).stream()
                .map(requests::asShown)
                .filter(view ->
                        wanted.contains(view.status().word()) && isSelected.test(view.request().targets().stream()))
                .toList();
        return new ChangeRequestsDto(
                each(ListChoice.page(call, all), view -> summary(call.principal(), view)), ListChoice.total(call, all));
    }

    public ApprovalDto request(Call<NewChangeRequestDto> call) {
        NewChangeRequestDto body = call.largeBody();
        Principal author = body.proposeOr(false) ? call.principal().as(Source.PROPOSAL) : call.principal();
        View view = ChangeSetResource.explaining(() -> requests.filing()
                .request(
                        author,
                        body.changeSet(),
                        Terms.NONE.commented(body.commentOr("")).allowing(WriteOptions.consent(call.query()))));
        call.ctx()
                .header(
                        "Location",
                        ReviewsApi.GET_CHANGE_REQUEST.url(view.request().id()));
        return whole(call.principal(), view);
    }

    public ApprovalDto get(Call<?> call) {
        Principal principal = call.principal();
        View view = requests.asShown(named(call));
        return whole(principal, view)
                .withPreviews(sets.codec().previews().of(principal, requests.previewed(principal, view), false));
    }

    public void withdraw(Call<?> call) {
        requests.withdraw(call.principal(), named(call).request().id());
    }

    public void commit(Call<?> call) {
        sets.commit(call, new What.Request(call.param("id"), call.query().truth("force", false)));
    }

    public ApprovalDto decide(Call<ApprovalCommentDto> call, boolean approves) {
        String comment = call.largeBody().commentOr("");
        return whole(
                call.principal(),
                requests.decide(call.principal(), named(call).request().id(), approves, comment));
    }

    private ApprovalDto whole(Principal principal, View view) {
        ApprovalDto summary =
                summary(principal, view).withEffects(TransactionJson.effects(requests.effects(principal, view)));
        var shown = new TreeMap<>(requests.changes(principal, view));
        boolean needsOthers = view.status() == ChangeRequest.Status.WAITING && !view.mayDecide();
        List<ApiTargetChangeDto> changes =
                each(shown.entrySet(), one -> TransactionJson.change(one.getKey(), one.getValue()));
        Notices notices = requests.notices(principal, view);
        List<String> all = new ArrayList<>(needsOthers ? warnings.of(view.request(), shown) : List.of());
        boolean isApproved = view.status().isOpen()
                && requests.mayCommit(principal, view.request().id());
        Optional<String> obstacle = isApproved && view.request().proposal() != null
                ? sets.changes().requests().obstacle(principal, view.request())
                : Optional.empty();
        obstacle.ifPresent(all::add);
        all.addAll(notices.warnings());
        return summary.withChanges(changes)
                .withMayCommit(isApproved && obstacle.isEmpty())
                .withEditGroups(
                        EditGroups.ofMany(changes, sets.codec().sentences().get())
                                .groups())
                .withEarlierRejections(nullIfEmpty(earlierRejections(principal, view)))
                .withWarnings(nullIfEmpty(all))
                .withNotInEffect(TransactionJson.notInEffect(notices))
                .withTransaction(transaction(principal, view.request()).orElse(null));
    }

    private List<EarlierRejectionDto> earlierRejections(Principal principal, View view) {
        return requests.rejectedBefore(principal, view).stream()
                .flatMap(earlier -> earlier.rejection().stream()
                        .map(one -> new EarlierRejectionDto(earlier.id(), one.by(), one.time(), one.comment())))
                .toList();
    }

    /** A request is marked in its transaction, which has no number then. It has the transaction's time. */
    private Optional<Long> transaction(Principal principal, ChangeRequest request) {
        Instant time = request.committed();
        if (time == null) {
            return Optional.empty();
        }
        String committer = request.proposal() == null
                ? request.author()
                : request.proposal().committer();
        var filter = new HistoryFilter(Optional.empty(), Path.ROOT, committer, time, time.plusNanos(1));
        return history.page(principal, filter, Long.MAX_VALUE, 1).entries().stream()
                .map(entry -> entry.transaction().index())
                .findFirst();
    }

    private ApprovalDto summary(Principal reader, View view) {
        ChangeRequest request = view.request();
        return new ApprovalDto(
                        request.id(),
                        view.status().word(),
                        request.author(),
                        request.isByPerson(),
                        request.commentFor(target -> reads.authorizer()
                                .decide(reader, Action.READ, target)
                                .allowsAnything()),
                        request.created(),
                        request.expires(),
                        view.mayDecide(),
                        view.mayWithdraw(),
                        List.copyOf(request.targets()),
                        rules(request.needs()),
                        each(
                                request.decisions(),
                                one -> new ApprovalDecisionDto(one.by(), one.approves(), one.time(), one.comment())))
                .withCommitter(
                        request.reviewerCommits() ? "reviewer" : request.proposal() == null ? "author" : "writer")
                .withCall(request.callsAction())
                .withChangeSet(request.draft() == null ? null : request.draft().id());
    }

    static List<ApprovalRuleDto> rules(Map<String, Set<String>> needs) {
        return each(
                needs.entrySet(),
                rule -> new ApprovalRuleDto(
                        rule.getKey(), rule.getValue().stream().sorted().toList()));
    }
}
