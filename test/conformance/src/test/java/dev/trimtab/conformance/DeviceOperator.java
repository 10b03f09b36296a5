package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.Disturbance;
import dev.trimtab.adapter.kit.contract.Operator;
import dev.trimtab.adapter.kit.contract.Site;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Relay;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Operates one device through the REST API of a server of its own. */
abstract class DeviceOperator implements Operator, Site, AutoCloseable {
    private static final String TARGET = "/api/v1/targets/device";

    private final Deque<Long> history = new ArrayDeque<>();
    final List<Relay> relays;
    private final AcmeServer server;
    Clients clients;
    private int breaks;
    private String lastOfFirst = "";

    DeviceOperator(Path folder, int port) {
        relays = List.of(Relay.to(port), Relay.to(port), Relay.to(port));
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
    }

    abstract String path(int entry);

    abstract String value(int entry, int variant);

    void check(String model, String connection) {
        send("POST", "/api/v1/targets", """
                {"name": "device", "model": "%s", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "drift": "report", %s}}""".formatted(model, relays.getFirst().port(), connection));
        DeliveryContract.check(this, this);
    }

    JsonNode send(String method, String path, String body) {
        var answer = clients.rest(method, path, body, "");
        assertThat(answer.status()).as("%s", answer).isLessThan(300);
        return answer.body();
    }

    private String change(int entry, int variant) {
        return """
                {"operations": [{"operation": "update", "target": "device", "path": "%s", "value": %s}]}""".formatted(path(entry), value(entry, variant));
    }

    @Override
    public void set(int entry, int variant) {
        lastOfFirst = entry == 0 ? change(entry, variant) : lastOfFirst;
        history.push(send("POST", "/api/v1/transactions", change(entry, variant))
                .path("transaction")
                .asLong());
    }

    @Override
    public void importEntry(int entry) {
        long writes = writes();
        history.push(send("POST", TARGET + "/import", "").path("transaction").asLong());
        await().until(this::isDelivered);
        assertThat(writes()).as("writes of an import").isEqualTo(writes);
    }

    @Override
    public void undo() {
        send("POST", "/api/v1/transactions/" + history.pop() + "/rollback", "");
    }

    /** As a script that is run again: it changes nothing, and waits. */
    @Override
    public boolean isDelivered() {
        return clients.rest("POST", "/api/v1/transactions", lastOfFirst, "wait=1")
                        .status()
                == 200;
    }

    @Override
    public boolean isRefused() {
        return state().path("sync").asText().equals("refused");
    }

    @Override
    public String preview(int entry, int variant) {
        return String.join(
                "",
                send("POST", "/api/v1/transactions?dry-run=true", change(entry, variant))
                        .path("previews")
                        .findValuesAsText("text"));
    }

    @Override
    public Finding compare() {
        JsonNode drift = send("GET", TARGET + "/drift", "");
        return !drift.path("known").asBoolean()
                ? Finding.UNKNOWN
                : drift.path("edits").isEmpty() ? Finding.SAME : Finding.DIFFERS;
    }

    /** Only drift is corrected: nothing would show when another correction has ended. */
    @Override
    public void correct() {
        await().until(this::isDelivered);
        if (await().until(this::compare, found -> found != Finding.UNKNOWN) == Finding.DIFFERS) {
            send("POST", TARGET + "/drift/correct", "");
            await().until(() -> compare() == Finding.SAME);
        }
    }

    @Override
    public void restart() {
        clients.close();
        server.restart();
        clients = server.clients();
    }

    @Override
    public Optional<Disturbance> outage() {
        Relay relay = relays.get(breaks);
        relay.setDown(true);
        relay.cut();
        return Optional.of(() -> relay.setDown(false));
    }

    @Override
    public boolean isHeldAfterBreak() {
        String term = state().path("term").asText();
        send(
                "PUT",
                "/api/v1/targets/system/data?path=/system/targets/target%5Bname=device%5D/connection/port",
                "" + relays.get(++breaks).port());
        return await().until(
                        this::state,
                        now -> now.has("term")
                                && !now.path("term").asText().equals(term)
                                && now.path("sync").asText().matches("held|in-sync|drifted"))
                .path("sync")
                .asText()
                .equals("held");
    }

    private JsonNode state() {
        return send("GET", TARGET, "").path("state");
    }

    @Override
    public String toString() {
        return state().toString();
    }

    @Override
    public void close() {
        clients.close();
        server.close();
        relays.forEach(Relay::close);
    }

    @Override
    public boolean holds(int entry, int variant) {
        return content(entry).contains("v" + variant);
    }
}
