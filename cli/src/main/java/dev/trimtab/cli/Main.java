package dev.trimtab.cli;

import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.Grammar;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.local.LocalCommands;
import dev.trimtab.client.WrongInputException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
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
            "A noun such as 'targets' or 'target' has the verbs 'list' and 'show NAME'. -t names a target.",
            "Each command has --help. Commands that call a server have -o json for programs."
        })
public final class Main implements Callable<Integer> {
    static final String NAME = "trimtab";
    /** What the JVM makes of the bytes of an argument that it cannot decode. */
    private static final char UNDECODABLE = '\uFFFD';

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = CommandLine.ScopeType.INHERIT,
            description = "shows this help")
    @SuppressWarnings("UnusedVariable") // picocli sets it and acts on it
    private boolean help;

    @Option(names = "--version", description = "shows the versions of the server, its data format, models and adapters")
    private boolean version;

    @Option(names = "--all", description = "with --help: lists all commands")
    private boolean listsAll;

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
                                + " has bytes that are not valid in the locale's encoding, "
                                + System.getProperty("native.encoding")
                                + "; use a UTF-8 terminal and locale, such as LC_ALL=C.UTF-8, or a file");
                return ExitCode.USAGE;
            }
        }
        return commandLine(terminal, words).execute(words);
    }

    /** Of a command line that begins with a command, only that one is built: building all takes longer than most commands do. */
    static CommandLine commandLine(Terminal terminal, String... words) {
        var main = new Main();
        var all = new CommandLine(main);
        String first = words.length == 0 ? "" : words[0];
        List<TopCommand> commands = Catalog.all()
                .filter(command -> command.isCalled(first))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> Catalog.all().toList());
        for (TopCommand top : commands) {
            CommandLine command = Grammar.build(top, terminal);
            all.addSubcommand(command);
            if (!Catalog.LOCAL.contains(top)) {
                explainExitCodes(command);
            }
        }
        all.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandList(() -> main.listsAll));
        var failures = new Failures();
        return all.registerConverter(ConfigPath.class, text -> path(text, terminal))
                .setExpandAtFiles(false)
                .setUsageHelpWidth(100)
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures);
    }

    private static void explainExitCodes(CommandLine command) {
        command.getSubcommands().values().forEach(Main::explainExitCodes);
        command.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nExit codes:%n")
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
