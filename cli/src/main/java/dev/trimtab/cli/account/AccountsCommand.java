package dev.trimtab.cli.account;

import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.ShowCommand;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code users} and {@code service-accounts}, and what is done with one. */
@Command
public final class AccountsCommand implements Callable<Integer> {
    @Mixin
    private final AccountsListCommand list;

    private AccountsCommand(Terminal terminal, AccountKind kind) {
        list = new AccountsListCommand(terminal, kind);
    }

    public static CommandLine users(Terminal terminal) {
        return of(terminal, AccountKind.USER, "users", "Lists the users of the server; adds, changes and removes one.")
                .addSubcommand(new UserPasswordCommand(terminal));
    }

    public static CommandLine serviceAccounts(Terminal terminal) {
        String description = "Lists the accounts of programs; adds, changes and removes one, and gives it tokens.";
        return of(terminal, AccountKind.SERVICE, "service-accounts", description)
                .addSubcommand(new TokenCreateCommand(terminal))
                .addSubcommand(new TokenRevokeCommand(terminal));
    }

    private static CommandLine of(Terminal terminal, AccountKind kind, String name, String description) {
        var command = new CommandLine(new AccountsCommand(terminal, kind))
                .addSubcommand(new AccountsListCommand(terminal, kind))
                .addSubcommand(ShowCommand.of(
                        terminal,
                        kind == AccountKind.USER ? Names.USERS : Names.SERVICE_ACCOUNTS,
                        kind.words(),
                        "NAME"))
                .addSubcommand(new AccountAddCommand(terminal, kind))
                .addSubcommand(new AccountChangeCommand(terminal, kind))
                .addSubcommand(new AccountRemoveCommand(terminal, kind));
        command.getCommandSpec().name(name).usageMessage().description(description);
        return command;
    }

    @Override
    public Integer call() throws IOException {
        return list.call();
    }
}
