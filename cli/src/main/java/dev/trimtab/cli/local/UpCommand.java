package dev.trimtab.cli.local;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code up}. */
@Command(name = "up", description = "Starts a server, which runs until SIGTERM or Ctrl-C.")
final class UpCommand implements Callable<Integer> {
    @Mixin
    private final SettingsOption settings = new SettingsOption();

    @Override
    public Integer call() throws Exception {
        settings.run();
        new CountDownLatch(1).await(); // the process ends when a command returns
        return 0;
    }
}
