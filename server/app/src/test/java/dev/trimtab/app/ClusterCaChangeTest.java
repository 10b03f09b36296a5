package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.app.start.NodeFiles;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The three rounds of docs/how-to/run-a-cluster.md. */
@Tag("integration")
class ClusterCaChangeTest {
    @TempDir
    private Path folder;

    @Test
    void clusterServesWhileItsCaIsChangedAndThenRefusesTheOldCertificates() throws Exception {
        try (var cluster = new TestCluster(folder).withNodeFiles(3).create(3, Map.of())) {
            NodeFiles.createCa(folder.resolve("new.pem"), _ -> {});
            Path lost = cluster.issue(4, "lost", "ca.pem", Optional.of("new.pem"), 730);
            try (NodeClient thief = TestCluster.client(lost)) {
                round(cluster, "one", "ca.pem", Optional.of("new.pem"));
                round(cluster, "two", "new.pem", Optional.of("ca.pem"));
                List.of(1, 2, 3)
                        .forEach(node -> assertThat(
                                        describe(thief, cluster, node).ready())
                                .isTrue());
                round(cluster, "three", "new.pem", Optional.empty());

                for (int node : List.of(1, 2, 3)) {
                    assertThatThrownBy(() -> describe(thief, cluster, node)).hasMessageContaining("certificate");
                }
            }
            assertThat(cluster.history(1)).hasSize(9);
            assertThat(cluster.status(1).nodes())
                    .allMatch(node -> node.ready() && node.warnings().isEmpty());
        }
    }

    private static NodeStatus describe(NodeClient client, TestCluster cluster, int node) {
        return client.send(cluster.address(node), new NodeCommand.Describe(), NodeStatus.class, TestCluster.PATIENCE);
    }

    private static void round(TestCluster cluster, String name, String ca, Optional<String> trusted)
            throws IOException {
        for (int node : List.of(1, 2, 3)) {
            cluster.stop(node);
            cluster.awaitAll();
            cluster.addTarget(node % 3 + 1, name + node);
            cluster.use(node, cluster.issue(node, name, ca, trusted, 730));
            cluster.start(node);
            cluster.awaitAll();
        }
    }
}
