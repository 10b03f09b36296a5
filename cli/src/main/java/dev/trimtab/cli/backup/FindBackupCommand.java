package dev.trimtab.cli.backup;

import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code find-backup WANTED}, which all pods of the Helm chart run before their servers, with the server's settings as variables. The first
 * node of {@code cluster-join} gets the backup and prints its path. The others offer theirs until its server runs.
 */
@Command(name = FindBackupCommand.NAME, hidden = true, description = "Brings a backup of any node to the first one.")
public final class FindBackupCommand implements Callable<Integer> {
    public static final String NAME = "find-backup";

    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(5));
    /** About ten minutes. */
    private static final int TRIES_MAX = 130;

    private final Terminal terminal;

    @Parameters(paramLabel = "WANTED", description = "newest, or the name of a file")
    private String wanted = "";

    @Option(names = "--shared", description = "all nodes have the same folder of backups")
    private boolean isShared;

    public FindBackupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<URI> nodes = Stream.of(setting("CLUSTER_JOIN").split(","))
                .map(FindBackupCommand::node)
                .toList();
        URI self = node(setting("CLUSTER_ADDRESS"));
        var backups = new LocalBackups(Path.of(setting("BACKUP_FOLDER")));
        try {
            var exchange = new BackupExchange(backups, tls().context());
            if (self.equals(nodes.getFirst())) {
                String name = collect(exchange, isShared ? List.of() : nodes.subList(1, nodes.size()));
                say("the backup is " + name);
                terminal.out().println(backups.folder().resolve(name));
            } else if (!isShared) {
                say("this node offers its backups until " + nodes.getFirst().getHost() + " runs");
                exchange.offer(
                        new InetSocketAddress(setting("CLUSTER_LISTEN"), self.getPort()), nodes.getFirst(), this::say);
            }
            return ExitCode.OK;
        } catch (IOException | CredentialsException e) {
            say("nothing was restored: " + e.getMessage());
            return 1;
        }
    }

    /** Only when all nodes have answered is it known which backup is the newest. */
    private String collect(BackupExchange exchange, List<URI> others) throws IOException, InterruptedException {
        List<String> own = exchange.backups().find(wanted);
        if (!own.isEmpty() && !wanted.equals(LocalBackups.NEWEST)) {
            return own.getFirst();
        }
        Map<String, URI> offers = new HashMap<>();
        for (URI node : others) {
            await(exchange, node).forEach(name -> offers.put(name, node));
        }
        List<String> found = LocalBackups.newestOfEachStore(Stream.concat(own.stream(), offers.keySet().stream()));
        if (found.isEmpty()) {
            throw new IOException(
                    wanted.equals(LocalBackups.NEWEST)
                            ? "no node has a scheduled backup"
                            : "no node has the backup " + wanted);
        }
        if (found.size() > 1) {
            throw new IOException(
                    "the backups are of several stores, and the newest may be of a server that started empty."
                            + " Set backups.restore to a file's name. The newest backups of these stores are "
                            + String.join(", ", found));
        }
        String name = found.getFirst();
        if (!own.contains(name)) {
            exchange.fetch(Objects.requireNonNull(offers.get(name)), name);
        }
        return name;
    }

    private List<String> await(BackupExchange exchange, URI node) throws IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            if (BackupExchange.isRunning(node)) {
                throw new IOException(
                        node.getHost() + " runs already, and a backup is restored only into a new cluster");
            }
            try {
                return exchange.find(node, wanted);
            } catch (IOException e) {
                if (tries == TRIES_MAX) {
                    throw new IOException(node.getHost() + " does not tell its backups: " + e.getMessage(), e);
                }
                if (tries == 1) {
                    say("waiting for " + node.getHost() + ": " + e.getMessage());
                }
            }
            Thread.sleep(RETRIES.after(tries));
        }
    }

    private Tls tls() {
        return Tls.trusting(file("CLUSTER_AUTHORITIES"))
                .showing(CertifiedKey.of(file("CLUSTER_CERTIFICATE"), file("CLUSTER_KEY")));
    }

    private CredentialFile file(String setting) {
        return CredentialFile.read(Path.of(setting(setting)));
    }

    private String setting(String name) {
        return Optional.ofNullable(terminal.environment().get("TRIMTAB_" + name))
                .orElseThrow(() -> new WrongInputException("the variable TRIMTAB_" + name + " is missing"));
    }

    private static URI node(String address) {
        return URI.create("//" + address);
    }

    private void say(String sentence) {
        terminal.err().println("trimtab: " + sentence);
    }
}
