package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.oidc.TestProvider;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.store.tls.TestCertificate;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower answers as the leader does, for the client that really sent the request. */
@Tag("rare")
class ClusterForwardingTest {
    @TempDir
    private Path folder;

    private TestCluster twoNodes() throws Exception {
        var cluster = new TestCluster(folder).create(2, Map.of());
        cluster.lead(1);
        cluster.rest(
                2,
                "POST",
                "/api/v1/users",
                "{'name': 'olga', 'password': '" + RunningServer.PASSWORD + "', 'groups': ['administrator']}");
        return cluster;
    }

    @Test
    void leaderThatStopsStaysUntilAnotherMemberServes() throws Exception {
        try (var cluster = new TestCluster(folder).create(3, Map.of());
                var client = TestCluster.client(cluster.certificate(), cluster.certificate())) {
            cluster.lead(1);
            long term = cluster.describe(1).term();
            BiPredicate<Integer, NodeCommand> says =
                    (node, command) -> client.send(cluster.address(node), command, Boolean.class, TestCluster.PATIENCE);
            await().atMost(TestCluster.PATIENCE).until(() -> says.test(2, new NodeCommand.Connect()));
            assertThat(cluster.describe(1).term()).isEqualTo(term);

            cluster.stop(1);

            assertThat(List.of(2, 3))
                    .filteredOn(node -> says.test(node, new NodeCommand.Serves()))
                    .hasSize(1);
        }
    }

    @Test
    void restIsTheSameThroughAFollower() throws Exception {
        try (var cluster = twoNodes()) {
            cluster.addTarget(2, "acme");
            cluster.rest(2, "PUT", "/api/v1/models/keys/1.0.0", """
                    {'source': [{'file-name': 'keys.yang', 'implemented': true, 'text':
                     'module keys { namespace urn:keys; prefix k; list port { key name; leaf name { type string; } leaf note { type string; } } }'}]}""");
            cluster.rest(2, "POST", "/api/v1/targets", "{'name': 'box', 'model': 'keys', 'version': '1.0.0'}");
            String port = "/keys/v1.0.x/box/port/eth0%2F1%20%25%C3%A4..%3F";
            String large = "x".repeat(3 << 20);

            assertThat(cluster.rest(2, "PUT", port, "{'note': '" + large + "'}").status())
                    .isEqualTo(201);

            assertThat(cluster.rest(1, "GET", port, "").body().path("name").asText())
                    .isEqualTo("eth0/1 %ä..?");
            for (String path : List.of(
                    port,
                    "/api/v1/targets/box/data?path=/port%5Bname=a%26b%5D",
                    "/api/v1/targets/acme/url?path=/site",
                    "/none")) {
                RunningServer.Answer direct = cluster.rest(1, "GET", path, "");
                RunningServer.Answer forwarded = cluster.rest(2, "GET", path, "");
                assertThat(forwarded.status()).as(path).isEqualTo(direct.status());
                assertThat(forwarded.body().equals(direct.body())).as(path).isTrue();
                assertThat(forwarded.headers().allValues("ETag"))
                        .isEqualTo(direct.headers().allValues("ETag"));
            }
            assertThat(cluster.rest(2, "POST", "/api/v1/login?cookie=true", "")
                            .headers()
                            .firstValue("Set-Cookie"))
                    .hasValueSatisfying(cookie -> assertThat(cookie).doesNotContain("Secure"));
            String own = "http://127.0.0.1:" + cluster.server(2).restPort();
            assertThat(cluster.rest(2, "POST", "/api/v1/logout", "", "Origin", own)
                            .status())
                    .isEqualTo(204);
            assertThat(cluster.rest(2, "POST", "/api/v1/logout", "", "Origin", "http://other.example")
                            .status())
                    .isEqualTo(403);
        }
    }

    @Test
    void clientsCannotForgeTheirAddressOrReachTheCommandsOfNodes() throws Exception {
        try (var cluster = twoNodes()) {
            for (int node : List.of(1, 2)) {
                cluster.rest(
                        node,
                        "POST",
                        "/api/v1/login",
                        "",
                        "Trimtab-Forwarded",
                        "for=203.0.113.9",
                        "X-Forwarded-For",
                        "203.0.113.9");
                assertThat(cluster.rest(node, "POST", "/command", "{'command': 'reset-password', 'user': 'admin'}")
                                .status())
                        .isEqualTo(404);
            }

            assertThat(cluster.rest(2, "GET", "/api/v1/audit?action=sign-in", "")
                            .body()
                            .findValuesAsText("address"))
                    .containsExactly("127.0.0.1", "127.0.0.1");
        }
    }

