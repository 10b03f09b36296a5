package dev.trimtab.cli.target;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.TargetList;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.targets.AccountingDto;
import dev.trimtab.contract.targets.BackendOutcomesDto;
import dev.trimtab.contract.targets.DriftDto;
import dev.trimtab.contract.targets.RemarkDto;
import dev.trimtab.contract.targets.TargetDto;
import dev.trimtab.contract.targets.TargetListDto;
import dev.trimtab.contract.targets.TargetStateDto;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.MigrationDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;

/** {@code targets}, {@code accounting}, {@code drift} and {@code migrate}. */
public final class TargetCommands {
    private TargetCommands() {}

    public static void targets(Declaration targets) {
        targets.describe(
                "Lists the targets with the sync status of their backends. With TARGET, it shows that target and the systems behind its adapter.");
        var name = targets.optionalArgument("TARGET", "the target to show", "");
        var selector = targets.options(new SelectorOption());
        var search = targets.option("--search TEXT", "only targets whose name contains this text");
        var sync = targets.option("--sync STATES", "only those in one of these states, such as drifted,unreachable");
        var limit =
                targets.optionOf("--limit COUNT", "maximum number of rows, up to 1000; default: all", Integer.class);
        var after = targets.option("--after TEXT", "only those after this name; for the next page");
        targets.printsJson(
                api -> {
                    var all = Call.of(TargetsApi.LIST_TARGETS);
                    var list = selector.addTo(all)
                            .filter("search", search.get())
                            .filter("sync", sync.get())
                            .query("limit", limit.get().orElse(null))
                            .filter("cursor", after.get());
                    if (!name.get().isEmpty() && !list.equals(all)) {
                        throw new WrongInputException("give the name of one target, or options that filter the list");
                    }
                    return name.get().isEmpty()
                            ? new TargetList(api).read(list)
                            : Call.of(TargetsApi.GET_TARGET, name.get()).json(api);
                },
                answer -> name.get().isEmpty() ? table(TargetListDto.of(answer)) : BackendState.lines(answer));
        TargetsAddCommand.addTo(targets);
        TargetsRemoveCommand.addTo(targets);
        ObserveCommands.addTo(targets);
        CallersCommand.addTo(targets);
    }

    private static List<String> table(TargetListDto list) {
        var table = new Table("name", "model", "version", "connection", "sync", "intended", "applied");
        for (TargetDto target : list.targets()) {
            TargetStateDto state = target.stateOr(new TargetStateDto());
            String sync = BackendState.sync(state.syncOr(""), state.partlyInEffectOr(false));
            table.row(
                    target.name(),
                    target.model(),
                    target.version(),
                    state.connection(),
                    state.observeOnlyOr(false) ? sync + ", observed" : sync,
                    target.revision(),
                    state.appliedRevision());
        }
        return table.and()
                .addIf(list.next() != null, "{} in all; the next page: --after {}", list.count(), list.next())
                .addEach("{} waits for its model to be loaded", list.loadingOrEmpty())
                .addEach(
                        "the backend of {} has other modules than its model; 'targets NAME' lists them",
                        list.targets().stream()
                                .filter(one -> !one.stateOr(new TargetStateDto())
                                        .moduleDifferenceOrEmpty()
                                        .isEmpty())
                                .map(TargetDto::name)
                                .toList())
                .toList();
    }

    public static void accounting(Declaration accounting) {
        accounting.describe(
                "Shows the configured values that a target's adapter does not send or sends differently, and why.");
        var target = accounting.argument("TARGET", "the target's name");
        var path = accounting.optionalArgument("PATH", "only what concerns this node", "/");
        var all = accounting.flag("--all", "also lists labels, and disabled or unused nodes; a PATH implies this");
        accounting.prints(
                _ -> Call.of(TargetsApi.GET_ACCOUNTING, target.get()).query("path", path.get()),
                answer -> remarks(answer, target.get(), all.get() || !path.get().equals("/")),
                answer -> answer.known() ? ExitCode.OK : ExitCode.NO_VERDICT);
    }

