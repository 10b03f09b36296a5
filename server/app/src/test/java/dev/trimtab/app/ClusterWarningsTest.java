package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.cluster.status.StatusText;
import dev.trimtab.store.tls.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the status, the metrics and the audit log say of nodes that need attention. */
@Tag("integration")
class ClusterWarningsTest {
    @TempDir
    private Path folder;

    @Test
    void nodeThatLacksFilesIsNamedAndHandsOverToACompleteOne() throws Exception {
        try (var cluster = new TestCluster(folder).withNodeFiles(2)) {
            cluster.use(2, cluster.issue(2, "short", "ca.pem", Optional.empty(), 20));
            cluster.create(2, Map.of());
            cluster.lead(1);
            Files.createDirectories(cluster.folder(2).resolve("plugins/acme"));
            Files.createDirectories(cluster.folder(2).resolve("plugins/..data"));
            Path lab = Files.createDirectories(cluster.folder(2).resolve("credentials/lab"));
            Files.copy(cluster.certificate().certificate(), lab.resolve("ca.crt"));

            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(StatusText.of(cluster.status(1)))
                            .containsPattern("Warning for n1-\\w+: it lacks credentials lab, plugin acme\\.")
                            .containsPattern("Warning for n2-\\w+: the certificate of cluster-certificate expires at 2")
                            .containsPattern(
                                    "Warning for n2-\\w+: the certificate of credentials lab/ca.crt expires at 2")
                            .containsPattern("n1-\\w+ +cluster-authorities +2.*CN=trimtab-cluster")
                            .doesNotContain("its clock")
                            .doesNotContainPattern("n1-\\w+: the certificate"));
            assertThat(cluster.rest(2, "GET", "/api/v1/cluster", "")
                            .body()
                            .at("/nodes/0/lacks")
                            .toString())
                    .isEqualTo("[\"credentials lab\",\"plugin acme\"]");

            cluster.lead(2);
            assertThatThrownBy(() -> cluster.send(2, new NodeCommand.TransferLeader("n1")))
                    .hasMessageContaining("lacks credentials lab, plugin acme, and another member is complete");
            assertThat(cluster.send(2, new NodeCommand.TransferLeader(""))).matches("n1-\\w+ leads");

            await().atMost(TestCluster.PATIENCE).until(() -> cluster.describe(2).role() == Role.LEADER);
        }
    }

    @Test
    void commandsAreAuditedWithTheirOutcomeSubjectAndAddress() throws Exception {
        try (var cluster = new TestCluster(folder)) {
            cluster.name(3, TestNames.of(Relay.ADDRESS));
            try (var relay = new Relay(cluster.address(3))) {
                cluster.withNodeFiles(3).create(3, Map.of());
                cluster.lead(1);
                String sender = "CN=" + cluster.address(3) + " 127.0.0.1 ";

                assertThatThrownBy(() -> cluster.send(2, new NodeCommand.Remove("n9")))
                        .isInstanceOf(ClusterException.class);
                cluster.send(1, new NodeCommand.TransferLeader("n2"));
                cluster.lead(2);
                relay.drop(cluster.address(3).port());
                cluster.addTarget(2, "missed");
                assertThatThrownBy(() -> cluster.send(2, new NodeCommand.TransferLeader("n3")))
                        .hasMessageMatching("n3-\\w+ (has not become the leader|is not ready)(?s).*");

                await().atMost(TestCluster.PATIENCE)
                        .untilAsserted(() -> assertThat(events(cluster))
                                .contains(
                                        sender + "done cluster init",
                                        sender + "done cluster join " + cluster.address(1),
                                        sender + "done cluster transfer-leader "
                                                + cluster.describe(2).name(),
                                        sender + "failed cluster remove n9, passed on by CN=" + cluster.address(2)
                                                + " at 127.0.0.1",
                                        sender + "failed cluster transfer-leader n3")
                                .noneMatch(event -> event.contains("done cluster transfer-leader n3")));
            }
        }
    }

    private static List<String> events(TestCluster cluster) {
        return cluster.rest(1, "GET", "/api/v1/audit?action=administer", "").body().findParents("outcome").stream()
                .map(event -> String.join(
                        " ",
                        event.path("user").asText(),
                        event.path("address").asText(),
                        event.path("outcome").asText(),
                        event.at("/what/0").asText()))
                .toList();
    }

    @Test
    void singleNodeShowsTheCertificatesThatItUses() throws Exception {
        TestCertificate first = TestCertificate.make(folder, "first");
        Path lab = Files.createDirectories(folder.resolve("credentials/lab"));
        Files.copy(first.certificate(), lab.resolve("tls.crt"));
        Files.writeString(lab.resolve("ca.crt"), "no certificate");
        var settings = Map.of(
                "credentials", folder.resolve("credentials").toString(),
                "plugin-authorities", first.certificate().toString(),
                "plugin-certificate", first.certificate().toString(),
                "plugin-key", first.key().toString());
        try (var server = new RunningServer(folder, settings)) {
            JsonNode status = server.send("GET", "/api/v1/cluster", "").body();
            server.download("/metrics", folder.resolve("metrics"));

            assertThat(status.findValuesAsText("use"))
                    .containsExactly("credentials lab/tls.crt", "plugin-authorities", "plugin-certificate");
            assertThat(Files.readString(folder.resolve("metrics")))
                    .contains(
                            "trimtab_certificate_expiry_timestamp_seconds{subject=\"CN=first\",use=\"plugin-certificate\"} "
                                    + (double) Instant.parse(status.at("/certificates/0/ends")
                                                    .asText())
                                            .getEpochSecond());
        }
    }
}
