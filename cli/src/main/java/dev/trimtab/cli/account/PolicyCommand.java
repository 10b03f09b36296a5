package dev.trimtab.cli.account;

import dev.trimtab.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code policy}: why somebody may do something, or may not. */
@Command(name = "policy", description = "Explains who may do what.", synopsisSubcommandLabel = "explain")
public final class PolicyCommand {
    private PolicyCommand() {}

    public static CommandLine of(Terminal terminal) {
        return new CommandLine(new PolicyCommand()).addSubcommand(new PolicyExplainCommand(terminal));
    }
}
