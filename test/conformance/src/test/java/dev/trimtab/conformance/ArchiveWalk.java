package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Random changes, imports, console edits and ways back at one simulated switch. After each step the switch is compared, and what the simulator
 * then has is noted. The archive must give exactly that for the time of each comparison, and for the time between a change and its comparison.
 *
 * <p>Between them come mishaps: empty answers, empty restarts, restless values, a clock that steps, a service, and the removal of the target.
 */
final class ArchiveWalk {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TRANSACTIONS = "/api/v1/transactions?allow-effects=delete,resume,overwrite";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Only {@link #beRestless} sets it, and no comparison of this class has it. */
    private static final String RESTLESS = "/system/contact";

    /** The port that the service writes, and no person. */
    private static final String SERVED = "uplink";

    private static final String SERVICE_MODEL = """
        module uplinks { yang-version 1.1; namespace "urn:uplinks"; prefix u; import trimtab-service { prefix svc; }
          list uplink { key device; leaf device { type string; } leaf text { type string; } uses svc:instance; } }""";
    private static final String TEMPLATE = """
        {model: uplinks, version: 1.0.0, instances: /uplink, targets: {out: {model: switch, version: 1.0.0, name: "{device}"}},
         rules: [{name: port, target: out, path: "/interfaces/interface[name=uplink]", value: {description: "{text}"}}]}""";

    private final SimulatedDevice device;
    private final String target;
    private final Random random;
    private final List<Moment> moments = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    private final List<Consumer<Clients>> mishaps = new ArrayList<>(
            List.of(this::answerEmpty, this::restartEmpty, this::beRestless, this::serve, this::removeAndUndo));
    private int nextMishap;
    private boolean hasService;

    /** @param goal what going back to it gives. For a doubted version, that is the last good one */
    private record Moment(Instant time, JsonNode configuration, JsonNode goal) {
        Moment(Instant time, JsonNode configuration) {
            this(time, configuration, configuration);
        }
    }

    /** A value of null deletes. */
    private record Write(String path, @Nullable String value) {}

    ArchiveWalk(SimulatedDevice device, String target, long seed) {
        this.device = device;
        this.target = target;
        this.random = new Random(seed);
        steps.add("seed " + seed);
    }

    /** Adds the mishap that needs a way to put the server's clock ahead. */
    ArchiveWalk withClock(Consumer<Duration> clock) {
        mishaps.add(clients -> stepClock(clients, clock));
        return this;
    }

    void begin(Clients clients) {
        device.configure(target, "/", """
            {"trimtab-device:interfaces": {"interface": [{"name": "eth1", "trimtab-switching:vlans": [10, 20]}, {"name": "eth2"}]},
             "trimtab-switching:acl": {"rule": [{"name": "r1", "action": "permit"}, {"name": "r2", "action": "deny"}]},
             "trimtab-switching:users": {"user": [{"name": "u1", "role": "admin"}]}}""");
        ok(clients.rest("POST", "/api/v1/targets", """
            {"name": "%s", "model": "switch", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false,
             "drift": "report", "drift-events": "off", "drift-interval": 604800}}""".formatted(target, device.port()), ""));
        clients.set("system", "/system", own("""
            {"models": {"model": [{"name": "uplinks", "version": "1.0.0",
               "source": [{"file-name": "uplinks.yang", "implemented": true, "text": %s}]}]},
             "targets": {"target": [{"name": "uplinks", "model": "uplinks", "version": "1.0.0"}]},
             "services": {"service": [{"name": "uplinks", "role": "operator", "shared-target": ["%s"], "template": %s}]}}""".formatted(
                        TextNode.valueOf(SERVICE_MODEL), target, TextNode.valueOf(TEMPLATE))));
        compare(clients);
    }

