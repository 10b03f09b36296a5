package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.model.Path;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The history: {@code /api/v1/transactions}. */
public final class TransactionResource {
    public static final String HEADER = "Trimtab-Transaction";
    private static final int LIMIT_DEFAULT = 50;

    private final History history;
    private final TransactionJson json;
    private final Changes changes;
    private final RestSettings settings;

    public TransactionResource(History history, TransactionJson json, Changes changes, RestSettings settings) {
        this.history = history;
        this.json = json;
        this.changes = changes;
        this.settings = settings;
    }

    static String url(long index) {
        return "/api/v1/transactions/" + index;
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        History.Entry entry = history.require(principal, index(ctx));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(json.entry(entry, true)));
    }

    /** Undoes a transaction with another one: POST of {@code /api/v1/transactions/{index}/rollback}. */
    public void rollBack(Context ctx, Principal principal) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        changes.answer(ctx, principal, changes.rollBack(principal, index(ctx), options), options, 200);
    }

    /** The transaction that the path of a request names. */
    public static long index(Context ctx) {
        String index = ctx.pathParam("index");
        if (!index.matches("\\d{1,18}")) {
            throw Json.malformed("a transaction is named by its number, not by '" + index + "'");
        }
        return Long.parseLong(index);
    }

    /** The newest first; {@code next} is the value of {@code before} that gives the next page, and is absent on the last. */
    public void list(Context ctx, Principal principal) {
        Query query =
                Query.of(ctx, Set.of("limit", "before", "target", "path", "principal", "comment", "since", "until"));
        int limit = (int) query.number("limit", 1, History.PAGE_MAX, LIMIT_DEFAULT);
        long before = query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        History.Page page = history.page(principal, filter(query), before, limit);
        ObjectNode body = Json.object();
        ArrayNode transactions = body.putArray("transactions");
        page.entries().forEach(entry -> transactions.add(json.entry(entry, false)));
        page.next().ifPresent(next -> body.put("next", next));
        page.oldest()
                .ifPresent(oldest -> body.putObject("oldest")
                        .put("transaction", oldest.index())
                        .put("time", oldest.time().toString()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    private static HistoryFilter filter(Query query) {
        String target = query.text("target");
        if (target == null && query.text("path") != null) {
            throw Json.malformed("query parameter 'path' needs 'target': a path is one of a target");
        }
        String principal = query.text("principal");
        String comment = query.text("comment");
        return new HistoryFilter(
                Optional.ofNullable(target).map(ModelRequest::target),
                query.text("path") == null ? Path.ROOT : query.path("path"),
                principal == null ? "" : principal,
                query.time("since", Instant.MIN),
                query.time("until", Instant.MAX),
                comment == null ? "" : comment);
    }
}
