package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.cluster.status.StatusText;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creating, changing, upgrading and recovering a cluster. */
@Tag("integration")
class ClusterMembershipTest {
    @TempDir
    private Path folder;

    private static void assertRefused(TestCluster cluster, int node, NodeCommand command, String reason) {
        assertThatThrownBy(() -> cluster.send(node, command))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(reason);
    }

    private static void empty(TestCluster cluster, int node) throws IOException {
        MoreFiles.deleteRecursively(cluster.folder(node), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    @Test
    void singleNodeBecomesTheFirstMemberAndANewOneGetsAllThatItHad() throws Exception {
        try (var cluster = new TestCluster(folder)) {
            Map<String, String> key =
                    Map.of("data-key", folder.resolve("data.key").toString());
            try (var single = new RunningServer(cluster.folder(1), key)) {
                single.send(
                        "PUT",
                        "/system/v1.0.x/system/system/targets/target/old",
                        "{'model': 'aether', 'version': '2.1.0'}");
            }
            cluster.start(1);
            cluster.start(2);
            assertThat(cluster.rest(1, "GET", "/api/v1/live", "").status()).isEqualTo(200);
            assertThat(cluster.rest(1, "GET", "/api/v1/ready", "").status()).isEqualTo(503);
            assertRefused(cluster, 2, new NodeCommand.Join(cluster.address(1).toString()), "is in no cluster");

            assertThat(cluster.init(1)).contains("is created").doesNotContain("password");
            cluster.join(2, 1);
            cluster.lead(2);

            assertThat(cluster.rest(2, "GET", "/targets", "").body().toString()).contains("old");
            assertThat(cluster.history(2)).hasSize(1);
            assertThat(cluster.rest(2, "GET", "/api/v1/users/reader", "").status())
                    .isEqualTo(200);
            assertRefused(cluster, 1, new NodeCommand.Init(false), "is a member of cluster");
            assertThat(cluster.send(1, new NodeCommand.Init(true))).contains("already");
            cluster.stop(1);
            Map<String, String> alone = RunningServer.settings(cluster.folder(1));
            alone.putAll(key);
            assertThatThrownBy(() -> Server.start(ServerConfig.parse(alone), _ -> {}))
                    .hasMessageContaining("that of a cluster member");
            assertThatThrownBy(() -> cluster.start(
                            1, Map.of("cluster-address", cluster.address(3).toString()), 1))
                    .hasMessageContaining("to move a node, remove it");
        }
    }

    @Test
    void nodeWithAnotherKeyCertificateClusterOrDataOfItsOwnIsRefused() throws Exception {
        try (var cluster = new TestCluster(folder).create(1, Map.of())) {
            var join = new NodeCommand.Join(cluster.address(1).toString());
            new DataKeyFile(folder.resolve("other.key")).readOrMake();
            cluster.start(2, Map.of("data-key", folder.resolve("other.key").toString()), ClusterSettings.VERSION);
            assertRefused(cluster, 2, join, "has another data key than the cluster");

            cluster.send(2, new NodeCommand.Init(false));
            assertRefused(cluster, 2, join, "is of another one");

            new RunningServer(
                            cluster.folder(3),
                            Map.of("data-key", folder.resolve("data.key").toString()))
                    .close();
            cluster.start(3, Map.of("cluster-join", cluster.address(1).toString()), ClusterSettings.VERSION);
            assertRefused(cluster, 3, join, "has data of its own");
            assertRefused(cluster, 3, new NodeCommand.Init(false), "exists already");
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> cluster.describe(3).problem().contains("has data of its own"));

            try (var stranger = TestCluster.client(TestCertificate.make(folder, "stranger"), cluster.certificate())) {
                assertThatThrownBy(() -> stranger.send(
                                cluster.address(1),
                                new NodeCommand.ResetPassword("admin"),
                                NodeCommand.Done.class,
                                TestCluster.PATIENCE))
                        .hasMessageContaining("certificate");
            }
            assertThatThrownBy(() -> cluster.start(
                            4, Map.of("data-key", folder.resolve("none.key").toString()), 1))
                    .hasMessageContaining("all nodes of a cluster need the same");
            assertThat(cluster.status(1).nodes()).hasSize(1);
        }
    }

    @Test
    void stepThatWouldLoseTheQuorumIsRefusedAndARemovedNodeStaysOut() throws Exception {
        try (var cluster = new TestCluster(folder).create(3, Map.of())) {
            assertThat(cluster.status(2).mayFail()).isEqualTo(1);
            cluster.lead(1);
            cluster.stop(3);

            assertThat(StatusText.of(cluster.status(2)))
                    .contains("unreachable", "2 of 3 members are ready. No node may fail.");
            assertRefused(cluster, 2, new NodeCommand.Remove("n2"), "which is no majority");
            assertRefused(cluster, 2, new NodeCommand.TransferLeader("n3"), "is not ready");
            assertRefused(cluster, 2, new NodeCommand.Remove("n9"), "no member is called 'n9'");
            assertRefused(cluster, 2, new NodeCommand.Recover(), "which is a majority");

            cluster.send(2, new NodeCommand.Remove("n3"));
            cluster.start(3, Map.of("cluster-join", cluster.address(1).toString()), ClusterSettings.VERSION);
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(3).role() == Role.REMOVED);
            assertThat(cluster.rest(3, "GET", "/api/v1/ready", "").status()).isEqualTo(503);

            assertThat(cluster.send(2, new NodeCommand.Remove("n1"))).contains("the cluster has 1 member");
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(1).role() == Role.REMOVED);
            assertRefused(cluster, 2, new NodeCommand.Remove("n2"), "is the only member");
            cluster.addTarget(2, "alone");
        }
    }

    @Test
    void fiveNodesGoOnWithoutTwo() throws Exception {
        try (var cluster = new TestCluster(folder).create(5, Map.of())) {
            assertThat(StatusText.of(cluster.status(5))).contains("2 nodes may fail.");
            cluster.addTarget(4, "before");

            cluster.stop(1);
            cluster.stop(2);
            cluster.awaitAll();
            cluster.addTarget(3, "after");

            assertThat(cluster.history(5)).containsExactly("before", "after");
            assertThat(cluster.status(5).mayFail()).isZero();
        }
    }

    @Test
    void longAbsentNodeCatchesUpFromASnapshotWithItsHistory() throws Exception {
        Map<String, String> often = Map.of("cluster-snapshot-kibibytes", "64");
        try (var cluster = new TestCluster(folder).create(3, often)) {
            cluster.addTarget(1, "t0");
            cluster.stop(3);
            cluster.awaitAll();
            IntStream.range(1, 200).forEach(i -> cluster.addTarget(1, "t" + i));
            await("the log is deleted")
                    .atMost(TestCluster.PATIENCE)
                    .until(() -> firstEntry(cluster, 1) > 50 && firstEntry(cluster, 2) > 50);

            cluster.start(3, often, ClusterSettings.VERSION);
            cluster.awaitReady(3);
            cluster.stop(3);
            cluster.start(3, often, ClusterSettings.VERSION);
            cluster.lead(3);

            assertThat(cluster.history(3))
                    .isEqualTo(IntStream.range(0, 200).mapToObj(i -> "t" + i).toList());
            assertThat(cluster.addTarget(3, "t7").path("transaction").asLong())
                    .as("its idempotency key")
                    .isEqualTo(8);
        }
    }

    private static long firstEntry(TestCluster cluster, int node) throws IOException {
        Path log = cluster.folder(node)
                .resolve("data/cluster/" + cluster.describe(node).cluster() + "/current");
        try (Stream<Path> files = Files.list(log)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log_"))
                    .mapToLong(name -> Long.parseLong(name.replaceFirst("\\D+(\\d+).*", "$1")))
                    .min()
                    .orElse(0);
        }
    }

    @Test
    void versionIsRaisedOnlyWhenAllMembersKnowIt() throws Exception {
        int next = ClusterSettings.VERSION + 1;
        try (var cluster = new TestCluster(folder).create(3, Map.of())) {
            cluster.addTarget(1, "old");
            for (int node : List.of(1, 2)) {
                cluster.stop(node);
                cluster.start(node, Map.of(), next);
                cluster.awaitAll();
            }
            await("the old member leads")
                    .atMost(TestCluster.PATIENCE)
                    .until(() -> cluster.describe(3).role() == Role.LEADER);
            cluster.awaitAll();
            cluster.addTarget(1, "mixed");
            cluster.stop(3);
            cluster.awaitAll();
            assertThat(cluster.status(1).version()).isEqualTo(ClusterSettings.VERSION);

            cluster.start(3, Map.of(), next);
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.status(3).version() == next);
            cluster.awaitAll();
            cluster.addTarget(2, "new");

            assertThat(cluster.history(3)).containsExactly("old", "mixed", "new");
            cluster.start(4);
            assertRefused(
                    cluster,
                    4,
                    new NodeCommand.Join(cluster.address(1).toString()),
                    "knows only version " + ClusterSettings.VERSION);
            cluster.stop(3);
            cluster.start(3);
            assertThat(cluster.server(3).failure().get(90, TimeUnit.SECONDS)).hasMessageContaining("upgrade this node");
        }
    }

    @Test
    void survivorOfALostMajorityIsRecoveredWithAllThatItHad() throws Exception {
        try (var cluster = new TestCluster(folder).create(3, Map.of())) {
            cluster.addTarget(1, "kept");
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(3).transaction() == 1);
            cluster.stop(2);
            cluster.stop(1);
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> !cluster.describe(3).ready());
            assertThat(StatusText.of(cluster.status(3)))
                    .contains("There is no leader: 1 of 3 members answer, and 2 are needed.");
            assertThat(cluster.rest(3, "GET", "/targets", "").status()).isEqualTo(503);

            assertThat(cluster.send(3, new NodeCommand.Recover())).contains("is the only member of the new cluster");
            empty(cluster, 1);
            cluster.start(1);
            cluster.join(1, 3);
            cluster.lead(1);
            cluster.addTarget(3, "later");

            assertThat(cluster.history(1)).containsExactly("kept", "later");
        }
    }

    @Test
    void survivorWithTheNewestLogIsRecoveredAlsoAfterItsRestart() throws Exception {
        try (var cluster = new TestCluster(folder).create(5, Map.of())) {
            cluster.lead(1);
            cluster.addTarget(1, "early");
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(5).transaction() == 1);
            cluster.stop(5);
            cluster.addTarget(1, "late");
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(4).transaction() == 2);
            List.of(4, 3, 2, 1).forEach(cluster::stop);
            cluster.start(4);
            cluster.start(5);

            assertRefused(cluster, 5, new NodeCommand.Recover(), "recover at " + cluster.address(4));
            try (var _ = new ServerSocket(cluster.address(1).httpPort())) { // accepts as a frozen process does
                assertRefused(cluster, 4, new NodeCommand.Recover(), "runs and may have a newer log");
            }
            assertThat(cluster.send(4, new NodeCommand.Recover()))
                    .contains(
                            "is the only member of the new cluster",
                            cluster.address(1).toString());

            assertRefused(cluster, 5, new NodeCommand.Recover(), "is in another cluster");
            assertThat(cluster.history(4)).containsExactly("early", "late");
        }
    }

    @Test
    void clusterWhoseNodesAreAllLostIsRestoredFromABackup() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of())) {
            cluster.addTarget(2, "saved");
            Path backup = folder.resolve("backup");
            cluster.http().send(cluster.request(2, "/api/v1/backup").build(), HttpResponse.BodyHandlers.ofFile(backup));
            for (int node : List.of(2, 1)) {
                cluster.stop(node);
                empty(cluster, node);
            }

            assertThat(Restore.run(backup, false, List.of(), () -> ServerConfig.parse(cluster.settings(2))))
                    .isZero();
            cluster.start(1);
            cluster.start(2);
            cluster.init(2);
            cluster.join(1, 2);
            cluster.lead(1);
            cluster.addTarget(2, "later");

            assertThat(cluster.history(1)).containsExactly("saved", "later");
        }
    }
}
