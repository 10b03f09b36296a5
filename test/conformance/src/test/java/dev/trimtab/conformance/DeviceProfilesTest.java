package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.device.Vendor;
import dev.trimtab.fixtures.device.VendorDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import io.grpc.Status;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each profile against a simulator with the habits of its devices. */
@Tag("rare")
class DeviceProfilesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String RULE = "/system/v1.0.x/system/system/alarms/compliance-rule/ports";
    private static final String PORT = "/ports/port[name=eth0/1]";

    /** An augment, a list at the top, and two modules with the same name at the top. */
    private static final Map<String, String> MODULES = Map.of(
            "box", """
            module box { namespace urn:box; prefix b;
              container ports { list port { key name; leaf name { type string; } leaf mtu { type uint16; }
                leaf up { config false; type boolean; } } }
              container host { leaf name { type string; } }
              identity protocol; identity ospf { base protocol; }
              container routing { list instance { key type; leaf type { type identityref { base protocol; } }
                leaf cost { type uint16; default 10; } leaf-list area { type string; }
                container bfd { presence on; leaf multiplier { type uint8; default 3; } }
                choice auth { leaf key { type string; } leaf chain { type string; } }
                list term { key name; ordered-by user; leaf name { type string; } leaf-list tag { type string; } } } }
              container filter { list rule { key id; ordered-by user; leaf id { type string; } } }
              list vlan { key id; leaf id { type uint16; } leaf name { type string; } } }""",
            "box-extra", """
            module box-extra { namespace urn:extra; prefix e; import box { prefix b; }
              augment /b:ports/b:port { container ethernet { leaf speed { type uint32; } } }
              container host { leaf contact { type string; } } }""");

    /** Numbers the targets. A port may be used twice, and a name that returns continues its revisions. */
    private static final AtomicInteger TARGETS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static LoadedModel model;
    private static AcmeServer server;
    private static Clients clients;
    private String target = "";

    @BeforeAll
    static void start() {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        List<YangSource> sources = new ArrayList<>();
        var entry = new ObjectMapper().createObjectNode();
        MODULES.forEach((name, text) -> {
            sources.add(new YangSource(name + ".yang", text, true));
            entry.withArrayProperty("source")
                    .addObject()
                    .put("file-name", name + ".yang")
                    .put("text", text)
                    .put("implemented", true);
        });
        model = LoadedModel.load(new ModelDescription(new ModelId("box", "1.0.0"), "Box", sources));
        clients.commit("system", "/system/models/model[name=box][version=1.0.0]", entry.toString(), PATIENCE);
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
    }

    @AfterEach
    void removeTarget() {
        clients.rest("DELETE", "/api/v1/targets/" + target, "", "");
    }

    private static String profile(Vendor vendor) {
        return "'profile':'" + vendor.name().toLowerCase(Locale.ROOT).replace('_', '-') + "'";
    }

    private void connect(int port, String settings) {
        target = "box" + TARGETS.incrementAndGet();
        String entry =
                "{'name':'%s','model':'box','version':'1.0.0','connection':{'address':'127.0.0.1','port':%d,'tls':false,'drift':'report',%s}}"
                        .formatted(target, port, settings);
        ok("POST", "/api/v1/targets", entry);
        await().atMost(PATIENCE)
                .until(() -> ok("GET", "/api/v1/targets/" + target, "")
                        .at("/state/connection")
                        .asText()
                        .equals("connected"));
    }

    private static JsonNode ok(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body.replace('\'', '"'), "wait=30");
        assertThat(answer.status()).as("%s", answer.body()).isIn(200, 201, 204);
        return answer.body();
    }

    private Clients.Answer change(String operation, String path, String value) {
        return clients.rest(
                "POST", "/api/v1/transactions", body(operation, path, value).replace('\'', '"'), "wait=30");
    }

    private String body(String operation, String path, String value) {
        return "{'operations':[{'operation':'%s','target':'%s','path':'%s'%s}]}"
                .formatted(operation, target, path, value.isEmpty() ? "" : ",'value':" + value);
    }

    private void applied(String operation, String path, String value) {
        JsonNode answer = change(operation, path, value).body();
        assertThat(answer.at("/targets/0/status").asText()).as("%s", answer).isEqualTo("applied");
    }

    private static void configure(SimulatedDevice device, String json) {
        device.configure(VendorDevice.TARGET, "/", json.replace('\'', '"'));
    }

    private static String has(SimulatedDevice device) {
        return device.configuration(VendorDevice.TARGET).orElse("");
    }

    @ParameterizedTest
    @EnumSource
    void importsChangesAndFindsDrift(Vendor vendor) throws IOException {
        try (var device = new VendorDevice(vendor, model)) {
            configure(
                    device.inside(),
                    "{'box:host':{'name':'leaf'},'box-extra:host':{'contact':'noc'},'box:vlan':[{'id':1,'name':'default'}]}");
            connect(device.port(), profile(vendor));

            ok("POST", "/api/v1/targets/" + target + "/import", "");
            assertThat(clients.get(target, "/")).contains("leaf", "noc", "default");

            applied(
                    "update",
                    "/",
                    "{'ports':{'port':[{'name':'eth0/1','mtu':9000,'ethernet':{'speed':10}}]},'vlan':[{'id':7,'name':'lab'}]}");
            applied("update", PORT + "/ethernet/speed", "25");
            applied("delete", "/vlan[id=1]", "");
            assertThat(has(device.inside()))
                    .contains("9000", "\"speed\":25", "lab")
                    .doesNotContain("default");

            assertThat(ok("GET", "/api/v1/targets/" + target + "/drift", "").toString())
                    .contains("checked")
                    .doesNotContain("mtu", "vlan");
            configure(device.inside(), "{'box:ports':{'port':[{'name':'eth0/1','mtu':1400}]}}");
            assertThat(ok("GET", "/api/v1/targets/" + target + "/drift", "").toString())
                    .contains("mtu", "1400");
            await().atMost(PATIENCE)
                    .until(() -> vendor == Vendor.HOLO
                            ? state().path("no-events").asText().contains("has no Subscribe")
                            : !device.followed().isEmpty());
            assertThat(device.refusals()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holoGetsSingleLeavesAndNeverAReplace(boolean isExclusive) throws IOException {
        String ospf = "/routing/instance[type=ospf]";
        try (var device = new VendorDevice(Vendor.HOLO, model)) {
            connect(device.port(), profile(Vendor.HOLO) + ",'exclusive':" + isExclusive);
            applied("update", PORT, "{'mtu':9000}");

            applied(
                    "update",
                    ospf,
                    "{'cost':5,'area':['a','b'],'bfd':{},'key':'k','term':[{'name':'10'},{'name':'30','tag':['t']}]}");
            assertThat(has(device.inside()).replace('"', '\''))
                    .contains("'cost':5", "'bfd':{", "'key':'k'", "{'name':'10'}");

            applied(
                    "replace",
                    ospf,
                    "{'area':['c'],'chain':'c','term':[{'name':'10'},{'name':'20'},{'name':'30','tag':['t']}]}");
            assertThat(has(device.inside()).replace('"', '\''))
                    .contains("9000", "'area':['c']", "'chain':'c'", "{'name':'10'},{'name':'20'},{", "'tag':['t']")
                    .doesNotContain("'cost':5", "bfd", "'key'");

            applied("delete", ospf + "/area", "");
            assertThat(has(device.inside())).doesNotContain("area");
            assertThat(clients.rest(
                                    "POST",
                                    "/api/v1/transactions?allow-effects=delete",
                                    body("delete", "/routing", "").replace('\'', '"'),
                                    "wait=60")
                            .body()
                            .at("/targets/0/status")
                            .asText())
                    .isEqualTo("applied");
            assertThat(has(device.inside())).contains("9000").doesNotContain("ospf");
            assertThat(device.refusals()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'filter':{'rule':[{'id':'5'},{'id':'10'}]}} | alphabetical order
        {'filter':{'rule':[{'id':'a\\'b'}]}}          | double quote
        {'vlan':[{'id':1}]}                          | no licence
        """)
    void holoIsNotSentWhatItWouldMisreadAndItsRefusalIsFinal(String value, String reason) throws IOException {
        try (var device = new VendorDevice(Vendor.HOLO, model)) {
            connect(device.port(), profile(Vendor.HOLO));
            device.inside().refuse("no licence");
            String dryRun = body("update", "/", value).replace('\'', '"');
            assertThat(clients.rest("POST", "/api/v1/transactions?dry-run=true&compare=true", dryRun, "")
                            .body()
                            .toString()
                            .contains(reason))
                    .as("only the device knows its licences")
                    .isEqualTo(!reason.equals("no licence"));

            Clients.Answer answer = change("update", "/", value);

            assertThat(answer.status()).isEqualTo(502);
            assertThat(answer.body().toString()).contains(reason);
        }
    }

    @Test
    void importThatUnderstandsNothingNamesTheSettingThatFits() throws IOException {
        try (var device = new VendorDevice(Vendor.HOLO, model)) {
            configure(device.inside(), "{'box:host':{'name':'leaf'}}");
            connect(device.port(), profile(Vendor.HOLO) + ",'wrap-values':false");

            Clients.Answer answer = clients.rest("POST", "/api/v1/targets/" + target + "/import", "", "");

            assertThat(answer.status()).isBetween(400, 499);
            assertThat(answer.body().toString()).contains("nothing in its answer fits", "wrap-values to true");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "EOS", mode = EnumSource.Mode.EXCLUDE)
    void deviceRefusesTheStandardProfile(Vendor vendor) throws IOException {
        try (var device = new VendorDevice(vendor, model)) {
            connect(device.port(), "'profile':'standard'");

            clients.rest(
                    "POST",
                    "/api/v1/transactions",
                    body("update", PORT, "{'mtu':9000}").replace('\'', '"'),
                    "");

            // Most of them refuse the read before the change.
            await().atMost(PATIENCE).until(() -> {
                JsonNode state = ok("GET", "/api/v1/targets/" + target, "").path("state");
                return state.path("sync").asText().equals("refused")
                        || (state.path("sync").asText().equals("pending")
                                && state.path("last-error").asText().contains("connection/profile"));
            });
            assertThat(has(device.inside())).doesNotContain("9000");
        }
    }

    @Test
    void exclusiveDeviceWithoutARootLosesAllThatIsNotConfigured() throws IOException {
        try (var device = new VendorDevice(Vendor.IOS_XR, model)) {
            connect(device.port(), profile(Vendor.IOS_XR));
            applied("update", "/", "{'box:host':{'name':'leaf'},'vlan':[{'id':7,'name':'lab'}]}");
            configure(device.inside(), "{'box-extra:host':{'contact':'noc'},'box:vlan':[{'id':1,'name':'default'}]}");

            ok(
                    "PATCH",
                    "/api/v1/targets/" + target + "?allow-effects=delete",
                    "{'connection':{'exclusive':true,'drift':'correct'}}");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(has(device.inside()))
                            .contains("leaf", "lab")
                            .doesNotContain("noc", "default"));
        }
    }

    /** SONiC has no Get of this type, so it is read with a subscription, which must stay open until it is answered. */
    @ParameterizedTest
    @ValueSource(strings = {"config", "subscribe"})
    void singleSettingsTakeThePlaceOfAProfile(String getType) throws IOException {
        try (var device = new VendorDevice(Vendor.SONIC, model)) {
            configure(device.inside(), "{'box:host':{'name':'leaf'}}");
            connect(
                    device.port(),
                    "'target-name':'OC-YANG','module-names':'rfc7951','wrap-values':true,'get-type':'" + getType + "'");

            ok("POST", "/api/v1/targets/" + target + "/import", "");

            assertThat(clients.get(target, "/")).contains("leaf");
            assertThat(device.refusals())
                    .allMatch(reason -> getType.equals("config") && reason.contains("unsupported request type"));
        }
    }

    @Test
    void plainJson() throws IOException {
        try (var device = SimulatedDevice.start(model, 0)) {
            connect(device.port(), "'target-name':'" + VendorDevice.TARGET + "','encoding':'json'");

            applied("update", PORT, "{'mtu':9000,'ethernet':{'speed':10}}");

            assertThat(has(device)).contains("\"speed\":10");
            configure(device, "{'box:ports':{'port':[{'name':'eth0/1','mtu':1400}]}}");
            assertThat(ok("GET", "/api/v1/targets/" + target + "/drift", "").toString())
                    .contains("1400")
                    .doesNotContain("speed");
        }
    }

    @Test
    void partsFitAlthoughModulesAndOriginsMakeThemLarger() throws IOException {
        try (var device = new VendorDevice(Vendor.IOS_XE, model)) {
            connect(device.port(), profile(Vendor.IOS_XE) + ",'message-bytes-max':4096,'send-in-parts':true");
            String vlans =
                    IntStream.range(0, 150).mapToObj(id -> "{'id':" + id + "}").collect(Collectors.joining(","));
            String ports = IntStream.range(0, 150)
                    .mapToObj(id -> "{'name':'e" + id + "','ethernet':{'speed':1}}")
                    .collect(Collectors.joining(","));

            applied("update", "/", "{'vlan':[" + vlans + "]}");
            applied("update", "/", "{'ports':{'port':[" + ports + "]}}");
            applied("update", "/", "{'ports':{'port':[" + ports.replace(":1}", ":2}") + "]}}");

            assertThat(has(device.inside())).contains("\"id\":149", "e149").doesNotContain("\"speed\":1");
        }
    }

    private JsonNode state() {
        return ok("GET", "/api/v1/targets/" + target, "").path("state");
    }

    private static void awaitWords(String url, String... words) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ok("GET", url, "").toString()).contains(words));
    }

    @Test
    void internalOfIosXrIsARefusal() throws IOException {
        try (var device = new VendorDevice(Vendor.IOS_XR, model)) {
            connect(device.port(), profile(Vendor.IOS_XR));
            device.inside().refuse("no licence");

            Clients.Answer answer = change("update", PORT, "{'mtu':9000}");

            assertThat(answer.status()).isEqualTo(502);
            assertThat(answer.body().toString()).contains("no licence");
        }
    }

    @Test
    void emptyAnswerOfIosXrMeansThatItHasNothingThere() throws IOException {
        try (var device = new VendorDevice(Vendor.IOS_XR, model)) {
            connect(device.port(), profile(Vendor.IOS_XR));
            applied("update", PORT, "{'mtu':9000}");

            Clients.Answer answer = change("delete", PORT, "");

            assertThat(answer.body().at("/targets/0/status").asText())
                    .as("%s", answer)
                    .isEqualTo("applied");
        }
    }

    @Test
    void sonicKeepsItsConnectionAndPromisesNeitherArbitrationNorSaving() throws IOException {
        try (var device = new VendorDevice(Vendor.SONIC, model)) {
            connect(device.port(), profile(Vendor.SONIC) + ",'telemetry':false");

            assertThat(change("update", PORT, "{'mtu':9000}").body().toString()).contains("applied", "restart loses");

            awaitWords("/api/v1/targets/" + target, "\"master-arbitration\":false", "unsaved");
            // A machine that stalls may lose a connection. Without the heartbeat none lasts this long.
            var seen = new AtomicInteger();
            await().atMost(PATIENCE)
                    .during(Duration.ofSeconds(7))
                    .until(() -> seen.getAndSet(device.connections()) == seen.get());
        }
    }

    @Test
    void refusedSubscriptionShowsAndIsAnAlarmWithARule() throws IOException {
        try (var device = new VendorDevice(Vendor.JUNOS, model)) {
            connect(device.port(), profile(Vendor.JUNOS) + ",'subscribe-encoding':'json-ietf'");
            awaitWords("/api/v1/targets/" + target, "subscription is refused: only PROTO");

            ok("PUT", RULE, "{'selector':'*','path':'/ports/port','filter':'up = false'}");
            awaitWords("/api/v1/alarms", "subscription-failed");
            assertThat(state().path("subscription-error").asText()).contains("refused: only PROTO", "/ports/port/up");

            ok("DELETE", RULE, "");
            ok("PATCH", "/api/v1/targets/" + target, "{'connection':{'subscribe-encoding':null}}");
            await().atMost(PATIENCE).until(() -> !device.followed().isEmpty() && !state().has("subscription-error"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EOS", "SR_LINUX"})
    void serverSavesNeitherAnImportNorAnUnconfirmedChange(Vendor vendor) throws IOException {
        try (var device = new VendorDevice(vendor, model)) {
            configure(device.inside(), "{'box:host':{'name':'leaf'}}");
            connect(device.port(), profile(vendor));
            ok("POST", "/api/v1/targets/" + target + "/import", "");
            String commit = ok(
                            "POST",
                            "/api/v1/transactions?confirm-within=600",
                            "{'operations':[{'operation':'update','target':'%s','path':'%s','value':{'mtu':9000}}]}"
                                    .formatted(target, PORT))
                    .at("/pending-commit/id")
                    .asText();

            awaitWords("/api/v1/targets/" + target, "saved when it is confirmed");
            assertThat(device.saved()).isEmpty();
            assertThat(clients.rest(
                                    "PATCH",
                                    "/api/v1/targets/" + target,
                                    "{\"connection\":{\"observe-only\":true}}",
                                    "")
                            .body()
                            .toString())
                    .contains("would not get its undo");

            ok("POST", "/api/v1/pending-commits/" + commit + "/confirm", "");
            await().atMost(PATIENCE).until(() -> !state().has("unsaved"));
            assertThat(device.saved()).singleElement().asString().contains("9000");

            device.canSave(false);
            assertThat(change("update", PORT, "{'mtu':1400}").body().toString()).contains("the flash is full");
            awaitWords("/api/v1/alarms", "backend-not-saved");
            device.canSave(true);
            assertThat(change("update", PORT, "{'mtu':1300}").body().toString()).doesNotContain("saving");
            assertThat(device.saved()).hasSize(2);
            // An alarm that was raised twice clears only after a quiet minute.
            await().atMost(PATIENCE.plusMinutes(2))
                    .until(() -> !ok("GET", "/api/v1/alarms", "").toString().contains("backend-not-saved"));
        }
    }

    @Test
    void questionsAndRulesFindWhatWasNeverImported() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            configure(device.inside(), "{'box:ports':{'port':[{'name':'a','mtu':1500},{'name':'b','mtu':1400}]}}");
            connect(device.port(), profile(Vendor.EOS));
            String question = "/api/v1/rows?selector=*&path=/ports/port&filter=mtu!=9000";

            assertThat(ok("GET", question, "").path("unchecked").toString())
                    .contains("only what Trimtab manages", "\"stored\":true");
            JsonNode first = ok("GET", question + "&devices=true&limit=1", "");
            assertThat(first.findValuesAsText("mtu")).containsExactly("1500");
            assertThat(first.path("unchecked")).isEmpty();
            String next = URLEncoder.encode(first.path("next").asText(), StandardCharsets.UTF_8);
            assertThat(ok("GET", question + "&devices=true&cursor=" + next, "").findValuesAsText("mtu"))
                    .containsExactly("1400");

            ok("PUT", RULE, "{'selector':'*','path':'/ports/port','filter':'mtu != 9000'}");
            awaitWords("/api/v1/compliance-rules", "\"violations\":0", "\"unchecked\":1");
            ok("PATCH", RULE, "{'devices':true}");
            awaitWords("/api/v1/compliance-rules/ports/violations", "1500", "since");
            awaitWords("/api/v1/alarms", "not-compliant");
            ok("DELETE", RULE, "");
            assertThat(ok("GET", "/api/v1/targets/" + target, "")
                            .path("revision")
                            .asInt())
                    .isZero();
        }
    }

    @Test
    void observedDeviceGetsNoSet() throws IOException {
        try (var device = new VendorDevice(Vendor.JUNOS, model)) {
            configure(device.inside(), "{'box:ports':{'port':[{'name':'a','mtu':1500}]}}");
            connect(device.port(), profile(Vendor.JUNOS) + ",'observe-only':true,'master-arbitration':true");

            awaitWords("/api/v1/rows?selector=*&path=/ports/port&filter=mtu!=9000", "1500", "\"unchecked\":[]");
            assertThat(change("update", PORT, "{'mtu':9000}").body().toString()).contains("targets manage");
            assertThat(clients.rest("POST", "/api/v1/targets/" + target + "/drift/correct", "", "")
                            .body()
                            .toString())
                    .contains("targets manage");
            await().atMost(PATIENCE).until(() -> !device.followed().isEmpty());
            ok("DELETE", "/api/v1/targets/" + target, "");
            assertThat(device.sets()).isZero();
        }
    }

    @Test
    void rateLimitOfSrLinuxDelaysAChangeAndCostsNeitherItsUndoNorItsReadBack() throws IOException {
        try (var device = new VendorDevice(Vendor.SR_LINUX, model)) {
            configure(device.inside(), "{'box:ports':{'port':[{'name':'eth0/1','mtu':1500}]}}");
            connect(device.port(), profile(Vendor.SR_LINUX));
            applied("update", "/vlan[id=1]", "{'name':'one'}");
            awaitWords("/api/v1/targets/" + target, "in-sync");

            for (int calls = 0; calls < 3; calls++) {
                device.throttle(calls, 1);
                JsonNode answer = change("update", PORT, "{'mtu':9000}").body();
                assertThat(answer.at("/targets/0/status").asText())
                        .as("%s", answer)
                        .isEqualTo("applied");
                ok("POST", "/api/v1/transactions/" + answer.path("transaction") + "/rollback", "");
                assertThat(device.inside().configuration(VendorDevice.TARGET).orElseThrow())
                        .contains("1500");
            }
            assertThat(device.refusals()).hasSize(3);

            device.throttle(0, Integer.MAX_VALUE);
            assertThat(ok("GET", "/api/v1/targets/" + target + "/drift", "")
                            .path("known")
                            .asBoolean())
                    .isFalse();
            assertThat(state().path("cause").asText()).isNotEqualTo("no-answer");
            clients.rest("PUT", "/api/v1/targets/" + target + "/data?path=/box:host/name", "\"leaf\"", "");
            awaitWords("/api/v1/targets/" + target, "\"sync\":\"pending\"", "takes no more calls for now: rate limit");
            device.throttle(0, 0);
            awaitWords("/api/v1/targets/" + target, "in-sync");
        }
    }

    @Test
    void deviceThatResetsTheGetOfAnAbsentEntryIsReadFromItsTopNode() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            configure(device.inside(), "{'box:ports':{'port':[{'name':'shared','box-extra:ethernet':{'speed':1}}]}}");
            applied("update", "/ports", "{'port':[{'name':'a','mtu':9000},{'name':'shared','mtu':9000}]}");
            assertThat(change("delete", "/ports/port[name=shared]", "").body().toString())
                    .contains("still on the device");
            device.resetGetsOfAbsentNodes();

            device.inside().delete(VendorDevice.TARGET, "/ports/port[name=shared]");
            configure(device.inside(), "{'box:ports':{'port':[{'name':'a','mtu':1400}]}}");
            assertThat(ok("GET", "/api/v1/targets/" + target + "/drift", "").findValuesAsText("before"))
                    .containsExactly("1400");

            JsonNode added = change("update", PORT, "{'mtu':9000}").body();
            JsonNode undo = ok("POST", "/api/v1/transactions/" + added.path("transaction") + "/rollback", "");
            assertThat(undo.at("/targets/0/status").asText()).as("%s", undo).isEqualTo("applied");
            assertThat(has(device.inside())).doesNotContain("eth0/1");
            assertThat(state().toString()).doesNotContain("shared", "eth0/1");
        }
    }

    @Test
    void setThatTheDeviceKeepsResettingIsRefused() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            applied("update", PORT, "{'mtu':1500}");
            device.resetSets(set -> set.toString().contains("9000"));
            int before = device.sets();

            String transaction = "/api/v1/transactions/"
                    + clients.rest("PUT", "/api/v1/targets/" + target + "/data?path=/box:host/name", "\"9000\"", "")
                            .body()
                            .path("transaction");
            Set<String> shown = ConcurrentHashMap.newKeySet();
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> {
                JsonNode state = state();
                shown.add(state.path("connection").asText() + " "
                        + state.path("sync").asText());
                return shown.contains("connected refused") || shown.contains("connected unreachable");
            });

            assertThat(shown).doesNotContain("connected unreachable");
            awaitWords(transaction, "refused", "reset");
            assertThat(device.sets() - before).isBetween(2, 10);
            assertThat(ok("POST", transaction + "/rollback", "")
                            .at("/targets/0/status")
                            .asText())
                    .isEqualTo("applied");
            applied("update", PORT, "{'mtu':1400}");
        }
    }

    @Test
    void undoOfARefusalRestoresWhatTheDeviceHasCarriedOut() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            String undo = undoOfACarriedOutRefusal(device, () -> {});

            assertThat(verdict(undo)).isEqualTo("applied");
            assertThat(has(device.inside())).contains("1500").doesNotContain("9000");
        }
    }

    @Test
    void undoOfARefusalIsNotVerifiedIfItsPlacesCannotBeRead() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            String undo = undoOfACarriedOutRefusal(device, () -> device.refuseGets(true));

            assertThat(verdict(undo)).isEqualTo("not-verified");
        }
    }

    /** The device raises the MTU, and answers with an error. Returns the number of the automatic undo. */
    private String undoOfACarriedOutRefusal(VendorDevice device, Runnable atTheRefusal) {
        connect(device.port(), profile(Vendor.EOS));
        applied("update", PORT, "{'mtu':1500}");
        device.afterSet(set -> {
            if (set.toString().contains("9000")) {
                atTheRefusal.run();
                throw Status.ABORTED.withDescription("a daemon has failed").asRuntimeException();
            }
        });
        Clients.Answer answer = clients.rest(
                "POST",
                "/api/v1/transactions?undo-if-refused=true",
                body("update", PORT, "{'mtu':9000}").replace('\'', '"'),
                "wait=30");
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(502);
        return answer.body().path("undone-by").asText();
    }

    private static String verdict(String transaction) {
        return await().atMost(PATIENCE)
                .until(
                        () -> ok("GET", "/api/v1/transactions/" + transaction, "")
                                .at("/targets/0/status")
                                .asText(),
                        status -> !status.equals("pending"));
    }

    @Test
    void repeatedInsertGetsItsFirstAnswerWhileTheDeviceCannotBeRead() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            String insert = body("update", "/filter/rule[id=a]", "{'id':'a'},'insert':'first'")
                    .replace('\'', '"');
            Clients.Answer first = clients.postOnce(target, "/api/v1/transactions", insert);
            device.refuseGets(true);

            Clients.Answer repeated = clients.postOnce(target, "/api/v1/transactions", insert);

            assertThat(first.status()).as("%s", first.body()).isEqualTo(201);
            assertThat(repeated.body().path("transaction"))
                    .as("%s", repeated.body())
                    .isEqualTo(first.body().path("transaction"));
        }
    }

    @Test
    void adoptionThatACorrectionOverwritesIsNotApplied() throws Exception {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            applied("update", PORT, "{'mtu':9000}");
            configure(device.inside(), "{'box:ports':{'port':[{'name':'eth0/1','mtu':1400}]}}");
            var arrived = new CompletableFuture<Boolean>();
            var released = new CompletableFuture<Boolean>();
            device.beforeSet(_ -> {
                arrived.complete(true);
                released.join();
            });
            String drift = "/api/v1/targets/" + target + "/drift";
            long revision =
                    ok("GET", "/api/v1/targets/" + target, "").path("revision").asLong();

            clients.rest("POST", drift + "/correct", "", "");
            await().atMost(PATIENCE).until(arrived::isDone);
            var adoption = CompletableFuture.supplyAsync(() -> clients.rest("POST", drift + "/adopt", "", ""));
            // The correction lands after the adoption, unless the adoption waits for it.
            var _ = adoption.whenComplete((_, _) -> released.complete(true));
            released.completeOnTimeout(true, 3, TimeUnit.SECONDS).join();
            JsonNode adopted = adoption.get().body();

            boolean isApplied =
                    ok("GET", "/api/v1/targets/" + target, "").path("revision").asLong() > revision
                            && verdict(adopted.path("transaction").asText()).equals("applied");
            assertThat(has(device.inside())).as("%s", adopted).contains(isApplied ? "1400" : "9000");
        }
    }

    @Test
    void correctionBehindARefusedDeleteIsSentOrRefused() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            applied("update", "/ports", "{'port':[{'name':'a','mtu':9000},{'name':'b'}]}");
            device.beforeSet(set -> {
                if (set.getDeleteCount() > 0) {
                    throw Status.ABORTED.withDescription("the port is in use").asRuntimeException();
                }
            });
            assertThat(change("delete", "/ports/port[name=b]", "").status()).isEqualTo(502);
            configure(device.inside(), "{'box:ports':{'port':[{'name':'a','mtu':1400}]}}");

            Clients.Answer answer = clients.rest("POST", "/api/v1/targets/" + target + "/drift/correct", "", "");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(answer)
                            .satisfiesAnyOf(
                                    refused -> assertThat(refused.status()).isEqualTo(409),
                                    _ -> assertThat(has(device.inside())).contains("9000")));
        }
    }

    @Test
    void emptyDeviceIsReadWholeTwiceForItsFillAndOnceAfterARestart() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            target = "filled";
            String entry = "/api/v1/targets/" + target;
            ok("POST", "/api/v1/targets", "{'name':'" + target + "','model':'box','version':'1.0.0'}");
            ok(
                    "PUT",
                    entry + "/data?path=/",
                    "{'box:host':{'name':'leaf'},'box:ports':{'port':[{'name':'a','mtu':9000}]}}");

            ok(
                    "PATCH",
                    entry,
                    "{'connection':{'address':'127.0.0.1','port':%d,'tls':false,'drift':'correct','drift-interval':604800,%s}}"
                            .formatted(device.port(), profile(Vendor.EOS)));
            awaitWords(entry, "in-sync");
            long toFill = device.wholeReads("ports");

            clients.close();
            server.restart();
            clients = server.clients();
            awaitWords(entry, "in-sync");

            assertThat(has(device.inside())).contains("leaf", "9000");
            assertThat(toFill).as("reads for the fill").isBetween(1L, 2L);
            assertThat(device.wholeReads("ports") - toFill)
                    .as("reads after the restart")
                    .isOne();
        }
    }

    @Test
    void deviceThatIsNotKnownToSaveSaysSoUntilASettingTells() throws IOException {
        try (var device = SimulatedDevice.start(model, 0)) {
            connect(device.port(), "'profile':'standard'");
            awaitWords("/api/v1/targets/" + target, "not known to save");

            ok("PATCH", "/api/v1/targets/" + target, "{'connection':{'save':'by-device'}}");

            await().atMost(PATIENCE).until(() -> !state().has("unsaved"));
        }
    }

    @Test
    void dryRunComparesOnlyThePlacesOfItsOperations() throws IOException {
        try (var device = new VendorDevice(Vendor.EOS, model)) {
            connect(device.port(), profile(Vendor.EOS));
            applied(
                    "update",
                    "/ports",
                    "{'port':[{'name':'a','mtu':9000,'ethernet':{'speed':10}},{'name':'b','mtu':9000}]}");
            configure(device.inside(), "{'box:ports':{'port':[{'name':'a','mtu':1400},{'name':'c'}]}}");
            String mtu = "/ports/port[name=a]/mtu";

            assertThat(compared("update", "/box:ports/port[name=*]", "{'mtu':9000}")
                            .findValuesAsText("path"))
                    .containsExactly(mtu);
            assertThat(compared("replace", "/ports/port[name=a]", "{'mtu':9000,'ethernet':{'speed':10}}")
                            .findValuesAsText("before"))
                    .containsExactly("1400");
            assertThat(compared("update", "/ports/port[name=a]", "{'ethernet':{'speed':10}}"))
                    .isEmpty();
            assertThat(compared("update", mtu, "9100"))
                    .as("the change overwrites it")
                    .isEmpty();
            assertThat(compared("delete", "/ports/port[name=*]", "")
                            .at("/0/unmanaged/0")
                            .asText())
                    .isEqualTo("/ports/port[name=c]");
            assertThat(compared("delete", "/ports/port[name=d]", "")).isEmpty();
            String importing = body("delete", "/ports/port[name=c]", "").replace("'path'", "'import':true,'path'");
            assertThat(ok("POST", "/api/v1/transactions?dry-run=true&compare=true", importing)
                            .path("drift"))
                    .as("the change imports the entry first")
                    .isEmpty();
            assertThat(device.inside().configuration(VendorDevice.TARGET).orElseThrow())
                    .contains("1400");

            device.inside().stop();
            assertThat(compared("update", mtu, "9000").at("/0/unknown").asText())
                    .isNotEmpty();
            assertThat(clients.rest("POST", "/api/v1/transactions?compare=true", "{}", "")
                            .body()
                            .toString())
                    .contains("is for a dry run");
        }
    }

    private JsonNode compared(String operation, String path, String value) {
        return ok("POST", "/api/v1/transactions?dry-run=true&compare=true", body(operation, path, value))
                .path("drift");
    }
}
