package dev.trimtab.api.rest;

import static dev.trimtab.contract.Dtos.raw;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.target.TargetResource;
import dev.trimtab.api.rest.transaction.ChangeSetJson;
import dev.trimtab.api.rest.workflow.WorkflowJson;
import dev.trimtab.contract.Wire;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.model.ModelId;
import dev.trimtab.queries.event.Event;
import dev.trimtab.timeline.edit.TransactionJson;
import dev.trimtab.workflow.runtime.InstanceUpdates;
import java.util.Optional;
import java.util.OptionalLong;

/** Events as server-sent events have them: a name, JSON, and for what has a place in the log an id to go on from. */
final class EventJson {
    private final TransactionJson transactions;

    EventJson(TransactionJson transactions) {
        this.transactions = transactions;
    }

    static String name(Event event) {
        return switch (event) {
            case Event.Committed _ -> "transaction";
            case Event.Missed _ -> "missed";
            case Event.Answered _ -> "answer";
            case Event.TargetChanged _ -> "target";
            case Event.TargetGone _ -> "target-gone";
            case Event.Reported _ -> "reported";
            case Event.ModelChanged _ -> "model";
            case Event.ModelGone _ -> "model-gone";
            case Event.ChangeSetChanged _ -> "change-set";
            case Event.ChangeSetGone _ -> "change-set-gone";
            case Event.RequestChanged _ -> "change-request";
            case Event.RequestGone _ -> "change-request-gone";
            case Event.Ready _ -> "ready";
        };
    }

    static String name(InstanceUpdates.News news) {
        return switch (news) {
            case InstanceUpdates.News.Changed _ -> "workflow-instance";
            case InstanceUpdates.News.Gone _ -> "workflow-instance-gone";
        };
    }

    static ObjectNode data(InstanceUpdates.News news) {
        return switch (news) {
            case InstanceUpdates.News.Changed(var instance) ->
                WorkflowJson.summary(instance).toJson();
            case InstanceUpdates.News.Gone(String id) -> Json.object().put("id", id);
        };
    }

    /** The transaction that a client knows then; empty for what has no place in the log. */
    static OptionalLong position(Event event) {
        return switch (event) {
            case Event.Committed(var entry) ->
                OptionalLong.of(entry.transaction().index());
            case Event.Missed(long transaction) -> OptionalLong.of(transaction);
            case Event.Ready(long transaction) -> OptionalLong.of(transaction);
            default -> OptionalLong.empty();
        };
    }

    ObjectNode data(Event event) {
        return switch (event) {
            case Event.Committed(var entry) -> transactions.entry(entry, false).toJson();
            case Event.Missed(long transaction) -> Json.object().put("transaction", transaction);
            case Event.Answered(var result) -> answer(result);
            case Event.TargetChanged(var target, var state) ->
                withState(TargetResource.dto(target).toJson(), state);
            case Event.TargetGone(var target) -> Json.object().put("name", target.value());
            case Event.Reported(var target, var time, var edits, boolean more) ->
                Wire.object("name", target.value(), "time", time, "edits", TransactionJson.edits(edits), "more", more);
            case Event.ModelChanged(var model, var state) ->
                withState(model(model.id()).put("title", model.title()), state);
            case Event.ModelGone(var model) -> model(model);
            case Event.ChangeSetChanged(var set) -> ChangeSetJson.summary(set).toJson();
            case Event.ChangeSetGone(String id) -> Json.object().put("id", id);
            case Event.RequestChanged(String id, String status) ->
                Json.object().put("id", id).put("status", status);
            case Event.RequestGone(String id) -> Json.object().put("id", id);
            case Event.Ready(long transaction) -> Json.object().put("transaction", transaction);
        };
    }

    private static ObjectNode answer(TargetResult result) {
        ObjectNode json = Json.object()
                .put("transaction", result.index())
                .put("target", result.target().value())
                .put("revision", result.revision().value())
                .put("time", result.time().toString())
                .put("status", result.status().word());
        return result.message().isEmpty() ? json : json.put("reason", result.message());
    }

    private static ObjectNode model(ModelId id) {
        return Json.object().put("name", id.name()).put("version", id.version());
    }

    private static ObjectNode withState(ObjectNode json, Optional<String> state) {
        state.ifPresent(text -> json.set("state", raw(text)));
        return json;
    }
}
