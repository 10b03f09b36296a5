package dev.trimtab.api.rest.history;

import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.CsvAnswer;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.contract.table.HistoryCsv;
import dev.trimtab.contract.transactions.HistoryPageDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.timeline.Timeline;
import dev.trimtab.timeline.edit.EditSentences;
import dev.trimtab.timeline.edit.TransactionJson;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The timeline of changes, edits at devices and alarms: {@code /api/v1/history}. */
public record HistoryResource(
        Kernel kernel,
        History history,
        FeaturePorts features,
        TransactionJson json,
        Supplier<EditSentences> sentences) {
    private static final int LIMIT_DEFAULT = 50;
    private static final int LIMIT_MAX = 500;

    public void list(Call<?> call) {
        Query query = call.query();
        HistoryFilter filter = TransactionResource.filter(call, kernel.reads());
        List<String> kinds = query.words("kind", Timeline.KINDS);
        BiFunction<String, Integer, HistoryPageDto> pages =
                (before, limit) -> new Timeline(sources(), call.principal(), filter, kinds).page(before, limit);
        if (!CsvAnswer.isAsked(query)) {
            call.answer(
                    pages.apply(query.text("before", ""), (int) query.number("limit", 1, LIMIT_MAX, LIMIT_DEFAULT)));
            return;
        }
        CsvAnswer.send(
                call.ctx(),
                "history",
                HistoryCsv.HEADER,
                pages.apply("", LIMIT_MAX),
                page -> Optional.ofNullable(page.next()).map(next -> pages.apply(next, LIMIT_MAX)),
                HistoryCsv::lines);
    }

    private Timeline.Sources sources() {
        return new Timeline.Sources(
                kernel, history, json, sentences.get(), features.stagedChanges(), features.pastAlarms());
    }
}
