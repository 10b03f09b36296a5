package dev.trimtab.cli.local;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The commands of this package, as picocli takes them. */
public final class LocalCommands {
    private LocalCommands() {}

    /** Each command by its name. */
    public static Map<String, Supplier<Object>> all() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("demo", DemoCommand::new);
        commands.put("up", UpCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("reset-password", ResetPasswordCommand::new);
        commands.put(
                "sd-core", () -> ForwardingCommand.of("sd-core", "Runs the adapter for SD-Core.", Program.SD_CORE));
        commands.put(
                "plugin-host",
                () -> ForwardingCommand.of(
                        "plugin-host", "Runs the code of a model in a process of its own.", Program.PLUGIN_HOST));
        return commands;
    }

    /** {@code models compare}. */
    public static Object compareModels() {
        return ForwardingCommand.of(
                "compare",
                "Says what a new version of a model breaks; needs no server.",
                Program.MODEL_TOOLS,
                "compare");
    }

    /** {@code services test}. */
    public static Object testService() {
        return new ServicesTestCommand();
    }

    /** Prints the versions of the server's program and of what comes with it. */
    public static void printVersions() throws Exception {
        Program.SERVER.run(List.of("--version"));
    }
}
