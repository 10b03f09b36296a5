package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SecuredDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's own vendor file, with the facts that the built-in files have too. */
class VendorFileTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The device follows none of the statements in brackets. */
    private static final String YANG = """
            module acme-os { namespace urn:acme; prefix a;
              container ports { list port { key name; leaf name { type string; }
                leaf enabled { type boolean; [default false;] }
                leaf speed { type uint32; [must ". > 100000";] }
                leaf mtu { type uint32; [must ". >= 68";] }
                leaf unlock-word { type string; }
                container addresses { list address { key ip; leaf ip { type string; } } }
                container arp { list neighbor { key ip; leaf ip { type string; } leaf mac { type string; [mandatory true;] } } }
                leaf link { config false; type enumeration { enum up; enum down; } }
                 leaf sent { config false; type uint32; } } }
              container chassis { config false; leaf serial { type string; } leaf fan { type uint32; } } }""";

    private static final String FILE = """
            {"title": "Acme OS", "marker": "acme-os", "note": "This is a model of Acme OS.",
             "settings": {"target-name": "box", "master-arbitration": "false"},
             "subscriptions": [{"mode": "target-defined"}, {"mode": "on-change"}],
             "written-values": [{"leaf": "/ports/port/enabled", "value": "true", "needed-by": "/ports/port/addresses"}],
             "learned": ["/ports/port/arp/neighbor"],
             "secrets": [{"prefix": "acme-", "leaves": "unlock-word"}],
             "serial-numbers": [{"leaf": "/chassis/serial"}, {"leaf": "/chassis/cereal"}],
             "hints": [{"title": "Ports up", "subject": "ports", "lists": ["/ports/port"], "health": [
               {"title": "up", "leaf": "link", "value": "up", "tone": "good"},
               {"title": "down", "leaf": "link", "value": "down", "tone": "bad"},
               {"title": "odd", "leaf": "link", "value": "ODD", "tone": "bad"}]},
               {"title": "Advertised prefixes", "subject": "advertised prefixes", "lists": ["/ports/port/sent"],
                "count": {"leaf": "sent", "word": "advertised"}}]}""";

    @TempDir
    private static Path folder;

    private static AcmeServer server;
    private static Clients clients;
    private static Program trimtab;
    private static SimulatedDevice inside;
    private static SecuredDevice device;
    private static String imported;

    @BeforeAll
    static void start() throws IOException {
        server = AcmeServer.startEmpty(folder.resolve("server"));
        clients = server.clients();
        trimtab = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
        trimtab.runWithInput(server.password() + "\n", "login", "--server", server.restUrl(), "--user", "admin");
        inside = SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(
                        new ModelId("acme", "1.0.0"),
                        "",
                        List.of(new YangSource("acme-os.yang", YANG.replaceAll("\\[.*]", ""), true)))),
                (_, configuration) -> state(configuration));
        inside.configure("box", "/ports", """
                {"port": [{"name": "e1", "speed": 1000, "mtu": 1500, "unlock-word": "sesame", "arp": {"neighbor": [
                  {"ip": "192.0.2.1"}, {"ip": "192.0.2.2", "mac": "02:00:00:00:00:02"}]}},
                 {"name": "e2", "speed": 10000, "mtu": 0}]}""");
        device = new SecuredDevice(inside);
        device.refuseSubscriptions(list -> list.getSubscriptionList().stream()
                .anyMatch(one -> one.getMode() != SubscriptionMode.ON_CHANGE
                        || one.getPath().getElemCount() == 0));
        Path yang = Files.createDirectory(folder.resolve("yang"));
        Files.writeString(yang.resolve("acme-os.yang"), YANG.replaceAll("[\\[\\]]", ""));
        succeeds(trimtab.runWithInput(
                FILE, "set", "-t", "system", "/system/vendors/vendor[name=acme]/file", "--text-file", "-"));
        imported = succeeds(trimtab.runWithInput(
                "secret\n",
                "import r1 --address 127.0.0.1 --port %d --username noc --fingerprint %s --yang %s"
                        .formatted(device.port(), device.fingerprint(), yang)
                        .split(" ", -1)));
        run("targets manage r1");
    }

    /** With the MTU 999, the device stops advertising. */
    private static ObjectNode state(JsonNode configuration) {
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        state.putObject("acme-os:chassis").put("serial", "AC-17").put("fan", 4200);
        state.putObject("acme-os:ports")
                .putArray("port")
                .addObject()
                .put("name", "e1")
                .put("link", "up")
                .put("sent", configuration.findValuesAsText("mtu").contains("999") ? 0 : 5);
        return state;
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
        device.close();
        inside.close();
    }

    private static String succeeds(Program.Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private static String run(String words) {
        return succeeds(trimtab.runWithInput("", words.split(" ", -1)));
    }

    private static Clients.Answer change(String target, String operation, String path, String json) {
        return clients.rest(
                "POST",
                "/api/v1/transactions",
                "{\"operations\":[{\"target\":\"%s\",\"operation\":\"%s\",\"path\":\"%s\",\"value\":%s}]}"
                        .formatted(target, operation, path, json),
                "wait=60");
    }

    private static String atDevice() {
        return inside.configuration("box").orElseThrow();
    }

    @Test
    void importSaysWhatIsWatchedAndWhatComesNext() {
        assertThat(imported).contains("This is a model of Acme OS.", "watched: ports", "trimtab targets manage r1");
        assertThat(imported)
                .contains("no node /chassis/cereal", "link never has the value 'ODD'")
                .doesNotContain("secrets for");
        assertThat(imported).contains("1 leaf is taken for a secret", "'trimtab models show r1 1.0.0' lists");
        assertThat(imported.lines()).hasSizeLessThan(24);
    }

    @Test
    void onlyARuleThatEveryInstanceBreaksIsWaived() {
        assertThat(imported).containsPattern("waived, .*: must-\\w+:/ports/port/speed");
        assertThat(run("models waivers r1")).contains("/ports/port/speed").doesNotContain("mtu");
        assertThat(change("r1", "update", "/ports/port[name=e1]/speed", "100").status())
                .isEqualTo(201);
        assertThat(change("r1", "update", "/ports/port[name=e1]/mtu", "1").status())
                .isEqualTo(422);
    }

    @Test
    void secretsOfTheFileStaySecretInTheNextVersionOfTheModel() {
        assertThat(run("models show r1 1.0.0")).contains("unlock-word");
        run("models add --name r1 --version 1.1.0 " + folder.resolve("yang"));
        assertThat(run("models show r1 1.1.0")).contains("unlock-word");
    }

    @Test
    void learnedEntryIsNotImportedAndNoDriftAndAStaticOneIs() {
        assertThat(run("get -t r1 /ports/port[name=e1]/arp"))
                .contains("192.0.2.2")
                .doesNotContain("192.0.2.1");
        assertThat(run("drift r1")).doesNotContain("192.0.2.1");
        assertThat(run("violations r1")).doesNotContain("mac");
    }

    @Test
    void storedLearnedEntryIsReleasedWithoutAWrite() {
        run("models waive r1 1.0.0 mandatory:/ports/port/arp/neighbor/mac --reason test");
        run("targets add stored --model r1/1.0.0");
        inside.configure("old", "/ports/port[name=e1]", "{\"mtu\": 1500, \"arp\": {\"neighbor\": [{\"ip\": \"a\"}]}}");
        String ports =
                "{\"port\":[{\"name\":\"e1\",\"mtu\":1500,\"arp\":{\"neighbor\":[{\"ip\":\"a\"},{\"ip\":\"b\"}]}}]}";
        assertThat(change("stored", "update", "/ports", ports).status()).isEqualTo(201);
        run("models enforce r1 1.0.0 mandatory:/ports/port/arp/neighbor/mac");
        String before = inside.configuration("old").orElseThrow();

        change(
                "system",
                "update",
                "/system/targets/target[name=stored]/connection",
                "{\"address\":\"127.0.0.1\",\"port\":%d,\"credentials\":\"r1\",\"target-name\":\"old\",\"exclusive\":true}"
                        .formatted(device.port()));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("targets stored")).contains("in-sync"));
        assertThat(run("get -t stored /ports")).contains("1500").doesNotContain("neighbor");
        assertThat(inside.configuration("old")).contains(before);

        inside.configure("old", "/ports/port[name=e1]/mtu", "1400");
        String corrected = run("drift stored --correct --yes");
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(inside.configuration("old")).as(corrected).contains(before));
    }

    @Test
    void valueThatTheDeviceNeedsIsWrittenKeptAndUndone() {
        JsonNode added = change("r1", "update", "/ports/port[name=e2]/addresses/address[ip=192.0.2.9]", "{}")
                .body();
        assertThat(atDevice()).contains("\"enabled\":true");

        String port = "{\"speed\":10000,\"mtu\":0,\"addresses\":{\"address\":[{\"ip\":\"192.0.2.9\"}]}}";
        assertThat(change("r1", "replace", "/ports/port[name=e2]", port)
                        .body()
                        .path("changed")
                        .asBoolean(true))
                .isFalse();

        clients.rest("POST", "/api/v1/transactions/" + added.path("transaction") + "/rollback", "", "wait=60");
        assertThat(atDevice()).doesNotContain("enabled", "192.0.2.9");
    }

    @Test
    void verifiedChangeSeesACounterThatSharesItsListWithAnotherHint() {
        Program.Outcome outcome =
                trimtab.runWithInput("", "set -t r1 /ports/port[name=e1]/mtu 999 --verify --settle 1s".split(" ", -1));

        assertThat(outcome.text()).contains("none advertised", "undone");
        assertThat(atDevice()).doesNotContain("999");
    }

    @Test
    void netconfRouterWithStateInOtherModulesShowsItsNeighbours() throws IOException {
        Map<String, String> modules = Map.of(
                "Cisco-IOS-XR-um-interface-cfg",
                "container interfaces { list interface { key interface-name; leaf interface-name { type string; } } }",
                "Cisco-IOS-XR-pfi-im-cmd-oper",
                """
                container interfaces { config false; container interface-xr { list interface { key interface-name;
                  leaf interface-name { type string; } leaf line-state { type string; } } } }""",
                "Cisco-IOS-XR-ethernet-lldp-oper",
                """
                container lldp { config false; container nodes { list node { key node-name; leaf node-name { type string; }
                  container neighbors { container details { list detail {
                    leaf interface-name { type string; } leaf device-id { type string; }
                    list lldp-neighbor { leaf chassis-id { type string; } leaf port-id-detail { type string; } } } } } } } }""");
        try (var router = new dev.trimtab.fixtures.netconf.SimulatedDevice(
                Vendor.IOS_XR,
                Maps.transformEntries(
                        modules,
                        (name, body) -> "module %1$s { namespace urn:%1$s; prefix x; %2$s }".formatted(name, body)))) {
            router.answer("get-config", """
                    <data><interfaces xmlns="urn:Cisco-IOS-XR-um-interface-cfg">
                      <interface><interface-name>Te0</interface-name></interface></interfaces></data>""");
            router.answer("get", """
                    <data><lldp xmlns="urn:Cisco-IOS-XR-ethernet-lldp-oper"><nodes><node><node-name>0</node-name><neighbors><details>
                      <detail><interface-name>Te0</interface-name><device-id>peer</device-id>
                        <lldp-neighbor><port-id-detail>Te39</port-id-detail></lldp-neighbor>
                        <lldp-neighbor><port-id-detail>Bundle-Ether1</port-id-detail></lldp-neighbor></detail>
                    </details></neighbors></node></nodes></lldp></data>""");

            assertThat(succeeds(trimtab.runWithInput(
                            "y\nsecret\n",
                            ("import xr --netconf --username netconf --address 127.0.0.1 --port " + router.port())
                                    .split(" ", -1))))
                    .contains("watched: ports, LLDP neighbours");

            assertThat(run("get -t xr /interfaces --content config")).contains("Te0");
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(trimtab.runWithInput("", "links").text())
                                    .containsPattern("xr .*Te0 .*peer .*Te39"));
        }
    }

    @Test
    void refusedSubscriptionIsTriedAgainInTheVendorsFormAndOtherStateIsReadWithGet() {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(run("targets r1")).contains("reported").doesNotContain("refused"));
        assertThat(run("get -t r1 / --content state")).contains("up", "4200");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'marker': 'x'                                       | it is no JSON
            []                                                   | no JSON object
            {}                                                   | needs a marker
            {'marker': '('}                                      | '(' is no regular expression
            {'marker': 'x', 'profile': 'vrp'}                    | 'vrp' is none of standard
            {'marker': 'x', 'habit': []}                         | there is no member habit
            {'marker': 'x', 'habits': ['sleeps']}                | must be one of refuses-with-internal
            {'marker': 'x', 'learned': 'a'}                      | learned has the wrong form
            {'marker': 'x', 'learned': ['/a[b']}                 | is no path
            {'marker': 'x', 'settings': {'tls': 'false'}}        | the setting tls is none of
            {'marker': 'x', 'settings': {'encoding': 'xml'}}     | encoding cannot be 'xml'
            {'marker': 'x', 'hints': [{'title': 'a'}]}           | a hint needs
            """)
    void wrongFileIsRefusedWithTheCause(String file, String cause) {
        String text = JsonNodeFactory.instance.textNode(file.replace('\'', '"')).toString();
        Clients.Answer answer = change("system", "update", "/system/vendors/vendor[name=wrong]/file", text);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.body().toString()).contains(cause);
    }
}
