package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfZero;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.transactions.OldestTransactionDto;
import dev.trimtab.contract.transactions.TransactionDto;
import dev.trimtab.contract.transactions.TransactionPageDto;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The history: {@code /api/v1/transactions}. */
public record TransactionResource(History history, ReadService reads, TransactionJson json) {
    public static final String HEADER = "Trimtab-Transaction";

    private static final int LIMIT_DEFAULT = 50;

    public TransactionDto get(Call<?> call) {
        History.Entry entry = history.require(call.principal(), index(call));
        OptionalLong undo = history.undoOf(entry);
        return json.entry(entry, true).withTakenBackBy(undo.isPresent() ? undo.getAsLong() : null);
    }

    /** The transaction that the path of a request names. */
    public static long index(Call<?> call) {
        String index = call.param("index");
        if (!index.matches("\\d{1,18}")) {
            throw Json.malformed("a transaction is named by its number, not by '" + index + "'");
        }
        return Long.parseLong(index);
    }

    /** The newest first; {@code next} is the value of {@code before} that gives the next page, and is absent on the last. */
    public TransactionPageDto list(Call<?> call) {
        Query query = call.query();
        int limit = (int) query.number("limit", 1, History.PAGE_MAX, LIMIT_DEFAULT);
        long before = query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        History.Page page = history.page(call.principal(), filter(call, reads), before, limit);
        return new TransactionPageDto(
                each(page.entries(), entry -> json.entry(entry, false)),
                nullIfZero(page.next().orElse(0)),
                page.oldest()
                        .map(oldest -> new OldestTransactionDto(oldest.index(), oldest.time()))
                        .orElse(null));
    }

    /** Reads the filters that all lists of the history have. */
    public static HistoryFilter filter(Call<?> call, ReadService reads) {
        Query query = call.query();
        String target = query.text("target");
        if (target == null && query.text("path") != null) {
            throw Json.malformed("query parameter 'path' needs 'target': a path is one of a target");
        }
        return new HistoryFilter(
                Optional.ofNullable(target).map(ModelRequest::target),
                query.pathOrRoot("path"),
                query.text("principal", ""),
                query.time("since", Instant.MIN),
                query.time("until", Instant.MAX),
                query.text("comment", ""),
                query.selector()
                        .map(selector -> Set.copyOf(reads.select(call.principal(), selector)))
                        .orElse(Set.of()));
    }
}
