package dev.trimtab.cli.local;

import dev.trimtab.client.WrongInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster}: the commands that go to one node's cluster port, with the cluster's certificate in place of a login. */
@Command(
        name = "cluster",
        description = {
            "Creates a cluster of three or five nodes, changes it, and shows how it is.",
            "It needs a node's settings, and no login; see docs/cluster.md."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ClusterCommand.Issue.class,
            ClusterCommand.NewCa.class,
            ClusterCommand.Init.class,
            ClusterCommand.Join.class,
            ClusterCommand.Status.class,
            ClusterCommand.Remove.class,
            ClusterCommand.TransferLeader.class,
            ClusterCommand.Recover.class
        })
final class ClusterCommand {
    /** Which node is asked, and with which certificate. */
    static final class NodeOptions {
        private static final int WAIT_MAX = 86_400;

        @Mixin
        private final SettingsOption settings = new SettingsOption();

        @Option(
                names = "--node",
                paramLabel = "HOST:PORT",
                description = "the node to ask; default: the setting cluster-address")
        private String node = "";

        @Option(
                names = "--wait",
                paramLabel = "SECONDS",
                description = "retries so long while the node cannot be reached; default: 60 for init and join, else 0")
        private @Nullable Integer wait;

        int send(String command, String argument, int waitByDefault) throws Exception {
            int seconds = wait == null ? waitByDefault : wait;
            if (seconds < 0 || seconds > WAIT_MAX) {
                throw new WrongInputException("--wait is " + seconds + "; it must be 0 to " + WAIT_MAX);
            }
            settings.run("cluster", command, node, Integer.toString(seconds), argument);
            return 0;
        }
    }

    @Command(
            name = "issue",
            description = {
                "Writes one file for each node, for its setting cluster-file: address, certificate, key and the data key.",
                "For a new cluster it makes the CA, and the data key if there is none. It overwrites nothing."
            })
    static final class Issue implements Callable<Integer> {
        @Mixin
        private final SettingsOption settings = new SettingsOption();

        @Parameters(arity = "1..*", paramLabel = "HOST[:PORT]", description = "where the other nodes reach each one")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--ca",
                paramLabel = "FILE",
                description = "the CA's certificate and key; default: cluster-ca.pem")
        private String ca = "cluster-ca.pem";

        @Option(
                names = "--trust",
                paramLabel = "FILE",
                description = "a second CA that the nodes trust, while the CA is changed")
        private String trusted = "";

        @Option(names = "--into", paramLabel = "FOLDER", description = "for the files; default: the current one")
        private String folder = "";

        @Option(
                names = "--days",
                paramLabel = "DAYS",
                description = "how long the certificates are valid, 1 to 3650; default: 730")
        private int days = 730;

        @Override
        public Integer call() throws Exception {
            settings.run(Stream.concat(
                            Stream.of("cluster", "issue", ca, trusted, folder, Integer.toString(days)), nodes.stream())
                    .toArray(String[]::new));
            return 0;
        }
    }

    @Command(name = "new-ca", description = "Makes a CA that is to replace the cluster's. It overwrites nothing.")
    static final class NewCa implements Callable<Integer> {
        @Parameters(paramLabel = "FILE", description = "for its certificate and key")
        private String file = "";

        @Override
        public Integer call() throws Exception {
            Program.SERVER.run(List.of("cluster", "new-ca", "", "", file));
            return 0;
        }
    }

    @Command(
            name = "init",
            description = "Creates a cluster. The node becomes its first member, with all the data that it has.")
    static final class Init implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Option(names = "--if-missing", description = "succeeds also if the cluster exists already")
        private boolean ifMissing;

        @Override
        public Integer call() throws Exception {
            return node.send("init", Boolean.toString(ifMissing), 60);
        }
    }

    @Command(
            name = "join",
            description = "Adds the node, whose data folder is empty, to a cluster. Returns when it has caught up.")
    static final class Join implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "HOST:PORT", description = "any member of the cluster")
        private String through = "";

        @Override
        public Integer call() throws Exception {
            return node.send("join", through, 60);
        }
    }

    @Command(
            name = "status",
            description = "Shows the members and how many may fail, also without a leader. The exit code is then 1.")
    static final class Status implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORMAT",
                description = "text or json; default: text")
        private String format = "text";

        @Override
        public Integer call() throws Exception {
            if (!List.of("text", "json").contains(format)) {
                throw new WrongInputException("--output is '" + format + "'; it must be text or json");
            }
            return node.send("status", format, 0);
        }
    }

    @Command(name = "remove", description = "Removes a member, unless the others would have no majority.")
    static final class Remove implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "MEMBER", description = "its name, with or without the suffix, or its address")
        private String member = "";

        @Override
        public Integer call() throws Exception {
            return node.send("remove", member, 0);
        }
    }

    @Command(name = "transfer-leader", description = "Makes another member the leader.")
    static final class TransferLeader implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Parameters(arity = "0..1", paramLabel = "MEMBER", description = "default: any that is ready")
        private String member = "";

        @Override
        public Integer call() throws Exception {
            return node.send("transfer-leader", member, 0);
        }
    }

    @Command(
            name = "recover",
            description = {
                "Makes the node the only member of a new cluster, after the majority is lost for good.",
                "Changes that only the lost members had are gone. Those members must never start again with their data."
            })
    static final class Recover implements Callable<Integer> {
        @Mixin
        private final NodeOptions node = new NodeOptions();

        @Option(names = "--others-are-lost", required = true, description = "confirms that they will not return")
        private boolean isConfirmed;

        @Override
        public Integer call() throws Exception {
            if (!isConfirmed) {
                throw new WrongInputException("recover needs --others-are-lost");
            }
            return node.send("recover", "", 0);
        }
    }
}
