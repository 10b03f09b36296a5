package dev.trimtab.cli.target;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.TargetList;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.history.VersionCommands;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.targets.AccountingDto;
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

/** {@code targets}, {@code accounting} and {@code migrate}. */
public final class TargetCommands {
    private TargetCommands() {}

    public static void targets(Declaration targets) {
        targets.describe(
                "Lists the targets with their sync status and health. With TARGET, it shows that target and the systems behind its adapter.");
        var name = targets.optionalArgument("TARGET", "the target to show", "");
        var selector = targets.options(new SelectorOption());
        var search = targets.option("--search TEXT", "lists only the targets whose name contains this text");
        var sync = targets.option(
                "--sync STATES", "lists only the targets in one of these sync states, such as drifted,unreachable");
        var health = targets.option(
                "--health STATES",
                "lists only the targets in one of these health states, such as degraded,unreachable");
        var limit = targets.optionOf(
                "--limit COUNT", "the maximum number of rows, up to 1000. The default is all", Integer.class);
        var after = targets.option("--after TEXT", "starts the list after this name. Use it to get the next page");
        targets.printsJson(
                api -> {
                    var all = Call.of(TargetsApi.LIST_TARGETS);
                    var list = selector.addTo(all)
                            .filter("search", search.get())
                            .filter("sync", sync.get())
                            .filter("health", health.get())
                            .query("limit", limit.get().orElse(null))
                            .filter("cursor", after.get());
                    if (!name.get().isEmpty() && !list.equals(all)) {
                        throw new WrongInputException("give the name of one target, or options that filter the list");
                    }
                    return name.get().isEmpty()
                            ? new TargetList(api)
                                    .read(list.query("sort", "name").query("counts", true))
                            : Call.of(TargetsApi.GET_TARGET, name.get())
                                    .query("counts", true)
                                    .json(api);
                },
                answer -> name.get().isEmpty() ? table(TargetListDto.of(answer)) : BackendState.lines(answer));
        TargetsAddCommand.addTo(targets);
        TargetsRemoveCommand.addTo(targets);
        ObserveCommands.addTo(targets);
        TargetsTestCommand.addTo(targets);
        CallersCommand.addTo(targets);
        VersionCommands.replace(targets);
    }

    private static List<String> table(TargetListDto list) {
        var table = new Table("name", "model", "version", "connection", "sync", "intended", "applied", "health");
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
                    state.appliedRevision(),
                    BackendState.health(target));
        }
        return table.and()
                .addIf(list.next() != null, "{} in all; the next page: --after {}", list.count(), list.next())
                .addEach("{} waits for its model to be loaded", list.loadingOrEmpty())
                .addEach(
                        "the backend of {} has other modules than its model; 'trimtab targets NAME' lists them",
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
        var path = accounting.optionalArgument("PATH", "shows only what concerns this path", "/");
        var all = accounting.flag("--all", "also lists labels, and disabled or unused nodes. A PATH implies this");
        accounting.prints(
                _ -> Call.of(TargetsApi.GET_ACCOUNTING, target.get()).query("path", path.get()),
                answer -> remarks(answer, target.get(), all.get() || !path.get().equals("/")),
                answer -> answer.known() ? ExitCode.OK : ExitCode.NO_VERDICT);
    }

    private static List<String> remarks(AccountingDto answer, String target, boolean showsAll) {
        if (!answer.known()) {
            return Lines.of(
                    "not known: the target has no adapter, or it has not answered; see 'trimtab targets {}'", target);
        }
        List<RemarkDto> remarks = answer.remarks().stream()
                .filter(one -> showsAll || !one.status().equals("not-needed"))
                .toList();
        var table = new Table("path", "status", "reason");
        remarks.forEach(one -> table.row(
                one.path(),
                one.status(),
                one.reason()
                        + Plain.part(" Enforced: {}.", one.enforced())
                        + Plain.part(" The system says: {}", one.message())));
        return remarks.isEmpty() ? List.of("the adapter sends everything that needs sending") : table.lines();
    }

    public static void migrate(Declaration migrate) {
        migrate.describe(
                "Migrates targets to another version of their model, in one transaction. --dry-run lists the moves, every value that would be lost, added or changed, and what the migration would break.");
        var version = migrate.requiredOption("--to VERSION", "the version to migrate to");
        var model = migrate.option(
                "--all MODEL", "selects all targets of this model that have a different version. It needs --dry-run");
        var targets = migrate.arguments("TARGET", "0..*", "the targets to migrate", String.class);
        var selector = migrate.options(new SelectorOption());
        migrate.changesWithoutAsking(
                api -> {
                    if (Stream.of(!targets.get().isEmpty(), !model.get().isEmpty(), selector.isGiven())
                                    .filter(given -> given)
                                    .count()
                            != 1) {
                        throw new ParameterException(
                                migrate.spec().commandLine(),
                                "name the targets to migrate, or select them with --all MODEL or --selector");
                    }
                    var body = new MigrationDto(version.get());
                    return Call.of(TransactionsApi.MIGRATE_TARGETS)
                            .body(
                                    model.get().isEmpty()
                                            ? body.withTargets(
                                                    selector.isGiven()
                                                            ? List.copyOf(selector.names(api))
                                                            : targets.get())
                                            : body.withModel(model.get()));
                },
                (api, transaction) -> losses(api, transaction).forEach(migrate.terminal()::warn));
    }

    /** The history has the values that a migration has dropped. */
    private static List<String> losses(ApiClient api, long transaction) {
        try {
            return Call.of(TransactionsApi.GET_TRANSACTION, transaction).send(api).targets().stream()
                    .filter(target -> target.migrated() != null
                            && target.migrated().notes().stream()
                                    .anyMatch(note -> note.kind().equals("lost")))
                    .map(target -> Plain.line(
                            "{} has lost values. 'trimtab history show {}' lists them, and 'trimtab undo {}' puts them back into the configuration. An undo does not bring back the data that a backend deletes with them",
                            target.target(),
                            transaction,
                            transaction))
                    .toList();
        } catch (RefusedException | NoAnswerException e) {
            return List.of(Plain.line("it is not known whether values were lost: {}", e.getMessage()));
        }
    }
}
