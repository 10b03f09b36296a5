package dev.trimtab.cli.local;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code reset-password [USER]}. */
@Command(
        name = "reset-password",
        description = {
            "Gives an administrator a new password, on the data of a stopped server, or in a running cluster.",
            "The user is made an administrator and enabled, or added."
        })
final class ResetPasswordCommand implements Callable<Integer> {
    @Mixin
    private final SettingsOption settings = new SettingsOption();

    @Parameters(arity = "0..1", paramLabel = "USER", description = "default: admin")
    private String user = "admin";

    @Override
    public Integer call() throws Exception {
        settings.run("reset-password", user);
        return 0;
    }
}
