package dev.trimtab.cli.local;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}. */
@Command(
        name = "demo",
        description = {
            "Shows a server, a simulated SD-Core and a simulated device, stage by stage.",
            "It listens at the ports 8080 and 9339, or at free ones if these are taken, and stays up until Ctrl-C."
                    + " Its data is in a temporary folder."
        })
final class DemoCommand implements Callable<Integer> {
    @Option(names = "--check", description = "asserts every stage and ends")
    private boolean check;

    @Option(
            names = "--nodes",
            paramLabel = "COUNT",
            description = "3 or 5: shows a cluster whose leader is killed, at free ports")
    private int nodes = 1;

    @Override
    public Integer call() throws Exception {
        // The demo starts its server as a user does, through the start script.
        var arguments = new ArrayList<>(List.of("--launcher", System.getProperty("trimtab.launcher", "trimtab")));
        arguments.addAll(List.of("--nodes", Integer.toString(nodes)));
        if (check) {
            arguments.add("--check");
        }
        Program.DEMO.run(arguments);
        return 0;
    }
}
