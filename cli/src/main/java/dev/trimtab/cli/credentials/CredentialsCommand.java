package dev.trimtab.cli.credentials;

import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.ShowCommand;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code credentials}, and what is done with them. */
@Command(name = "credentials", description = "Lists, stores and removes logins and certificates for other systems.")
public final class CredentialsCommand implements Callable<Integer> {
    static final String LIST = "/system/credentials/credential";

    @Mixin
    private final CredentialsListCommand list;

    private CredentialsCommand(Terminal terminal) {
        list = new CredentialsListCommand(terminal);
    }

    public static CommandLine of(Terminal terminal) {
        return new CommandLine(new CredentialsCommand(terminal))
                .addSubcommand(new CredentialsListCommand(terminal))
                .addSubcommand(ShowCommand.of(terminal, Names.CREDENTIALS, "set of credentials", "NAME"))
                .addSubcommand(new CredentialsSetCommand(terminal))
                .addSubcommand(new CredentialsRemoveCommand(terminal));
    }

    /** @param below the path from their entry on */
    static ApiRequest request(String method, String name, String below) {
        if (!name.matches("[a-zA-Z0-9_.\\-]+")) {
            throw new WrongInputException("credentials have a name of letters, digits, _, - and dots, such as lab-1");
        }
        return ResourceUrls.data(method, "system", new ConfigPath(LIST + "[name=" + name + "]" + below));
    }

    @Override
    public Integer call() throws IOException {
        return list.call();
    }
}
