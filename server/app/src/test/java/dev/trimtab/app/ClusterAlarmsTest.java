package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alarms of a cluster's own faults, and what a change of leader leaves of the list. */
@Tag("integration")
class ClusterAlarmsTest {
    @TempDir
    private Path folder;

    private static Optional<JsonNode> alarm(TestCluster cluster, int node, String type) {
        JsonNode list = cluster.rest(node, "GET", "/api/v1/alarms", "").body();
        return list.path("alarms")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type))
                .findFirst();
    }

    private static JsonNode raised(TestCluster cluster, int node, String type) {
        return await().atMost(TestCluster.PATIENCE)
                .until(() -> alarm(cluster, node, type), Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void theNextLeaderKnowsWhatIsAcknowledgedAndThatANodeIsLost() throws Exception {
        try (var cluster = new TestCluster(folder).withNodeFiles(3)) {
            cluster.use(1, cluster.issue(1, "short", "ca.pem", Optional.empty(), 20));
            cluster.create(3, Map.of());
            cluster.lead(1);
            JsonNode certificate = raised(cluster, 2, "certificate-expiring");
            assertThat(certificate.path("text").asText())
                    .matches("On n1-\\w+, the certificate of cluster-certificate expires at .*");
            assertThat(cluster.rest(
                                    2,
                                    "POST",
                                    certificate.path("url").asText() + "/set-operator-state",
                                    "{'state': 'ack'}")
                            .status())
                    .isEqualTo(204);

            cluster.stop(1);

            assertThat(raised(cluster, 3, "node-lost").path("severity").asText())
                    .isEqualTo("critical");
            assertThat(raised(cluster, 3, "certificate-expiring")
                            .path("operatorState")
                            .asText())
                    .isEqualTo("ack");

            cluster.use(1, cluster.issue(1, "long", "ca.pem", Optional.empty(), 200));
            cluster.start(1);
            await().atMost(TestCluster.PATIENCE).untilAsserted(() -> {
                JsonNode list = cluster.rest(3, "GET", "/api/v1/alarms", "").body();
                assertThat(list.path("fresh").asBoolean()).isTrue();
                assertThat(list.path("alarms")).isEmpty();
            });
        }
    }
}
