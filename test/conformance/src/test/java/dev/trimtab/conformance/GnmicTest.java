package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.proto.v1.TargetRevision;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operators' gNMI command line; each test writes a traffic class of its own. */
@DisplayName("gnmic")
@Needs("gnmic")
class GnmicTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String VIDEO = "/traffic-class[traffic-class-id=video]";

    @TempDir
    private static Path folder;

    private static AcmeServer server;
    private static Program installed;

    @BeforeAll
    static void start() {
        installed = Program.installed("gnmic");
        server = AcmeServer.start(folder.resolve("server"));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void capabilities() {
        Program.Outcome outcome = gnmic().run("capabilities");

        assertThat(outcome.exit()).as(outcome.text()).isZero();
        assertThat(outcome.out())
                .contains("gNMI version: 0.10.0", "onf-site, Trimtab", "JSON_IETF", "PROTO")
                .contains("trimtab-system");
    }

    @Test
    void get() throws IOException {
        JsonNode answer = json("get", "--target", "acme", "--path", VIDEO, "-e", "json_ietf");

        assertThat(answer.at("/0/target").asText()).isEqualTo("acme");
        JsonNode update = answer.at("/0/updates/0");
        assertThat(update.path("Path").asText()).isEqualTo("traffic-class[traffic-class-id=video]");
        assertThat(update.findValue("onf-traffic-class:display-name").asText()).isEqualTo("Video");
        assertThat(update.findValue("onf-traffic-class:qci").asInt()).isEqualTo(2);
    }

    @Test
    void setUpdate() throws IOException {
        String path = trafficClass("updated");

        JsonNode answer = set("--update-path", path, "--update-value", "{\"qci\": 4, \"arp\": 2}");
        set("--update-path", path + "/pdb", "--update-value", "150");

        assertThat(answer.at("/results/0/operation").asText()).isEqualTo("UPDATE");
        JsonNode now = read(path);
        assertThat(now.path("onf-traffic-class:arp").asInt()).isEqualTo(2);
        assertThat(now.path("onf-traffic-class:pdb").asInt()).isEqualTo(150);
    }

    @Test
    void setUpdateOfOneLeafByType() throws IOException {
        String path = trafficClass("typed");

        json("set", "--target", "acme", "--update", path + "/pdb:::uint:::151");

        assertThat(read(path).path("onf-traffic-class:pdb").asInt()).isEqualTo(151);
    }

    @Test
    void setReplace() throws IOException {
        String path = trafficClass("replaced");
        set("--update-path", path, "--update-value", "{\"qci\": 4, \"arp\": 2}");

        JsonNode answer = set("--replace-path", path, "--replace-value", "{\"qci\": 5}");

        assertThat(answer.at("/results/0/operation").asText()).isEqualTo("REPLACE");
        JsonNode now = read(path);
        assertThat(now.path("onf-traffic-class:qci").asInt()).isEqualTo(5);
        assertThat(now.has("onf-traffic-class:arp")).isFalse();
    }

    @Test
    void setDelete() throws IOException {
        String path = trafficClass("deleted");
        set("--update-path", path, "--update-value", "{\"qci\": 4}");

        JsonNode answer = set("--delete", path);

        assertThat(answer.at("/results/0/operation").asText()).isEqualTo("DELETE");
        Program.Outcome after = gnmic().run("get", "--target", "acme", "--path", path, "-e", "json_ietf");
        assertThat(after.exit()).isEqualTo(1);
        assertThat(after.err()).contains("code = NotFound");
    }

    @Test
    void setDeletesBeforeItUpdates() throws IOException {
        String path = trafficClass("anew");
        set("--update-path", path, "--update-value", "{\"qci\": 4, \"arp\": 2}");

        set("--update-path", path, "--update-value", "{\"qci\": 6}", "--delete", path);

        assertThat(read(path).has("onf-traffic-class:arp")).isFalse();
        assertThat(read(path).path("onf-traffic-class:qci").asInt()).isEqualTo(6);
    }

    @Test
    void setFromFileOfPrototext() throws IOException {
        Path file = Files.writeString(folder.resolve("set.textproto"), """
                prefix { target: "acme" }
                update {
                  path { elem { name: "traffic-class" key { key: "traffic-class-id" value: "from-prototext" } } }
                  val { json_ietf_val: "{\\"qci\\": 7}" }
                }
                """);

        json("set", "--set-proto-request-file", file.toString());

        assertThat(read(trafficClass("from-prototext"))
                        .path("onf-traffic-class:qci")
                        .asInt())
                .isEqualTo(7);
    }

    /** gnmic 0.45 leaves {@code --target} and {@code --prefix} out of what it builds from a file, and only one target may guess. */
    @Test
    void setFromRequestFileNamesNoTarget() throws IOException {
        Path file = Files.writeString(folder.resolve("set.yaml"), """
                updates:
                  - path: /traffic-class[traffic-class-id=from-file]
                    value: {"qci": 7}
                    encoding: json_ietf
                """);

        Program.Outcome outcome = gnmic().run("set", "--target", "acme", "--request-file", file.toString());

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.err()).contains("code = InvalidArgument", "missing target", "gnmi-target");
    }

    @Test
    void setIsRefusedWithEveryViolation() {
        String path = trafficClass("refused");

        Program.Outcome outcome = gnmic().run(
                        "set",
                        "--target",
                        "acme",
                        "-e",
                        "json_ietf",
                        "--update-path",
                        path,
                        "--update-value",
                        "{\"qci\": 0, \"arp\": 16}");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.err()).contains("code = InvalidArgument", path + "/qci: 0", path + "/arp: 16");
        assertThat(gnmic().run("get", "--target", "acme", "--path", path).err()).contains("code = NotFound");
    }

    @Test
    void subscribeOnce() {
        Program.Outcome outcome = gnmic().run(
                        "subscribe",
                        "--target",
                        "acme",
                        "--path",
                        VIDEO,
                        "--mode",
                        "once",
                        "-e",
                        "proto",
                        "--format",
                        "flat");

        assertThat(outcome.exit()).as(outcome.text()).isZero();
        assertThat(outcome.out().lines())
                .contains(VIDEO + "/qci: 2", VIDEO + "/arp: 4", VIDEO + "/display-name: Video");
    }

    @Test
    void subscribeOnChange() throws Exception {
        String path = trafficClass("watched");
        Path printed = folder.resolve("subscribe.out");
        Process subscribe = gnmic().startInto(
                        printed,
                        "subscribe",
                        "--target",
                        "acme",
                        "--path",
                        "/traffic-class",
                        "--stream-mode",
                        "on-change",
                        "-e",
                        "json_ietf");
        try {
            await("the present")
                    .atMost(PATIENCE)
                    .until(() -> Files.readString(printed).contains("sync-response"));
            assertThat(printed).content().contains(VIDEO.substring(1) + "/qci").doesNotContain("watched");

            set("--update-path", path + "/pdb", "--update-value", "99");
            await("the change")
                    .atMost(PATIENCE)
                    .until(() -> Files.readString(printed).contains("\"traffic-class/pdb\": 99"));
            set("--delete", path);
            await("the delete")
                    .atMost(PATIENCE)
                    .until(() -> Files.readString(printed).contains("\"deletes\""));
        } finally {
            subscribe.destroy();
            assertThat(subscribe.waitFor(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void commitIsConfirmedCancelledOrUndoneAtItsDeadline() throws IOException {
        String path = trafficClass("trial");
        Program commit = gnmic().with("set", "--target", "acme", "-e", "json_ietf", "--commit-id", "c1");
        Program begin = commit.with("--commit-request", "--update-path", path + "/qci", "--update-value");

        json(begin.run("4"));
        assertThat(begin.run("5").err()).contains("code = FailedPrecondition", "is locked");
        json(commit.run("--commit-confirm"));
        json(begin.run("5", "--rollback-duration", "1h"));
        assertThat(qci(path)).isEqualTo(5);
        json(commit.run("--commit-cancel"));
        assertThat(qci(path)).isEqualTo(4);
        json(begin.run("6"));
        json(commit.run("--rollback-duration", "1s"));

        await().atMost(PATIENCE).until(() -> qci(path) == 4);
    }

    @Test
    void unionReplace() throws IOException {
        String path = trafficClass("united");
        set("--update-path", path, "--update-value", "{\"pdb\": 20}");

        JsonNode answer = set(
                "--union-replace-path",
                path,
                "--union-replace-value",
                "{\"qci\": 4}",
                "--union-replace-path",
                path + "/arp",
                "--union-replace-value",
                "3");

        assertThat(answer.at("/results/1/operation").asText()).isEqualTo("UNION_REPLACE");
        assertThat(read(path).toString()).contains("qci\":4", "arp\":3").doesNotContain("pdb\":20");
    }

    @Test
    void masterArbitration() throws IOException {
        String request = """
                prefix { target: "acme" }
                extension { master_arbitration { role { id: "slices" } election_id { low: %d } } }
                """;
        Path master = Files.writeString(folder.resolve("master.textproto"), request.formatted(7));
        Path deposed = Files.writeString(folder.resolve("deposed.textproto"), request.formatted(6));

        json("set", "--set-proto-request-file", master.toString());

        assertThat(gnmic().run("set", "--set-proto-request-file", deposed.toString())
                        .err())
                .contains("code = PermissionDenied", "smaller than 7");
    }

    @Test
    void history() throws IOException {
        String leaf = trafficClass("past") + "/qci";
        List<String> times = new ArrayList<>();
        for (String qci : List.of("4", "5", "6")) {
            long nanos = set("--update-path", leaf, "--update-value", qci)
                    .path("timestamp")
                    .asLong();
            times.add(Instant.EPOCH.plusNanos(nanos).toString());
        }
        Program subscribe =
                gnmic().with("subscribe", "--target", "acme", "--path", leaf, "-e", "proto", "--format", "flat");

        assertThat(subscribe
                        .run("--mode", "once", "--history-snapshot", times.get(1))
                        .out()
                        .strip())
                .isEqualTo(leaf + ": 5");
        assertThat(streamed(
                        subscribe.with("--history-start", times.get(1), "--history-end", times.get(2)), leaf + ": 5"))
                .contains(leaf + ": 4")
                .doesNotContain(leaf + ": 6");
    }

    @Test
    void expectedRevisionAndResume() throws IOException {
        String leaf = trafficClass("resumed") + "/qci";
        set("--update-path", leaf, "--update-value", "4");
        String encoded = json(
                        "get",
                        "--target",
                        "acme",
                        "--path",
                        leaf,
                        "-H",
                        "trimtab-revisions=true",
                        "--format",
                        "protojson")
                .findValue("msg")
                .asText();
        long revision =
                TargetRevision.parseFrom(Base64.getDecoder().decode(encoded)).getRevision();
        Program expecting = gnmic().with(
                        "set",
                        "--target",
                        "acme",
                        "-H",
                        "trimtab-expected-revision=" + revision,
                        "--update-path",
                        leaf,
                        "--update-value");

        json(expecting.run("5"));

        assertThat(expecting.run("6").err()).contains("code = Aborted");
        set("--update-path", leaf, "--update-value", "7");
        Program resume = gnmic().with(
                        "subscribe",
                        "--target",
                        "acme",
                        "--path",
                        leaf,
                        "-e",
                        "proto",
                        "--format",
                        "flat",
                        "-H",
                        "trimtab-resume-after=" + revision);
        assertThat(streamed(resume, leaf + ": 7")).contains(leaf + ": 5").doesNotContain(leaf + ": 4");
    }

    @Test
    void moduleOrRfc7951AsOrigin() throws IOException {
        for (String origin : List.of("onf-traffic-class:", "rfc7951:")) {
            assertThat(qci(origin + VIDEO)).isEqualTo(2);
        }
    }

    /** What a stream has printed when {@code last} is there. gnmic does not end by itself: it subscribes again. */
    private static String streamed(Program subscribe, String last) throws IOException {
        Path printed = Files.createTempFile(folder, "stream", ".out");
        Process process = subscribe.startInto(printed);
        try {
            return await().atMost(PATIENCE).until(() -> Files.readString(printed), text -> text.contains(last));
        } finally {
            process.destroy();
            process.onExit().join();
        }
    }

    private static int qci(String path) throws IOException {
        return json("get", "--target", "acme", "--path", path, "-e", "json_ietf")
                .findValue("onf-traffic-class:qci")
                .asInt();
    }

    @Test
    void wrongPassword() {
        Program.Outcome outcome = gnmic("wrong").run("capabilities");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.err()).contains("code = Unauthenticated").doesNotContain(server.password());
    }

    private static String trafficClass(String name) {
        return "/traffic-class[traffic-class-id=%s]".formatted(name);
    }

    private static JsonNode set(String... operations) throws IOException {
        return json(gnmic().with("set", "--target", "acme", "-e", "json_ietf").run(operations));
    }

    /** What stands at a path that is a list entry. */
    private static JsonNode read(String path) throws IOException {
        return json("get", "--target", "acme", "--path", path, "-e", "json_ietf")
                .at("/0/updates/0/values/traffic-class");
    }

    private static JsonNode json(String... arguments) throws IOException {
        return json(gnmic().run(arguments));
    }

    private static JsonNode json(Program.Outcome outcome) throws IOException {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return JSON.readTree(outcome.out());
    }

    private static Program gnmic() {
        return gnmic(server.password());
    }

    private static Program gnmic(String password) {
        return installed.with("-a", server.gnmiAddress(), "--insecure", "-u", "admin", "-p", password);
    }
}