    @Test
    void streamsPassThroughAFollowerAndEndWithTheLeaderAndEventsResume() throws Exception {
        try (var cluster = twoNodes()) {
            List<ManagedChannel> channels = Stream.of(1, 2)
                    .map(node -> Grpc.newChannelBuilderForAddress(
                                    "127.0.0.1", cluster.server(node).gnmiPort(), InsecureChannelCredentials.create())
                            .build())
                    .toList();
            List<OpenStream> streams = channels.stream()
                    .map(channel -> OpenStream.open(
                            channel, "olga", "system", Encoding.JSON_IETF, "/system/targets/target[name=*]/model"))
                    .toList();
            streams.forEach(OpenStream::present);
            Iterator<String> events = events(cluster, cluster.request(2, "/api/v1/events"));

            cluster.addTarget(2, "first");
            streams.forEach(stream -> assertThat(stream.next()).contains("first"));
            assertThat(next(events, "\"comment\"")).contains("first");

            cluster.lead(2);
            streams.forEach(stream -> assertThat(stream.next()).contains("UNAVAILABLE"));
            cluster.addTarget(1, "second");
            Iterator<String> resumed =
                    events(cluster, cluster.request(1, "/api/v1/events").header("Last-Event-ID", "1"));
            assertThat(next(resumed, "\"comment\"")).contains("second");
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static Iterator<String> events(TestCluster cluster, HttpRequest.Builder request) throws Exception {
        return cluster.http()
                .send(request.build(), HttpResponse.BodyHandlers.ofLines())
                .body()
                .iterator();
    }

    private static String next(Iterator<String> lines, String text) {
        return Stream.generate(lines::next)
                .limit(100)
                .filter(line -> line.contains(text))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void requestThatOutlastsItsLeaderIsAnswered() throws Exception {
        try (var cluster = new TestCluster(folder).create(2, Map.of());
                var socket = new Socket(
                        InetAddress.getLoopbackAddress(), cluster.server(1).restPort())) {
            socket.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            String body = "{\"name\": \"late\"}";
            String head = String.join(
                    "\r\n",
                    "POST /api/v1/service-accounts HTTP/1.1",
                    "Host: 127.0.0.1",
                    "Authorization: " + RunningServer.basic("admin", cluster.password()),
                    "Content-Length: " + body.length(),
                    "Expect: 100-continue",
                    "\r\n");
            var answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            assertThat(answer.readLine()).as("its handler reads the body").contains("100");
            assertThat(answer.readLine()).isEmpty();

            cluster.lead(2);
            socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));

            assertThat(answer.readLine()).contains("503");
        }
    }

    @Test
    void auditLogsOfAllNodesAreSearchedAndHaveEachTransactionOnce() throws Exception {
        try (var cluster = twoNodes()) {
            for (int i = 0; i < 6; i++) {
                cluster.lead(i / 2 % 2 + 1);
                cluster.addTarget(1, "t" + i);
            }

            List<JsonNode> events = new ArrayList<>();
            for (String before = ""; events.isEmpty() || !before.isEmpty(); ) {
                JsonNode page = cluster.rest(2, "GET", "/api/v1/audit?action=change&limit=4" + before, "")
                        .body();
                page.path("events").forEach(events::add);
                before = page.has("next") ? "&before=" + page.path("next") : "";
            }

            assertThat(events)
                    .map(event -> event.path("transaction") + " at "
                            + event.path("node").asText().substring(0, 2))
                    .containsExactly("6 at n1", "5 at n1", "4 at n2", "3 at n2", "2 at n1", "1 at n1");
            assertThat(cluster.send(2, new NodeCommand.ResetPassword("olga"))).contains("user olga has the password");
            assertThat(cluster.rest(2, "GET", "/api/v1/audit?text=reset-password", "")
                            .body()
                            .path("events"))
                    .hasSize(1);
        }
    }

    @Test
    void leaderKnowsAGnmiClientByItsOwnCertificateAndNotByTheFollowers() throws Exception {
        TestCertificate robot = TestCertificate.make(folder, "robot", "CN=robot, O=reader", "+0d");
        try (var cluster = new TestCluster(folder)) {
            TestCertificate own = cluster.certificate();
            cluster.create(
                    2,
                    Map.of(
                            "tls-certificate", own.certificate().toString(),
                            "tls-key", own.key().toString(),
                            "client-authorities", robot.certificate().toString()));
            var forged = new Metadata();
            forged.put(
                    Metadata.Key.of("trimtab-sender-certificate-bin", Metadata.BINARY_BYTE_MARSHALLER),
                    CertifiedKey.read(robot.certificate(), robot.key())
                            .chain()
                            .getFirst()
                            .getEncoded());

            for (int node : List.of(1, 2)) {
                int port = cluster.server(node).gnmiPort();
                var anonymous = TlsChannelCredentials.newBuilder()
                        .trustManager(own.certificate().toFile());
                assertThat(capabilities(port, anonymous.build(), forged)).isEqualTo(Status.Code.UNAUTHENTICATED);
                assertThat(capabilities(cluster.address(node).grpcPort(), anonymous.build(), forged))
                        .isEqualTo(Status.Code.UNAVAILABLE);
                var known = anonymous.keyManager(
                        robot.certificate().toFile(), robot.key().toFile());
                assertThat(capabilities(port, known.build(), new Metadata())).isEqualTo(Status.Code.OK);
            }
        }
    }

    private static Status.Code capabilities(int port, ChannelCredentials credentials, Metadata headers) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials)
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        try {
            gNMIGrpc.newBlockingStub(channel).capabilities(CapabilityRequest.getDefaultInstance());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void providersTokenAndSessionWithTwoHundredGroupsPassAFollowerOfEachLeader() throws Exception {
        try (var provider = new TestProvider(Instant.now().plusSeconds(3600));
                var cluster = new TestCluster(folder).create(2, Map.of("oidc-issuer", provider.issuer()))) {
            String token =
                    provider.token(claims -> TestProvider.manyGroups(claims).claim("more", "x".repeat(14_000)));
            provider.issue("opaque", provider.idToken(TestProvider::manyGroups));
            cluster.lead(1);
            String session = cluster.rest(2, "POST", "/api/v1/oidc/token", "{'request': 'long'}")
                    .body()
                    .path("token")
                    .asText();

            for (int follower : List.of(2, 1)) {
                cluster.lead(3 - follower);
                for (String bearer : List.of(token, session)) {
                    var request = cluster.request(follower, "/api/v1/targets/system")
                            .setHeader("Authorization", "Bearer " + bearer);
                    assertThat(cluster.http()
                                    .send(request.build(), BodyHandlers.discarding())
                                    .statusCode())
                            .isEqualTo(200);
                    assertThat(GnmiProbe.get(cluster.server(follower).gnmiPort(), bearer))
                            .isEqualTo(Code.OK);
                }
            }
        }
    }
}
