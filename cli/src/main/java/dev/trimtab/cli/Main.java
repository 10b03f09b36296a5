package dev.trimtab.cli;

import dev.trimtab.cli.account.AccountsCommand;
import dev.trimtab.cli.account.LoginCommand;
import dev.trimtab.cli.account.LogoutCommand;
import dev.trimtab.cli.account.PasswordCommand;
import dev.trimtab.cli.account.PolicyCommand;
import dev.trimtab.cli.alarm.AlarmsCommand;
import dev.trimtab.cli.alarm.StatusCommand;
import dev.trimtab.cli.backup.FindBackupCommand;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.config.AllocateCommand;
import dev.trimtab.cli.config.ApplyCommand;
import dev.trimtab.cli.config.CallCommand;
import dev.trimtab.cli.config.DeleteCommand;
import dev.trimtab.cli.config.DiffCommand;
import dev.trimtab.cli.config.EditCommand;
import dev.trimtab.cli.config.ExplainCommand;
import dev.trimtab.cli.config.GetCommand;
import dev.trimtab.cli.config.PickCommand;
import dev.trimtab.cli.config.SetCommand;
import dev.trimtab.cli.credentials.CredentialsCommand;
import dev.trimtab.cli.gitops.AuthorityCommand;
import dev.trimtab.cli.gitops.ExportCommand;
import dev.trimtab.cli.gitops.GitCommand;
import dev.trimtab.cli.gitops.PlanCommand;
import dev.trimtab.cli.gitops.RecoverCommand;
import dev.trimtab.cli.gitops.SealCommand;
import dev.trimtab.cli.grammar.Grammar;
import dev.trimtab.cli.history.AuditCommand;
import dev.trimtab.cli.history.BlameCommand;
import dev.trimtab.cli.history.CompareCommand;
import dev.trimtab.cli.history.PendingCommand;
import dev.trimtab.cli.history.RollbackCommand;
import dev.trimtab.cli.history.TransactionsCommand;
import dev.trimtab.cli.history.WatchCommand;
import dev.trimtab.cli.local.LocalCommands;
import dev.trimtab.cli.loop.DialsCommand;
import dev.trimtab.cli.loop.LoopsCommand;
import dev.trimtab.cli.model.ModelsCommand;
import dev.trimtab.cli.request.RequestsCommand;
import dev.trimtab.cli.rollout.RolloutCommand;
import dev.trimtab.cli.service.ServicesCommand;
import dev.trimtab.cli.sim.SimsCommand;
import dev.trimtab.cli.target.AccountingCommand;
import dev.trimtab.cli.target.DriftCommand;
import dev.trimtab.cli.target.ImportCommand;
import dev.trimtab.cli.target.MigrateCommand;
import dev.trimtab.cli.target.TargetsCommand;
import dev.trimtab.cli.workflow.WorkflowsCommand;
import dev.trimtab.client.WrongInputException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The entry point: puts all commands together and runs the one that was asked for. */
@Command(
        name = Main.NAME,
        description = "Trimtab, a model-driven runtime-control server.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "",
            "A noun such as 'targets' takes 'list' and 'show NAME', in the singular too. -t names a target.",
            "Each command has --help. The clients of a server have -o json for programs."
        })
