package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.app.ServerStart;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.testing.Jars;
import dev.trimtab.testing.OldCiphertext;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Data folders and backups that earlier releases wrote open whole. Each release was killed after its last change. */
@Tag("integration")
class StoredDataTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @Test
    void folderOfFormat1IsMigratedAndItsFilesAreKept() throws IOException {
        Release.FORMAT_1.unpackStored(folder);
        byte[] users = Files.readAllBytes(folder.resolve("data/users.json"));

        String output = assertOpensWhole();

        assertThat(output)
                .contains("kept in " + folder.resolve("data/format-1"), "all data is encrypted")
                .doesNotContain("has the password");
        assertThat(folder.resolve("data/format-1/users.json")).hasBinaryContent(users);
        assertThat(folder.resolve("data/format-1/FORMAT")).hasContent("trimtab-store 1");
        assertThat(folder.resolve("data").toFile().list()).doesNotContain("users.json", "token.key", "migrating");
    }

    @Test
    void migrationThatIsKilledLosesNothing() throws Exception {
        Release.FORMAT_1.unpackStored(folder);
        long seed = Seed.VALUE;
        System.out.println("seed " + seed);
        var random = new Random(seed);

        for (int kill = 0; kill < Scale.of(1, 6); kill++) {
            killWhenThereIs("data/migrating/data/transactions", random.nextInt(300));
        }
        killWhenThereIs("data/format-1", 0);

        assertOpensWhole();
    }

    /** The files move within a millisecond, so the test puts the folder into the state between two moves. */
    @Test
    void migrationThatStoppedBetweenTwoMovesIsFinished() throws Exception {
        Path data = Release.FORMAT_1.unpackStored(folder).resolve("data");
        ServerStart.upgrade(ServerConfig.parse(Map.of("data", data.toString())), _ -> {});
        Path built = Files.createDirectories(data.resolve("migrating/data"));
        for (String name : List.of("transactions", "origin", "keyring", "FORMAT")) {
            Files.move(data.resolve(name), built.resolve(name));
        }
        Files.writeString(data.resolve("FORMAT"), "trimtab-store 1, migrated but for the last step\n");

        assertOpensWhole();
    }

    @Test
    void damagedFolderOfFormat1StopsTheStartAndStaysAsItIs() throws IOException {
        Path data = Release.FORMAT_1.unpackStored(folder).resolve("data");
        try (var files = Files.newDirectoryStream(data.resolve("raft"), "*.snapshot");
                var snapshot = new RandomAccessFile(files.iterator().next().toFile(), "rw")) {
            snapshot.seek(100_000);
            snapshot.write('!');
        }

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> new CurrentServer(folder))
                .withMessageContainingAll("cannot be migrated; it is unchanged", "the snapshot is damaged");

        assertThat(data.resolve("FORMAT")).hasContent("trimtab-store 1");
        assertThat(data.toFile().list()).contains("raft", "users.json").doesNotContain("migrating", "format-1");
    }

    @ParameterizedTest
    @MethodSource("sinceFormat2")
    void folderOpens(Release release) throws IOException {
        release.unpackStored(folder);

        try (var server = new CurrentServer(folder)) {
            assertWhole(server);
            assertRecordsOfFormat2(server);
        }

        assertThat(folder.resolve("data/FORMAT")).hasContent("trimtab-store 9");
    }

    /** The member was killed while a commit waited for confirmation. */
    @ParameterizedTest
    @MethodSource("sinceFormat3")
    void folderOfAClusterMemberOpensAndItsPendingCommitIsUndone(Release release) throws IOException {
        release.unpackStored(folder);

        try (CurrentServer server = Source.MEMBER.open(release, folder)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(server.get("/api/v1/transactions").toString())
                                    .contains("was not confirmed in time"));
            await().untilAsserted(() -> assertThat(
                            server.get("/api/v1/pending-commits").findValues("id"))
                    .as("since 0.4.0 two commits wait")
                    .isEmpty());
            assertWhole(server);
            assertRecordsOfFormat2(server);
        }
    }

    @ParameterizedTest
    @MethodSource("sinceFormat2")
    void backupIsRestored(Release release) throws IOException {
        release.unpackStored(folder);

        try (CurrentServer server = Source.BACKUP.open(release, folder)) {
            assertWhole(server);
            assertRecordsOfFormat2(server);
        }
    }

    @ParameterizedTest
    @MethodSource("earlierData")
    void earlierDataMovesToANewKey(Release release, Source source) throws IOException {
        release.unpackStored(folder);
        try (CurrentServer server = source.open(release, folder)) {
            Path data = folder.resolve(source == Source.MEMBER ? "member/data" : "data");
            Path cache = Files.createDirectories(data.resolveSibling("data.cache"));
            var old = new OldCiphertext().add(data).add(cache);
            new DataKeyFile(folder.resolve("data.key")).writeSuccessor(folder.resolve("next.key"), _ -> {});
            String first = server.get("/api/v1/keys").at("/nodes/0/key-file").asText();
            Files.move(folder.resolve("next.key"), folder.resolve("data.key"), StandardCopyOption.REPLACE_EXISTING);
            await().atMost(TIMEOUT)
                    .until(() -> !server.get("/api/v1/keys")
                            .at("/nodes/0/key-file")
                            .asText()
                            .equals(first));
            await().atMost(TIMEOUT)
                    .until(() -> server.clients()
                                    .rest("POST", "/api/v1/keys/data/rotate", "", "")
                                    .status()
                            == 200);
            await().ignoreExceptions()
                    .atMost(TIMEOUT.multipliedBy(2))
                    .until(() ->
                            server.get("/api/v1/keys").path("older-data-keys").isEmpty());

            assertThat(old.in(data)).allMatch(file -> file.matches("(format-1|git)/.*"), "is not encrypted");
            assertThat(old.in(cache)).noneMatch(file -> file.contains(".encrypted"));
            assertThat(server.get("/aether/v2.1.x/acme/traffic-class/gold/pdb?revision=1")
                            .toString())
                    .contains("150");
            assertThat(server.get("/api/v1/keys").path("warnings")).isEmpty();
        }
    }

    static Stream<Release> sinceFormat2() {
        return Release.since(Release.FORMAT_2);
    }

    static Stream<Release> sinceFormat3() {
        return Release.since(Release.FORMAT_3);
    }

    /** The usual run takes the first two. */
    static Stream<Arguments> earlierData() {
        return Stream.of(
                        Arguments.of(Release.VERSION_0_4_0, Source.FOLDER),
                        Arguments.of(Release.FORMAT_3, Source.MEMBER),
                        Arguments.of(Release.FORMAT_2, Source.BACKUP),
                        Arguments.of(Release.FORMAT_1, Source.FOLDER),
                        Arguments.of(Release.FORMAT_2, Source.FOLDER),
                        Arguments.of(Release.FORMAT_3, Source.FOLDER),
                        Arguments.of(Release.VERSION_0_4_0, Source.MEMBER),
                        Arguments.of(Release.VERSION_0_4_0, Source.BACKUP),
                        Arguments.of(Release.FORMAT_5, Source.FOLDER))
                .limit(Scale.of(2, 9));
    }

    private void killWhenThereIs(String file, int delayMillis) throws Exception {
        Path settings = Files.writeString(folder.resolve("killed.properties"), "gnmi-port = 0\nrest-port = 0\n");
        var command = new ArrayList<>(Jars.command("server/app/target/trimtab-server.jar", "768m"));
        command.addAll(List.of("--config", settings.toString()));
        Path printed = folder.resolve("killed.log");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(2)).until(() -> {
                String text = Files.readString(printed);
                return text.contains("REST at") || (text.contains("migrating") && Files.exists(folder.resolve(file)));
            });
            TimeUnit.MILLISECONDS.sleep(delayMillis); // the moment of the kill is random; nothing is waited for
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Returns what the server has printed. */
    private String assertOpensWhole() throws IOException {
        try (var server = new CurrentServer(folder)) {
            assertWhole(server);
            return server.output();
        }
    }

    private void assertWhole(CurrentServer server) throws IOException {
        Clients clients = server.clients();
        clients.commit("system", "/system/retention", "{\"days\": 36500}", TIMEOUT); // the recording grows old
        assertThat(server.get("/aether/v2.1.x/acme?content=config")).isEqualTo(expected("acme"));
        JsonNode lab = expected("lab");
        ((ObjectNode) lab.required("net")).put("gateway", "2001:db8::1"); // made canonical by the first start
        assertThat(server.get("/net/v1.0.x/lab?content=config")).isEqualTo(lab);
        assertHistory(server);
        assertThat(clients.getAs("viewer", server.password(), "/aether/v2.1.x/acme")
                        .status())
                .isEqualTo(200);
        assertThat(clients.getAs("viewer", server.password(), "/net/v1.0.x/lab").status())
                .isEqualTo(404);
    }

    private void assertHistory(CurrentServer server) throws IOException {
        JsonNode recorded = expected("transactions").required("transactions");
        int newest = recorded.get(0).required("transaction").asInt();
        JsonNode present =
                server.get("/api/v1/transactions?before=" + (newest + 1)).required("transactions");
        assertThat(present).hasSize(newest);
        // A NETCONF device drops an unconfirmed commit with the session, so that one is no longer "applied".
        recorded.findParents("reason").stream()
                .filter(target -> target.required("reason").asText().startsWith("as a confirmed commit"))
                .forEach(target -> ((ObjectNode) target).remove(List.of("status", "reason")));
        assertContains(present, recorded, "transactions");

        String delay = "/aether/v2.1.x/acme/traffic-class/gold/pdb";
        assertThat(server.get(delay + "?revision=1").toString()).contains("150");
        int shorter = newest - recorded.findValuesAsText("comment").indexOf("a shorter delay");
        assertThat(server.clients()
                        .rest("POST", "/api/v1/transactions/" + shorter + "/rollback", "", "")
                        .status())
                .isEqualTo(200);
        assertThat(server.get(delay).toString()).contains("150");
    }

    private void assertRecordsOfFormat2(CurrentServer server) throws IOException {
        assertThat(server.get("/api/v1/service-accounts/ci").toString()).contains("pipeline", "reader@acme");
        assertThat(server.clients()
                        .rest("PATCH", "/system/v1.0.x/system/system/workflows", "{}", "")
                        .status())
                .as("the stored workflow blocks no change")
                .isEqualTo(200);
        String instance = "/api/v1/workflow-instances/"
                + expected("instance").required("id").asText();
        Clients.Answer approval = server.clients().rest("POST", instance + "/approval", "{\"approved\": true}", "");
        assertThat(approval.status()).as("%s", approval.body()).isBetween(200, 204);
        await().atMost(TIMEOUT).untilAsserted(() -> server.get("/aether/v2.1.x/acme/traffic-class/platinum"));
    }

    /** Later releases may add members to an object. */
    private static void assertContains(JsonNode present, JsonNode recorded, String where) {
        if (recorded.isObject()) {
            recorded.properties()
                    .forEach(member -> assertContains(
                            present.path(member.getKey()), member.getValue(), where + "/" + member.getKey()));
        } else if (recorded.isArray()) {
            assertThat(present).as(where).hasSameSizeAs(recorded);
            for (int i = 0; i < recorded.size(); i++) {
                assertContains(present.get(i), recorded.get(i), where + "/" + i);
            }
        } else {
            assertThat(present.toString()).as(where).isEqualTo(recorded.toString());
        }
    }

    private JsonNode expected(String name) throws IOException {
        return JSON.readTree(folder.resolve("expected/" + name + ".json").toFile());
    }
}
