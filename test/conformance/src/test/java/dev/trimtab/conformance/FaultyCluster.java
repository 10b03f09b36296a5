package dev.trimtab.conformance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Ports;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.server.LocalCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes, with a network between them that can be cut, disks that can be filled, and clocks that can be put ahead.
 *
 * <p>Each node has a hosts file of its own, which leads to the others through relays on loopback addresses. Where the system allows it, each has
 * a small disk in a mount namespace.
 */
final class FaultyCluster implements LocalCluster.Launcher, AutoCloseable {
    static final Duration SETTLED = Duration.ofMinutes(3);

    static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private static final int NODES = 3;
    private static final String JAR = "server/app/target/trimtab-server.jar";

    private final LocalCluster cluster;
    private final int firstMetricsPort = Ports.freeBlock();
    private final Map<List<Integer>, List<Relay>> ways = new HashMap<>();
    /** Each keeps the mount namespace of one node alive. */
    private final Map<Integer, Process> disks = new HashMap<>();

    private final Map<Integer, String> clockOptions = new HashMap<>();
    private final Map<Integer, String> earlierJars = new ConcurrentHashMap<>();

    FaultyCluster(Path folder) throws IOException {
        cluster = new LocalCluster(folder, NODES, this);
        for (int from : cluster.nodes()) {
            Files.createDirectories(cluster.folder(from).resolve("data"));
            connect(from);
            mountDisk(from);
        }
    }

    private void connect(int from) throws IOException {
        var hosts = new StringBuilder("127.0.0.1 localhost " + host(from) + "\n");
        for (int to : others(from)) {
            String address = "127.0." + from + "." + to;
            hosts.append(address).append(' ').append(host(to)).append('\n');
            int first = cluster.clusterPort(to);
            ways.put(
                    List.of(from, to),
                    IntStream.range(first, first + 3)
                            .mapToObj(port ->
                                    Relay.from(new InetSocketAddress(InetAddress.ofLiteral(address), port), port))
                            .toList());
        }
        Files.writeString(cluster.folder(from).resolve("hosts"), hosts);
    }

    /** At its next start the node gets a {@link WrongClock}. It then starts slowly: an agent switches the AOT cache off. */
    void addClockAgent(int node) throws IOException {
        clockOptions.put(node, WrongClock.option(cluster.folder(node)));
    }

    /** The nodes run the release in this built checkout, each until its {@link #upgrade}. */
    void beginWith(Path checkout) {
        cluster.nodes()
                .forEach(node -> earlierJars.put(node, checkout.resolve(JAR).toString()));
    }

    /** From its next start the node runs this checkout. */
    void upgrade(int node) {
        earlierJars.remove(node);
    }

