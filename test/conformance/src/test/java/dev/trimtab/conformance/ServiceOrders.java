package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.demo.Clients;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Replaces one service instance after the other while faults happen. An instance that lost its output, or the reverse, would show in the end. */
final class ServiceOrders implements AutoCloseable {
    private static final String MODEL = """
            module orders { yang-version 1.1; namespace "urn:orders"; prefix o; import trimtab-service { prefix svc; }
              list order { key name; leaf name { type string; } uses svc:instance; }
              leaf-list item { type string; }
            }""";

    private static final String TEMPLATE = """
            {model: orders, version: 1.0.0, instances: /order, targets: {out: {model: orders, version: 1.0.0, name: items}},
             rules: [{name: item, target: out, path: /item, value: ["{name}", preset]}]}""";

    private final FaultyCluster faulty;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private int number;

    ServiceOrders(FaultyCluster faulty, Clients clients) {
        this.faulty = faulty;
        clients.set("system", "/system", """
                {"models": {"model": [{"name": "orders", "version": "1.0.0",
                   "source": [{"file-name": "orders.yang", "implemented": true, "text": %s}]}]},
                 "targets": {"target": [{"name": "orders", "model": "orders", "version": "1.0.0"},
                   {"name": "items", "model": "orders", "version": "1.0.0"}]},
                 "services": {"service": [{"name": "order", "role": "operator", "shared-target": ["items"], "template": %s}]}}""".formatted(
                        JsonNodeFactory.instance.textNode(MODEL), JsonNodeFactory.instance.textNode(TEMPLATE)));
        clients.set("items", "/item", "[\"preset\"]");
        var _ = thread.scheduleWithFixedDelay(this::replace, 0, 1, TimeUnit.SECONDS);
    }

    private void replace() {
        List<Integer> nodes = faulty.cluster().nodes();
        try (var clients = new Clients(faulty.cluster().process(nodes.get(++number % nodes.size())))) {
            order(clients, "[{\"name\": \"order-" + number + "\"}]");
        } catch (RuntimeException _) {
            // The node is down. Whether the change was made does not matter.
        }
    }

    private static Clients.Answer order(Clients clients, String instances) {
        return clients.rest("POST", "/api/v1/transactions", """
                {"operations": [{"operation": "replace", "target": "orders", "path": "/order", "value": %s}]}""".formatted(instances), "");
    }

    /** The last instance has its output, no earlier one has left any, and a person's value outlasts them all. */
    void check(Clients clients) {
        close();
        await().atMost(FaultyCluster.SETTLED)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(names(clients.get("items", "/item")))
                        .hasSize(1)
                        .isEqualTo(names(clients.get("orders", "/order"))));
        faulty.untilAnswered(faulty.cluster().nodes(), any -> order(any, "[]"));
        await().atMost(FaultyCluster.SETTLED)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(clients.get("items", "/item")).isEqualTo("[\"preset\"]"));
    }

    private static List<String> names(String json) {
        return Pattern.compile("order-\\d+")
                .matcher(json)
                .results()
                .map(found -> found.group())
                .toList();
    }

    @Override
    public void close() {
        thread.close();
    }
}
