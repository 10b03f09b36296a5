package dev.trimtab.cli;

import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** The commands in {@code trimtab --help}: first those that run a program, then the clients of a server. */
final class CommandList implements IHelpSectionRenderer {
    private static final int NAME_COLUMN = 20;

    private final Set<String> local;

    CommandList(Set<String> local) {
        this.local = local;
    }

    @Override
    public String render(Help help) {
        return "%nRun it:%n%s%nUse a server that runs:%n%s".formatted(table(help, true), table(help, false));
    }

    private Help.TextTable table(Help help, boolean ofLocal) {
        Help.TextTable table = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(NAME_COLUMN, 2, Help.Column.Overflow.SPAN),
                new Help.Column(help.commandSpec().usageMessage().width() - NAME_COLUMN, 0, Help.Column.Overflow.WRAP));
        table.indentWrappedLines = 0;
        for (Map.Entry<String, Help> command : help.subcommands().entrySet()) {
            if (local.contains(command.getKey()) == ofLocal) {
                String description =
                        command.getValue().commandSpec().usageMessage().description()[0];
                table.addRowValues(command.getKey(), description.split("(?<=\\.) ", 2)[0]);
            }
        }
        return table;
    }
}