    /** Writes the threads of each node that answers beside its log. */
    void keepThreads() throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        for (int node : cluster.nodes()) {
            Process dump = new ProcessBuilder(
                            jcmd, Long.toString(cluster.process(node).pid()), "Thread.print")
                    .redirectErrorStream(true)
                    .redirectOutput(cluster.folder(node).resolve("threads.txt").toFile())
                    .start();
            if (!dump.waitFor(Duration.ofSeconds(30))) {
                dump.destroyForcibly();
            }
        }
    }

    private void mountDisk(int node) {
        String script = "mount -t tmpfs -o size=600m tmpfs \"$0\" && echo mounted && exec cat";
        try {
            Process holder = new ProcessBuilder(
                            "unshare",
                            "--map-root-user",
                            "--mount",
                            "sh",
                            "-c",
                            script,
                            cluster.folder(node).resolve("data").toString())
                    .start();
            if (holder.inputReader().readLine() != null) {
                disks.put(node, holder);
            }
        } catch (IOException _) {
            // This system has no such program.
        }
    }

    @Override
    public List<String> command(int node) {
        List<String> command =
                new ArrayList<>(Program.jar(earlierJars.getOrDefault(node, JAR)).command());
        command.add(1, "-Djdk.net.hosts.file=" + cluster.folder(node).resolve("hosts"));
        if (clockOptions.containsKey(node)) {
            command.add(1, clockOptions.remove(node));
        }
        if (disks.containsKey(node)) {
            command.addAll(
                    0,
                    List.of(
                            "nsenter",
                            "--target",
                            Long.toString(disks.get(node).pid()),
                            "--user",
                            "--mount",
                            "--preserve-credentials",
                            "--wd=" + cluster.folder(node)));
        }
        return command;
    }

    @Override
    public String host(int node) {
        return "node-" + node;
    }

    /** Snapshots come often, so that a node that was away needs one. Commits time out as in production, and the clients allow for it. */
    @Override
    public Map<String, String> settingsOf(int node) {
        return Map.of(
                "metrics-port",
                Integer.toString(metricsPort(node)),
                "cluster-snapshot-kibibytes",
                "128",
                "cluster-election-timeout-ms",
                Long.toString(ELECTION_TIMEOUT.toMillis()),
                "commit-timeout-ms",
                "5000");
    }

    int metricsPort(int node) {
        return firstMetricsPort + node;
    }

    LocalCluster cluster() {
        return cluster;
    }

    /** Sends a request to any of these nodes until one succeeds. */
    JsonNode untilAnswered(List<Integer> nodes, Function<Clients, Clients.Answer> request) {
        return await().atMost(SETTLED)
                .ignoreException(UncheckedIOException.class)
                .until(
                        () -> {
                            try (var clients = new Clients(cluster.process(
                                    nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()))))) {
                                return request.apply(clients);
                            }
                        },
                        answer -> answer.status() / 100 == 2)
                .body();
    }

    List<Integer> others(int node) {
        return cluster.nodes().stream().filter(other -> other != node).toList();
    }

    /** Nothing passes between this node and the others. What they send arrives after {@link #heal}. Clients still reach it. */
    void isolate(int node) {
        ways.forEach((ends, relays) -> {
            if (ends.contains(node)) {
                relays.forEach(Relay::block);
            }
        });
    }

    /** The same for only the connections that are opened to this node, or for only those that it opens. */
    void blockOneWay(int node, boolean isInbound) {
        others(node)
                .forEach(other -> Objects.requireNonNull(
                                ways.get(isInbound ? List.of(other, node) : List.of(node, other)))
                        .forEach(Relay::block));
    }

    void heal() {
        ways.values().forEach(relays -> relays.forEach(Relay::unblock));
    }

    /** The node's data folder, as this process reaches it. */
    Path data(int node) {
        Path data = cluster.folder(node).resolve("data");
        return disks.containsKey(node) ? Path.of("/proc/" + disks.get(node).pid() + "/root" + data) : data;
    }

    /** Whether the node has begun to receive a snapshot, and has not put it in place. */
    boolean isReceivingSnapshot(int node) throws IOException {
        try (Stream<Path> clusters = Files.list(data(node).resolve("cluster"))) {
            return clusters.map(folder -> folder.resolve("tmp").toFile().list())
                    .anyMatch(transfers -> transfers != null && transfers.length > 0);
        }
    }

    boolean hasSmallDisks() {
        return disks.size() == NODES;
    }

    /** Leaves no byte free; gives the file that takes the room. */
    Path fillDisk(int node) {
        Path filler = data(node).resolve("filler");
        byte[] block = new byte[1 << 20];
        try (var out = Files.newOutputStream(filler)) {
            while (true) {
                out.write(block);
            }
        } catch (IOException _) {
            return filler;
        }
    }

    /** Writes the first half of an entry after the last one in a stopped node's log, as a power cut would. */
    void tearLastEntry(int node) throws IOException {
        Path open;
        try (Stream<Path> files = Files.walk(data(node).resolve("cluster"))) {
            open = files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .findFirst()
                    .orElse(null);
        }
        if (open != null) { // else it was killed between two files
            byte[] bytes = Files.readAllBytes(open);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            try (var file = new RandomAccessFile(open.toFile(), "rw")) {
                file.seek(end + 4L); // the last checksum may end with zeros
                file.write(new byte[] {100, 8, 1, 16, 42, 26, 90, 10, 7, 7, 7});
            }
        }
    }

    /** As Ratis leaves the file if the disk is full during an election. */
    void loseVote(int node) throws IOException {
        try (Stream<Path> files = Files.walk(data(node).resolve("cluster"))) {
            Files.write(
                    files.filter(file -> file.endsWith("raft-meta")).findFirst().orElseThrow(), new byte[0]);
        }
    }

    void emptyDisk(int node) throws IOException {
        try (Stream<Path> files = Files.walk(data(node))) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
        ways.values().forEach(relays -> relays.forEach(Relay::close));
        disks.values().forEach(Process::destroyForcibly);
    }
}
