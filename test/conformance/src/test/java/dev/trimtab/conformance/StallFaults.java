package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Stall;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.fixtures.server.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Faults that leave every process alive, so that only the lack of progress shows them. Each is mended before it returns. */
record StallFaults(FaultyCluster faulty, LocalCluster cluster, RegisterClients load) {
    private static final Duration SETTLED = FaultyCluster.SETTLED;

    /** Longer than the first deadline of a stall. */
    private static final Duration SLOW_SPELL = FaultyCluster.ELECTION_TIMEOUT.multipliedBy(12);

    private static final String REMEDY = "this node (gives up the leadership|restarts its Raft)";
    private static final String HANDS_OVER = "hands the leadership over";

    void hangDisk(int node) throws Exception {
        awaitFirstDeadline(node);
        FaultyDisk.hang(cluster.folder(node), cluster.process(node).pid());
        load.awaitWritesAt(faulty.others(node));
        awaitHealth(node, Stall.DISK);
        assertThat(get(node, "live").statusCode()).isEqualTo(200);
        assertThat(request(faulty.metricsPort(node), "/metrics").body())
                .contains("trimtab_cluster_stalled{cause=\"disk\"} 1");
        FaultyDisk.mend(cluster.folder(node));
    }

    void slowDownAllDisks() throws Exception {
        long before = remedies();
        for (int node : cluster.nodes()) {
            FaultyDisk.slowDown(cluster.folder(node), cluster.process(node).pid());
        }
        long end = System.nanoTime() + SLOW_SPELL.toNanos();
        while (System.nanoTime() - end < 0) {
            load.awaitWritesAt(cluster.nodes());
        }
        assertThat(remedies()).as("remedies for disks that are only slow").isEqualTo(before);
        for (int node : cluster.nodes()) {
            FaultyDisk.mend(cluster.folder(node));
        }
    }

    /** Only the connections that one side opens pass, as behind a wrong rule of a firewall. */
    void partitionOneWay(int leader, boolean isInbound) throws Exception {
        awaitFirstDeadline(leader);
        faulty.blockOneWay(leader, isInbound);
        load.awaitWritesAt(faulty.others(leader));
        awaitHealth(leader, isInbound ? Stall.NO_LEADER : Stall.CUT_OFF);
        faulty.heal();
    }

    /** The follower hears its leader, and what it forwards is lost. */
    void cutOffFollower(int follower) throws Exception {
        faulty.blockOneWay(follower, false);
        assertThat(get(follower, "me").statusCode()).isEqualTo(503);
        awaitHealth(follower, Stall.CUT_OFF);
        faulty.heal();
    }

    /** A new leader reads this file before it serves, and reading a pipe blocks. */
    void blockServices(int leader, int follower) throws Exception {
        awaitFirstDeadline(follower);
        Path pipe = faulty.data(follower).resolve(BackupFile.KEY_IDS);
        FaultyDisk.createPipe(pipe);
        await().atMost(SETTLED)
                .ignoreException(ClusterException.class)
                .until(() -> !cluster.send(leader, new NodeCommand.TransferLeader("node-" + follower))
                        .isEmpty());
        load.awaitWritesAt(faulty.others(follower));
        FaultyDisk.deletePipe(pipe);
    }

    /** The leader stops, and the member that it has chosen stands still until another one serves. */
    void freezeSuccessor(int leader) throws Exception {
        for (int node : cluster.nodes()) {
            awaitFirstDeadline(node);
        }
        long term = term(leader);
        int handovers = logged(leader, HANDS_OVER).size();
        var stop = CompletableFuture.runAsync(
                cluster.process(leader)::close, work -> Thread.ofPlatform().start(work));
        String line = await().atMost(SETTLED)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> logged(leader, HANDS_OVER), lines -> lines.size() > handovers)
                .getLast();
        int successor = Integer.parseInt(line.replaceFirst(".*member=\"node-(\\d)-.*", "$1"));
        cluster.process(successor).freeze();
        MachineTime.until(stop::isDone, FaultyCluster.ELECTION_TIMEOUT.multipliedBy(20));
        cluster.process(successor).thaw();
        stop.join();
        load.awaitWritesAt(faulty.others(leader));
        assertThat(term(cluster.awaitLeader(faulty.others(leader))) - term)
                .as("elections")
                .isLessThanOrEqualTo(3);
    }

    /** After a stall, a node's deadline is longer until it has been well for a while. */
    private void awaitFirstDeadline(int node) {
        await().atMost(SETTLED)
                .until(() -> cluster.describe(node)
                        .filter(status -> status.problem().isEmpty())
                        .isPresent());
    }

    private long term(int node) {
        return await().atMost(SETTLED)
                .until(() -> cluster.describe(node).map(NodeStatus::term).orElse(0L), term -> term > 0);
    }

    private void awaitHealth(int node, Stall stall) {
        await().atMost(SETTLED).ignoreException(IOException.class).untilAsserted(() -> {
            HttpResponse<String> health = get(node, "health");
            assertThat(health.body()).contains("\"down\"", stall.sentence());
            assertThat(health.statusCode()).isEqualTo(503);
        });
    }

    private HttpResponse<String> get(int node, String probe) throws IOException, InterruptedException {
        return request(cluster.process(node).restPort(), "/api/v1/" + probe);
    }

    private static HttpResponse<String> request(int port, String path) throws IOException, InterruptedException {
        var uri = URI.create("http://127.0.0.1:" + port + path);
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(uri).timeout(SETTLED).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private long remedies() throws IOException {
        long count = 0;
        for (int node : cluster.nodes()) {
            count += logged(node, REMEDY).size();
        }
        return count;
    }

    private List<String> logged(int node, String pattern) throws IOException {
        var wanted = Pattern.compile(pattern).asPredicate();
        try (var lines = Files.lines(cluster.folder(node).resolve("server.log"))) {
            return lines.filter(wanted).toList();
        }
    }
}
