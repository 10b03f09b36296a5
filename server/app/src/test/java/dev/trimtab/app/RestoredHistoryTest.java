package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.SubscriptionList;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup is taken, the history goes on and is lost, and the backup is restored. */
@Tag("rare")
class RestoredHistoryTest {
    private static final String TARGETS = "/system/v1.0.x/system/system/targets/target/";
    private static final String PRICE = "/aether/v2.1.x/acme/traffic-class/video/pdb";
    private static final String WORKFLOW = """
            document: {dsl: 1.0.0, namespace: test, name: see, version: 1.0.0, metadata: {key: .transaction | tostring}}
            schedule: {on: {one: {with: {type: dev.trimtab.change, target: acme, path: /traffic-class}}}}
            do: [{see: {set: {before: "${ .before.pdb }", after: "${ .after.pdb }", transaction: "${ .transaction }"}}}]
            """;

    /** The newest transaction in the backup, and the revision of acme there. */
    private static final long KEPT = 4;

    private static final long KEPT_REVISION = 2;

    @TempDir
    private Path folder;

    private RunningServer server;

    @BeforeEach
    void loseSomeHistory() throws Exception {
        server = new RunningServer(folder, Map.of());
        put(TARGETS + "acme", "{'model':'aether','version':'2.1.0'}");
        put("/aether/v2.1.x/acme/traffic-class/video", "{'qci': 2, 'pdb': 1}");
        put(PRICE, "2");
        put(
                "/system/v1.0.x/system/system/workflows/workflow/see/1.0.0",
                "{'group': ['reader'], 'definition': " + TextNode.valueOf(WORKFLOW) + "}");
        server.download("/api/v1/backup", folder.resolve("backup"));
        put(PRICE, "3");
        put(TARGETS + "late", "{'model':'aether','version':'2.1.0'}");
        put("/aether/v2.1.x/late/traffic-class/video", "{'qci': 2}");
        restore();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void restore() {
        server.restart(() -> {
            try {
                MoreFiles.deleteRecursively(folder.resolve("data"), RecursiveDeleteOption.ALLOW_INSECURE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            assertThat(Restore.run(
                            folder.resolve("backup"),
                            false,
                            List.of(),
                            () -> ServerConfig.parse(RunningServer.settings(folder))))
                    .isZero();
        });
    }

    /** Gives the transaction. */
    private long put(String path, String body) {
        RunningServer.Answer answer = server.send("PUT", path, body);
        assertThat(answer.status()).as("%s", answer).isBetween(200, 201);
        return answer.body().path("transaction").asLong();
    }

    @Test
    void positionsAndRevisionsOfTheLostHistoryAreRefusedAlsoAfterASecondRestore() throws Exception {
        assertGone(KEPT + 1, KEPT_REVISION + 1);
        long first = put(PRICE, "10");
        assertThat(first).isBetween(1_000_000_000L, 1L << 53);
        assertGone(KEPT + 1, KEPT_REVISION + 1);
        put(TARGETS + "late", "{'model':'aether','version':'2.1.0'}");
        put("/aether/v2.1.x/late/traffic-class/video", "{'qci': 3}");
        assertThat(ifMatch("/aether/v2.1.x/late/traffic-class/video/pdb", 1)).isEqualTo(412);

        restore();

        assertThat(put(PRICE, "20")).isGreaterThan(first + 2);
        assertGone(first, first);
    }

    private void assertGone(long transaction, long revision) throws Exception {
        assertThat(eventsUntil("event: ready", transaction)).contains("event: missed");
        assertThat(resume(revision)).contains("NOT_FOUND");
        assertThat(ifMatch(PRICE, revision)).isEqualTo(412);
        assertThat(Stream.of(
                        server.send("GET", PRICE + "?revision=" + revision, ""),
                        server.send("GET", "/api/v1/transactions/" + transaction, ""),
                        server.send("POST", "/api/v1/transactions/" + transaction + "/rollback", "")))
                .allSatisfy(
                        answer -> assertThat(answer.status()).as("%s", answer).isEqualTo(404));
    }

    @Test
    void whatTheBackupHasIsReadAndResumedAcrossTheJump() throws Exception {
        JsonNode planned =
                server.send("PUT", PRICE + "?dry-run=true", "10").body().at("/targets/0");
        assertThat(planned.path("previous-revision").asLong()).isEqualTo(KEPT_REVISION);
        assertThat(ifMatch(PRICE, KEPT_REVISION)).isEqualTo(200);
        long second = put(PRICE, "11");
        long first = second - 1;
        server.restart(() -> {});

        assertThat(planned.path("revision").asLong()).isEqualTo(first);
        assertThat(eventsUntil("id: " + second, KEPT)).contains("id: " + first).doesNotContain("event: missed");
        assertThat(resume(KEPT_REVISION)).containsSubsequence("\"77\"", "\"11\"", "sync_response");
        assertThat(LongStream.of(1, KEPT_REVISION, first)
                        .map(revision ->
                                server.get(PRICE + "?revision=" + revision).asLong()))
                .containsExactly(1L, 2L, 77L);
        assertThat(pagedHistory("")).containsExactly(second, first, 4L, 3L, 2L, 1L);
        assertThat(pagedHistory("&target=acme&until=2999-01-01T00:00:00Z")).containsExactly(second, first, 3L, 2L);
        assertThat(server.get("/api/v1/targets/acme/blame").findValues("transaction"))
                .map(JsonNode::asLong)
                .contains(second, 2L);
        for (long undone : List.of(second, first, 3L)) {
            assertThat(server.send("POST", "/api/v1/transactions/" + undone + "/rollback", "")
                            .status())
                    .isBetween(200, 201);
        }
        assertThat(server.get(PRICE).asLong()).isOne();
    }

    @Test
    void firstChangeTriggersWorkflowsAndIsUndoneIfNobodyConfirmsIt() {
        JsonNode answer =
                server.send("PUT", PRICE + "?confirm-within=600", "10").body();
        String id = server.get("/api/v1/pending-commits").findValue("id").asText();

        assertThat(server.send("POST", "/api/v1/pending-commits/" + id + "/cancel", "")
                        .status())
                .isBetween(200, 204);

        assertThat(server.get(PRICE).asLong()).isEqualTo(2);
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(server.get("/api/v1/workflow-instances?status=completed")
                                .path("instances"))
                        .map(one -> server.get("/api/v1/workflow-instances/"
                                        + one.path("id").asText())
                                .path("output")
                                .toString())
                        .contains("{\"before\":2,\"after\":10,\"transaction\":" + answer.path("transaction") + "}"));
    }

    @Test
    void auditLogIsRestoredAndSaysWhatIsMissing() throws IOException {
        long first = put(PRICE, "10");

        JsonNode page = server.get("/api/v1/audit?action=change");

        assertThat(page.path("events"))
                .map(event -> event.path("transaction").asLong())
                .containsExactly(first, 4L, 3L, 2L, 1L);
        assertThat(page.findValues("recovered")).isEmpty();
        assertThat(page.path("missing")).hasSize(1);
        assertThat(server.get("/api/v1/audit?since=" + page.at("/events/0/time").asText())
                        .has("missing"))
                .isFalse();
        assertThat(Files.readString(folder.resolve("backup"), StandardCharsets.ISO_8859_1))
                .doesNotContain("traffic-class");
    }

    private int ifMatch(String path, long revision) {
        return server.sendWith(
                        RunningServer.basic("admin", RunningServer.PASSWORD),
                        "PUT",
                        path,
                        "77",
                        "If-Match",
                        "\"" + revision + "\"")
                .status();
    }

    private List<String> eventsUntil(String end, long position) throws Exception {
        try (Stream<String> lines = server.events("admin", Long.toString(position))) {
            return lines.takeWhile(line -> !line.equals(end)).toList();
        }
    }

    /** All that a subscription brings which resumes after a revision. */
    private String resume(long revision) {
        var metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("trimtab-resume-after", Metadata.ASCII_STRING_MARSHALLER), Long.toString(revision));
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata))
                .build();
        try {
            OpenStream stream = OpenStream.open(
                    SubscriptionList.Mode.ONCE,
                    channel,
                    "admin",
                    "acme",
                    Encoding.JSON_IETF,
                    "/traffic-class[traffic-class-id=video]/pdb");
            var all = new StringBuilder();
            while (all.indexOf("the stream ended") < 0 && !all.toString().endsWith("null")) {
                all.append(stream.next());
            }
            return all.toString();
        } finally {
            channel.shutdownNow();
        }
    }

    private List<Long> pagedHistory(String filter) {
        List<Long> all = new ArrayList<>();
        for (String before = ""; all.isEmpty() || !before.isEmpty(); ) {
            JsonNode page = server.get("/api/v1/transactions?limit=1" + filter + before);
            assertThat(page.path("transactions")).as("%s", page).hasSize(1);
            all.add(page.at("/transactions/0/transaction").asLong());
            before = page.has("next") ? "&before=" + page.path("next") : "";
        }
        return all;
    }
}
