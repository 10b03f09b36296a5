package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.testing.OldCiphertext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** What goes wrong with a cluster under load. Each fault is mended before it returns. */
record ClusterFaults(FaultyCluster faulty, LocalCluster cluster, RegisterClients load, Random random) {
    private static final Duration SETTLED = FaultyCluster.SETTLED;

    enum Fault {
        KILL_LEADER,
        KILL_FOLLOWER,
        KILL_ALL,
        PAUSE_LEADER,
        ISOLATE_LEADER,
        LEADER_RETURNS_AFTER_TWO_ELECTIONS,
        TORN_LAST_ENTRY,
        FULL_DISK,
        LOST_VOTE,
        LOST_DISK,
        REPLACED_LEADER,
        ROLLING_RESTART,
        KILL_DURING_KEY_CHANGE,
        HANGING_DISK_OF_LEADER,
        HANGING_DISK_OF_FOLLOWER,
        SLOW_DISKS,
        ONE_WAY_PARTITION,
        FOLLOWER_CANNOT_FORWARD,
        KILL_DURING_SNAPSHOT,
        SERVICES_DO_NOT_START,
        SLOW_SUCCESSOR;

        /** The usual run has no time for the others. */
        boolean isUsual() {
            return compareTo(HANGING_DISK_OF_LEADER) <= 0;
        }
    }

    void cause(Fault fault, int leader) throws Exception {
        int follower = faulty.others(leader).get(random.nextInt(2));
        int either = random.nextBoolean() ? leader : follower;
        var stalls = new StallFaults(faulty, cluster, load);
        switch (fault) {
            case KILL_LEADER -> whileKilled(leader, () -> {});
            case KILL_FOLLOWER -> whileKilled(follower, () -> awaitSnapshots(leader));
            case TORN_LAST_ENTRY -> whileKilled(either, () -> faulty.tearLastEntry(either));
            case LOST_VOTE -> whileKilled(either, () -> faulty.loseVote(either));
            case LOST_DISK -> whileKilled(follower, () -> faulty.emptyDisk(follower));
            case REPLACED_LEADER -> whileKilled(leader, () -> faulty.emptyDisk(leader));
            case KILL_ALL -> {
                cluster.nodes().parallelStream()
                        .forEach(node -> cluster.process(node).kill());
                start(cluster.nodes());
            }
            case PAUSE_LEADER -> whileCutOff(leader, cluster.process(leader)::freeze, cluster.process(leader)::thaw);
            case ISOLATE_LEADER -> whileCutOff(leader, () -> faulty.isolate(leader), faulty::heal);
            case LEADER_RETURNS_AFTER_TWO_ELECTIONS -> returnAfterTwoElections(leader);
            case KILL_DURING_KEY_CHANGE -> changeKeys(leader, either);
            case FULL_DISK -> fillDisk(either);
            case ROLLING_RESTART -> cluster.nodes().forEach(this::restart);
            case HANGING_DISK_OF_LEADER -> stalls.hangDisk(leader);
            case HANGING_DISK_OF_FOLLOWER -> stalls.hangDisk(follower);
            case SLOW_DISKS -> stalls.slowDownAllDisks();
            case ONE_WAY_PARTITION -> stalls.partitionOneWay(leader, random.nextBoolean());
            case FOLLOWER_CANNOT_FORWARD -> stalls.cutOffFollower(follower);
            case KILL_DURING_SNAPSHOT -> killDuringSnapshot(leader, follower);
            case SERVICES_DO_NOT_START -> stalls.blockServices(leader, follower);
            case SLOW_SUCCESSOR -> {
                stalls.freezeSuccessor(leader);
                start(List.of(leader));
            }
        }
    }

