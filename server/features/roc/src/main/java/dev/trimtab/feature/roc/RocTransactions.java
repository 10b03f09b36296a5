package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.roc.AetherTransactionDto;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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
    public List<AetherTransactionDto> list(Call<?> call) {
        Context ctx = call.ctx();
        long before = call.query().number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        History.Page page = history.pageWithEdits(call.principal(), HistoryFilter.ALL, before, History.PAGE_MAX);

        page.next().ifPresent(next -> ctx.header("Link", "<" + ctx.path() + "?before=" + next + ">; rel=\"next\""));
        return page.entries().reversed().stream()
                .map(entry -> dto(ctx, entry))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns empty for a transaction that ROC's portal cannot show, since it has changed no enterprise. */
    private Optional<AetherTransactionDto> dto(Context ctx, History.Entry entry) {
        var transaction = entry.transaction();
        String id = Long.toString(transaction.index());
        ObjectNode meta = Wire.object("key", id, "created", transaction.time(), "updated", transaction.time());
        ObjectNode status = Json.object();
        status(entry, status);
        ObjectNode details = Json.object();
        ArrayNode changes = details.putArray("change");
        Maps.filterValues(transaction.targets(), change -> RocFeature.shows(ctx, change.model()))
                .forEach((target, change) -> {
                    ArrayNode values = changes.addObject()
                            .put("target-name", target.value())
                            .putArray("path-values");
                    // The text of a model can have many megabytes, and ROC has no such target.
                    change.edits().forEach(edit -> add(edit, !target.equals(TargetId.SYSTEM), values));
                });
        return Optional.of(new AetherTransactionDto(
                        id, transaction.index(), transaction.principal(), meta, status, details))
                .filter(_ -> !changes.isEmpty() || !RocFeature.isBelowRoot(ctx));
    }

    private static void add(Edit edit, boolean withValue, ArrayNode values) {
        String path = edit.path().toString();
        ObjectNode json = values.addObject().put("path", path).putObject("path-value");
        json.put("path", path).put("deleted", edit instanceof Edit.Delete);
        if (withValue && edit instanceof Edit.Put put) {
            byte[] text = put.json().getBytes(StandardCharsets.UTF_8);
            byte[] value =
                    put.json().startsWith("\"") ? Json.read(text).asText().getBytes(StandardCharsets.UTF_8) : text;
            json.putObject("value")
                    .put("type", "STRING")
                    .put("bytes", value)
                    .put("value", new String(value, StandardCharsets.UTF_8));
        } else { // ROC's portal reads the value of every edit
            json.putObject("value").put("type", "EMPTY").put("value", "");
        }
    }

    /** {@code APPLIED} only if it has backends, and all have confirmed it. */
    private void status(History.Entry entry, ObjectNode json) {
        Optional<TargetResult> refusal =
                entry.results().stream().filter(TargetResult::wasRefused).findFirst();
        List<TargetId> answered = entry.results().stream()
                .filter(result -> result.status() != TargetResult.Status.NOT_VERIFIED
                        && result.status() != TargetResult.Status.DIFFERS)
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
