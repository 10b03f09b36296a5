package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The one way back of a device: by revision, beside services, for a whole site, and to a spare. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start and addSwitch set the fields
class WayBackTest {
    private static final String PORT = "/interfaces/interface[name=eth1]";
    private static final String MTU = PORT + "/mtu";
    private static final String TELNET = "/acl/rule[name=telnet]";
    private static final String PERMIT = "{\"action\": \"permit\"}";

    private static final String UPLINK = """
        module uplink { yang-version 1.1; namespace "urn:uplink"; prefix u; import trimtab-service { prefix svc; }
          list uplink { key device; leaf device { type string; } leaf site { type string; } uses svc:instance; } }""";

    private static final String TEMPLATE = """
        title: Uplink
        model: uplink
        version: 1.0.0
        instances: /uplink
        targets:
          one: {model: switch, version: 1.0.0, name: "{device}"}
          all: {model: switch, version: 1.0.0, labels: {site: "{site}"}}
        rules:
          - {name: text, target: one, path: "/interfaces/interface[name=eth1]", value: {description: uplink, vlans: [10]}}
          - {name: rule, target: all, path: "/acl/rule[name=monitoring]", value: {action: permit}, order: -1}
        """;

    private Path folder;
    private AcmeServer server;
    private Clients clients;
    private SimulatedDevice device;
    private Program trimtab;
    private int count;
    private String site;
    private String target;
    private String friday;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        server = AcmeServer.startEmpty(folder.resolve("server"));
        clients = server.clients();
        device = SimulatedDevice.startSwitch();
        trimtab = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
        assertThat(trimtab.runWithInput(
                                server.password() + "\n", "login", "--server", server.restUrl(), "--user", "admin")
                        .exit())
                .isZero();
        send("PUT", "/api/v1/models/switch/1.0.0", DeviceModel.ofSwitch().upload());
        Path service = Files.createDirectory(folder.resolve("uplink"));
        Files.writeString(service.resolve("uplink.yang"), UPLINK);
        Files.writeString(service.resolve("template.yaml"), TEMPLATE);
        run("services", "add", service.toString(), "--role", "operator", "--shared-label", "pool=shared");
        send("POST", "/api/v1/targets", "{\"name\": \"orders\", \"model\": \"uplink\", \"version\": \"1.0.0\"}");
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        device.close();
    }

    @BeforeEach
    void addSwitch() {
        site = "site-" + ++count;
        target = addSwitch("");
        friday = now(target);
    }

    @Test
    void revisionStandsForTheDeviceOfItsTime() {
        String revision = revision(target);
        device.configure(target, MTU, "1400");
        device.configure(target, "/users/user[name=eve]", "{\"role\": \"admin\"}");

        assertThat(run("compare", "-t", target, revision)).contains("1400", "user[name=eve]");
        assertThat(run("compare", "-t", target, revision, "--configured")).doesNotContain("1400");
        assertThat(send("GET", url(target, "/diff?from=" + revision), "").path("edits"))
                .isEmpty();
        run("go-back", target, "--revision", revision, "--yes", "--allow-effects=delete", "--wait", "60");
        assertThat(onDevice(target)).contains("9000").doesNotContain("eve");

        String imported = Long.toString(Long.parseLong(revision) + 1);
        assertThat(run("compare", "-t", target, imported)).contains("- /users/user[name=eve]");
        assertThat(trimtab.run("go-back", target, "--revision", imported, "--yes")
                        .err())
                .contains("revives the account /users/user[name=eve]");
        assertThat(onDevice(target)).doesNotContain("eve");
    }

    @Test
    void comparisonWithARevisionShowsNoImportAsAnAddition() {
        String revision = revision(target);

        run("set", "-t", target, "/acl/rule[name=ssh]/port", "22", "--import", "--wait", "60");

        assertThat(run("compare", "-t", target, revision).lines().skip(1))
                .containsExactly("+ /acl/rule[name=ssh]/port = 22");
    }

    @Test
    void revisionFromBeforeTheArchiveIsRefusedAndKeepsItsMeaningWithoutOne() {
        String late = addSwitch(", \"archive\": false");
        run("set", "-t", late, MTU, "8000", "--wait", "60");
        assertThat(run("compare", "-t", late, "1")).contains("revision 1", "8000");
        assertThat(trimtab.run("go-back", late, "--revision", "1", "--yes", "--verify")
                        .err())
                .contains("has no archive");
        run("go-back", late, "--revision", "1", "--yes", "--wait", "60");
        assertThat(onDevice(late)).contains("9000");

        run("set", "-t", "system", "/system/targets/target[name=" + late + "]/connection/archive", "true");
        now(late);

        assertThat(trimtab.run("compare", "-t", late, "2").err()).contains("older than the archive");
        assertThat(trimtab.run("go-back", late, "--revision", "2", "--yes").err())
                .contains("older than the archive");
        assertThat(run("compare", "-t", late, "3")).contains("no difference");
    }

    @Test
    void pathIsFoundInAnySpellingAndAMistypedOneIsRefused() throws IOException {
        String yang = """
            module routing { yang-version 1.1; namespace "urn:routing"; prefix r; identity kind; identity ospf { base kind; }
              container protocols { leaf note { type string; }
                list protocol { key type; leaf type { type identityref { base kind; } } leaf cost { type uint8; } } } }""";
        addModel("routing", yang);
        var source = new YangSource("routing.yang", yang, true);
        try (var box = SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(new ModelId("routing", "1.0.0"), "", List.of(source))), 0)) {
            box.configure("router", "/protocols", "{\"protocol\": [{\"type\": \"routing:ospf\", \"cost\": 10}]}");
            String then = now(connect("router", "routing", gnmi(box.port())));
            box.configure("router", "/protocols/note", "\"stays\"");

            for (String key : List.of("routing:ospf", "ospf")) {
                box.configure("router", "/protocols/protocol[type=routing:ospf]/cost", "99");
                run("go-back", "router", "/protocols/protocol[type=" + key + "]", "--at", then, "--yes", "--wait=60");
                assertThat(box.configuration("router").orElseThrow())
                        .contains("10", "stays")
                        .doesNotContain("99");
            }
            assertThat(trimtab.run("targets", "replace", target, "--with", "router", "--yes")
                            .err())
                    .contains("it has the model routing and not switch");
        }
        device.configure(target, MTU, "1400");
        Program.Outcome mistyped = trimtab.run("go-back", target, MTU.replace("eth1", "eht1"), "--at", friday, "--yes");
        assertThat(mistyped.exit()).isNotZero();
        assertThat(mistyped.err()).contains("exists neither now nor in that version");
    }

    @Test
    void valuesOfServicesAreLeftAndNamed() {
        order();
        String ordered = now(target);
        device.configure(target, PORT + "/description", "\"theirs\"");
        device.configure(target, PORT + "/vlans", "[10, 99]");
        device.configure(target, TELNET, PERMIT);

        assertThat(text("go-back", target, "--at", ordered, "--yes", "--wait", "60"))
                .contains("left to the services that own it: " + PORT + "/description.");
        assertThat(onDevice(target)).contains("theirs", "[10]").doesNotContain("telnet");

        run("drift", target, "--correct", "--yes", "--allow-effects=overwrite");
        await().until(() -> onDevice(target).contains("uplink"));
        device.configure(target, MTU, "1400");
        String before = onDevice(target);
        assertThat(text("go-back", target, "--at", friday, "--yes", "--wait", "60"))
                .contains("left to the services", "rule[name=monitoring]");
        assertThat(onDevice(target)).isEqualTo(before.replace("1400", "9000"));
    }

    @Test
    void undoneRestoreLeavesNothingImported() {
        String strict = addSwitch(", \"drift\": \"report\", \"strict-path\": [\"/acl\"]");
        run("import", strict, "--path", "/acl");
        String then = now(strict);
        String stored = stored(strict);
        device.configure(strict, MTU, "1400");
        device.configure(strict, TELNET, PERMIT);
        run("go-back", strict, "--at", then, "--yes", "--wait", "60");
        assertThat(onDevice(strict)).doesNotContain("telnet");

        run("undo", lastTransaction(strict), "--wait", "60");

        assertThat(stored(strict)).isEqualTo(stored);
        assertThat(onDevice(strict)).contains("telnet", "1400");
        await().untilAsserted(
                        () -> assertThat(trimtab.run("drift", strict).out()).contains("telnet", "1400"));
    }

    @Test
    void refusedExpiredAndCancelledRestoresLeaveNothingImported() {
        String stored = stored(target);
        device.configure(target, MTU, "1400");
        device.configure(target, TELNET, PERMIT);

        device.refuse("the port is busy");
        try {
            assertThat(clients.rest("POST", "/api/v1/transactions?undo-if-refused=true", back(target), "wait=60")
                            .body()
                            .toString())
                    .contains("has undone it");
        } finally {
            device.behave();
        }
        assertThat(stored(target)).isEqualTo(stored);

        send("POST", "/api/v1/transactions?confirm-within=2", back(target));
        await().until(() -> stored(target).equals(stored) && onDevice(target).contains("telnet"));

        assertThat(text("go-back", target, "--at", friday, "--yes", "--start-at", "90m"))
                .contains("scheduled");
        assertThat(stored(target)).contains("telnet");
        run(
                "rollouts",
                "abort",
                send("GET", "/api/v1/rollouts", "").findValuesAsText("id").getFirst(),
                "--reason",
                "not tonight");
        await().until(() -> stored(target).equals(stored));
        assertThat(onDevice(target)).contains("telnet", "1400");
    }

    @Test
    void importIsUndoneAlthoughARefusedRestoreCameInBetween() {
        String stored = stored(target);
        device.configure(target, MTU, "1400");
        device.configure(target, TELNET, PERMIT);
        run("go-back", target, "--at", friday, "--yes", "--wait", "60");
        String restore = lastTransaction(target);
        device.configure(target, MTU, "1300");
        device.refuse("the port is busy");
        try {
            assertThat(trimtab.run("go-back", target, "--at", friday, "--yes", "--wait", "60")
                            .text())
                    .contains("the port is busy");
        } finally {
            device.behave();
        }

        run("undo", restore, "--allow-effects=overwrite", "--wait", "60");

        assertThat(stored(target)).isEqualTo(stored);
        assertThat(onDevice(target)).contains("telnet");
    }

    @Test
    void commandOfTheAlarmKeepsWhatWasCommittedAndEndsTheAlarm() {
        String action = "/acl/rule[name=ssh]/action";
        run("set", "-t", target, action, "deny", "--import", "--wait", "60");
        device.delete(target, "/");
        now(target);
        String[] command = awaitCommandOfAlarm(target);
        run("set", "-t", target, "/system/hostname", "leaf", "--wait", "60");

        run(command);

        assertThat(onDevice(target)).contains("ssh", "deny-all", "noc", "leaf").doesNotContain("permit");
        awaitNoDoubt(target);
    }

    @Test
    void replacementEndsTheDoubtAboutASpare() {
        String spare = "spare-" + count;
        for (int port = 10; port < 30; port++) {
            device.configure(spare, "/interfaces/interface[name=eth" + port + "]/mtu", "2000");
        }
        now(connect(spare, "switch", gnmi(device.port())));
        device.delete(spare, "/");
        now(spare);
        awaitCommandOfAlarm(spare);

        run("targets", "replace", target, "--with", spare, "--yes", "--allow-effects=resume,interrupt", "--wait", "60");

        awaitNoDoubt(spare);
    }

    @Test
    void changeOfAServiceThatArrivesAfterItsRefusalIsTrimtabsEdit() {
        device.refuse("no such vlan");
        try {
            assertThat(trimtab.run("set", "-t", "orders", "/uplink[device=" + target + "]/site", site, "--wait", "60")
                            .text())
                    .contains("no such vlan");
        } finally {
            device.behave();
        }
        device.configure(target, TELNET, PERMIT);
        now(target);
        assertThat(onDevice(target)).doesNotContain("monitoring");

        run("drift", target, "--correct", "--yes");
        await().until(() -> onDevice(target).contains("monitoring"));
        now(target);

        JsonNode newest = send("GET", url(target, "/versions"), "").at("/versions/0");
        assertThat(newest.path("device-edits")).isEmpty();
        assertThat(newest.path("own-edits").toString()).contains("monitoring", "uplink");
    }

    @Test
    void valueThatSeemsToChangeByItselfIsRestoredIfItIsNamed() {
        String text = PORT + "/description";
        device.configure(target, text, "\"right\"");
        String then = now(target);
        for (int i = 1; i < 5; i++) {
            device.configure(target, text, "\"wrong " + i + '"');
            now(target);
        }

        assertThat(run("compare", "-t", target, then))
                .contains("are not compared: " + text, "give its path")
                .doesNotContain("no difference");
        assertThat(text("go-back", target, "--at", then, "--yes"))
                .contains("changes by itself: " + text, "give its path")
                .doesNotContain("nothing to change");
        assertThat(text("go-back", target, text, "--at", then, "--yes", "--wait", "60"))
                .contains("is restored because you have named it");
        assertThat(onDevice(target)).contains("right");
    }

    @Test
    void siteGoesBackInWavesAndADeviceWithoutADifferenceIsASuccess() {
        List<String> edited = List.of(addSwitch(""), addSwitch(""));
        edited.forEach(this::now);
        String then = Instant.now().toString();
        edited.forEach(name -> device.configure(name, TELNET, PERMIT));
        device.configure(edited.getFirst(), MTU, "1400");
        String[] command = {"go-back", "-l", "site=" + site, "--at", then, "--yes", "--rollout", "--waves", "1"};

        assertThat(text(command)).contains(target + ": there is nothing to restore", "completed");

        edited.forEach(name -> assertThat(onDevice(name)).isEqualTo(onDevice(target)));
        assertThat(text(command)).contains("nothing to restore");
        assertThat(send("POST", "/api/v1/transactions", back(target))
                        .path("changed")
                        .asBoolean(true))
                .isFalse();
        assertThat(trimtab.run("go-back", "-l", "site=" + site, "/acl", "--at", friday, "--yes")
                        .err())
                .contains("no device is restored", "trimtab/name!=");
    }

    @Test
    void spareTakesTheLabelsAndServicesOfADeadDevice() throws IOException {
        String spare = connect("spare-" + count, "switch", gnmi(device.port()));
        String had;
        try (var box = SimulatedDevice.startSwitch()) {
            run("delete", "-t", "system", "/system/targets/target[name=" + target + "]/label[name=site]");
            target = addSwitch(box, "");
            order();
            now(target);
            had = box.configuration(target).orElseThrow();
        }

        run("targets", "replace", target, "--with", spare, "--yes", "--allow-effects=resume,interrupt", "--wait", "60");

        assertThat(onDevice(spare)).hasSameSizeAs(had).containsSubsequence("monitoring", "ssh", "deny-all");
        assertThat(run("targets", "-l", "site=" + site)).contains(spare).doesNotContain(target);
        assertThat(stored("orders")).contains(spare).doesNotContain(target);
        run("delete", "-t", "orders", "/uplink[device=" + spare + "]", "--wait", "60");
        assertThat(onDevice(spare)).contains("9000", "ssh").doesNotContain("uplink", "monitoring");
    }

    @Test
    @Needs("netconfd")
    void oneCommandBringsFourRealDevicesBack() throws Exception {
        addModel("radio", Netconfd.yang("radio"));
        List<AutoCloseable> open = new ArrayList<>();
        List<Ncclient> consoles = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                String name = "radio-" + i;
                var radio = new Netconfd(Program.HOME, folder.resolve(name));
                open.add(radio);
                consoles.add(radio.client());
                open.add(consoles.getLast());
                commit(consoles.getLast(), "<name>" + name + "</name><cell><id>a</id><label>roof</label></cell>");
                send(
                        "PUT",
                        "/system/v1.0.x/system/system/credentials/credential/" + name + "/files",
                        radio.credentials(radio.port()).toString());
                now(connect(name, "radio", """
                    "protocol": "netconf", "port": %d, "credentials": "%s\"""".formatted(radio.port(), name)));
            }
            String yesterday = Instant.now().toString();
            List<String> edits = List.of(
                    "<name>wrong</name>",
                    "<cell><id>b</id><label>new</label></cell>",
                    "<cell><id>a</id><label>cellar</label></cell>",
                    "<rule><name>open</name><verdict>permit</verdict></rule>");
            for (int i = 0; i < 4; i++) {
                commit(consoles.get(i), edits.get(i));
            }

            run("go-back", "-l", "trimtab/model=radio", "--at", yesterday, "--yes", "--wait", "120");

            for (int i = 0; i < 4; i++) {
                assertThat(consoles.get(i).read("running", "//radio//*[not(*)]"))
                        .containsExactlyInAnyOrder("radio-" + i, "a", "roof");
            }
        } finally {
            for (AutoCloseable one : open.reversed()) {
                one.close();
            }
        }
    }

    private String[] awaitCommandOfAlarm(String name) {
        Pattern command = Pattern.compile("'trimtab (go-back " + name + " [^']*)'");
        Matcher found = await().until(() -> command.matcher(alarms()), Matcher::find);
        return (found.group(1) + " --yes --allow-effects=resume --wait 60").split(" ", -1);
    }

    /** It causes no read of the device. */
    private void awaitNoDoubt(String name) {
        await().untilAsserted(() -> assertThat(alarms()).doesNotContain(name + " has lost most"));
    }

    private String alarms() {
        return send("GET", "/api/v1/alarms", "").toString();
    }

    private static void commit(Ncclient console, String content) throws IOException {
        console.run(Ncclient.edit("candidate", content), "<commit/>");
    }

    private void order() {
        run("set", "-t", "orders", "/uplink[device=" + target + "]/site", site, "--wait", "60");
    }

    private String addSwitch(String settings) {
        return addSwitch(device, settings);
    }

    private String addSwitch(SimulatedDevice box, String settings) {
        String name = "switch-" + ++count + "x";
        box.configure(name, "/", """
            {"trimtab-device:interfaces": {"interface": [{"name": "eth1"}]},
             "trimtab-switching:acl": {"rule": [{"name": "ssh", "action": "permit"}, {"name": "deny-all", "action": "deny"}]},
             "trimtab-switching:users": {"user": [{"name": "noc", "role": "admin"}]}}""");
        connect(name, "switch", gnmi(box.port()) + settings);
        send("POST", "/api/v1/transactions", """
            {"operations": [
              {"operation": "update", "target": "system", "path": "/system/targets/target[name=%s]",
               "value": {"label": [{"name": "site", "value": "%s"}, {"name": "pool", "value": "shared"}]}},
              {"operation": "update", "target": "%s", "path": "%s", "value": 9000}]}""".formatted(name, site, name, MTU));
        return name;
    }

    private static String gnmi(int port) {
        return "\"tls\": false, \"port\": " + port;
    }

    private String connect(String name, String model, String connection) {
        send("POST", "/api/v1/targets", """
            {"name": "%s", "model": "%s", "version": "1.0.0",
             "connection": {"address": "127.0.0.1", "drift-events": "off", "drift-interval": 604800, %s}}""".formatted(name, model, connection));
        await().until(() ->
                send("GET", url(name, ""), "").at("/state/sync").asText().equals("in-sync"));
        return name;
    }

    private void addModel(String name, String yang) {
        var upload = JsonNodeFactory.instance.objectNode();
        upload.withArrayProperty("source")
                .addObject()
                .put("file-name", name + ".yang")
                .put("implemented", true)
                .put("text", yang);
        send("PUT", "/api/v1/models/" + name + "/1.0.0", upload.toString());
    }

    private String back(String name) {
        return "{\"go-back\": {\"target\": \"%s\", \"at\": \"%s\"}}".formatted(name, friday);
    }

    /** Reads a device whole, and returns the time of its version. */
    private String now(String name) {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> clients.rest("GET", url(name, "/device?read=true"), "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"))
                .path("time")
                .asText();
    }

    private String revision(String name) {
        return send("GET", url(name, ""), "").path("revision").asText();
    }

    private String stored(String name) {
        return send("GET", url(name, "/data"), "").toString();
    }

    private String lastTransaction(String name) {
        return send("GET", "/api/v1/transactions?limit=1&target=" + name, "")
                .at("/transactions/0/transaction")
                .asText();
    }

    private String onDevice(String name) {
        return device.configuration(name).orElseThrow();
    }

    private String run(String... arguments) {
        return succeeded(arguments).out();
    }

    private String text(String... arguments) {
        return succeeded(arguments).text();
    }

    private Program.Outcome succeeded(String... arguments) {
        Program.Outcome outcome = trimtab.run(arguments);
        assertThat(outcome.exit()).as(outcome.err() + outcome.out()).isZero();
        return outcome;
    }

    private static String url(String name, String rest) {
        return "/api/v1/targets/" + name + rest;
    }

    private JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, method.equals("GET") ? "" : "wait=60");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }
}
