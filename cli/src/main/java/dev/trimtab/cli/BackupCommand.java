package dev.trimtab.cli;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.server.ServerApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code backup FILE}. */
@Command(
        name = "backup",
        description = "Writes everything that the server keeps into a file, while it serves. For administrators only.",
        footer = {"", "'trimtab restore FILE' unpacks it into an empty data folder."})
final class BackupCommand implements Callable<Integer> {
    private static final double MEGABYTE = 1e6;

    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "FILE", description = "the file to write, which must not exist yet")
    private Path file = Path.of("");

    BackupCommand(Terminal terminal) {
        this.terminal = terminal;
        this.server = new ServerOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (Files.exists(file)) {
            throw new WrongInputException("there is a file " + file + " already");
        }
        Path part = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
        try (ApiClient api = server.connect()) {
            api.download(Call.of(ServerApi.TAKE_BACKUP).request(), part);
            Files.move(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
        terminal.out()
                .println(String.format(Locale.ROOT, "%s has the backup, %.1f MB", file, Files.size(file) / MEGABYTE));
        return ExitCode.OK;
    }
}
