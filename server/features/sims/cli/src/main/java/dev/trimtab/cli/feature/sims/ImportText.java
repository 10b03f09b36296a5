package dev.trimtab.cli.feature.sims;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.sims.SimCountsDto;
import dev.trimtab.contract.sims.SimImportDto;
import dev.trimtab.contract.sims.SimRowDto;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The summary of an import, for people. */
final class ImportText {
    private static final int ROWS_MAX = 20;

    private ImportText() {}

    static List<String> lines(JsonNode answer, boolean withRows) {
        var summary = SimImportDto.of(answer);
        SimCountsDto cards = summary.cards();
        // A newer server may count further outcomes.
        int all = answer.path("cards").valueStream().mapToInt(JsonNode::asInt).sum();
        List<String> outcomes = Stream.of(
                        Map.entry(cards.newValue(), "new"),
                        Map.entry(cards.changed(), "changed"),
                        Map.entry(cards.unchanged(), "unchanged"),
                        Map.entry(cards.hidden(), "with keys that you may not compare"),
                        Map.entry(cards.retired(), "retired and left as they are"))
                .filter(outcome -> outcome.getKey() > 0)
                .map(outcome -> outcome.getKey() + " " + outcome.getValue())
                .toList();
        Lines lines = withRows ? rows(summary.rows(), all) : new Lines();
        lines.add("cards: {}; {} of {} come with keys", outcomes, summary.withKeys(), all);
        if (summary.newDevices() + summary.newMembers() > 0) {
            lines.add("devices: {} new, {} put into the group", summary.newDevices(), summary.newMembers());
        }
        return lines.addPresent("not stored: {}", summary.dropped())
                .addEach("note: {}", summary.notes())
                .toList();
    }

    private static Lines rows(List<SimRowDto> rows, int all) {
        var table = new Table("line", "card", "imsi", "iccid", "secrets", "outcome");
        for (SimRowDto row : rows.stream().limit(ROWS_MAX).toList()) {
            String outcome = row.outcome() + Plain.part(": {}", row.changes());
            table.row(row.line(), row.simId(), row.imsi(), row.iccid(), row.secrets(), outcome);
        }
        return table.and().addIf(all > ROWS_MAX, "and {} more", all - ROWS_MAX);
    }
}