    private static List<String> remarks(AccountingDto answer, String target, boolean showsAll) {
        if (!answer.known()) {
            return Lines.of("not known: the target has no adapter, or it has not answered; see 'targets {}'", target);
        }
        List<RemarkDto> remarks = answer.remarks().stream()
                .filter(one -> showsAll || !one.status().equals("not-needed"))
                .toList();
        var table = new Table("path", "status", "reason");
        remarks.forEach(one ->
                table.row(one.path(), one.status(), one.reason() + Plain.part(" Enforced: {}.", one.enforced())));
        return remarks.isEmpty() ? List.of("the adapter sends everything that needs sending") : table.lines();
    }

    public static void drift(Declaration drift) {
        drift.describe(
                "Shows where a target's backend differs from the configuration. It can also correct or adopt this drift.");
        var target = drift.optionalArgument("TARGET", "the target's name", "");
        var selector = drift.options(new SelectorOption());
        var waves = drift.options(new WaveOptions());
        var way = drift.oneOf(
                "--correct",
                "sends the configuration to the backend again, and ends a hold after a restore",
                "--adopt",
                "changes the configuration to match the backend");
        var dryRun = drift.flag("--dry-run", "with --adopt: only shows what would change");
        var frees = drift.flag(
                "--free-values",
                "with --correct: lets pools allocate the values again that were found on the backend after a restore");
        var access = drift.oneOf(
                "--withhold-access",
                "with --correct: first takes over what the backend has revoked, such as SIM cards, accounts, passwords and SSH keys",
                "--restore-access",
                "with --correct after a restore: gives them access again");
        drift.flag("-y, --yes", "accepted as for other changes; this command never asks");
        var approval = drift.options(new ApprovalOption());
        drift.reword("--request-approval", "requests an approval if --adopt needs a second person; see 'requests'");

        OutputOptions output = drift.output();
        drift.runs(api -> {
            String name = target.get();
            selector.requireThisOr(name);
            waves.check(selector);
            if (approval.isGiven() && !way.get().equals("--adopt")) {
                throw new WrongInputException("--request-approval needs --adopt");
            }
            if (dryRun.get() && !way.get().equals("--adopt")) {
                throw new WrongInputException("--dry-run needs --adopt");
            }
            String trying = dryRun.get() ? "true" : "";
            if (frees.get() && !way.get().equals("--correct")) {
                throw new WrongInputException("--free-values needs --correct");
            }
            if (!access.get().isEmpty() && !way.get().equals("--correct")) {
                throw new WrongInputException(access.get() + " needs --correct");
            }
            String deciding = access.get().replaceAll("^--|-access$", "");
            String freeing = frees.get() ? "true" : "";
            if (selector.isGiven()) {
                Call<Void, BackendOutcomesDto> call = switch (way.get()) {
                    case "--adopt" ->
                        approval.addTo(Call.of(TargetsApi.ADOPT_SELECTED).filter("dry-run", trying));
                    case "--correct" ->
                        Call.of(TargetsApi.CORRECT_SELECTED)
                                .filter("free-values", freeing)
                                .filter("access", deciding);
                    default -> Call.of(TargetsApi.COMPARE_SELECTED);
                };
                return new SelectedBackends(drift.terminal(), output, waves).run(api, selector.addTo(call));
            }
            if (way.get().equals("--adopt")) {
                output.print(
                                api,
                                approval.addTo(
                                        Call.of(TargetsApi.ADOPT_DRIFT, name).filter("dry-run", trying)),
                                dryRun.get() ? drift.printer()::wouldChange : ChangeText::committed)
                        .warningsOrEmpty()
                        .forEach(warning -> drift.terminal().warn(Plain.of(warning)));
            } else if (way.get().equals("--correct")) {
                output.print(
                        api,
                        Call.of(TargetsApi.CORRECT_DRIFT, name)
                                .filter("free-values", freeing)
                                .filter("access", deciding),
                        answer -> new Lines()
                                .addEach("access is withheld: {}", answer.withheldOrEmpty())
                                .add("the backend of {} gets the configuration again", name)
                                .toList());
            } else {
                DriftDto found = output.print(api, Call.of(TargetsApi.GET_DRIFT, name), one -> differences(one, name));
                return found.known()
                                && (found.unknownOrEmpty().isEmpty()
                                        || !found.edits().isEmpty())
                        ? ExitCode.OK
                        : ExitCode.NO_VERDICT;
            }
            return ExitCode.OK;
        });
    }

