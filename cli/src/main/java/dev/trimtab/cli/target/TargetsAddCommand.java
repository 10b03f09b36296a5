package dev.trimtab.cli.target;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.fleet.FleetApi;
import dev.trimtab.contract.fleet.TargetImportDto;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code targets add}. */
final class TargetsAddCommand {
    /** As the server's. */
    private static final int BYTES_MAX = 32 << 20;

    private TargetsAddCommand() {}

    static void addTo(Declaration targets) {
        Declaration add = targets.verb(
                "add",
                "Adds the devices of a CSV or XLSX file, such as NetBox's export, in one transaction.",
                "Example: trimtab targets add --model openconfig --version 1.0.0 --credentials lab --dry-run devices.csv");
        var file = add.argument("FILE", "the file, or - for standard input", Path.class);
        Map<String, Supplier<Optional<String>>> named = new LinkedHashMap<>();
        named.put("model", add.optionOf("--model MODEL", "the model of new targets", String.class));
        named.put("version", add.optionOf("--version VERSION", "its version", String.class));
        named.put("credentials", add.optionOf("--credentials NAME", "the credentials of new targets", String.class));
        named.put("protocol", add.optionOf("--protocol TEXT", "gnmi or netconf", String.class));
        named.put("port", add.optionOf("--port PORT", "the port of new targets", String.class));
        named.put("profile", add.optionOf("--profile NAME", "their device profile, such as sr-linux", String.class));
        var others = add.repeatedOption(
                "--default FIELD=VALUE",
                "any other setting of new targets, such as drift=correct or label:region=north");
        var columns = add.repeatedOption(
                "--column HEADING=FIELD",
                "what a column means, such as 'OOB IP=address', Serial=label:serial or Rack=ignore");
        var sheet = add.optionOf("--sheet TEXT", "the sheet of a workbook", String.class);
        var mapsNames = add.flag(
                "--map-names", "converts names to valid target names: lower case, with hyphens for other characters");
        var skips = add.flag("--skip-without-address", "leaves out rows whose address is empty");
        var observes = add.flag("--observe-only", "never writes to the new targets, and imports them periodically");
        var updates = add.flag("--update", "updates existing targets with the values in the file");
        var options = add.options(new ChangeOptions());
        var output = add.options(new ChangeOutput(add.terminal(), answer -> lines(TargetImportDto.of(answer))));
        add.runs(api -> {
            List<String> defaults = new ArrayList<>(others.get());
            named.forEach((field, value) -> value.get().ifPresent(text -> defaults.add(field + "=" + text)));
            if (observes.get()) {
                defaults.add("observe-only=true");
            }
            if (add.terminal().isInteractive() && defaults.stream().noneMatch(pair -> pair.matches("(.*,)?drift=.*"))) {
                defaults.add("drift=report");
            }
            var call = Call.of(FleetApi.ADD_TARGETS)
                    .filter("defaults", pairs(defaults))
                    .filter("columns", pairs(columns.get()))
                    .query("sheet", sheet.get().orElse(null))
                    .query("map-names", mapsNames.get())
                    .query("skip-without-address", skips.get())
                    .query("update", updates.get())
                    .longerBy(Duration.ofMinutes(5));
            return output.make(api, call.request().file(add.terminal().bytes(file.get(), BYTES_MAX)), options);
        });
    }

    private static String pairs(List<String> pairs) {
        pairs.stream().filter(pair -> !pair.contains("=")).findFirst().ifPresent(pair -> {
            throw new WrongInputException("'" + pair + "' lacks its =");
        });
        return String.join(",", pairs);
    }

    private static List<String> lines(TargetImportDto answer) {
        List<String> columns = answer.columns().entrySet().stream()
                .map(one -> one.getKey() + " as " + one.getValue())
                .toList();
        return new Lines()
                .addEach("{}", answer.notes())
                .add("columns: {}", String.join(", ", columns))
                .addIf(!answer.ignored().isEmpty(), "not stored: {}", String.join(", ", answer.ignored()))
                .add(
                        "targets: {} new, {} updated, {} unchanged, {} skipped",
                        answer.added(),
                        answer.updated(),
                        answer.unchanged(),
                        answer.skipped())
                .toList();
    }
}
