package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.Backends;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Transactions in the form of Aether's ROC. Their {@code id} is their number as a string. */
public record RocTransactions(History history, Backends backends) {

    /** Answers a change as ROC does, with nothing but the id; that is empty if nothing has changed. A dry run keeps its answer. */
    public static Handler answeringId(Handler write) {
        return ctx -> {
            write.handle(ctx);
            String id = Objects.requireNonNullElse(ctx.res().getHeader(TransactionResource.HEADER), "");
            if (!id.isEmpty() || ctx.queryParam("dry-run") == null) {
                ctx.result("\"" + id + "\"");
            }
        };
    }

    /** {@code GET /transactions}: the newest ones, oldest first. The header {@code Link} leads to those before. */
    public void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("before"));
        long before = query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        History.Page page = history.pageWithEdits(principal, HistoryFilter.ALL, before, History.PAGE_MAX);
        ArrayNode list = Json.array();
        page.entries().reversed().forEach(entry -> list.add(json(entry)));
        page.next().ifPresent(next -> ctx.header("Link", "<" + ctx.path() + "?before=" + next + ">; rel=\"next\""));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(list));
    }

    private ObjectNode json(History.Entry entry) {
        var transaction = entry.transaction();
        String id = Long.toString(transaction.index());
        String time = transaction.time().toString();
        ObjectNode json =
                Json.object().put("id", id).put("index", transaction.index()).put("username", transaction.principal());
        json.putObject("meta").put("key", id).put("created", time).put("updated", time);
        status(entry, json.putObject("status"));
        ArrayNode changes = json.putObject("details").putArray("change");
        transaction.targets().forEach((target, change) -> {
            ArrayNode values =
                    changes.addObject().put("target-name", target.value()).putArray("path-values");
            // The text of a model can have many megabytes, and ROC has no such target.
            change.edits().forEach(edit -> add(edit, !target.equals(TargetId.SYSTEM), values));
        });
        return json;
    }

    private static void add(Edit edit, boolean withValue, ArrayNode values) {
        String path = edit.path().toString();
        ObjectNode json = values.addObject().put("path", path).putObject("path-value");
        json.put("path", path).put("deleted", edit instanceof Edit.Delete);
        if (withValue && edit instanceof Edit.Put put) {
            byte[] text = put.json().getBytes(StandardCharsets.UTF_8);
            byte[] value =
                    put.json().startsWith("\"") ? Json.read(text).asText().getBytes(StandardCharsets.UTF_8) : text;
            json.putObject("value").put("type", "STRING").put("bytes", value);
        }
    }

    /** {@code APPLIED} only if it has backends, and all have confirmed it. */
    private void status(History.Entry entry, ObjectNode json) {
        Optional<TargetResult> refusal =
                entry.results().stream().filter(TargetResult::wasRefused).findFirst();
        List<TargetId> answered = entry.results().stream()
                .filter(result -> result.status() != TargetResult.Status.NOT_VERIFIED)
                .map(TargetResult::target)
                .toList();
        boolean isPending = entry.transaction().targets().keySet().stream()
                .anyMatch(target -> backends.drives(target) && !answered.contains(target));
        if (refusal.isPresent()) {
            json.put("state", "FAILED")
                    .putObject("failure")
                    .put("type", "INVALID")
                    .put("description", refusal.get().message());
        } else {
            json.put("state", isPending || answered.isEmpty() ? "COMMITTED" : "APPLIED");
        }
    }
}
