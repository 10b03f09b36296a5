package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.MasterArbitration;
import dev.trimtab.proto.gnmi.ext.Uint128;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Confirmed commits over REST, and what of them and of master arbitration outlasts a leader. */
@Tag("rare")
class PendingCommitsTest {
    private static final String PENDING = "/api/v1/pending-commits";
    private static final String GOLD = "/aether/v2.1.x/acme/traffic-class/gold";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private static JsonNode pending(TestCluster cluster) {
        return cluster.rest(1, "GET", PENDING, "").body().path("commits");
    }

    private static String begin(TestCluster cluster, String method, String path, String body) {
        RunningServer.Answer answer = cluster.rest(1, method, path + "?confirm-within=3600", body);
        assertThat(answer.body().has("pending-commit")).as("%s", answer.body()).isTrue();
        return PENDING + "/" + answer.body().at("/pending-commit/id").asText();
    }

    @Test
    @DisplayName("CC-10, MA-6: the lock, the deadline and the election id outlast a change of leader and a restart")
    void outlastsTheLeader() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of())) {
            cluster.lead(1);
            cluster.addTarget(1, "acme");
            assertThat(claim(cluster, 7)).isEqualTo(Status.Code.OK);
            String commit = begin(cluster, "PUT", GOLD, "{'qci': 4}");
            JsonNode before = pending(cluster);

            cluster.lead(2);

            assertThat(pending(cluster)).isEqualTo(before);
            assertThat(cluster.rest(1, "PUT", GOLD, "{'qci': 5}").status()).isEqualTo(409);
            assertThat(claim(cluster, 6)).isEqualTo(Status.Code.PERMISSION_DENIED);
            JsonNode moved = cluster.rest(1, "POST", commit + "/extend?confirm-within=3", "")
                    .body();
            cluster.stop(1);
            cluster.stop(2);
            await().until(() ->
                    Instant.now().isAfter(Instant.parse(moved.path("deadline").asText())));
            cluster.start(1);
            cluster.start(2);
            cluster.awaitAll();

            assertThat(cluster.rest(1, "POST", commit + "/confirm", "").status())
                    .isEqualTo(409);
            await().atMost(PATIENCE)
                    .until(() -> cluster.rest(1, "GET", GOLD, "").status() == 404);
            JsonNode undo = cluster.rest(1, "GET", "/api/v1/transactions?limit=1", "")
                    .body()
                    .at("/transactions/0");
            assertThat(undo.path("principal").asText()).isEqualTo("rollback-timer");
            assertThat(undo.path("comment").asText()).endsWith("was not confirmed in time");
            assertThat(claim(cluster, 6)).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }

    @Test
    void everyKindOfChangeCanWaitForConfirmation() throws Exception {
        try (var cluster = new TestCluster(folder).create(1, Map.of())) {
            cluster.addTarget(1, "acme");
            String commit = begin(cluster, "PUT", GOLD, "{'qci': 4}");
            long first = pending(cluster).at("/0/transaction").asLong();
            assertThat(cluster.rest(1, "POST", "/api/v1/transactions/" + first + "/rollback", "")
                            .status())
                    .isEqualTo(409);
            assertThat(cluster.rest(1, "DELETE", GOLD + "?dry-run=true", "").status())
                    .isEqualTo(200);
            assertThat(cluster.rest(1, "POST", commit + "/confirm", "").status())
                    .isEqualTo(204);

            String set = "/api/v1/change-sets/"
                    + cluster.rest(1, "POST", "/api/v1/change-sets", "")
                            .body()
                            .path("id")
                            .asText();
            cluster.rest(
                    1,
                    "POST",
                    set + "/operations",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}");
            for (List<String> change : List.of(
                    List.of(set + "/commit", ""),
                    List.of("/api/v1/transactions/" + first + "/rollback", ""),
                    List.of("/api/v1/migrations", "{'version': '2.0.0', 'targets': ['acme']}"))) {
                commit = begin(cluster, "POST", change.getFirst(), change.getLast());
                assertThat(cluster.rest(1, "POST", commit + "/cancel", "")
                                .body()
                                .path("changed")
                                .asBoolean())
                        .isTrue();
                assertThat(cluster.rest(1, "GET", GOLD, "").body().path("qci").asInt())
                        .isEqualTo(4);
            }
            commit = begin(cluster, "DELETE", "/api/v1/targets/acme", "");
            cluster.rest(1, "POST", commit + "/cancel", "");

            assertThat(cluster.rest(1, "GET", GOLD, "").body().path("qci").asInt())
                    .isEqualTo(4);
            assertThat(pending(cluster)).isEmpty();
            assertThat(cluster.rest(1, "DELETE", GOLD + "?confirm-within=0", "").status())
                    .isEqualTo(400);
            assertThat(cluster.rest(1, "GET", "/api/v1/audit?action=change", "")
                            .body()
                            .toString())
                    .contains("confirm commit");
        }
    }

    private static Status.Code claim(TestCluster cluster, long electionId) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", cluster.server(1).gnmiPort(), InsecureChannelCredentials.create())
                .build();
        var metadata = new Metadata();
        metadata.put(Metadata.Key.of("username", Metadata.ASCII_STRING_MARSHALLER), "admin");
        metadata.put(Metadata.Key.of("password", Metadata.ASCII_STRING_MARSHALLER), cluster.password());
        var request = SetRequest.newBuilder();
        request.getPrefixBuilder().setTarget("acme");
        request.addExtension(Extension.newBuilder()
                .setMasterArbitration(MasterArbitration.newBuilder()
                        .setElectionId(Uint128.newBuilder().setLow(electionId))));
        try {
            var _ = gNMIGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                    .set(request.build());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }
}
