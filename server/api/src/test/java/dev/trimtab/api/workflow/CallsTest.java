package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instances;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workflows that call another system over HTTP. */
@Tag("rare")
final class CallsTest {
    private static final String CALL = """
        do:
          - call:
              call: http
              with:
                method: post
                endpoint: '${ .uri }'
                query: {site: 'rome & berlin'}
                headers: {X-Reason: '${ .why }'}
                body: {name: '${ .why }'}
        """;

    private final Configured server = new Configured();
    private final List<String> keys = new CopyOnWriteArrayList<>();
    private final Map<String, String> heard = new ConcurrentHashMap<>();
    private HttpServer other;
    private String uri;

    @BeforeEach
    void listen() throws IOException {
        other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        other.createContext("/echo", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            heard.put("query", exchange.getRequestURI().getRawQuery());
            heard.put("reason", exchange.getRequestHeaders().getFirst("X-Reason"));
            answer(exchange, 200, exchange.getRequestBody().readAllBytes());
        });
        other.createContext("/large", exchange -> answer(exchange, 200, new byte[(128 << 10) + 1]));
        other.createContext(
                "/deep",
                exchange ->
                        answer(exchange, 200, ("[".repeat(999) + "]".repeat(999)).getBytes(StandardCharsets.UTF_8)));
        other.createContext("/refuses", exchange -> answer(exchange, 409, "taken".getBytes(StandardCharsets.UTF_8)));
        other.createContext("/moved", exchange -> {
            exchange.getResponseHeaders().add("Location", uri + "/echo");
            answer(exchange, 307, new byte[0]);
        });
        other.createContext("/never", exchange -> {
            exchange.sendResponseHeaders(200, 0); // and no end
            exchange.getResponseBody().write('1');
            exchange.getResponseBody().flush();
        });
        other.start();
        uri = "http://127.0.0.1:" + other.getAddress().getPort();
        server.put(
                TargetId.SYSTEM,
                "/system/workflows/http-host",
                "[\"127.0.0.1:" + other.getAddress().getPort() + "\"]");
        server.define("call", CALL);
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void close() {
        other.stop(0);
        server.close();
    }

    private static JsonNode input(String uri) {
        return JsonNodeFactory.instance.objectNode().put("uri", uri).put("why", "test");
    }