    void walk(Clients clients, int count) {
        for (int i = 0; i < count; i++) {
            switch (random.nextInt(10)) {
                case 0, 1, 2, 3 -> editAtConsole();
                case 4, 5, 6 -> change(clients, any());
                case 7 -> importSome(clients);
                default -> goBack(clients);
            }
            compare(clients);
            if (i % 5 == 4) {
                if (nextMishap % mishaps.size() == 0) {
                    Collections.shuffle(mishaps, random);
                }
                mishaps.get(nextMishap++ % mishaps.size()).accept(clients);
                compare(clients);
                goBack(clients);
                compare(clients);
            }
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

    /** Compares the switch. A person accepts a loss, which only an edit at the console can have caused here. */
    void compare(Clients clients) {
        moments.add(new Moment(read(clients), onDevice()));
        if (newest(clients).has("doubted")) {
            assertThat(steps.getLast()).as("doubted after %s", steps).matches("console .*value=null]");
            ok(clients.rest("POST", url("/versions/accept"), "", ""));
        }
    }

    /** Reads the switch, and waits for that while the server starts. */
    private Instant read(Clients clients) {
        JsonNode found = await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .alias(steps.toString())
                .until(
                        () -> clients.rest("GET", url("/device?read=true"), "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"));
        assertThat(plain(found.path("value"))).as("after %s", steps).isEqualTo(onDevice());
        return Instant.parse(found.path("checked").asText());
    }

    private JsonNode newest(Clients clients) {
        return ok(clients.rest("GET", url("/versions?limit=1"), "", "")).at("/versions/0");
    }

    private void answerEmpty(Clients clients) {
        JsonNode good = fill(clients);
        // The simulator's own JSON has the defaults, which must not be set.
        String had = device.configuration(target).orElseThrow().replaceAll(",\"(mtu\":1500|enabled\":true)", "");
        steps.add("empty answer");
        device.delete(target, "/");
        Moment empty = doubted(clients, good);
        device.configure(target, "/", had);
        compare(clients);
        goBack(clients, empty);
    }

    private void restartEmpty(Clients clients) {
        JsonNode good = fill(clients);
        steps.add("empty restart");
        device.restartEmpty();
        // The server writes its own values again, and a person insists on what it holds back.
        await().atMost(PATIENCE).alias(steps.toString()).until(() -> {
            JsonNode drift = clients.rest("GET", url("/drift"), "", "").body();
            if (!drift.path("edits").isEmpty()) {
                clients.rest("POST", url("/drift/correct?allow-effects=resume"), "", "");
            }
            return drift.path("known").asBoolean() && drift.path("edits").isEmpty();
        });
        goBack(clients, doubted(clients, good));
    }

    /** Gives the switch values that Trimtab does not manage, more than it has had of those. */
    private JsonNode fill(Clients clients) {
        steps.add("more ports");
        for (int i = 0; i < 3; i++) {
            device.configure(target, "/interfaces/interface[name=p" + steps.size() + "-" + i + "]/mtu", "9000");
        }
        compare(clients);
        return onDevice();
    }

    private Moment doubted(Clients clients, JsonNode good) {
        var moment = new Moment(read(clients), onDevice(), good);
        assertThat(newest(clients).has("doubted")).as("doubted after %s", steps).isTrue();
        moments.add(moment);
        return moment;
    }

    /** The value causes no version once it is recognised, and going back leaves it alone. */
    private void beRestless(Clients clients) {
        steps.add("restless");
        List<JsonNode> times = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            device.configure(target, RESTLESS, "\"saved " + steps.size() + "." + i + '"');
            read(clients);
            times.add(newest(clients).path("time"));
        }
        assertThat(times.subList(3, 6)).as("after %s", steps).containsOnly(times.get(3));
        String last = "saved " + steps.size() + ".5";
        goBack(clients);
        assertThat(device.configuration(target).orElseThrow())
                .as("after %s", steps)
                .contains(last);
        device.delete(target, RESTLESS);
    }

    private void serve(Clients clients) {
        if (!hasService) { // a way back may have made an earlier instance's port a person's
            change(clients, new Write("/interfaces/interface[name=" + SERVED + "]", null));
            compare(clients);
        }
        hasService = true;
        steps.add("service");
        ok(clients.rest("POST", TRANSACTIONS, own("""
            {"operations": [{"operation": "update", "target": "uplinks", "path": "/uplink[device=%s]", "value": {"text": "t%d"}}]}""".formatted(target, steps.size())), "wait=60"));
    }

    private void removeAndUndo(Clients clients) {
        steps.add("removal");
        if (hasService) {
            hasService = false;
            ok(clients.rest("POST", TRANSACTIONS, own("""
                {"operations": [{"operation": "delete", "target": "uplinks", "path": "/uplink[device=%s]"}]}""".formatted(target)), "wait=60"));
            compare(clients);
        }
        JsonNode removal = ok(clients.rest("DELETE", url(""), "", ""));
        assertThat(clients.rest("GET", url("/versions"), "", "").status()).isEqualTo(404);
        ok(clients.rest("POST", "/api/v1/transactions/" + removal.path("transaction") + "/rollback", "", ""));
        // A switch that differs is held now, until a person has decided.
        await().atMost(PATIENCE).alias(steps.toString()).until(() -> {
            String sync = clients.rest("GET", url(""), "", "")
                    .body()
                    .at("/state/sync")
                    .asText();
            if (sync.equals("held")) {
                clients.rest("POST", url("/drift/adopt"), "", "");
            }
            return Set.of("in-sync", "drifted").contains(sync);
        });
        compare(clients);
        check(clients);
    }

    /** Two edits are read while the clock is an hour behind. */
    private void stepClock(Clients clients, Consumer<Duration> clock) {
        fill(clients);
        steps.add("clock");
        clock.accept(Duration.ofHours(-1));
        for (int i = 0; i < 2; i++) {
            editAtConsole();
            compare(clients);
        }
        clock.accept(Duration.ZERO);
        check(clients);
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
    private void change(Clients clients, Write write) {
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

    /** The undo of going back gives exactly what was there before. */
    private void goBack(Clients clients) {
        JsonNode before = onDevice();
        JsonNode made = goBack(clients, moments.get(random.nextInt(moments.size())));
        if (!before.equals(onDevice()) && random.nextInt(3) == 0) {
            steps.add("undo");
            String undo = "/api/v1/transactions/" + made.path("transaction") + "/rollback?allow-effects=delete";
            ok(clients.rest("POST", undo, "", "wait=60"));
            assertThat(onDevice()).as("after %s", steps).isEqualTo(before);
        }
    }

    /** Going back gives exactly that moment, but for the service's port. */
    private JsonNode goBack(Clients clients, Moment moment) {
        JsonNode before = onDevice();
        JsonNode goal = hasService ? withServedPort(moment.goal(), before) : moment.goal();
        String body = "{\"go-back\": {\"target\": \"%s\", \"at\": \"%s\"}}".formatted(target, moment.time());
        steps.add("back from " + before + " to " + goal);
        if (before.equals(goal)) {
            JsonNode answer = clients.rest("POST", TRANSACTIONS, body, "").body();
            assertThat(answer.toString()).as("after %s", steps).containsPattern("nothing (else )?to restore");
            return answer;
        }
        ok(clients.rest("POST", TRANSACTIONS + "&dry-run=true", body, ""));
        assertThat(onDevice()).as("a preview after %s", steps).isEqualTo(before);
        JsonNode made = ok(clients.rest("POST", TRANSACTIONS, body, "wait=60"));
        assertThat(onDevice()).as("%s after %s", made, steps).isEqualTo(goal);
        return made;
    }

    private static JsonNode withServedPort(JsonNode goal, JsonNode device) {
        ObjectNode result = goal.deepCopy();
        ArrayNode ports = result.withArray("/interfaces/interface");
        ports.removeIf(port -> port.path("name").asText().equals(SERVED));
        device.at("/interfaces/interface")
                .valueStream()
                .filter(port -> port.path("name").asText().equals(SERVED))
                .forEach(ports::add);
        return plain(result);
    }

    /** Each walk has its own service, with a model and a target of the same name. */
    private String own(String json) {
        return json.replace("uplinks", "uplinks-" + target);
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

    /** Without modules, defaults, the restless value and empty containers, and with the lists by name whose order means nothing. */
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
            if (!name.equals("contact")
                    && !Set.of("mtu=1500", "enabled=true").contains(name + "=" + value)
                    && !(value.isContainerNode() && value.isEmpty())) {
                plain.set(name, value);
            }
        });
        return plain;
    }
}
