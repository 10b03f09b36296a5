package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.fixtures.net.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/how-to/run-a-cluster.md in a shell, with one folder for each machine. */
@Tag("integration")
class ClusterInstallTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private final List<Integer> ports =
            IntStream.generate(Ports::freeBlock).limit(3).boxed().toList();
    private final List<Process> servers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        servers.forEach(server -> server.descendants().forEach(ProcessHandle::destroyForcibly));
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }

    @Test
    void fiveStepsMakeAClusterOfThreeFromARunningNode() throws IOException {
        List<String> blocks = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Program.HOME.resolve("docs/how-to/run-a-cluster.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        for (int node : NODES) {
            Files.createDirectories(machine(node));
            Files.writeString(machine(node).resolve("trimtab.conf"), """
                    gnmi-port = 0
                    rest-port = %d
                    commit-timeout-ms = 60000
                    """.formatted(ports.get(node - 1) + 4));
        }
        Process single = start(1, "trimtab up --config trimtab.conf", "single.log");
        await().atMost(PATIENCE)
                .until(() -> Files.readString(machine(1).resolve("single.log")).contains("REST at"));
        String password =
                Files.readString(machine(1).resolve("initial-admin-password")).strip();
        byte[] key = Files.readAllBytes(machine(1).resolve("data.key"));

        run(blocks.get(0));
        for (int node : List.of(2, 3)) {
            Files.move(machine(1).resolve(fileOf(node)), machine(node).resolve(fileOf(node)));
        }
        Files.move(machine(1).resolve("cluster-ca.pem"), folder.resolve("cluster-ca.pem"));
        single.destroy();
        assertThat(single.onExit().join().exitValue()).isZero();
        NODES.forEach(node -> start(node, blocks.get(1).replace("node-1", "node-" + node), "node.log"));
        await().atMost(PATIENCE)
                .until(() -> Files.readString(machine(1).resolve("node.log")).contains("REST at"));
        assertThat(run(blocks.get(2))).contains("is created").doesNotContain("password");
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(run(blocks.get(3)))
                        .contains("3 of 3 members are ready. 1 node may fail.")
                        .doesNotContain("Warning"));

        assertThat(machine(1).resolve("data.key")).hasBinaryContent(key);
        await().atMost(PATIENCE).until(() -> statusOfLogin(3, password) == 200);

        Files.move(folder.resolve("cluster-ca.pem"), machine(1).resolve("cluster-ca.pem"));
        run(blocks.get(4) + blocks.get(5));
        assertThat(List.of("renewed", "round-1", "round-2", "round-3"))
                .allMatch(made -> Files.exists(machine(1).resolve(made).resolve(fileOf(3))));
        stopInOrder();
    }

    /** All get SIGTERM, one after the other, so one of them stops as the leader. */
    private void stopInOrder() throws IOException {
        for (int node : NODES) {
            Path log = machine(node).resolve("node.log");
            int before = Files.readString(log).length();
            Process server = servers.get(node);
            server.destroy();

            assertThat(server.onExit().join().exitValue()).isZero();
            assertThat(Files.readString(log).substring(before)).doesNotContain("\tat ");
        }
    }

    private int statusOfLogin(int node, String password) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (ports.get(node - 1) + 4) + "/api/v1/me"))
                .header(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8)));
        try (var http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private Path machine(int node) {
        return folder.resolve("node-" + node);
    }

    private String fileOf(int node) {
        return "127.0.0.1_" + ports.get(node - 1) + ".pem";
    }

    private String run(String commands) {
        Program.Outcome outcome = shell(1, commands).run();
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private Process start(int node, String commands, String log) {
        Process server = shell(node, commands.replace("trimtab up", "exec trimtab up"))
                .startInto(machine(node).resolve(log));
        servers.add(server);
        return server;
    }

    private Program shell(int node, String commands) {
        String script = commands;
        for (int other : NODES) {
            String host = "node-" + other + ".example.org";
            script = script.replace(host + ".pem", fileOf(other)).replace(host, "127.0.0.1:" + ports.get(other - 1));
        }
        return new Program(
                List.of("sh", "-ec", "cd \"$0\"\n" + script, machine(node).toString()),
                Map.of("PATH", Program.HOME + ":" + System.getenv("PATH")));
    }
}