    private State run(Workflows workflows, String place) {
        String id = workflows
                .starter()
                .start(Configured.ANN, "call", null, input(place))
                .id();
        return await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> workflows.require(Configured.ANN, id).state(),
                        state -> state.status() != State.Status.RUNNING);
    }

    private static int status(State state) {
        return Objects.requireNonNull(state.problem()).status();
    }

    @Test
    void anAnswerIsTheOutputAndAnythingElseFailsTheStep() {
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            assertThat(run(workflows, uri + "/echo").data().get("name").asText())
                    .isEqualTo("test");
            assertThat(heard).containsEntry("query", "site=rome+%26+berlin").containsEntry("reason", "test");
            assertThat(String.valueOf(run(workflows, uri + "/large").problem())).contains("of at most 131072 bytes");
            assertThat(status(run(workflows, uri + "/refuses"))).isEqualTo(409);
            assertThat(status(run(workflows, uri + "/moved")))
                    .as("nobody is led elsewhere")
                    .isEqualTo(307);
            assertThat(keys).hasSize(1);
        }
    }

    @Test
    void anAnswerThatIsNestedTooDeeplyFailsTheStep() {
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            assertThat(String.valueOf(run(workflows, uri + "/deep").problem())).contains("more than 256 levels");
        }
    }

    /** Starts an engine, and leaves in {@code after} what a crash leaves once the other system was called so often. */
    private void crash(Path folder, Path after, int calls, Consumer<Workflows> work) throws IOException {
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start(new Supervisor(), folder);
            work.accept(workflows);
            await().until(() -> keys.size() == calls);
            Files.createDirectories(after);
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.copy(file, after.resolve(file.getFileName()));
                }
            }
        }
    }

    @Test
    void anInstanceThatWasRunningAtTwoCrashesInARowIsSetAsideAndOneThatWaitedIsNot(@TempDir Path folder)
            throws IOException {
        other.createContext(
                "/hangs", exchange -> keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
        server.define("rest", "do: [{a: {wait: PT1H}}]");
        List<String> ids = new ArrayList<>();
        crash(folder.resolve("0"), folder.resolve("1"), 1, workflows -> {
            ids.add(workflows
                    .starter()
                    .start(Configured.ANN, "rest", null, input(""))
                    .id());
            ids.add(workflows
                    .starter()
                    .start(Configured.ANN, "call", null, input(uri + "/hangs"))
                    .id());
        });
        crash(folder.resolve("0"), folder.resolve("clean"), 2, _ -> {}); // a start after an orderly stop
        assertThat(folder.resolve("clean").toFile().list()).containsExactly("running");
        crash(folder.resolve("1"), folder.resolve("2"), 3, _ -> {});

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start(new Supervisor(), folder.resolve("2"));

            State setAside = await().until(
                            () -> workflows.require(Configured.ANN, ids.get(1)).state(),
                            state -> state.status() == State.Status.FAILED);
            assertThat(String.valueOf(setAside.problem())).contains("crashed twice in a row");
            assertThat(keys).hasSize(3);
            assertThat(workflows.require(Configured.ANN, ids.get(0)).state().status())
                    .isEqualTo(State.Status.RUNNING);
            workflows.steering().retry(Configured.ANN, ids.get(1), Consent.NONE);
            await().until(() -> keys.size() == 4);
            assertThat(keys).containsOnly(ids.get(1) + "/1");
        }
    }

    @Test
    void anInstanceOfDataFormat2FinishesAsItBegan() {
        server.define("retried", """
            do:
              - rest: {wait: PT1S}
              - careful:
                  try: [{ask: {call: http, with: {method: get, endpoint: '${ .uri }'}}}]
                  catch: {retry: {limit: {attempt: {count: 2}}}}
            """);
        other.createContext("/away", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            answer(exchange, 503, new byte[0]);
        });
        String stored = """
            {"id":"old","workflow":"retried","version":"1.0.0","by":"ann","key":"","started":"2026-01-01T00:00:00Z","heard":0,
             "keepsKey":false,"state":{"status":"RUNNING","input":IN,"frames":[{"tasks":"/do","next":0,"input":IN,"variables":{},"round":0}],
             "data":IN,"context":null,"pending":{"number":1,"since":"2026-01-01T00:00:00Z","made":false,
             "effect":{"kind":"timer","until":"2026-01-01T00:00:01Z","retry":false}},"undos":[],"undoing":false,"steps":[],"count":1}}
            """.replace(":IN", ":" + input(uri + "/away"));
        server.ahead = Duration.between(Instant.now(), Instant.parse("2026-01-02T00:00:00Z"));
        new Instances(server.store)
                .commit(List.of(
                        RecordChange.create("workflows/instance/old", stored.getBytes(StandardCharsets.UTF_8))));

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            String id = workflows
                    .starter()
                    .start(Configured.ANN, "retried", null, input(uri + "/away"))
                    .id();
            await().until(() -> workflows
                    .instances(Configured.ANN, one -> one.state().status() == State.Status.RUNNING)
                    .isEmpty());

            assertThat(keys).filteredOn(key -> key.startsWith("old/")).hasSize(3);
            assertThat(keys).filteredOn(key -> key.startsWith(id + "/")).hasSize(2);
        }
    }

    @Test
    void onlyHostsThatAreConfiguredAreCalled(@TempDir java.nio.file.Path folder) throws IOException {
        // Every place is this test's own, so that nobody else is called if the check ever fails.
        java.nio.file.Path file = Files.writeString(folder.resolve("private"), "{}");
        var unlisted = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        String otherPort = "http://127.0.0.1:" + unlisted.getLocalPort();
        try (unlisted;
                Workflows workflows = server.engine(server.store)) {
            workflows.start();

            for (String place : List.of(
                    uri.replace("127.0.0.1", "localhost") + "/echo",
                    otherPort + "/echo",
                    uri.replace("127.0.0.1", "127.0.0.1@localhost") + "/echo",
                    file.toUri().toString())) {
                assertThat(String.valueOf(run(workflows, place).problem()))
                        .contains("workflows may not call")
                        .contains("/system/workflows/http-host");
            }
            assertThat(keys).isEmpty();
            assertThat(String.valueOf(workflows
                            .starter()
                            .plan(Configured.ANN, "call", null, input(otherPort + "/"))
                            .end()
                            .problem()))
                    .contains("workflows may not call 127.0.0.1");
        }
    }

    @Test
    void aRequestThatMayHaveBeenSentIsSentAgainWithTheSameKey() {
        String id;
        try (Workflows first = server.engine(server.store)) {
            first.start();
            id = first.starter()
                    .start(Configured.ANN, "call", null, input(uri + "/never"))
                    .id();
            await().until(() -> first.require(Configured.ANN, id).state().pending() != null);
        }
        other.removeContext("/never");
        other.createContext("/never", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            answer(exchange, 200, "{}".getBytes(StandardCharsets.UTF_8));
        });

        try (Workflows second = server.engine(server.store)) {
            second.start();
            await().until(() -> second.require(Configured.ANN, id).state().status() == State.Status.COMPLETED);
        }

        assertThat(keys).containsExactly(id + "/1");
    }

    @Test
    void aRequestIsNotSentAgainBecauseTheStoreCannotTakeItsAnswer() {
        var isAway = new AtomicBoolean(true);
        var store = (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit") && !keys.isEmpty() && isAway.getAndSet(false)) {
                        throw new Failure.Unavailable("the store", Duration.ofSeconds(1)).asException();
                    }
                    return method.invoke(server.store, arguments);
                });
        try (Workflows workflows = server.engine(store)) {
            workflows.start();

            assertThat(run(workflows, uri + "/echo").status()).isEqualTo(State.Status.COMPLETED);
        }
        assertThat(isAway).isFalse();
        assertThat(keys).hasSize(1);
    }
}
