package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SimulatedDevice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Random changes, imports, console edits and ways back at one simulated switch. After each step the switch is compared, and what the simulator
 * then has is noted. The archive must give exactly that for the time of each comparison, and for the time between a change and its comparison.
 */
final class ArchiveWalk {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TRANSACTIONS = "/api/v1/transactions?allow-effects=delete,resume,overwrite";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final SimulatedDevice device;
    private final String target;
    private final Random random;
    private final List<Moment> moments = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    private record Moment(Instant time, JsonNode configuration) {}

    /** A value of null deletes. */
    private record Write(String path, @Nullable String value) {}

    ArchiveWalk(SimulatedDevice device, String target, long seed) {
        this.device = device;
        this.target = target;
        this.random = new Random(seed);
        steps.add("seed " + seed);
    }

    void begin(Clients clients) {
        device.configure(target, "/", """
            {"trimtab-device:interfaces": {"interface": [{"name": "eth1", "trimtab-switching:vlans": [10, 20]}, {"name": "eth2"}]},
             "trimtab-switching:acl": {"rule": [{"name": "r1", "action": "permit"}, {"name": "r2", "action": "deny"}]},
             "trimtab-switching:users": {"user": [{"name": "u1", "role": "admin"}]}}""");
        ok(clients.rest("POST", "/api/v1/targets", """
            {"name": "%s", "model": "switch", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false,
             "drift": "report", "drift-events": "off", "drift-interval": 604800}}""".formatted(target, device.port()), ""));
        compare(clients);
    }

    void walk(Clients clients, int count) {
        for (int i = 0; i < count; i++) {
            switch (random.nextInt(10)) {
                case 0, 1, 2, 3 -> editAtConsole();
                case 4, 5, 6 -> change(clients);
                case 7 -> importSome(clients);
                default -> goBack(clients);
            }
            compare(clients);
        }
    }

    /** The archive has every moment so far. */
    void check(Clients clients) {
        for (Moment moment : moments) {
            JsonNode found = await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(
                            () -> clients.rest("GET", url("/device?at=" + moment.time()), "", ""),
                            one -> one.status() != 503)
                    .body();
            assertThat(plain(found.path("value")))
                    .as("%s at %s after %s", found, moment.time(), steps)
                    .isEqualTo(moment.configuration());
        }
    }

    /** Compares the switch, and waits for that while the server starts. */
    void compare(Clients clients) {
        JsonNode found = await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .alias(steps.toString())
                .until(
                        () -> clients.rest("GET", url("/device?read=true"), "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"));
        assertThat(plain(found.path("value"))).as("after %s", steps).isEqualTo(onDevice());
        moments.add(new Moment(Instant.parse(found.path("checked").asText()), onDevice()));
    }

    private Write any() {
        String port = "/interfaces/interface[name=eth" + (1 + random.nextInt(3)) + "]";
        String rule = "/acl/rule[name=r" + (1 + random.nextInt(4)) + "]";
        String user = "/users/user[name=u" + (1 + random.nextInt(3)) + "]";
        List<Integer> vlans = new ArrayList<>(List.of(10, 20, 30, 40));
        Collections.shuffle(vlans, random);
        return switch (random.nextInt(12)) {
            case 0 -> new Write(port + "/mtu", Integer.toString(2000 + random.nextInt(3)));
            case 1 -> new Write(port + "/description", "\"d" + random.nextInt(3) + '"');
            case 2 ->
                new Write(
                        port + "/vlans", vlans.subList(0, 1 + random.nextInt(3)).toString());
            case 3 ->
                new Write(port + List.of("", "/mtu", "/description", "/vlans").get(random.nextInt(4)), null);
            case 4, 5 -> new Write(rule, "{\"action\": \"" + (random.nextBoolean() ? "permit" : "deny") + "\"}");
            case 6 -> new Write(rule, "{\"action\": \"deny\", \"port\": " + (20 + random.nextInt(3)) + "}");
            case 7, 8 -> new Write(rule, null);
            case 9 -> new Write(user, "{\"role\": \"role" + random.nextInt(2) + "\"}");
            case 10 -> new Write(user, null);
            default -> new Write("/system/hostname", random.nextBoolean() ? null : "\"h" + random.nextInt(3) + '"');
        };
    }

