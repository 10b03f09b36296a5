package dev.trimtab.app;

import static dev.trimtab.app.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.Stall;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.tls.TestCertificate;
import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipFile;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node does and says when it makes no progress. The faults of disks and networks are in {@code ClusterFaultsTest}. */
@Tag("rare")
class ClusterStallsTest {
    /** Ratis never counts off a message of the leader whose handling fails here. */
    private static final String AFTER_APPEND = "RaftServerImpl.appendEntries.logComplete";

    @TempDir
    private Path folder;

    @Test
    void stuckFollowerRestartsItsRaftAndANodeWithoutLeaderSaysWhyAndGivesABundle() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of("cluster-election-timeout-ms", "1000"))) {
            int follower = makeAFollowerStuck(cluster);

            await().atMost(PATIENCE).until(() -> cluster.describe(follower).ready());
            assertThat(cluster.server(follower).failure()).isNotDone();
            cluster.awaitAll();

            cluster.stop(3 - follower);

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(cluster.describe(follower).has(Stall.NO_LEADER)).isTrue();
                assertThat(cluster.rest(follower, "GET", "/api/v1/health", "")
                                .body()
                                .toString())
                        .contains("down", Stall.NO_LEADER.sentence());
            });
            assertThat(cluster.rest(follower, "GET", "/api/v1/live", "").status())
                    .isEqualTo(200);
            assertBundle(cluster, follower);
        }
    }

    @Test
    void formerLeaderWhoseServicesCannotCloseCountsAsNoLeaderAndDoesNotSpeakForOthers() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of("cluster-election-timeout-ms", "1000"));
                var log = new LogLines("dev.trimtab.app.LeadershipManager")) {
            cluster.lead(1);
            await().atMost(PATIENCE).until(() -> metrics(cluster, 1).contains("trimtab_leader 1.0"));
            log.hang();

            cluster.stop(2);

            await().atMost(PATIENCE).until(() -> cluster.describe(1).has(Stall.NO_LEADER));
            assertThat(metrics(cluster, 1)).contains("trimtab_leader 0.0");
            assertThat(forwardedHealth(cluster, 1)).contains("its leader is not ready, and says: it knows no leader");
        }
    }

    /** A session may hold a lock at the device, which would keep the next leader out. */
    @Test
    void formerLeaderWhoseServicesCannotCloseEndsItsSessionsWithDevices() throws Exception {
        var sessions = new AtomicInteger();
        io.grpc.Server device = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        sessions.incrementAndGet();
                        return attributes;
                    }

                    @Override
                    public void transportTerminated(Attributes attributes) {
                        sessions.decrementAndGet();
                    }
                })
                .build()
                .start();
        try (var cluster = new TestCluster(folder).create(2, Map.of("cluster-election-timeout-ms", "1000"));
                var log = new LogLines("dev.trimtab.app.LeadershipManager")) {
            cluster.lead(1);
            var added = cluster.rest(1, "POST", "/api/v1/transactions", """
                    {'operations': [{'operation': 'update', 'target': 'system', 'path': '/system/targets/target[name=r1]',
                     'value': {'model': 'aether', 'version': '2.1.0', 'connection': {'address': '127.0.0.1', 'port': %d, 'tls': false}}}]}""".formatted(device.getPort()));
            assertThat(added.status()).as("%s", added).isBetween(200, 201);
            await().atMost(PATIENCE).until(() -> sessions.get() > 0);
            log.hang();

            cluster.stop(2);

            await().atMost(PATIENCE).until(() -> cluster.describe(1).has(Stall.NO_LEADER));
            await().atMost(Duration.ofSeconds(30)).until(() -> sessions.get() == 0);
        } finally {
            device.shutdownNow();
        }
    }

    private String metrics(TestCluster cluster, int node) throws IOException {
        try (var client = TestCluster.client(cluster.certificate(), cluster.certificate())) {
            byte[] bundle = client.send(cluster.address(node), new NodeCommand.SupportBundle(), byte[].class, PATIENCE);
            try (var zip = new ZipFile(
                    Files.write(folder.resolve("metrics.zip"), bundle).toFile())) {
                return text(zip, "metrics.txt");
            }
        }
    }

    /** Asks as a follower does for its own client. */
    private static String forwardedHealth(TestCluster cluster, int node) throws Exception {
        NodeAddress address = cluster.address(node);
        var request = HttpRequest.newBuilder(
                        URI.create("https://" + address.host() + ":" + address.httpPort() + "/api/v1/health"))
                .header("Trimtab-Forwarded", "for=\"127.0.0.1\";proto=http");
        var tls = TestCluster.tls(cluster.certificate(), cluster.certificate());
        try (var http = HttpClient.newBuilder().sslContext(tls.context()).build()) {
            return http.send(request.build(), BodyHandlers.ofString()).body();
        }
    }

    /** Returns when its restart has begun. An election ends the fault, so it is caused again in each term. */
    private static int makeAFollowerStuck(TestCluster cluster) {
        List<String> names =
                List.of(cluster.describe(1).name(), cluster.describe(2).name());
        Set<Long> terms = new HashSet<>();
        var isDue = new AtomicBoolean();
        var stuck = new AtomicInteger();
        CodeInjectionForTesting.put(AFTER_APPEND, (member, _, _) -> {
            if (names.contains(member.toString()) && isDue.getAndSet(false)) {
                stuck.set(names.indexOf(member.toString()) + 1);
                throw new IllegalStateException("an append fails");
            }
            return true;
        });
        try (var log = new LogLines("dev.trimtab.cluster.Watchdog")) {
            await().atMost(PATIENCE).until(() -> {
                if (terms.add(cluster.describe(1).term())) {
                    isDue.set(true);
                }
                return !log.with("restarts its Raft", "behind").isEmpty();
            });
            return stuck.get();
        } finally {
            CodeInjectionForTesting.remove(AFTER_APPEND);
        }
    }

    private void assertBundle(TestCluster cluster, int node) throws Exception {
        Path settings = Files.write(
                folder.resolve("node.conf"),
                cluster.settings(node).entrySet().stream()
                        .map(setting -> setting.getKey() + " = " + setting.getValue())
                        .toList());
        Path bundle = folder.resolve("bundle.zip");

        assertThat(ClusterCommand.run(List.of("bundle", "", "0", bundle.toString()), Optional.of(settings), _ -> {}))
                .isZero();

        try (var zip = new ZipFile(bundle.toFile())) {
            assertThat(text(zip, "members.txt")).contains("UNREACHABLE");
            assertThat(text(zip, "metrics.txt")).contains("trimtab_cluster_stalled{cause=\"no-leader\"}");
            assertThat(text(zip, "log.txt")).contains("this node restarts its Raft kind=\"behind\"");
            assertThat(text(zip, "threads.txt")).contains("cluster-watchdog");
            assertThat(text(zip, "settings.txt")).doesNotContain(folder.toString());
        }
        try (var stranger = TestCluster.client(TestCertificate.make(folder, "stranger"), cluster.certificate())) {
            assertThatThrownBy(() -> stranger.send(
                            cluster.address(node), new NodeCommand.SupportBundle(), byte[].class, PATIENCE))
                    .isInstanceOf(ClusterException.class);
        }
    }

    private static String text(ZipFile zip, String name) throws IOException {
        return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }
}
