package dev.trimtab.api.rest.transaction;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Changes that wait for reviewers: {@code /api/v1/change-requests}.
 *
 * @param isApprovals whether this is {@code /api/v1/approvals}, which has only those that their authors commit
 */
public record ChangeRequestResource(
        ChangeRequests requests,
        History history,
        ChangeSetResource sets,
        ApproverWarnings warnings,
        boolean isApprovals) {

    public void addTo(ResourceRoutes routes, SessionResource session) {
        String one = url() + "/{id}";
        routes.add(url(), Map.of(GET, session.known(this::list), POST, session.administers(this::request)));
        routes.add(one, Map.of(GET, session.known(this::get), DELETE, session.administers(this::withdraw)));
        routes.post(one + "/commit", session.known(this::commit));
        routes.post(one + "/approve", session.administers((ctx, principal) -> decide(ctx, principal, true)));
        routes.post(one + "/reject", session.administers((ctx, principal) -> decide(ctx, principal, false)));
    }

    private String url() {
        return isApprovals ? "/api/v1/approvals" : "/api/v1/change-requests";
    }

    private boolean has(View view) {
        return !isApprovals || !view.request().reviewerCommits();
    }

    private View named(Context ctx, Principal principal) {
        View view = requests.require(principal, ctx.pathParam("id"));
        if (!has(view)) {
            throw ChangeRequests.notFound(view.request().id());
        }
        return view;
    }

    private void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        body.putArray(isApprovals ? "approvals" : "changeRequests")
                .addAll(requests.all(principal).stream()
                        .filter(this::has)
                        .map(ChangeRequestResource::summary)
                        .toList());
        SessionResource.answer(ctx, body);
    }

    private void request(Context ctx, Principal principal) {
        Map<String, String> body = texts(ctx, List.of("changeSet", "comment"));
        String changeSet = body.get("changeSet");
        if (changeSet == null) {
            throw Json.malformed("'changeSet' is missing: the change set that is to be approved");
        }
        View view = ChangeSetResource.explaining(
                () -> requests.filing().request(principal, changeSet, body.getOrDefault("comment", "")));
        ctx.status(201).header("Location", url() + "/" + view.request().id());
        answer(ctx, principal, view);
    }

    private void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, principal, named(ctx, principal));
    }

    private void withdraw(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        requests.withdraw(principal, named(ctx, principal).request().id());
        ctx.status(204);
    }

    private void commit(Context ctx, Principal principal) {
        View view = named(ctx, principal);
        ChangeRequest request = view.request();
        ChangeRequest.Draft draft = request.draft();
        if (request.reviewerCommits() && !view.mayDecide()) {
            throw new Failure.FailedPrecondition(
                            "a reviewer of " + request.author() + " commits request " + request.id())
                    .asException();
        }
        if (draft == null || !(request.reviewerCommits() || request.author().equals(principal.subject()))) {
            throw new Failure.FailedPrecondition(request.author() + (request.callsAction() ? " uses" : " commits")
                            + " request " + request.id()
                            + (view.status() == ChangeRequest.Status.APPROVED ? "" : " once it is approved")
                            + (draft == null ? ", by sending the same " + request.noun() + " again" : ""))
                    .asException();
        }
        sets.commit(ctx, principal, draft.id(), request.comment());
    }

    private void decide(Context ctx, Principal principal, boolean approves) {
        String comment = texts(ctx, List.of("comment")).getOrDefault("comment", "");
        answer(
                ctx,
                principal,
                requests.decide(principal, named(ctx, principal).request().id(), approves, comment));
    }

    private static Map<String, String> texts(Context ctx, List<String> names) {
        Query.of(ctx, Set.of());
        JsonNode body = ctx.bodyAsBytes().length == 0 ? Json.object() : Json.read(ctx.bodyAsBytes());
        if (!body.isObject()
                || !body.propertyStream()
                        .allMatch(one ->
                                names.contains(one.getKey()) && one.getValue().isTextual())) {
            throw Json.malformed("the body is no object with only these texts: " + String.join(", ", names));
        }
        return body.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().textValue()));
    }

    private void answer(Context ctx, Principal principal, View view) {
        ObjectNode body = summary(view);
        Changes.addEffects(requests.effects(principal, view), body);
        ArrayNode changes = body.putArray("changes");
        var shown = new TreeMap<>(requests.changes(principal, view));
        shown.forEach((target, change) ->
                TransactionJson.change(change, changes.addObject().put("target", target.value())));
        if (view.status() == ChangeRequest.Status.WAITING && !view.mayDecide()) {
            warnings.of(view.request(), shown)
                    .forEach(text -> body.withArray("warnings").add(text));
        }
        transaction(principal, view.request()).ifPresent(index -> body.put("transaction", index));
        SessionResource.answer(ctx, body);
    }

    /** A request is marked in its transaction, which has no number then. It has the transaction's time. */
    private Optional<Long> transaction(Principal principal, ChangeRequest request) {
        Instant time = request.committed();
        if (time == null) {
            return Optional.empty();
        }
        var filter = new HistoryFilter(Optional.empty(), Path.ROOT, request.author(), time, time.plusNanos(1));
        return history.page(principal, filter, Long.MAX_VALUE, 1).entries().stream()
                .map(entry -> entry.transaction().index())
                .findFirst();
    }

    private static ObjectNode summary(View view) {
        ChangeRequest request = view.request();
        ObjectNode json = Json.object()
                .put("id", request.id())
                .put("status", view.status().word())
                .put("author", request.author())
                .put("committer", request.reviewerCommits() ? "reviewer" : "author")
                .put("call", request.callsAction())
                .put("byPerson", request.isByPerson())
                .put("comment", request.comment())
                .put("created", request.created().toString())
                .put("expires", request.expires().toString())
                .put("mayDecide", view.mayDecide())
                .put("mayWithdraw", view.mayWithdraw());
        if (request.draft() != null) {
            json.put("changeSet", request.draft().id());
        }
        request.targets().forEach(json.putArray("targets")::add);
        json.set("rules", rules(request.needs()));
        ArrayNode decisions = json.putArray("decisions");
        request.decisions()
                .forEach(decision -> decisions
                        .addObject()
                        .put("by", decision.by())
                        .put("approves", decision.approves())
                        .put("time", decision.time().toString())
                        .put("comment", decision.comment()));
        return json;
    }

    static ArrayNode rules(Map<String, Set<String>> needs) {
        ArrayNode rules = Json.array();
        needs.forEach((name, groups) -> new TreeSet<>(groups)
                .forEach(rules.addObject().put("name", name).putArray("groups")::add));
        return rules;
    }
}
