package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine of a node dies without closing its sockets, and the node returns under its name at another address. */
@Tag("integration")
class ClusterDeadMachineTest {
    private final String name = TestNames.of(Relay.ADDRESS);

    @TempDir
    private Path folder;

    private Relay createWithRelayBeforeTheLast(TestCluster cluster, int size) throws IOException {
        cluster.name(size, name);
        var relay = new Relay(cluster.address(size));
        cluster.withNodeFiles(size).create(size, Map.of());
        return relay;
    }

    /** The test's own connections to it are dead too. */
    private void startAtNewAddress(TestCluster cluster) {
        TestNames.move(name, "127.0.0.1");
        cluster.start(3);
        await().atMost(TestCluster.PATIENCE)
                .until(() -> InetAddress.getByName(name).getHostAddress().equals("127.0.0.1"));
        cluster.reconnect();
    }

    @Test
    void formerLeaderCatchesUpAndIsReachedWhenItLeadsAgain() throws Exception {
        try (var log = new LogLines("dev.trimtab.cluster.ClusterLog");
                var cluster = new TestCluster(folder);
                Relay relay = createWithRelayBeforeTheLast(cluster, 3)) {
            cluster.lead(3);
            cluster.addTarget(1, "before");
            String member = cluster.describe(3).name();
            await().atMost(TestCluster.PATIENCE)
                    .until(() ->
                            log.with("has a new leader", "member=\"" + member).size() >= 3);

            relay.dropAll();
            cluster.stop(3);
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> !log.with("a member does not answer", member).isEmpty());
            startAtNewAddress(cluster);

            cluster.awaitReady(3);
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> !log.with("a member answers again", member).isEmpty());
            await().atMost(TestCluster.PATIENCE)
                    .ignoreException(ClusterException.class)
                    .until(() -> cluster.send(3, new NodeCommand.TransferLeader("n3"))
                            .contains("already"));
            for (int node : List.of(1, 2)) {
                var request = cluster.request(node, "/api/v1/me")
                        .timeout(TestCluster.PATIENCE)
                        .build();
                await().atMost(TestCluster.PATIENCE)
                        .until(() -> cluster.http()
                                        .send(request, HttpResponse.BodyHandlers.discarding())
                                        .statusCode()
                                == 200);
            }
            assertThat(cluster.history(1)).containsExactly("before");
        }
    }

    @Test
    void candidateReachesTheOnlyMemberThatCanElectIt() throws Exception {
        try (var log = new LogLines("dev.trimtab.cluster.ClusterLog");
                var cluster = new TestCluster(folder);
                Relay relay = createWithRelayBeforeTheLast(cluster, 3)) {
            cluster.lead(1);

            relay.dropAll();
            cluster.stop(3);
            cluster.addTarget(1, "missed");
            cluster.stop(2);
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> cluster.describe(1).role() == Role.FOLLOWER
                            && !log.with(
                                            "has lost its leader",
                                            cluster.describe(1).name())
                                    .isEmpty());
            startAtNewAddress(cluster);

            cluster.awaitAll();
            assertThat(cluster.history(3)).containsExactly("missed");
        }
    }

    @Test
    void commandThatIsUnderWayThereIsGivenUp() throws Exception {
        try (var cluster = new TestCluster(folder);
                var silent = new ServerSocket(TestPorts.free() + 2, 1, InetAddress.getLoopbackAddress())) {
            cluster.name(1, name);
            Path file = cluster.issue(1, "files", "ca.pem", Optional.empty(), 1);
            cluster.use(1, file);
            cluster.start(1);
            var tls = new ClusterTls(new ClusterSettings.Certificates(file, file, file));
            var join = new NodeCommand.Join("127.0.0.1:" + (silent.getLocalPort() - 2));
            try (var relay = new Relay(cluster.address(1));
                    var client = new NodeClient(tls, Duration.ofMillis(300))) {
                var answer = CompletableFuture.supplyAsync(
                        () -> client.send(cluster.address(1), join, NodeCommand.Done.class, NodeClient.SLOW));

                try (var _ = silent.accept()) {
                    relay.dropAll();

                    assertThatThrownBy(() -> answer.get(90, TimeUnit.SECONDS))
                            .hasMessageContaining("does not answer in time; the command may have run");
                }
            }
        }
    }
}
