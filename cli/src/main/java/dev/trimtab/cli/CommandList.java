package dev.trimtab.cli;

import dev.trimtab.cli.grammar.Job;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/** The commands in {@code trimtab --help}: the first steps, then all commands by the job that they are for. */
final class CommandList implements IHelpSectionRenderer {
    private static final int NAME_COLUMN = 20;

    private static final String FIRST_STEPS = """

            First steps:
              1. trimtab up                   starts a server, and prints its portal's address and a password
              2. trimtab login --user admin   logs in, in a second terminal
              3. trimtab targets              lists what can be configured
            Or watch it work first, with simulated backends: trimtab demo
            """;

    @Override
    public String render(Help help) {
        var text = new StringBuilder(FIRST_STEPS);
        for (Job job : Job.values()) {
            text.append("%n%s:%n%s".formatted(job.title(), table(help, job)));
        }
        return text.toString();
    }

    /** The first sentence of a command's description. */
    static String summary(CommandSpec command) {
        return command.usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
    }

    private static Help.TextTable table(Help help, Job job) {
        Help.TextTable table = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(NAME_COLUMN, 2, Help.Column.Overflow.SPAN),
                new Help.Column(help.commandSpec().usageMessage().width() - NAME_COLUMN, 0, Help.Column.Overflow.WRAP));
        table.indentWrappedLines = 0;
        Catalog.namesOf(job).stream()
                .map(help.commandSpec().subcommands()::get)
                .filter(Objects::nonNull)
                .map(CommandLine::getCommandSpec)
                .forEach(command -> table.addRowValues(command.name(), summary(command)));
        return table;
    }
}
