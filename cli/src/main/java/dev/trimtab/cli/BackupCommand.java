package dev.trimtab.cli;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.server.ServerApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;

/** {@code backup FILE}. */
final class BackupCommand {
    private static final double MEGABYTE = 1e6;

    private BackupCommand() {}

    static void declare(Declaration backup) {
        backup.describe(
                "Writes everything that the server keeps into a file, while it serves. For administrators only.",
                "'trimtab restore FILE' unpacks it into an empty data folder.");
        var file = backup.argument("FILE", "the file to write, which must not exist yet", Path.class);
        backup.runs(api -> {
            download(api, file.get());
            double size = Files.size(file.get()) / MEGABYTE;
            backup.terminal().out().println(String.format(Locale.ROOT, "%s has the backup, %.1f MB", file.get(), size));
            return ExitCode.OK;
        });
    }

    private static void download(ApiClient api, Path file) throws IOException {
        if (Files.exists(file)) {
            throw new WrongInputException("there is a file " + file + " already");
        }
        Path part = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
        try {
            api.download(Call.of(ServerApi.TAKE_BACKUP).request(), part);
            Files.move(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