public final class Main implements Callable<Integer> {
    static final String NAME = "trimtab";
    /** What the JVM makes of the bytes of an argument that it cannot decode. */
    private static final char UNDECODABLE = '\uFFFD';

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = CommandLine.ScopeType.INHERIT,
            description = "shows this")
    @SuppressWarnings("UnusedVariable") // picocli sets it and acts on it
    private boolean help;

    @Option(names = "--version", description = "shows the versions of the server, its data format, models and adapters")
    private boolean version;

    @Spec
    private @Nullable CommandSpec spec;

    private Main() {}

    /** Runs when no command is named. */
    @Override
    public Integer call() throws Exception {
        if (!version) {
            throw new ParameterException(Objects.requireNonNull(spec).commandLine(), "Missing required subcommand");
        }
        LocalCommands.printVersions();
        return ExitCode.OK;
    }

    public static void main(String[] arguments) {
        System.exit(run(Terminal.system(), arguments));
    }

    /** Runs one command line and gives its exit code. */
    public static int run(Terminal terminal, String... words) {
        for (int i = 0; i < words.length; i++) {
            if (words[i].indexOf(UNDECODABLE) >= 0) {
                terminal.err()
                        .println("trimtab: argument " + (i + 1)
                                + " has bytes that are no text in the locale's encoding, "
                                + System.getProperty("native.encoding")
                                + "; use a UTF-8 terminal and locale, such as LC_ALL=C.UTF-8, or a file");
                return ExitCode.USAGE;
            }
        }
        return commandLine(terminal, words).execute(words);
    }

    /** Of a command line that begins with a command, only that one is built: building all takes longer than most commands do. */
    static CommandLine commandLine(Terminal terminal, String... words) {
        Map<String, Supplier<Object>> local = LocalCommands.all();
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>(local);
        commands.putAll(clientCommands(terminal));
        var all = new CommandLine(new Main());
        String first = words.length == 0 ? "" : Grammar.nameOf(words[0]);
        commands.forEach((name, maker) -> {
            if (name.equals(first) || !commands.containsKey(first)) {
                all.addSubcommand(Grammar.build(name, maker));
            }
        });
        all.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandList());
        all.getSubcommands().forEach((name, command) -> {
            if (!local.containsKey(name)) {
                explainExitCodes(command);
            }
        });
        var failures = new Failures();
        return all.registerConverter(ConfigPath.class, text -> path(text, terminal))
                .setExpandAtFiles(false)
                .setUsageHelpWidth(100)
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures);
    }

    /** Each client command by its name. {@link CommandList#JOBS} gives it a place in the help. */
    private static Map<String, Supplier<Object>> clientCommands(Terminal terminal) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put(Failures.LOGIN, () -> new LoginCommand(terminal));
        commands.put("logout", () -> new LogoutCommand(terminal));
        commands.put("status", () -> new StatusCommand(terminal));
        commands.put("alarms", () -> AlarmsCommand.of(terminal));
        commands.put("get", () -> new GetCommand(terminal));
        commands.put("set", () -> new SetCommand(terminal));
        commands.put("delete", () -> new DeleteCommand(terminal));
        commands.put("allocate", () -> new AllocateCommand(terminal));
        commands.put("call", () -> new CallCommand(terminal));
        commands.put("sims", () -> SimsCommand.of(terminal));
        commands.put("diff", () -> new DiffCommand(terminal));
        commands.put("apply", () -> new ApplyCommand(terminal));
        commands.put("export", () -> new ExportCommand(terminal));
        commands.put("plan", () -> new PlanCommand(terminal));
        commands.put("seal", () -> new SealCommand(terminal));
        commands.put("git", () -> GitCommand.of(terminal));
        commands.put("authority", () -> new AuthorityCommand(terminal));
        commands.put("recover", () -> new RecoverCommand(terminal));
        commands.put("edit", () -> new EditCommand(terminal));
        commands.put("compare", () -> new CompareCommand(terminal));
        commands.put("blame", () -> new BlameCommand(terminal));
        commands.put("migrate", () -> new MigrateCommand(terminal));
        commands.put("explain", () -> new ExplainCommand(terminal));
        commands.put("pick", () -> new PickCommand(terminal));
        commands.put("rollback", () -> new RollbackCommand(terminal));
        commands.put("pending", () -> PendingCommand.of(terminal));
        commands.put("import", () -> new ImportCommand(terminal));
        commands.put("accounting", () -> new AccountingCommand(terminal));
        commands.put("drift", () -> new DriftCommand(terminal));
        commands.put("targets", () -> new TargetsCommand(terminal));
        commands.put("models", () -> ModelsCommand.of(terminal));
        commands.put("transactions", () -> new TransactionsCommand(terminal));
        commands.put("audit", () -> new AuditCommand(terminal));
        commands.put("workflows", () -> WorkflowsCommand.of(terminal));
        commands.put("rollouts", () -> RolloutCommand.of(terminal));
        commands.put("dials", () -> new DialsCommand(terminal));
        commands.put("approvals", () -> RequestsCommand.approvals(terminal));
        commands.put("requests", () -> RequestsCommand.requests(terminal));
        commands.put("services", () -> ServicesCommand.of(terminal));
        commands.put("loops", () -> LoopsCommand.of(terminal));
        commands.put("watch", () -> new WatchCommand(terminal));
        commands.put("users", () -> AccountsCommand.users(terminal));
        commands.put("service-accounts", () -> AccountsCommand.serviceAccounts(terminal));
        commands.put("credentials", () -> CredentialsCommand.of(terminal));
        commands.put("policy", () -> PolicyCommand.of(terminal));
        commands.put("password", () -> new PasswordCommand(terminal));
        commands.put("backup", () -> new BackupCommand(terminal));
        commands.put(FindBackupCommand.NAME, () -> new FindBackupCommand(terminal));
        commands.put("completion", () -> new CompletionCommand(terminal));
        commands.put(CompleteCommand.NAME, () -> new CompleteCommand(terminal, () -> commandLine(terminal)));
        return commands;
    }

    private static void explainExitCodes(CommandLine command) {
        command.getSubcommands().values().forEach(Main::explainExitCodes);
        command.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nEnds with:%n")
                .exitCodeList(ExitCode.MEANINGS);
    }

    private static ConfigPath path(String text, Terminal terminal) {
        try {
            var path = new ConfigPath(text);
            path.warnings().forEach(terminal::warn);
            return path;
        } catch (WrongInputException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}
