package dev.trimtab.cli.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.loops.LoopDto;
import dev.trimtab.contract.loops.LoopHoldDto;
import dev.trimtab.contract.loops.LoopRefusalDto;
import dev.trimtab.contract.reviews.ChangeSetDto;
import dev.trimtab.contract.reviews.PlannedChangeDto;
import dev.trimtab.contract.transactions.TransactionDto;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Loops for people. It takes JSON, since the record of a loop lacks its rules and stops. */
final class LoopText {
    private LoopText() {}

    static List<String> table(JsonNode list) {
        var table = new Table("loop", "mode", "targets", "rules", "proposals", "description");
        for (JsonNode json : list.path("loops")) {
            var loop = LoopDto.of(json);
            table.row(
                    loop.name(),
                    loop.mode(),
                    loop.target(),
                    json.path("rule").findValuesAsText("name"),
                    loop.waiting(),
                    loop.description());
        }
        return table.lines();
    }

    static List<String> details(JsonNode json, ChangePrinter printer) {
        var loop = LoopDto.of(json);
        Lines lines = new Lines().add("loop     {}, {}, on {}", loop.name(), loop.mode(), loop.target());
        json.path("rule").forEach(rule -> lines.add("rule     {}", entry(rule)));
        json.path("stop").forEach(stop -> lines.add("stop     {}", entry(stop)));
        for (LoopHoldDto hold : loop.holdsOrEmpty()) {
            lines.add("held     {} {} by {} until {}", hold.target(), hold.path(), hold.by(), hold.until());
        }
        for (LoopRefusalDto refusal : loop.refusalsOrEmpty()) {
            lines.add("refused  {} {}{}", refusal.time(), Plain.part("rule {}: ", refusal.rule()), refusal.detail());
        }
        for (ChangeSetDto proposal : loop.proposalsOrEmpty()) {
            lines.add("proposal {} {} {}", proposal.id(), proposal.created(), proposal.title());
            for (PlannedChangeDto one : proposal.changes()) {
                lines.add("  {} {}: {} -> {}", one.target(), one.path(), value(one.before()), value(one.value()));
            }
        }
        for (TransactionDto change : loop.changesOrEmpty()) {
            lines.add("changed  {} transaction {} {}", change.time(), change.transaction(), change.comment());
            lines.addIndented(printer.difference(ChangeText.targets(change)));
        }
        return lines.toList();
    }

    private static String value(@Nullable JsonNode value) {
        return value == null ? "(not set)" : Plain.of(value);
    }

    private static String entry(JsonNode entry) {
        return entry.propertyStream()
                .filter(member -> !Set.of("name", "path").contains(member.getKey()))
                .map(member -> ", " + member.getKey() + " "
                        + Plain.of(member.getValue()).replaceFirst("^(-?\\d+)\\.0$", "$1"))
                .collect(Collectors.joining("", Plain.line("{}: {}", entry.path("name"), entry.path("path")), ""));
    }
}
