package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.connections.proxy.Proxies;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Polls the state endpoints of the AMF, MME and SMF. Thread-safe. */
final class MetricsServers implements AutoCloseable {
    private static final int PAGE_SIZE = 100;
    private static final int PAGES_MAX = 1000;

    private final JsonHttp http;

    /** Why the last poll of a server failed, by {@link #name}. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    MetricsServers(Proxies proxies) {
        http = new JsonHttp(HttpPatience.defaults(), Login.NONE, Authorities.OF_JAVA, proxies);
    }

    /** Where a report has the answers of one server. */
    static String name(String function, URI server) {
        return function + " at " + server;
    }

    /**
     * Adds the servers of one target to a report. Each has {@code devices} by IMSI, with {@code Yes}, {@code Idle} or, from the SMF, an
     * address. The SMF also has {@code tunnels} by IMSI, which tell one 5G session from the next. The others have {@code cells} by address,
     * with the number of their devices. One that has failed has only {@code error}.
     */
    void poll(Connections connections, URI database, ObjectNode report) {
        for (Core core : connections.cores(database)) {
            core.metrics().forEach((function, server) -> {
                String name = name(function, server);
                try {
                    connections.requireRoute(server);
                    if (!report.has(name)) {
                        report.set(name, function.equals("smf") ? addresses(server) : registrations(function, server));
                        failures.remove(name);
                    }
                } catch (BackendRefusedException e) {
                    report.putObject(name).put("error", "The " + name + " does not tell its state: " + e.reason());
                    failures.put(name, e.reason());
                } catch (BackendException e) {
                    report.putObject(name).put("error", "The " + name + " does not answer.");
                    failures.put(name, e.reason());
                }
            });
        }
    }

    List<SystemAlarm> alarms(Core core) {
        List<SystemAlarm> alarms = new ArrayList<>();
        core.metrics()
                .forEach((function, server) -> Optional.ofNullable(failures.get(name(function, server)))
                        .ifPresent(reason -> alarms.add(new SystemAlarm(
                                function + "-state",
                                SystemAlarm.Severity.WARNING,
                                "the " + name(function, server) + " does not tell its state: " + reason))));
        return alarms;
    }

    private ObjectNode addresses(URI smf) throws BackendException {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ObjectNode devices = answer.putObject("devices");
        ObjectNode tunnels = answer.putObject("tunnels");
        for (JsonNode device : items(smf, "/pdu-info")) {
            device.path("pdu")
                    .valueStream()
                    .map(session -> session.at("/n3/upf/teid"))
                    .filter(JsonNode::isIntegralNumber)
                    .forEach(tunnel -> tunnels.withArrayProperty(imsi(device)).add(tunnel.asLong()));
            device.path("pdu")
                    .valueStream()
                    .map(session ->
                            session.path("ipv4").asText(session.path("ipv6").asText()))
                    .filter(address -> address.matches("[0-9a-fA-F.:/]{1,64}"))
                    .findFirst()
                    .ifPresent(address -> devices.put(imsi(device), address));
        }
        return answer;
    }

    /**
     * Both keep a device in their list after it has left, and 2.7.7 has no {@code mm_state}. The AMF even restores the state of a device
     * that it rejects. So in 5G, only a device with a session counts.
     */
    private ObjectNode registrations(String function, URI server) throws BackendException {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ObjectNode devices = answer.putObject("devices");
        for (JsonNode device : items(server, "/ue-info")) {
            if (device.path("mm_state").asText("registered").equals("registered") && !lacksSession(device)) {
                devices.put(imsi(device), device.path("cm_state").asText().equals("connected") ? "Yes" : "Idle");
            }
        }
        ObjectNode cells = answer.putObject("cells");
        boolean is5g = function.equals("amf");
        for (JsonNode cell : items(server, is5g ? "/gnb-info" : "/enb-info")) {
            JsonNode link = cell.path(is5g ? "ng" : "s1");
            if (link.path("setup_success").asBoolean()) {
                String address = link.at("/sctp/peer").asText().replaceFirst("^\\[(.*)]:\\d+$", "$1");
                cells.put(
                        address,
                        cells.path(address).asInt()
                                + Math.max(0, cell.path("num_connected_ues").asInt()));
            }
        }
        return answer;
    }

    /** The AMF also lists a session that it has refused, but without a DNN. */
    private static boolean lacksSession(JsonNode device) {
        return device.has("pdu_sessions")
                && device.path("pdu_sessions").valueStream().noneMatch(session -> session.has("dnn"));
    }

    private static String imsi(JsonNode device) {
        return device.path("supi").asText().replace("imsi-", "");
    }

    private List<JsonNode> items(URI server, String path) throws BackendException {
        List<JsonNode> items = new ArrayList<>();
        for (int page = 0; page < PAGES_MAX; page++) {
            Answer answer =
                    http.send("GET", URI.create(server + path + "?page=" + page + "&page_size=" + PAGE_SIZE), null);
            JsonNode json = answer.isSuccess() ? answer.json().path("items") : MissingNode.getInstance();
            if (!json.isArray()) {
                throw new BackendRefusedException(
                        path + " answers " + answer.status() + " without items; it needs Open5GS 2.7.7 or later");
            }
            json.forEach(items::add);
            if (json.size() < PAGE_SIZE) {
                return items;
            }
        }
        throw new BackendRefusedException(path + " has " + PAGES_MAX * PAGE_SIZE + " items or more");
    }

    @Override
    public void close() {
        http.close();
    }
}
