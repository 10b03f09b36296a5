package dev.trimtab.app;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.app.start.NodeFiles;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.StatusText;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.LostTransactions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code trimtab cluster}: sends one command to a node, with the cluster's certificate, and prints the answer. Or writes node files. */
final class ClusterCommand {
    private static final String KEYS_OF = "--keys-of=";
    private static final int PASSWORD_FILE_BYTES_MAX = 4096;
    private static final Duration RETRY = Duration.ofMillis(500);

    /** The node asks the others, for up to four of the longest election timeouts. */
    private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(5);

    private final NodeClient client;
    private final NodeAddress node;
    private final long deadline;

    private ClusterCommand(NodeClient client, NodeAddress node, Duration wait) {
        this.client = client;
        this.node = node;
        this.deadline = System.nanoTime() + wait.toNanos();
    }

    /**
     * Gives the exit code.
     *
     * @param words the command, the node's address or an empty text, the seconds to wait for it, and the command's one argument. Or
     *     {@code new-ca} or {@code show-lost}, and a file. Or {@code issue} or {@code issue-new-key}, the CA's file, a further trusted one or an empty text, the folder, the days, the nodes, and {@code --keys-of=FILE} for each further key file
     */
    static int run(List<String> words, Optional<Path> file, Consumer<String> warn) {
        Consumer<String> say = line -> System.out.println("trimtab: " + line);
        try {
            if (words.getFirst().equals("new-ca")) {
                NodeFiles.createCa(Path.of(words.getLast()), say);
                return 0;
            }
            if (words.getFirst().equals("show-lost")) {
                var key =
                        ServerConfig.read(file, System.getenv(), warn).dataKey().read();
                LostTransactions.show(Path.of(words.getLast()), key, System.out);
                System.out.flush();
                return 0;
            }
            if (words.getFirst().startsWith("issue")) {
                nodeFiles(words).write(ServerConfig.read(file, System.getenv(), warn), say);
                return 0;
            }
            ClusterSettings.Client settings = ServerConfig.readClusterClient(file, System.getenv(), warn);
            NodeAddress node = words.get(1).isEmpty()
                    ? settings.node()
                            .orElseThrow(() -> new StartException(
                                    "name a node with --node HOST:PORT, or its settings with --config FILE"))
                    : NodeAddress.parse(words.get(1));
            try (var client = new NodeClient(new ClusterTls(settings.tls()))) {
                return new ClusterCommand(client, node, Duration.ofSeconds(Long.parseLong(words.get(2))))
                        .run(words.getFirst(), words.getLast());
            }
        } catch (StartException | ClusterException | IllegalArgumentException | IOException e) {
            System.err.println("trimtab: " + e.getMessage());
            return 1;
        }
    }

    private static NodeFiles nodeFiles(List<String> words) {
        return new NodeFiles(
                words.stream()
                        .skip(5)
                        .filter(word -> !word.startsWith(KEYS_OF))
                        .map(NodeAddress::parse)
                        .toList(),
                Path.of(words.get(1)),
                Optional.of(words.get(2)).filter(name -> !name.isEmpty()).map(Path::of),
                Path.of(words.get(3)),
                Integer.parseInt(words.get(4)),
                words.getFirst().equals("issue-new-key"),
                words.stream()
                        .skip(5)
                        .filter(word -> word.startsWith(KEYS_OF))
                        .map(word -> Path.of(word.substring(KEYS_OF.length())))
                        .toList());
    }

    private int run(String name, String argument) throws IOException {
        if (name.equals("status")) {
            ClusterStatus status = send(new NodeCommand.Status(), ClusterStatus.class);
            System.out.println(
                    argument.equals("json")
                            ? NodeClient.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(status)
                            : StatusText.of(status));
            return status.hasWorkingLeader() ? 0 : 1;
        }
        if (name.equals("bundle")) {
            Files.write(
                    Path.of(argument),
                    send(new NodeCommand.SupportBundle(), byte[].class),
                    StandardOpenOption.CREATE_NEW);
            return 0;
        }
        NodeCommand command = switch (name) {
            case "init" -> init(argument);
            case "join" -> new NodeCommand.Join(NodeAddress.parse(argument).toString());
            case "remove" -> new NodeCommand.Remove(argument);
            case "transfer-leader" -> new NodeCommand.TransferLeader(argument);
            case "recover" -> new NodeCommand.Recover();
            default -> throw new IllegalArgumentException("there is no command 'cluster " + name + "'");
        };
        send(command, NodeCommand.Done.class).lines().forEach(line -> System.out.println("trimtab: " + line));
        return 0;
    }

    /** @param argument whether a cluster may exist, a space, and the file of the first password or nothing */
    private static NodeCommand init(String argument) throws IOException {
        String[] words = argument.split(" ", 2);
        boolean ifMissing = Boolean.parseBoolean(words[0]);
        if (words.length < 2 || words[1].isEmpty()) {
            return new NodeCommand.Init(ifMissing);
        }
        try (var in = Files.newInputStream(Path.of(words[1]))) {
            return new NodeCommand.Init(
                    ifMissing, new String(in.readNBytes(PASSWORD_FILE_BYTES_MAX), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new IOException("the password file " + words[1] + " cannot be read", e);
        }
    }

    /** Retries only while no connection can be made, so the command is sent once. */
    private <T> T send(NodeCommand command, Class<T> answer) {
        while (true) {
            try {
                return client.send(
                        node, command, answer, answer == NodeCommand.Done.class ? NodeClient.SLOW : STATUS_TIMEOUT);
            } catch (ClusterException e) {
                if (!e.isUnreachable() || System.nanoTime() - deadline >= 0) {
                    throw e;
                }
                Uninterruptibles.sleepUninterruptibly(RETRY);
            }
        }
    }
}
