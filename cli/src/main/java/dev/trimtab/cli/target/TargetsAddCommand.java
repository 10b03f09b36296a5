package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.onboarding.OnboardingApi;
import dev.trimtab.contract.onboarding.TargetImportDto;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** {@code targets add}. */
final class TargetsAddCommand {
    /** As the server's. */
    private static final int BYTES_MAX = 32 << 20;

    private static final int SHOWN_MAX = 20;

    private TargetsAddCommand() {}

    static void addTo(Declaration targets) {
        Declaration add = targets.verb(
                "add",
                "Adds one target, or all devices of a file: CSV, XLSX, or an inventory of Ansible, gnmic or containerlab.",
                "To keep targets in step with NetBox instead, see 'trimtab netbox'.");
        var source = add.argument("SOURCE", "the name of one target, a file, or - for standard input");
        var address =
                add.optionOf("--address HOST[:PORT]", "the device's address, if you add a single target", String.class);
        var model = add.optionOf("--model MODEL", "the model of new targets, as NAME or NAME/VERSION", String.class);
        Map<String, Supplier<Optional<String>>> named = new LinkedHashMap<>();
        named.put("model", () -> model.get().map(text -> text.replace("/", ",version=")));
        named.put(
                "version",
                add.optionOf(
                        "--version VERSION", "the model's version, if the server has several versions", String.class));
        named.put("credentials", add.optionOf("--credentials NAME", "the credentials of new targets", String.class));
        named.put(
                "proxy",
                add.optionOf("--proxy NAME", "the proxy through which the new targets are reached", String.class));
        named.put(
                "protocol",
                add.optionOf("--protocol TEXT", "the protocol of new targets, which is gnmi or netconf", String.class));
        named.put("port", add.optionOf("--port PORT", "the port of new targets", String.class));
        named.put(
                "profile",
                add.optionOf("--profile NAME", "the device profile of new targets, such as sr-linux", String.class));
        var others = add.repeatedOption(
                "--default FIELD=VALUE",
                "any other setting of new targets, such as drift=correct or label:region=north");
        var columns = add.repeatedOption(
                "--column HEADING=FIELD",
                "what a column means, such as 'OOB IP=address', Serial=label:serial or Rack=ignore");
        var sheet = add.optionOf("--sheet TEXT", "the sheet to read, if the file is a workbook", String.class);
        var mapsNames = add.flag(
                "--map-names", "converts names to valid target names: lower case, with hyphens for other characters");
        var skips = add.flag("--skip-without-address", "leaves out rows whose address is empty");
        var observes = add.flag("--observe-only", "never writes to the new targets, and imports them periodically");
        var updates = add.flag("--update", "updates existing targets with the values in the file");
        var operator = add.optionOf(
                "--operator USER",
                "also adds a user who may change only this target, and prints the user's password",
                String.class);
        var options = add.options(new ChangeOptions());
        BooleanSupplier isOne = () -> address.get().isPresent() || isName(source.get());
        var output = add.options(new ChangeOutput(
                add.terminal(),
                answer -> new Lines()
                        .addAll(options.dryRun() ? newTargets(answer.path("newTargets")) : List.of())
                        .addAll(lines(TargetImportDto.of(answer), isOne.getAsBoolean()))
                        .toList()));
        add.runs(api -> {
            List<String> defaults = new ArrayList<>(others.get());
            named.forEach((field, value) -> value.get().ifPresent(text -> defaults.add(field + "=" + text)));
            if (observes.get()) {
                defaults.add("observe-only=true");
            }
            var call = Call.of(OnboardingApi.ADD_TARGETS)
                    .filter("defaults", pairs(defaults))
                    .filter("columns", pairs(columns.get()))
                    .query("sheet", sheet.get().orElse(null))
                    .query("map-names", mapsNames.get())
                    .query("skip-without-address", skips.get())
                    .query("update", updates.get())
                    .longerBy(Duration.ofMinutes(5));
            var request = isOne.getAsBoolean()
                    ? call.query("name", source.get())
                            .query("address", address.get().orElse(null))
                            .request()
                            .file(new byte[0])
                    : call.request().file(add.terminal().bytes(Path.of(source.get()), BYTES_MAX));
            String user = operator.get().orElse(null);
            if (user == null) {
                return output.make(api, request, options);
            }
            if (!isOne.getAsBoolean() || !output.forPeople()) {
                throw new WrongInputException(
                        "--operator is for a single target and for the table format; otherwise use 'trimtab users add'");
            }
            var tenant = new Tenant(api, source.get(), user);
            tenant.requireNew();
            int exitCode = output.make(api, request, options);
            if (!options.dryRun() && tenant.hasTarget()) {
                add.terminal().out().println(tenant.addOperator());
            }
            return exitCode;
        });
    }

    /** A word with a dot counts as a file, so that a mistyped file name adds no target. */
    private static boolean isName(String word) {
        return word.matches("[^./-][^./]*") && (!Files.exists(Path.of(word)) || Files.isDirectory(Path.of(word)));
    }

    private static String pairs(List<String> pairs) {
        pairs.stream().filter(pair -> !pair.contains("=")).findFirst().ifPresent(pair -> {
            throw new WrongInputException("'" + pair + "' lacks its =");
        });
        return String.join(",", pairs);
    }

    /** Shows where the server would connect to, since a file may give an address or a port that nobody expects. */
    private static List<String> newTargets(JsonNode targets) {
        var table = new Table("new target", "address", "port");
        targets.valueStream()
                .limit(SHOWN_MAX)
                .forEach(target -> table.row(
                        target.path("name").asText(),
                        target.at("/connection/address").asText(),
                        target.at("/connection/port")
                                .asText(target.at("/connection").has("address") ? "9339" : "")));
        return targets.isEmpty()
                ? List.of()
                : table.and()
                        .addIf(
                                targets.size() > SHOWN_MAX,
                                "and {} more, which -o json lists",
                                targets.size() - SHOWN_MAX)
                        .toList();
    }

    private static List<String> lines(TargetImportDto answer, boolean isOne) {
        List<String> columns = answer.columns().entrySet().stream()
                .map(one -> one.getKey() + " as " + one.getValue())
                .toList();
        return new Lines()
                .addEach("{}", answer.notes())
                .addIf(!isOne, "columns: {}", String.join(", ", columns))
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
