package dev.trimtab.cli.local;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code restore FILE}. */
@Command(
        name = "restore",
        description = {
            "Unpacks a backup into the empty data folder of a stopped server.",
            "The settings name the data folder, and the key file of the server that the backup was taken of."
        })
final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private final SettingsOption settings = new SettingsOption();

    @Parameters(paramLabel = "FILE", description = "the backup")
    private String backup = "";

    @Override
    public Integer call() throws Exception {
        settings.run("restore", backup);
        return 0;
    }
}
