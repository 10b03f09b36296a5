package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.each;

import com.google.common.collect.AbstractSequentialIterator;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.fleet.RowDto;
import dev.trimtab.contract.fleet.RowsDto;
import dev.trimtab.contract.fleet.UncheckedTargetsDto;
import dev.trimtab.contract.table.RowsTable;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.AnswerPage;
import dev.trimtab.queries.list.Inquiry;
import dev.trimtab.queries.list.RowQuestion;
import dev.trimtab.queries.list.RowSearch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Questions over many targets: {@code /api/v1/rows}. */
public record QuestionResource(ReadService reads, AnswerSource source) {
    private static final int LIMIT = 1000;
    private static final int LIMIT_MAX = 10_000;

    public void get(Call<?> call) {
        Query query = call.query();
        String path = query.path("path").toString();
        RowQuestion question = query.truth("defaults", true)
                ? new RowQuestion(path, query.text("filter", ""), query.text("fields", ""))
                : RowQuestion.withoutDefaults(path, query.text("filter", ""), query.text("fields", ""));
        var search = RowSearch.of(query.text("search", ""));
        List<TargetId> targets = reads.select(call.principal(), query.requiredSelector());
        boolean areAllLoaded = Collections.disjoint(Set.copyOf(reads.loading(call.principal())), targets);
        var inquiry = new Inquiry(reads, call.principal(), question, source, from(query, AnswerSource.From.STORE));
        send(call, false, (limit, cursor) -> {
            var page = AnswerPage.of(inquiry, targets, limit, cursor, search, query.truth("count", true));
            if (cursor.isEmpty() && areAllLoaded && question.misfitOfAll().isPresent()) {
                throw Json.malformed(question.misfitOfAll().orElseThrow());
            }
            return dto(page, _ -> Optional.empty());
        });
    }

    /** Reads the query parameters {@code devices} and {@code archive}. */
    public static AnswerSource.From from(Query query, AnswerSource.From usual) {
        boolean devices = query.truth("devices", false);
        if (query.truth("archive", false)) {
            if (devices) {
                throw Json.malformed("'devices' reads the devices now, and 'archive' does not; choose one");
            }
            return AnswerSource.From.ARCHIVE;
        }
        return devices ? AnswerSource.From.DEVICE : usual;
    }

    /** Sends the page that the query asks for, or all of them as a file. {@code pages} gets a limit and a cursor. */
    public static void send(Call<?> call, boolean hasSince, BiFunction<Integer, String, RowsDto> pages) {
        Query query = call.query();
        String format = query.text("format", "json");
        if (format.equals("json")) {
            call.answer(pages.apply((int) query.number("limit", 1, LIMIT_MAX, LIMIT), query.text("cursor", "")));
            return;
        }
        if (!Set.of("csv", "xlsx").contains(format) || query.text("limit") != null || query.text("cursor") != null) {
            throw Json.malformed("query parameter 'format' is json, or csv or xlsx without 'limit' and 'cursor'");
        }
        RowsDto first = pages.apply(LIMIT_MAX, "");
        var table = new RowsTable(first.columns(), hasSince);
        Iterator<RowsDto> all = new AbstractSequentialIterator<RowsDto>(first) {
            @Override
            protected @Nullable RowsDto computeNext(RowsDto page) {
                return page.next() == null ? null : pages.apply(LIMIT_MAX, page.nextOr(""));
            }
        };
        call.ctx()
                .header("Cache-Control", "no-store")
                .header("Content-Disposition", "attachment; filename=\"rows." + format + "\"");
        try {
            if (format.equals("csv")) {
                writeCsv(
                        table,
                        all,
                        call.ctx().contentType("text/csv; charset=utf-8").outputStream());
            } else {
                RowsXlsx.write(table, all, call.ctx().contentType(RowsXlsx.TYPE).outputStream());
            }
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    private static void writeCsv(RowsTable table, Iterator<RowsDto> pages, OutputStream out) throws IOException {
        // Without the byte order mark, Excel misreads UTF-8.
        out.write(("\ufeff" + table.csvHeader()).getBytes(StandardCharsets.UTF_8));
        while (pages.hasNext()) {
            out.write(table.csvLines(pages.next()).getBytes(StandardCharsets.UTF_8));
        }
    }

    public static RowsDto dto(AnswerPage page, Function<AnswerPage.Row, Optional<Instant>> since) {
        RowsDto dto = new RowsDto(
                        page.columns(),
                        each(
                                page.rows(),
                                row -> new RowDto(row.target().value(), row.path(), row.values())
                                        .withSince(since.apply(row).orElse(null))))
                .withNext(page.next().orElse(null))
                .withOldest(page.oldest().orElse(null));
        List<UncheckedTargetsDto> unchecked = each(
                page.gaps().entrySet(),
                gap -> new UncheckedTargetsDto(gap.getKey(), each(gap.getValue(), TargetId::value))
                        .withStored(page.gapsOfDevices().contains(gap.getKey()) ? true : null));
        return page.totals()
                .map(all -> dto.withCount(all.rows()).withTargets(all.targets()).withUnchecked(unchecked))
                .orElse(unchecked.isEmpty() ? dto : dto.withUnchecked(unchecked));
    }
}
