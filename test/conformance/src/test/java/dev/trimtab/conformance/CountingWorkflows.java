package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.fixtures.demo.Clients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * Instances of a workflow that go on while the server is killed: each counts up a value of its own, and calls another system after each
 * change. They go on until they are told to stop, so that every kill meets them. A change that is made twice fails: it creates a mark.
 */
final class CountingWorkflows implements AutoCloseable {
    private static final String STOP = "/traffic-class[traffic-class-id=stop]";
    private static final String WORKFLOW = "/system/workflows/workflow[name=count][version=1.0.0]";

    private final int instances;
    private final HttpServer other;
    private final Set<String> keys = ConcurrentHashMap.newKeySet();

    /** Starts them on a server that has the target {@code acme}. */
    CountingWorkflows(Clients clients, int instances) throws IOException {
        this.instances = instances;
        other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        other.createContext("/", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        other.start();
        int port = other.getAddress().getPort();
        clients.set("system", "/system/workflows/http-host", "[\"127.0.0.1:" + port + "\"]");
        var entry = JsonNodeFactory.instance.objectNode().put("definition", definition(port));
        entry.putArray("group").add("administrator");
        clients.set("system", WORKFLOW, entry.toString());
        for (int i = 0; i < instances; i++) {
            String input = "{\"path\": \"/traffic-class[traffic-class-id=count-" + i + "]/description\"}";
            Clients.Answer started = clients.rest("POST", "/api/v1/workflows/count/instances", input, "");
            assertThat(started.status()).as("%s", started.body()).isEqualTo(201);
        }
    }

    private static String definition(int port) {
        return """
            document: {dsl: 1.0.0, namespace: test, name: count, version: 1.0.0}
            do:
              - create:
                  call: trimtab.set
                  with: {operations: [{target: acme, create: '${ .path }', value: '0'}]}
                  output: {as: $input}
              - read: {call: trimtab.get, with: {target: acme, path: '${ .path }'}, output: {as: '$input + {seen: (.value | tonumber)}'}}
              - rest: {wait: PT0.2S}
              - add:
                  call: trimtab.set
                  with:
                    operations:
                      - {target: acme, update: '${ .path }', value: '${ .seen + 1 | tostring }'}
                      - {target: acme, create: '${ "/traffic-class[traffic-class-id=m" + $workflow.id + (.seen + 1 | tostring) + "]" }', value: {qci: 1}}
                      - {target: acme, delete: '${ "/traffic-class[traffic-class-id=m" + $workflow.id + (.seen | tostring) + "]" }'}
                  output: {as: $input}
              - tell: {call: http, with: {method: post, endpoint: 'http://127.0.0.1:%d/'}, output: {as: '$input | .rounds += 1'}}
              - look: {call: trimtab.get, with: {target: acme, path: '%s'}, output: {as: '$input + {stop: .value}'}}
              - again: {switch: [{more: {when: .stop == null, then: read}}]}
            """.formatted(port, STOP);
    }

    /** Each of them ends as it is defined, and each change and call was made once. */
    void check(Clients clients) {
        clients.set("acme", STOP, "{\"qci\": 1}");
        await("the workflows are complete")
                .atMost(FaultyCluster.SETTLED)
                .until(() -> total(clients, "completed") == instances || total(clients, "failed") > 0);
        assertThat(list(clients, "failed").path("instances")).isEmpty();
        for (JsonNode instance : list(clients, "completed").path("instances")) {
            String id = instance.path("id").asText();
            JsonNode output = clients.rest("GET", "/api/v1/workflow-instances/" + id, "", "")
                    .body()
                    .path("output");
            int rounds = output.path("rounds").asInt();
            assertThat(clients.get("acme", output.path("path").asText())).isEqualTo("\"" + rounds + "\"");
            assertThat(keys)
                    .filteredOn(key -> key.startsWith(id + "/"))
                    .hasSize(rounds)
                    .hasSizeGreaterThan(1);
        }
    }

    private static int total(Clients clients, String status) {
        return list(clients, status).path("total").asInt();
    }

    private static JsonNode list(Clients clients, String status) {
        return clients.rest("GET", "/api/v1/workflow-instances?workflow=count&status=" + status, "", "")
                .body();
    }

    @Override
    public void close() {
        other.stop(0);
    }
}