    public static List<String> differences(DriftDto drift, String target) {
        var lines = new Lines().addEach("a correction would give access again: {}", drift.revokedOrEmpty());
        drift.backendsOrEmpty().stream()
                .filter(one -> !one.known())
                .forEach(one -> lines.add("backend {} is not compared: {}", one.name(), one.reasonOr("see its state")));

        if (!drift.known()) {
            return lines.add("drift is not known now; see 'targets {}'", target).toList();
        }
        if (!drift.additionsOrEmpty().isEmpty()) {
            var added = new Table("added by others (not counted as drift)", "backend has");
            drift.additionsOrEmpty().forEach(edit -> added.row(edit.path(), edit.before()));
            lines.addAll(added.lines()).add("");
        }
        drift.unknownOrEmpty().forEach(path -> lines.add("not shown by the device, or not readable: {}", path));
        drift.backendsOrEmpty().stream()
                .filter(one -> one.known() && one.reason() != null)
                .forEach(one -> lines.add("{}", one.reason()));
        if (drift.edits().isEmpty()) {
            return lines.add(
                            "compared at {}: no difference{}",
                            drift.checked(),
                            drift.unknownOrEmpty().isEmpty() ? "" : " in the rest")
                    .toList();
        }
        if (drift.backendsOrEmpty().size() > 1) {
            var table = new Table("backend", "path", "backend has", "intended");
            var names = drift.backendsOrEmpty().stream()
                    .flatMap(one -> Stream.generate(one::name).limit(one.differences()))
                    .iterator();
            drift.edits().forEach(edit -> table.row(names.next(), edit.path(), edit.before(), edit.after()));
            lines.addAll(table.lines());
        } else {
            var table = new Table("path", "backend has", "intended");
            drift.edits().forEach(edit -> table.row(edit.path(), edit.before(), edit.after()));
            lines.addAll(table.lines());
        }
        return lines.add("compared at {}{}", drift.checked(), drift.moreOr(false) ? "; there are more differences" : "")
                .toList();
    }

    public static void migrate(Declaration migrate) {
        migrate.describe(
                "Migrates targets to another version of their model, in one transaction. --dry-run lists every value that would be lost, added or changed.");
        var version = migrate.requiredOption("--to VERSION", "the version to migrate to");
        var model = migrate.option(
                "--all MODEL", "all targets of this model that have a different version; only with --dry-run");
        var targets = migrate.arguments("TARGET", "0..*", "the targets to migrate", String.class);
        var selector = migrate.options(new SelectorOption());
        migrate.changesWithoutAsking(api -> {
            if (Stream.of(!targets.get().isEmpty(), !model.get().isEmpty(), selector.isGiven())
                            .filter(given -> given)
                            .count()
                    != 1) {
                throw new ParameterException(
                        migrate.spec().commandLine(),
                        "name the targets, or all of a model with --all, or give --selector");
            }
            var body = new MigrationDto(version.get());
            return Call.of(TransactionsApi.MIGRATE_TARGETS)
                    .body(
                            model.get().isEmpty()
                                    ? body.withTargets(
                                            selector.isGiven() ? List.copyOf(selector.names(api)) : targets.get())
                                    : body.withModel(model.get()));
        });
    }
}
