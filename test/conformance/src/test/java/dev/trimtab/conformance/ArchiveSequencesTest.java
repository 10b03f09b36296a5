package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Jars;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive equals what a simulated switch had at each comparison, and going back gives exactly that. */
@Tag("integration")
class ArchiveSequencesTest {
    private static final String MODEL = "/api/v1/models/switch/1.0.0";

    @TempDir
    private Path folder;

    @Test
    void holdsThroughRandomStepsAndARestart() throws IOException {
        try (var devices = Closer.create();
                var server = AcmeServer.startEmpty(folder)) {
            List<ArchiveWalk> walks = new ArrayList<>();
            for (int i = 0; i < Scale.of(2, 30); i++) {
                var device = SimulatedDevice.startSwitch();
                devices.register(device::close);
                walks.add(new ArchiveWalk(device, "switch-" + i, 1000 * Seed.VALUE + i));
            }
            try (Clients clients = server.clients()) {
                addModel(clients);
                for (ArchiveWalk walk : walks) {
                    walk.begin(clients);
                    walk.walk(clients, 40);
                }
            }
            server.restart();
            try (Clients clients = server.clients()) {
                walks.forEach(walk -> goOn(walk, clients, 15));
            }
        }
    }

    @Test
    @Tag("rare")
    void holdsThroughAClockThatStepsAndSaysWhenADayHasPassedWithoutARead() throws IOException {
        List<String> command = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/java", Jars.SHORT_LIVED, WrongClock.option(folder)));
        command.addAll(List.of(
                "@" + Program.HOME.resolve("distribution/server.options"),
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.trimtab.app.Main"));
        try (var device = SimulatedDevice.startSwitch();
                var server = ServerProcess.start(command, folder, Map.of());
                var clients = new Clients(server)) {
            var walk = new ArchiveWalk(device, "switch", Seed.VALUE).withClock(ahead -> setClock(clients, ahead));
            addModel(clients);
            clients.rest("POST", "/api/v1/targets", """
                {"name": "off", "model": "switch", "version": "1.0.0",
                 "connection": {"address": "127.0.0.1", "port": %d, "tls": false, "archive": false}}""".formatted(device.port()), "");
            walk.begin(clients);
            walk.walk(clients, 30);
            walk.check(clients);

            assertThat(alarms(clients)).doesNotContain("archive-stale");
            setClock(clients, Duration.ofHours(25));
            await().until(() -> alarms(clients).contains("The device of switch has not been archived for a day"));
            assertThat(alarms(clients)).doesNotContain("The device of off");
            walk.compare(clients);
            await().until(() -> !alarms(clients).contains("archive-stale"));
        }
    }

    private static String alarms(Clients clients) {
        return clients.rest("GET", "/api/v1/alarms", "", "")
                .body()
                .path("alarms")
                .toString();
    }

    /** Returns when a comparison of the target without an archive shows the step. */
    private void setClock(Clients clients, Duration ahead) {
        try {
            WrongClock.set(folder, ahead);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await().until(() -> {
            String read = clients.rest("GET", "/api/v1/targets/off/drift", "", "")
                    .body()
                    .path("checked")
                    .asText(Instant.EPOCH.toString());
            return Duration.between(Instant.now().plus(ahead), Instant.parse(read))
                            .abs()
                            .toMinutes()
                    < 30;
        });
    }

    @Test
    void holdsThroughAFailoverAndARestore() throws Exception {
        try (var device = SimulatedDevice.startSwitch();
                var cluster = new LocalCluster(
                        folder,
                        3,
                        _ -> Program.jar("server/app/target/trimtab-server.jar").command())) {
            var walk = new ArchiveWalk(device, "switch", Seed.VALUE);
            int first = cluster.create().awaitReady();
            try (var clients = new Clients(cluster.process(first))) {
                addModel(clients);
                walk.begin(clients);
                walk.walk(clients, 10);
            }
            Path backup = folder.resolve("backup");
            try (var clients = failOver(cluster, first)) {
                goOn(walk, clients, 6);
                takeBackup(clients, cluster.process(first).password(), backup);
            }

            for (int node : cluster.nodes()) {
                cluster.process(node).kill();
                MoreFiles.deleteRecursively(cluster.folder(node).resolve("data"), RecursiveDeleteOption.ALLOW_INSECURE);
            }
            new BackupFile(backup)
                    .restore(cluster.folder(2).resolve("data"), new DataKeyFile(folder.resolve("data.key")).read());
            cluster.nodes().parallelStream().forEach(cluster::start);
            cluster.send(2, new NodeCommand.Init(false));

            // The next leader has got its archive with a snapshot.
            try (var clients = failOver(cluster, cluster.awaitReady())) {
                walk.check(clients);
            }
        }
    }

    private static void goOn(ArchiveWalk walk, Clients clients, int steps) {
        walk.check(clients);
        walk.compare(clients);
        walk.walk(clients, steps);
        walk.check(clients);
    }

    private static Clients failOver(LocalCluster cluster, int leader) {
        cluster.process(leader).kill();
        int next = cluster.awaitLeader(
                cluster.nodes().stream().filter(node -> node != leader).toList());
        return await().atMost(FaultyCluster.SETTLED)
                .ignoreExceptions()
                .until(() -> new Clients(cluster.process(next)), Objects::nonNull);
    }

    private static void addModel(Clients clients) {
        assertThat(clients.rest("PUT", MODEL, DeviceModel.ofSwitch().upload(), "")
                        .status())
                .isBetween(200, 299);
    }

    private static void takeBackup(Clients clients, String password, Path file) throws Exception {
        String login = Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(clients.url() + "/api/v1/backup"))
                    .header("Authorization", "Basic " + login);
            assertThat(http.send(request.build(), HttpResponse.BodyHandlers.ofFile(file))
                            .statusCode())
                    .isEqualTo(200);
        }
    }
}
