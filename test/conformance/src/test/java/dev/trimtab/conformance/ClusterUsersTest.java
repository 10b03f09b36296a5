package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.Change;
import dev.trimtab.client.TlsFiles;
import dev.trimtab.client.Trimtab;
import dev.trimtab.fixtures.git.GitRemote;
import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.testing.Needs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs and repositories see when the leader of three real nodes is killed. */
@Needs(value = "pygnmi", onPath = "git")
class ClusterUsersTest {
    private static final Duration SETTLED = FaultyCluster.SETTLED;
    private static final String QCI = "/traffic-class[traffic-class-id=gold]/qci";

    @TempDir
    private Path folder;

    @Test
    void clientsGoOnAtAnotherNodeAndGitIsFollowedAndWrittenOnce() throws Exception {
        try (var git = new GitRemote(folder.resolve("git"));
                var faulty = new FaultyCluster(folder)) {
            LocalCluster cluster = faulty.cluster().create();
            int leader = cluster.awaitReady();
            git.push("first", "followed/configuration.yaml", "{}");
            String token = configure(faulty, git);
            List<URI> nodes = Stream.concat(Stream.of(leader), faulty.others(leader).stream())
                    .map(node -> URI.create(
                            "http://127.0.0.1:" + cluster.process(node).restPort()))
                    .toList();
            try (var client = new Trimtab(nodes, token, TlsFiles.NONE)) {
                var comments = new CopyOnWriteArrayList<String>();
                Thread watcher = watch(client, comments);
                commit(client, 4, "before");
                awaitCommit(git, "before");

                cluster.process(leader).kill();
                git.pull();
                git.push("second", "followed/traffic-class/blue.yaml", "{traffic-class-id: blue, qci: 7}");
                cluster.awaitLeader(faulty.others(leader));
                commit(client, 5, "after");
                assertThat(python(nodes, token)).isEqualTo("5");

                await().atMost(SETTLED).until(() -> comments.contains("after") && comments.contains("second"));
                awaitCommit(git, "after");
                watcher.interrupt();
                assertThat(comments).containsOnlyOnce("before", "after", "second");
                assertThat(git.subjects()).containsOnlyOnce("before", "after");
            }
            assertThat(metrics(nodes.getLast(), token))
                    .contains("\ntrimtab_cluster_members 3", "\ntrimtab_cluster_ready ");
        }
    }

    private static String configure(FaultyCluster faulty, GitRemote git) {
        List<Integer> nodes = faulty.cluster().nodes();
        String system = """
                {"targets": {"target": [{"name": "acme", "model": "aether", "version": "2.1.0"},
                                        {"name": "followed", "model": "aether", "version": "2.1.0"}]},
                 "git": {"repository": [{"name": "main", "url": "%s", "target": ["acme", "followed"], "poll-interval": 1,
                                         "follow": {"role": "operator"}, "write-back": {},
                                         "authority": [{"name": "live", "target": ["acme"], "path": "/", "owner": "trimtab"}]}]}}""".formatted(git.http());
        faulty.untilAnswered(nodes, clients -> clients.rest("PATCH", "/system/v1.0.x/system/system", system, ""));
        JsonNode state = faulty.untilAnswered(
                        nodes, clients -> clients.rest("POST", "/api/v1/repositories/main/sync", "", ""))
                .path("state");
        assertThat(state.path("last-error").asText()).isEmpty();
        return faulty.untilAnswered(nodes, clients -> clients.rest("POST", "/api/v1/login", "", ""))
                .path("token")
                .asText();
    }

    private static void awaitCommit(GitRemote git, String subject) {
        await().atMost(SETTLED)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(git.subjects()).contains(subject));
    }

    /** Notes the first line of each transaction's comment. */
    private static Thread watch(Trimtab client, List<String> comments) {
        return Thread.ofVirtual()
                .start(() -> client.watch("0", event -> {
                    event.data().path("comment").asText().lines().findFirst().ifPresent(comments::add);
                    return true;
                }));
    }

    private static void commit(Trimtab client, int qci, String comment) {
        assertThat(client.commit(new Change("acme").set(QCI, qci).because(comment))
                        .transaction())
                .isPositive();
    }

    private static String python(List<URI> nodes, String token) {
        String servers = nodes.stream().map(URI::toString).collect(Collectors.joining(","));
        Program.Outcome outcome = Program.installed("python")
                .with("-B", "-c")
                .in(Map.of(
                        "PYTHONPATH",
                        Program.HOME.resolve("client/python").toString(),
                        "TRIMTAB_SERVER",
                        servers,
                        "TRIMTAB_TOKEN",
                        token))
                .run("from trimtab import Trimtab; print(Trimtab.from_environment().read('acme', '" + QCI
                        + "').value)");
        assertThat(outcome.exit()).as("%s", outcome).isZero();
        return outcome.out().strip();
    }

    private static String metrics(URI node, String token) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(node.resolve("/metrics"))
                                    .header("Authorization", "Bearer " + token)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
