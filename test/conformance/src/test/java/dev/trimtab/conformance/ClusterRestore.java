package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.fixtures.server.LocalCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** All nodes are lost some time after a backup, and a new cluster is made of it. */
record ClusterRestore(FaultyCluster faulty, Path folder, String token) {
    private static final String LEAF = "/aether/v2.1.x/acme/traffic-class/register/description";

    /** A transaction that only the lost history had, and the revision of acme that it made. */
    record Lost(long transaction, long revision) {}

    /** Takes the backup under load. */
    Lost loseAllNodes() throws Exception {
        LocalCluster cluster = faulty.cluster();
        Path backup = folder.resolve("backup");
        try (var http = HttpClient.newHttpClient();
                var load = new RegisterClients(cluster, token)) {
            await("a backup").atMost(FaultyCluster.SETTLED).ignoreExceptions().until(() -> {
                Files.deleteIfExists(backup);
                return http.send(request("/api/v1/backup").build(), BodyHandlers.ofFile(backup))
                                .statusCode()
                        == 200;
            });
            load.awaitWritesAt(cluster.nodes());
        }
        JsonNode newest = faulty.untilAnswered(
                        cluster.nodes(),
                        clients -> clients.rest("GET", "/api/v1/transactions?target=acme&limit=1", "", ""))
                .at("/transactions/0");
        for (int node : cluster.nodes()) {
            cluster.process(node).kill();
            faulty.emptyDisk(node);
        }
        new BackupFile(backup).restore(faulty.data(2), new DataKeyFile(folder.resolve("data.key")).read());
        cluster.nodes().parallelStream().forEach(cluster::start);
        cluster.send(2, new NodeCommand.Init(false));
        cluster.awaitReady();
        return new Lost(
                newest.path("transaction").asLong(),
                newest.at("/targets/0/revision").asLong());
    }

    /** Asks as a client would that has seen it. */
    void assertIsGone(Lost lost) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var resumed = request("/api/v1/events").header("Last-Event-ID", Long.toString(lost.transaction()));
            try (Stream<String> lines =
                    http.send(resumed.build(), BodyHandlers.ofLines()).body()) {
                assertThat(lines.takeWhile(line -> !line.equals("event: ready")))
                        .contains("event: missed");
            }
            var stale = request(LEAF)
                    .header("If-Match", "\"" + lost.revision() + "\"")
                    .PUT(BodyPublishers.ofString("\"stale\""));
            assertThat(http.send(stale.build(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(412);
            assertThat(http.send(request(LEAF + "?revision=" + lost.revision()).build(), BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + faulty.cluster().process(1).restPort() + path))
                .header("Authorization", "Bearer " + token);
    }
}