    private void editAtConsole() {
        Write write = any();
        steps.add("console " + write);
        if (write.value() == null) {
            device.delete(target, write.path());
        } else {
            device.configure(target, write.path(), write.value());
        }
    }

    /** The server may refuse a change, and so may the switch. That one is undone, as a user would. */
    private void change(Clients clients) {
        Write write = any();
        String body = """
            {"operations": [{"operation": "%s", "target": "%s", "path": "%s", "import": %b%s}]}""".formatted(
                        write.value() == null ? "delete" : "update",
                        target,
                        write.path(),
                        random.nextBoolean(),
                        write.value() == null ? "" : ", \"value\": " + write.value());
        Clients.Answer answer = clients.rest("POST", TRANSACTIONS + "&undo-if-refused=true", body, "wait=60");
        steps.add(body + " " + answer.status());
        if (answer.status() == 200 || answer.status() == 201) { // no read has seen the change yet
            moments.add(new Moment(Instant.now(), onDevice()));
        }
    }

    private void importSome(Clients clients) {
        String path =
                List.of("", "?path=/acl", "?path=/users", "?path=/interfaces").get(random.nextInt(4));
        steps.add("import" + path + " "
                + clients.rest("POST", url("/import" + path), "", "wait=60").status());
    }

    /** Going back gives exactly that moment, and its undo exactly what was there before. */
    private void goBack(Clients clients) {
        int number = random.nextInt(moments.size());
        Moment moment = moments.get(number);
        JsonNode before = onDevice();
        String body = "{\"go-back\": {\"target\": \"%s\", \"at\": \"%s\"}}".formatted(target, moment.time());
        steps.add("back from " + before + " to " + moment.configuration());
        if (before.equals(moment.configuration())) {
            assertThat(clients.rest("POST", TRANSACTIONS, body, "").body().toString())
                    .as("after %s", steps)
                    .contains("nothing to restore");
            return;
        }
        ok(clients.rest("POST", TRANSACTIONS + "&dry-run=true", body, ""));
        assertThat(onDevice()).as("a preview after %s", steps).isEqualTo(before);
        JsonNode made = ok(clients.rest("POST", TRANSACTIONS, body, "wait=60"));
        assertThat(onDevice()).as("%s after %s", made, steps).isEqualTo(moment.configuration());
        if (random.nextInt(3) == 0) {
            steps.add("undo");
            String undo = "/api/v1/transactions/" + made.path("transaction") + "/rollback?allow-effects=delete";
            ok(clients.rest("POST", undo, "", "wait=60"));
            assertThat(onDevice()).as("after %s", steps).isEqualTo(before);
        }
    }

    private String url(String rest) {
        return "/api/v1/targets/" + target + rest;
    }

    private JsonNode ok(Clients.Answer answer) {
        assertThat(answer.status()).as("%s after %s", answer, steps).isIn(200, 201);
        return answer.body();
    }

    private JsonNode onDevice() {
        try {
            return plain(JSON.readTree(device.configuration(target).orElse("{}")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without modules, defaults and empty containers, and with the lists by name whose order means nothing. */
    private static JsonNode plain(JsonNode node) {
        if (!node.isObject()) {
            return node;
        }
        ObjectNode plain = JSON.createObjectNode();
        node.properties().forEach(member -> {
            String name = member.getKey().substring(member.getKey().indexOf(':') + 1);
            JsonNode value = plain(member.getValue());
            if (value.isArray()) {
                List<JsonNode> entries = new ArrayList<>(
                        value.valueStream().map(ArchiveWalk::plain).toList());
                if (Set.of("interface", "user").contains(name)) {
                    entries.sort(
                            Comparator.comparing(entry -> entry.path("name").asText()));
                }
                value = JSON.createArrayNode().addAll(entries);
            }
            if (!Set.of("mtu=1500", "enabled=true").contains(name + "=" + value)
                    && !(value.isContainerNode() && value.isEmpty())) {
                plain.set(name, value);
            }
        });
        return plain;
    }
}
