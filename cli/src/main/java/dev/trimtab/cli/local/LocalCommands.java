package dev.trimtab.cli.local;

import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;

/** The commands of this package. */
public final class LocalCommands {
    private LocalCommands() {}

    public static List<TopCommand> all() {
        return List.of(
                Job.START.command(1, "demo", _ -> new DemoCommand()),
                Job.START.command(2, "up", _ -> new UpCommand()),
                Job.OPERATE.command(2, "restore", _ -> new RestoreCommand()),
                Job.OPERATE.command(3, "cluster", _ -> new ClusterCommand()),
                Job.OPERATE.command(4, "reset-password", _ -> new ResetPasswordCommand()),
                Job.OPERATE.command(
                        5,
                        "sd-core",
                        _ -> ForwardingCommand.of("sd-core", "Runs the adapter for SD-Core.", Program.SD_CORE)),
                Job.OPERATE.command(
                        6,
                        "plugin-host",
                        _ -> ForwardingCommand.of(
                                "plugin-host",
                                "Runs the code of a model in a process of its own.",
                                Program.PLUGIN_HOST)));
    }

    /** {@code models compare}. */
    public static Object compareModels() {
        return ForwardingCommand.of(
                "compare",
                "Says what a new version of a model breaks; needs no server.",
                Program.MODEL_TOOLS,
                "compare");
    }

    /** Prints the versions of the server's program and of what comes with it. */
    public static void printVersions() throws Exception {
        Program.SERVER.run(List.of("--version"));
    }
}