    /** A slow disk makes the small snapshot take long enough. */
    private void killDuringSnapshot(int leader, int follower) throws Exception {
        whileKilled(follower, () -> {
            awaitSnapshots(leader);
            awaitSnapshots(leader);
            faulty.isolate(follower);
        });
        FaultyDisk.slowDown(cluster.folder(follower), cluster.process(follower).pid());
        faulty.heal();
        await("a snapshot arrives")
                .atMost(SETTLED)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> faulty.isReceivingSnapshot(follower));
        whileKilled(follower, () -> FaultyDisk.mend(cluster.folder(follower)));
    }

    private void whileKilled(int node, ThrowingRunnable meanwhile) throws Exception {
        cluster.process(node).kill();
        load.awaitWritesAt(faulty.others(node));
        meanwhile.run();
        start(List.of(node));
    }

    /** Two changes of the data key and the signing key, each with a kill while the nodes rewrite their files. */
    private void changeKeys(int leader, int other) throws Exception {
        var old = new OldCiphertext().add(faulty.data(leader));
        for (int node : List.of(leader, other)) {
            faulty.untilAnswered(cluster.nodes(), clients -> clients.rest("POST", "/api/v1/keys/data/rotate", "", ""));
            String token = login(node);
            faulty.untilAnswered(
                    cluster.nodes(), clients -> clients.rest("POST", "/api/v1/keys/signing/rotate", "", ""));
            whileKilled(node, () -> {});
            try (var http = HttpClient.newHttpClient()) {
                awaitStatus(http, node, "GET", "/api/v1/me", token, 200);
            }
        }
        load.throttleWhile(() -> await().atMost(SETTLED.multipliedBy(2))
                .until(() -> faulty.untilAnswered(
                                cluster.nodes(), clients -> clients.rest("GET", "/api/v1/keys", "", ""))
                        .path("older-data-keys")
                        .isEmpty()));
        for (int node : cluster.nodes()) {
            assertThat(old.in(faulty.data(node)))
                    .as("files of node %d with the old key", node)
                    .isEmpty();
        }
    }

    private void start(List<Integer> nodes) {
        load.throttleWhile(() -> nodes.parallelStream().forEach(cluster::start));
    }

    private interface ThrowingRunnable {
        void run() throws Exception;
    }

    /** The leader then has deleted the log that the absent member needs. */
    private void awaitSnapshots(int leader) {
        long before = cluster.describe(leader).map(NodeStatus::transaction).orElse(0L);
        await().atMost(SETTLED)
                .until(() ->
                        cluster.describe(leader).map(NodeStatus::transaction).orElse(0L) > before + 250);
    }

    /** A token that is revoked meanwhile is not accepted by the old leader, whenever that answers. */
    private void whileCutOff(int leader, Runnable cut, Runnable mend) throws Exception {
        String token = login(leader);
        cut.run();
        load.awaitWritesAt(faulty.others(leader));
        try (var http = HttpClient.newHttpClient()) {
            int other = faulty.others(leader).getFirst();
            logOut(http, other, token);
            CompletableFuture<Integer> atOldLeader = send(http, leader, "GET", "/api/v1/me", token);
            mend.run();
            assertThat(atOldLeader.get()).isIn(401, 503);
        }
    }

    /** A logout stays although the leader has taken its token for expired. It is no round: a workflow that began to wait meanwhile would wait for a day. */
    void putClockAhead(int leader) throws Exception {
        faulty.addClockAgent(leader);
        restart(leader);
        lead(leader);
        try (var http = HttpClient.newHttpClient()) {
            String ended = login(leader);
            String other = login(leader);
            logOut(http, leader, ended);
            load.expectExpiredToken();
            WrongClock.set(cluster.folder(leader), Duration.ofDays(1));
            await().atMost(SETTLED).until(() -> {
                lead(leader);
                return send(http, leader, "GET", "/api/v1/me", other).get() == 401;
            });
            logOut(http, leader, login(leader));
            load.awaitWritesAt(cluster.nodes());

            WrongClock.set(cluster.folder(leader), Duration.ZERO);
            awaitStatus(http, leader, "GET", "/api/v1/me", other, 200);

            assertThat(await().atMost(SETTLED)
                            .until(
                                    () -> send(http, leader, "GET", "/api/v1/me", ended)
                                            .get(),
                                    status -> status < 500))
                    .isEqualTo(401);
        }
    }

    private void lead(int node) {
        await().atMost(SETTLED).ignoreException(ClusterException.class).until(() -> {
            cluster.send(node, new NodeCommand.TransferLeader("node-" + node));
            return cluster.awaitReady() == node;
        });
    }

    /** A logout that has failed may have ended the session all the same. Only then may its retry get 401. */
    private void logOut(HttpClient http, int node, String token) {
        var hasFailed = new AtomicBoolean();
        await().atMost(SETTLED).until(() -> {
            int status = send(http, node, "POST", "/api/v1/logout", token).get();
            if (status >= 500) {
                hasFailed.set(true);
            }
            return status == 204 || (status == 401 && hasFailed.get());
        });
    }

    private String login(int node) {
        return faulty.untilAnswered(List.of(node), clients -> clients.rest("POST", "/api/v1/login", "", ""))
                .path("token")
                .asText();
    }

    private void awaitStatus(HttpClient http, int node, String method, String path, String token, int status) {
        await().atMost(SETTLED)
                .until(() -> send(http, node, method, path, token).get() == status);
    }

    private CompletableFuture<Integer> send(HttpClient http, int node, String method, String path, String token) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + cluster.process(node).restPort() + path))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.noBody());
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    /** The leader has entries that nobody else gets. They must not come back with it. */
    private void returnAfterTwoElections(int leader) {
        List<Integer> others = faulty.others(leader);
        others.forEach(node -> cluster.process(node).kill());
        await().atMost(SETTLED)
                .until(() -> cluster.describe(leader)
                        .filter(status -> !status.ready())
                        .isPresent());
        cluster.process(leader).kill();
        start(others);
        load.awaitWritesAt(others);
        int second = cluster.awaitLeader(others);
        cluster.process(second).kill();
        start(List.of(second));
        load.awaitWritesAt(others);
        start(List.of(leader));
    }

    private void fillDisk(int node) throws IOException {
        if (faulty.hasSmallDisks()) {
            Path filler = faulty.fillDisk(node);
            await("the node ends")
                    .atMost(SETTLED)
                    .until(() -> !cluster.process(node).isAlive());
            load.awaitWritesAt(faulty.others(node));
            assertThatThrownBy(() -> start(List.of(node))).hasMessageContaining("is full");
            Files.delete(filler);
            start(List.of(node));
        }
    }

    private void restart(int node) {
        cluster.process(node).close();
        faulty.upgrade(node);
        start(List.of(node));
        cluster.awaitReady();
    }
}
