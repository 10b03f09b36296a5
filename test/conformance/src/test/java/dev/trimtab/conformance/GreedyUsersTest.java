package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.testing.Jars;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One user takes all that they can get of one resource, of a server with a heap of 256 MB. Another user is still served. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GreedyUsersTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String YANG =
            "module kv { namespace urn:kv; prefix kv; list e { key k; leaf k { type string; } leaf v { type string; } } }";
    private static final String ACME = "/kv/v1.0.x/acme/e";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private Path folder;
    private ServerProcess server;
    private String writer;
    private String reader;
    private String other;
    private int served;

    @BeforeAll
    void startServer(@TempDir Path temporary) {
        folder = temporary;
        start();
        try (var admin = new Clients(server)) {
            write(
                    admin,
                    "PUT",
                    "/api/v1/models/kv/1.0.0",
                    "{'source': [{'file-name': 'kv.yang', 'implemented': true, 'text': '" + YANG + "'}]}");
            for (String target : List.of("acme", "other")) {
                write(
                        admin,
                        "POST",
                        "/api/v1/targets",
                        "{'name': '" + target + "', 'model': 'kv', 'version': '1.0.0'}");
            }
            writer = account(admin, "writer", "operator@acme");
            reader = account(admin, "reader", "reader@acme");
            other = account(admin, "neighbour", "operator@other");
        }
    }

    private void start() {
        var command = new ArrayList<>(Jars.command("server/app/target/trimtab-server.jar", "256m"));
        command.remove(Jars.SHORT_LIVED); // encryption is ten times slower with it
        command.addAll(1, List.of("-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));
        server = ServerProcess.start(command, folder, Map.of());
    }

    private static JsonNode write(Clients admin, String method, String path, String body) {
        Clients.Answer answer = admin.rest(method, path, body.replace('\'', '"'), "");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }

    private static String account(Clients admin, String name, String group) {
        write(admin, "POST", "/api/v1/service-accounts", "{'name': '" + name + "', 'groups': ['" + group + "']}");
        return write(admin, "POST", "/api/v1/service-accounts/" + name + "/tokens", "{'name': 'test'}")
                .path("token")
                .asText();
    }

    @AfterEach
    void leave() {
        channels.forEach(ManagedChannel::shutdownNow);
        channels.clear();
        await().atMost(PATIENCE).until(() -> openBytes() < 100_000); // the request for the metrics itself
    }

    private double openBytes() throws IOException, InterruptedException {
        String basic =
                Base64.getEncoder().encodeToString(("admin:" + server.password()).getBytes(StandardCharsets.UTF_8));
        return http.send(
                        request("", "GET", "/metrics", "")
                                .setHeader("Authorization", "Basic " + basic)
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body()
                .lines()
                .filter(line -> line.startsWith("trimtab_open_request_bytes "))
                .mapToDouble(line -> Double.parseDouble(line.split(" ", 2)[1]))
                .findFirst()
                .orElseThrow();
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        server.kill();
    }

    private HttpRequest.Builder request(String token, String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.restPort() + path))
                .timeout(PATIENCE)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private HttpResponse<String> send(String token, String method, String path, String body) {
        return http.sendAsync(request(token, method, path, body).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** The statuses of the same request, sent by four clients at once. */
    private List<Integer> sendMany(String token, String method, String path) {
        return Stream.generate(() -> http.sendAsync(
                        request(token, method, path, "").build(), HttpResponse.BodyHandlers.discarding()))
                .limit(4)
                .toList()
                .stream()
                .map(answer -> answer.join().statusCode())
                .toList();
    }

    private Channel channel(String token) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .flowControlWindow(64 << 10)
                .build();
        channels.add(channel);
        var headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static dev.trimtab.proto.gnmi.Path path(String text) {
        return GnmiPaths.encode(dev.trimtab.model.Path.parse(text));
    }

    private static SubscribeRequest subscription(String target, Stream<String> paths) {
        var list = SubscriptionList.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target))
                .setEncoding(Encoding.PROTO);
        paths.forEach(text -> list.addSubscription(
                Subscription.newBuilder().setPath(path(text)).setMode(SubscriptionMode.ON_CHANGE)));
        return SubscribeRequest.newBuilder().setSubscribe(list).build();
    }

    /** Gives OK at the first answer, after which it reads no more; or the status that ends the call. */
    private static CompletableFuture<Status> subscribe(Channel channel, List<SubscribeRequest> requests) {
        var outcome = new CompletableFuture<Status>();
        var call = channel.newCall(gNMIGrpc.getSubscribeMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(SubscribeResponse response) {
                        outcome.complete(Status.OK);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(status);
                    }
                },
                new Metadata());
        call.request(1);
        requests.forEach(call::sendMessage);
        return outcome.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private void assertOthersAreServed() {
        String url = "/kv/v1.0.x/other/e/k" + served++;
        assertThat(send(other, "PUT", url, "{'v': 'new'}").statusCode()).isEqualTo(201);
        assertThat(send(other, "GET", url, "").body()).contains("new");
        assertThat(subscribe(channel(other), List.of(subscription("other", Stream.of("/e"))))
                        .join()
                        .isOk())
                .isTrue();
    }

    /** Writes until it is refused. */
    private HttpResponse<String> fill(IntFunction<HttpResponse<String>> write) {
        return IntStream.range(0, 2000)
                .mapToObj(write)
                .filter(answer -> answer.statusCode() >= 300)
                .findFirst()
                .orElseThrow();
    }

    private HttpResponse<String> put(String key, int length) {
        return send(writer, "PUT", ACME + "/" + key, "{'v': '" + "x".repeat(length) + "'}");
    }

    private HttpResponse<String> patch(String prefix, int entries) {
        return send(
                writer,
                "PATCH",
                "/kv/v1.0.x/acme",
                IntStream.range(0, entries)
                        .mapToObj(i -> "{'k': '" + prefix + "-" + i + "', 'v': 'v" + i + "'}")
                        .collect(Collectors.joining(",", "{'e': [", "]}")));
    }

    private void fillWithText() {
        for (int length : List.of(120_000, 4000)) {
            HttpResponse<String> refusal = fill(i -> put("k" + length + "-" + i, length));
            assertThat(refusal.statusCode()).isEqualTo(429);
            assertThat(refusal.body()).contains("filled the server's memory");
        }
    }

    private void subscribeUntilRefused(SubscribeRequest request) {
        Channel channel = channel(reader);
        Status refusal = Stream.generate(
                        () -> subscribe(channel, List.of(request)).join())
                .limit(5000)
                .filter(status -> !status.isOk())
                .findFirst()
                .orElseThrow();
        assertThat(refusal.getCode()).as("%s", refusal).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    @Order(1)
    @Tag("thorough")
    void overwrittenValuesAreNotKept() {
        for (int i = 0; i < 150; i++) {
            assertThat(put("one", 1_000_000 + i).statusCode()).isBetween(200, 204);
            subscribe(channel(reader), List.of(subscription("acme", Stream.of("/e[k=none]"))))
                    .join();
        }
        assertThat(sendMany(reader, "GET", "/api/v1/transactions?limit=500"))
                .isSubsetOf(200, 429)
                .contains(200);
        assertOthersAreServed();

        server.kill();
        start();

        assertOthersAreServed();
    }

    @Test
    @Order(2)
    void writesStopBeforeTheHeapIsFullAndTheServerStartsAgain() {
        fillWithText();
        assertOthersAreServed();

        server.kill();
        start();

        assertThat(put("more", 40_000).statusCode()).isEqualTo(429);
        assertThat(send(writer, "DELETE", ACME + "/k120000-0", "").statusCode()).isBetween(200, 204);
        assertThat(put("more", 40_000).statusCode()).isEqualTo(201);
        assertOthersAreServed();
    }

    @Test
    @Order(3)
    void subscriptionsWithManyPaths() {
        subscribeUntilRefused(subscription("acme", IntStream.range(0, 150).mapToObj(i -> "/e[k=k" + i + "]/v")));

        assertOthersAreServed();
    }

    @Test
    @Order(4)
    void callsThatNeverSendAnything() {
        Channel channel = channel(reader);
        // The server takes calls up in any order, so the last one may be among those that it admits.
        var calls =
                Stream.generate(() -> subscribe(channel, List.of())).limit(4000).toArray(CompletableFuture<?>[]::new);

        assertThat(((Status) CompletableFuture.anyOf(calls).join()).getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertOthersAreServed();
    }

    @Test
    @Order(5)
    void subscribersThatDoNotRead() {
        subscribeUntilRefused(subscription("acme", Stream.of("/e")));

        assertOthersAreServed();
    }

    @Test
    @Order(6)
    void requestsThatStayOpen() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 700; i++) {
                var socket = new Socket(InetAddress.getLoopbackAddress(), server.restPort());
                sockets.add(socket);
                String head = "PUT " + ACME + "/slow HTTP/1.1\r\nHost: here\r\nAuthorization: Bearer " + writer
                        + "\r\nContent-Type: application/json\r\nContent-Length: 40000\r\n\r\n";
                socket.getOutputStream().write((head + " ".repeat(39_000)).getBytes(StandardCharsets.UTF_8));
            }

            assertOthersAreServed();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    @Order(7)
    void readsAndDeletesOfEverything() {
        for (Encoding encoding : List.of(Encoding.JSON_IETF, Encoding.PROTO)) {
            var all = GetRequest.newBuilder()
                    .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget("acme"))
                    .setEncoding(encoding)
                    .build();
            assertThatThrownBy(() -> gNMIGrpc.newBlockingStub(channel(reader)).get(all))
                    .hasMessageContaining("RESOURCE_EXHAUSTED")
                    .hasMessageContaining("smaller parts");
        }
        for (String path : List.of("/blame", "/diff?from=1")) {
            assertThat(send(reader, "GET", "/api/v1/targets/acme" + path, "").statusCode())
                    .as(path)
                    .isEqualTo(429);
        }
        assertThat(send(reader, "POST", "/api/v1/export", "{}").statusCode()).isEqualTo(429);
        assertThat(sendMany(reader, "GET", ACME + "?limit=100")).containsOnly(200);
        assertThat(sendMany(writer, "DELETE", ACME)).containsOnly(429);
        assertOthersAreServed();
    }

    @Test
    @Order(8)
    void changeSets() {
        String operations = "{'operations': [{'operation': 'update', 'target': 'acme', 'path': '/e[k=a]/v', 'value': '"
                + "x".repeat(500_000) + "'}]}";

        assertThat(fill(_ -> {
                            HttpResponse<String> begun = send(writer, "POST", "/api/v1/change-sets", "{}");
                            return begun.headers()
                                    .firstValue("Location")
                                    .map(url -> send(writer, "POST", url + "/operations", operations))
                                    .orElse(begun);
                        })
                        .statusCode())
                .isEqualTo(409);
        assertOthersAreServed();
    }

    @Test
    @Order(9)
    @Tag("thorough")
    void smallEntriesFillTheHeapNoFurtherThanText() {
        for (int from = 0; from < 800; from += 80) {
            String deletes = IntStream.range(from, from + 80)
                    .mapToObj(i -> "{'operation': 'delete', 'target': 'acme', 'path': '/e[k=k120000-" + i + "]'}")
                    .collect(Collectors.joining(",", "{'operations': [", "]}"));
            HttpResponse<String> answer = send(writer, "POST", "/api/v1/transactions", deletes);
            assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
        }

        fill(batch -> patch("large" + batch, 5000));
        HttpResponse<String> refusal = fill(batch -> patch("small" + batch, 150));

        assertThat(refusal.body()).contains("filled the server's memory");
        assertThat(subscribe(channel(reader), List.of(subscription("acme", Stream.of("/e[k=*]/v"))))
                        .join()
                        .getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertOthersAreServed();

        server.kill();
        start();
        assertOthersAreServed();
    }
}
