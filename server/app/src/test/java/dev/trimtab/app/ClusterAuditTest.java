package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.cluster.NodeCommand;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log and the numbers of a cluster that loses nodes. */
@Tag("rare")
class ClusterAuditTest {
    @TempDir
    private Path folder;

    @Test
    void eventsOutliveTheirNodeAndTheNodeThatCopiedThem() throws Exception {
        try (var cluster = new TestCluster(folder).create(1, Map.of())) {
            cluster.addTarget(1, "first");
            replace(cluster, 1, 2);
            cluster.addTarget(2, "second");
            replace(cluster, 2, 3);

            JsonNode page = changes(cluster, 3);

            assertThat(page.path("events"))
                    .map(event -> event.path("transaction") + " at "
                            + event.path("node").asText().substring(0, 2) + " from "
                            + event.path("address").asText())
                    .containsExactly("2 at n2 from 127.0.0.1", "1 at n1 from 127.0.0.1");
            assertThat(page.has("missing") || page.has("unreachable"))
                    .as("%s", page)
                    .isFalse();
        }
    }

    /** The old node ends as soon as it is removed. */
    private static void replace(TestCluster cluster, int old, int next) {
        cluster.start(next);
        cluster.join(next, old);
        cluster.lead(next);
        cluster.send(next, new NodeCommand.Remove("n" + old));
        cluster.stop(old);
        assertThat(changes(cluster, next).has("missing")).isFalse();
    }

    @Test
    void recoveredClusterHasNewNumbersAndAnEventForEachTransactionAndSaysWhatIsGone() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of())) {
            cluster.addTarget(1, "kept");
            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(2).transaction() == 1);
            cluster.stop(2);
            cluster.stop(1);
            MoreFiles.deleteRecursively(cluster.folder(2).resolve("data/audit"), RecursiveDeleteOption.ALLOW_INSECURE);
            cluster.start(2);

            cluster.send(2, new NodeCommand.Recover());
            cluster.awaitAll();

            long next = cluster.addTarget(2, "later").path("transaction").asLong();
            assertThat(next).isGreaterThan(1_000_000_000);
            assertThat(cluster.rest(2, "GET", "/api/v1/transactions/2", "")
                            .body()
                            .path("detail")
                            .asText())
                    .contains("a restore has skipped");
            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(changes(cluster, 2).path("events"))
                            .map(event -> event.path("transaction") + " " + event.has("recovered"))
                            .containsExactly(next + " false", "1 true"));
            assertThat(changes(cluster, 2).path("missing"))
                    .singleElement()
                    .satisfies(gap -> assertThat(gap.path("node").asText()).startsWith("n1-"));
        }
    }

    private static JsonNode changes(TestCluster cluster, int node) {
        RunningServer.Answer answer = cluster.rest(node, "GET", "/api/v1/audit?action=change", "");
        assertThat(answer.status()).as("%s", answer).isEqualTo(200);
        return answer.body();
    }
}
