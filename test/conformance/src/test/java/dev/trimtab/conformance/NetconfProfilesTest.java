package dev.trimtab.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Habit;
import dev.trimtab.fixtures.netconf.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.testing.Timeouts;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The server with simulated devices that have the habits of vendors. */
@SuppressWarnings("NullAway.Init") // each test starts its device
@Tag("integration")
class NetconfProfilesTest {
    private static final String LOCK = "<lock><target><running/></target></lock>";
    private static final String UNREADABLE =
            "<rpc-error><error-tag>operation-failed</error-tag><error-message>one value cannot be shown</error-message></rpc-error>";
    private static final String OK = "<ok/>";

    private static AcmeServer server;
    private static Clients clients;

    private SimulatedDevice device;
    private RouterTarget target;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        RouterTarget.addModel(clients);
    }

    @AfterAll
    static void stopServer() {
        clients.close();
        server.close();
    }

    @AfterEach
    void stopDevice() throws IOException {
        target.close();
        device.close();
    }

    @ParameterizedTest
    @CsvSource({
        "STANDARD, netconf-generic, true",
        "JUNOS, junos, false",
        "IOS_XE, ios-xe, true",
        "IOS_XR, ios-xr, false",
        "SR_OS, sr-os, true",
        "HUAWEI, huawei, true",
        "NETOPEER2, netopeer2, true",
        "NETCONFD, netconfd, false",
        "NX_OS, nx-os, true"
    })
    void helloChoosesTheProfileWithWhichChangesArriveAndRefusalsKeepTheSession(
            Vendor vendor, String profile, boolean saves) throws Exception {
        start(vendor, "");

        target.apply("PUT", "", "{'configuration':{'host-name':'a','location':'roof'},'clock':{'zone':'UTC'}}");
        target.apply("DELETE", "/configuration/location", "");

        assertThat(device.read("running", "//*[not(*)]")).containsExactlyInAnyOrder("a", "UTC");
        assertThat(device.read("startup", "//host-name")).hasSize(saves ? 1 : 0);
        assertThat(drift().findValuesAsText("path")).isEmpty();
        device.refuse("no licence");
        target.send("PATCH", target.url("/configuration"), "{'host-name':'b'}");
        target.awaitWords(target.entry(), "refused", "no licence");
        assertThat(testConnection()).endsWith("Its profile is " + profile + ".");
        await().until(() -> device.operations().contains("close-session"));
    }

    @ParameterizedTest
    @CsvSource({"STANDARD, ios-xr", "NETOPEER2, netconf-generic", "STANDARD, sr-os"})
    void settingOverridesTheHello(Vendor vendor, String profile) throws Exception {
        start(vendor, ",'profile':'" + profile + "'");

        assertThat(testConnection()).endsWith("Its profile is " + profile + ".");
    }

    @ParameterizedTest
    @EnumSource(names = {"NETOPEER2", "IOS_XR", "SR_OS"})
    void nobodyCanEditWhatACancelWouldErase(Vendor vendor) throws Exception {
        start(vendor, "");
        String commit = pending("as a confirmed commit");

        assertThat(
                        device.ask(
                                vendor == Vendor.IOS_XR
                                        ? "<commit/>"
                                        : "<edit-config><target><running/></target><config><clock><zone>CET</zone></clock></config></edit-config>"))
                .contains("has the lock");
        target.send("POST", commit + "/cancel", "");
        target.awaitInSync();

        assertThat(device.read("running", "//user")).isEmpty();
        await().until(() -> device.ask(LOCK).equals(OK));
    }

    @Test
    void cancelledCommitStaysAwayIfTheDeviceNoticesALostConnectionLate() throws Exception {
        device = new SimulatedDevice(Vendor.NETOPEER2, Map.of("router", RouterTarget.yang()));
        try (var relay = Relay.to(device.port())) {
            target = RouterTarget.add(clients, device.credentials(relay.port()), relay.port(), ",'drift':'correct'");
            target.apply("PUT", "/configuration", "{'host-name':'old'}");
            String commit = target.apply("PATCH", "/configuration?confirm-within=600", "{'host-name':'cancelled'}")
                    .at("/pending-commit/id")
                    .asText();
            device.overlookLosses();
            relay.cut();
            target.awaitWords(target.entry(), "cannot be locked");

            JsonNode cancellation = target.send("POST", "/api/v1/pending-commits/" + commit + "/cancel", "");
            long locks = count("lock");
            await().until(() -> count("lock") > locks + 1); // a try that began after the cancellation has failed
            device.noticeLosses();

            target.awaitWords(transaction(cancellation), "\"status\":\"applied\"");
            assertThat(device.read("running", "//host-name")).containsExactly("old");
            target.awaitInSync();
        }
    }

    private long count(String operation) {
        return device.operations().stream().filter(operation::equals).count();
    }

    @ParameterizedTest
    @CsvSource({"standard", "netconf-1.0"})
    void refusedCommitLeavesNoTimer(String profile) throws Exception {
        start(Vendor.NETOPEER2, ",'profile':'" + profile + "'");
        device.refuse("no licence");

        JsonNode answer = target.send("PUT", target.url("/clock?confirm-within=600"), "{'zone':'UTC'}");

        target.awaitWords(transaction(answer), "no licence");
        await().until(() -> device.ask(LOCK).equals(OK));
        assertThat(device.hasTimer()).isFalse();
        target.send(
                "POST",
                "/api/v1/pending-commits/" + answer.at("/pending-commit/id").asText() + "/cancel",
                "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "JUNOS | \"\" | any later commit would confirm it",
                "HUAWEI | \"\" | has no cancel-commit",
                "IOS_XE | \"\" | the device has none",
                "NETOPEER2 | ,'netconf':{'lock':false} | could erase the edits of others"
            })
    void commitIsNotPassedOnWhereACancelIsUnsafe(Vendor vendor, String settings, String reason) throws Exception {
        start(vendor, settings);
        String commit = pending(reason);

        assertThat(device.hasTimer()).isFalse();
        target.send("POST", commit + "/cancel", "");
        target.awaitInSync();

        assertThat(device.read("running", "//user")).isEmpty();
    }

    @Test
    void routerWithTheSameHostKeyAndAnotherSerialNumberIsHeld() throws Exception {
        String yang = RouterTarget.yang().replace("container clock {", """
                identity kind;
                identity chassis { base kind; }
                container hardware {
                  list component {
                    key name;
                    leaf name { type string; }
                    leaf class { type identityref { base kind; } }
                    leaf serial-num { config false; type string; }
                  }
                }
                container clock {""");
        String chassis =
                "<hardware><component><name>box</name><class>chassis</class><serial-num>%s</serial-num></component></hardware>";
        RouterTarget.addModel(clients, "1.0.1", yang);
        device = new SimulatedDevice(Vendor.STANDARD, Map.of("router", yang));
        device.report(chassis.formatted("A"), "");
        target = RouterTarget.add(clients, "1.0.1", device.credentials(device.port()), device.port(), "");
        target.apply("PUT", "/configuration", "{'host-name':'berlin'}");

        device.replace("<configuration><host-name>rome</host-name></configuration>", chassis.formatted("B"));

        target.awaitWords(target.entry(), "held", "another", "serial number");
        assertThat(device.read("running", "//host-name")).containsExactly("rome");
    }

    @Test
    void observedDeviceIsOnlyRead() throws Exception {
        device = new SimulatedDevice(Vendor.STANDARD, Map.of("router", RouterTarget.yang()));
        device.configure("<clock><zone>CET</zone></clock>");
        int before = device.operations().size();
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), ",'observe-only':true");

        target.awaitWords(target.url("/clock"), "CET");
        assertThat(clients.rest("PUT", target.url("/clock?dry-run=true"), "{\"zone\":\"UTC\"}", "")
                        .body()
                        .toString())
                .contains("only observed");
        assertThat(drift().findValuesAsText("path")).isEmpty();
        assertThat(device.operations().stream().skip(before)).isSubsetOf("get", "get-config", "close-session");
    }

    @Test
    void junosOutsideTheModulesNamespacesIsReadAndWritten() throws Exception {
        device = new SimulatedDevice(Vendor.JUNOS, Map.of("router", RouterTarget.yang()), Habit.NATIVE_NAMESPACE);
        device.configure("<configuration><version>23.2</version></configuration>");
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), "");

        target.apply("PUT", "/configuration", "{'host-name':'a','user':[{'name':'u'}]}");
        target.apply("DELETE", "/configuration/user/u?allow-effects=delete", "");

        assertThat(device.read("running", "//*[not(*)]")).containsExactly("23.2", "a");
        assertThat(drift().findValuesAsText("path")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            NX_OS    | ,'profile':'netconf-generic'                    | not known to save
            STANDARD | ,'netconf':{'save-startup':false}               | save-startup is off
            NX_OS    | ,'profile':'netconf-generic','save':'by-device' | ""
            NETCONFD | ""                                              | ""
            """)
    void targetSaysIfItsDeviceIsNotKnownToSave(Vendor vendor, String settings, String words) throws Exception {
        start(vendor, settings);

        target.apply("PUT", "/clock", "{'zone':'UTC'}");

        String unsaved =
                target.send("GET", target.entry(), "").findPath("unsaved").asText();
        assertThat(unsaved).contains(words);
        assertThat(unsaved.isEmpty()).isEqualTo(words.isEmpty());
    }

    @Test
    void importAndDriftTakeNoDataThatComesWithAnError() throws Exception {
        start(Vendor.STANDARD, "");
        target.apply("PUT", "/clock", "{'zone':'UTC'}");

        device.answer("get-config", "<data/>" + UNREADABLE);

        assertThat(clients.rest("GET", target.entry() + "/import", "", "")
                        .body()
                        .toString())
                .contains("cannot be shown");
        assertThat(target.send("GET", target.entry() + "/drift", "").toString()).contains("cannot be shown");
    }

    @Test
    void deviceThatAnImportCanReadIsComparedAlthoughItsFilteredRepliesHaveErrors() throws Exception {
        start(Vendor.STANDARD, ",'drift':'report'", Habit.FAILS_FILTERS_WITH_DATA);
        device.configure("<clock><zone>UTC</zone></clock>");
        target.send("POST", target.entry() + "/import", "");

        device.configure("<clock><zone>CET</zone></clock>");

        target.awaitWords(target.entry() + "/drift", "/clock/zone", "CET");
    }

    @Test
    void saveThatFailsOnIosXeLeavesTheChangeAppliedAndSaysSo() throws Exception {
        start(Vendor.IOS_XE, "");
        device.answer("save-config", "<result>Save running-config unsuccessful</result>");

        target.send("PUT", target.url("/clock"), "{'zone':'UTC'}");

        target.awaitWords(target.entry(), "in-sync", "saving has failed", "unsuccessful");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ASKS_PASSCODE | \"\"",
                "DRAFT_URNS | \"\"",
                "DECLARED_LATIN_1 | \"\"",
                "ONE_TOP_NODE | \"\"",
                "XMLAGENT | ,'netconf':{'ssh-subsystem':'xmlagent'}",
                "SHA1_KEY_EXCHANGE | ,'netconf':{'sha1-key-exchange':true}",
                "SHA1_KEY_EXCHANGE | ,'profile':'netconf-sha1'"
            })
    void habitOfAnyDevice(Habit habit, String settings) throws Exception {
        start(Vendor.STANDARD, settings, habit);

        target.apply("PUT", "", "{'configuration':{'location':'Zürich','user':[{'name':'u'}]},'clock':{'zone':'UTC'}}");
        target.apply("PUT", "?allow-effects=delete", "{'configuration':{'location':'Zürich'}}");

        assertThat(device.read("running", "//*[not(*)]")).containsExactly("Zürich");
        assertThat(drift().findValuesAsText("path")).isEmpty();
    }

    @Test
    void sha1IsNotUsedUnlessItIsAllowed() throws Exception {
        device = new SimulatedDevice(Vendor.STANDARD, Map.of("router", RouterTarget.yang()), Habit.SHA1_KEY_EXCHANGE);
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), "");

        target.awaitWords(target.entry(), "sha1-key-exchange");
        assertThat(device.operations()).isEmpty();
        assertThat(target.send(
                                "POST",
                                "/api/v1/netconf/host-key",
                                "{'address':'127.0.0.1','port':" + device.port() + "}")
                        .toString())
                .contains("SHA256:");
    }

    @Test
    void controlCharacterOfOthersCostsNoChangeAndNoComparison() throws Exception {
        start(Vendor.IOS_XR, "");
        device.configure("<configuration><location>bell\\a</location></configuration>");

        target.apply("PUT", "/configuration", "{'host-name':'a','user':[{'name':'u'}]}");

        assertThat(device.read("running", "//location | //host-name")).containsExactly("bell?", "a");
        assertThat(drift().findValuesAsText("path")).isEmpty();
    }

    @Test
    void valueThatCannotBeDecodedIsNamedAndNotWrittenAgain() throws Exception {
        start(Vendor.STANDARD, "", Habit.UNDECLARED_LATIN_1);

        JsonNode answer = target.send("PUT", target.url("/configuration"), "{'location':'Zürich','host-name':'a'}");

        target.awaitWords(transaction(answer), "not-verified", "/configuration/location");
        drift();
        assertThat(device.operations()).containsOnlyOnce("edit-config");
    }

    @Test
    void orderThatTheDeviceDidNotTakeDiffers() throws Exception {
        start(Vendor.IOS_XE, ",'drift':'report'", Habit.OWN_ORDER);

        JsonNode answer = target.send("PUT", target.url("/configuration"), "{'rule':[{'name':'z'},{'name':'a'}]}");

        target.awaitWords(transaction(answer), "differs", "/configuration/rule");
    }

    @Test
    void hashThatTheProfileKnowsIsNoDrift() throws Exception {
        start(Vendor.IOS_XE, "", Habit.HASHES_PASSWORDS);

        target.apply("PUT", "/configuration", "{'user':[{'name':'u','password':'$0$text'}]}");

        assertThat(drift().findValuesAsText("path")).isEmpty();
        assertThat(device.read("running", "//password"))
                .singleElement()
                .asString()
                .startsWith("$6$");
    }

    @Test
    void ourLeavesAreRemovedFromAnEntryThatTheDeviceHides() throws Exception {
        start(Vendor.NETOPEER2, "");
        device.hide("user");
        target.awaitWords(
                transaction(
                        target.send("PUT", target.url("/configuration"), "{'user':[{'name':'u','class':'admin'}]}")),
                "not-verified");

        JsonNode answer = target.send("PUT", target.url("/configuration"), "{'host-name':'a'}");

        target.awaitWords(transaction(answer), "may still be on the device");
        assertThat(device.read("running", "//user/*")).containsExactly("u");
    }

    @Test
    void stateInAListWithoutKeysIsServed() throws Exception {
        start(Vendor.NETOPEER2, "");
        String fan = "<alarm><text>fan</text><cause><code>1</code></cause><cause><code>2</code></cause></alarm>";
        device.report("<health><alarms>" + fan + fan + "<alarm><text>door</text></alarm></alarms></health>", "");

        target.awaitWords(target.url("/health"), "door");

        assertThat(target.send("GET", target.url("/health/alarms"), "").findValuesAsText("text"))
                .containsExactly("fan", "fan", "door");
        assertThat(target.send("GET", target.url("/health/alarms/alarm"), "").findValuesAsText("code"))
                .containsExactly("1", "2", "1", "2");
        assertThat(get("/health/alarms/alarm").getFirst()).contains("fan", "door");
        device.report("<health><uptime>1</uptime></health>", "");
        await().untilAsserted(() -> assertThat(
                        target.send("GET", target.url("/health"), "").toString())
                .doesNotContain("door"));
    }

    @Test
    void subscriberHearsOfAListWithoutKeys() throws Exception {
        start(Vendor.NETOPEER2, ",'netconf':{'state-interval':1}");
        var stub = clients.stub(Timeouts.AWAIT);
        var call = stub.getChannel().newCall(gNMIGrpc.getSubscribeMethod(), stub.getCallOptions());
        var health = SubscriptionList.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target.name()))
                .addSubscription(
                        Subscription.newBuilder().setPath(GnmiPaths.encode(dev.trimtab.model.Path.parse("/health"))));
        var answers = ClientCalls.blockingServerStreamingCall(
                call, SubscribeRequest.newBuilder().setSubscribe(health).build());
        assertThat(answers.next().getSyncResponse()).isTrue();

        for (String text : List.of("fan", "door")) {
            device.report("<health><alarms><alarm><text>" + text + "</text></alarm></alarms></health>", "");
            assertThat(answers.next().toString()).contains(text);
        }
        call.cancel("the test is over", null);
    }

    @Test
    void stateThatCameWithAnErrorIsServedWithAWarning() throws Exception {
        start(Vendor.STANDARD, "");
        device.report("<health><uptime>7</uptime></health>", "the sensor\nis away");

        await().untilAsserted(() -> assertThat(get("/health"))
                .anyMatch(value -> value.contains("uptime"))
                .anyMatch(warning -> warning.contains("the sensor is away")));
        await().untilAsserted(
                        () -> assertThat(warnings("/health/uptime", 200)).contains("/health: the sensor is away"));
        await().untilAsserted(
                        () -> assertThat(warnings("/health/temperature", 503)).contains("the sensor is away"));
        warnings("/configuration/user/nobody", 404);
        String rule = "/system/v1.0.x/system/system/alarms/rule/uptime";
        target.send("PUT", rule, "{'model':'router','path':'/health/uptime','above':'1000'}");
        target.awaitWords(target.entry(), "subscription-error", "the state at /health cannot be read");
        device.report("<health><uptime>7</uptime></health>", "");
        await().untilAsserted(
                        () -> assertThat(warnings("/health/temperature", 404)).isEmpty());
        await().untilAsserted(() -> assertThat(warnings("/health/uptime", 200)).isEmpty());
        await().until(() ->
                !target.send("GET", target.entry(), "").path("state").has("subscription-error"));
        target.send("DELETE", rule, "");
    }

    @Test
    void stateInAnotherEncodingCostsThatValue() throws Exception {
        start(Vendor.STANDARD, "", Habit.UNDECLARED_LATIN_1);
        device.report("<health><uptime>7</uptime><note>Zürich</note></health>", "");

        await().untilAsserted(() -> assertThat(warnings("/health", 200)).startsWith("/health/note: "));
        await().untilAsserted(() -> assertThat(warnings("/health/uptime", 200)).isEmpty());
        warnings("/health/note", 503);
    }

    private void start(Vendor vendor, String settings, Habit... more) throws IOException {
        device = new SimulatedDevice(vendor, Map.of("router", RouterTarget.yang()), more);
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), settings);
        target.awaitInSync();
    }

    /** Adds a user with a confirmed commit, and gives the commit's URL once its result has some words. */
    private String pending(String words) {
        JsonNode answer = target.apply("PUT", "/configuration?confirm-within=600", "{'user':[{'name':'new'}]}");
        target.awaitWords(transaction(answer), "applied", words);
        assertThat(device.read("running", "//user/name")).containsExactly("new");
        return "/api/v1/pending-commits/" + answer.at("/pending-commit/id").asText();
    }

    private static String transaction(JsonNode answer) {
        return "/api/v1/transactions/" + answer.path("transaction");
    }

    private String testConnection() {
        return target.send("POST", target.entry() + "/connection-test?protocol=netconf", "{'operations':[]}")
                .path("message")
                .asText();
    }

    private JsonNode drift() {
        JsonNode drift = target.send("GET", target.entry() + "/drift", "");
        assertThat(drift.has("checked")).as("%s", drift).isTrue();
        return drift;
    }

    private String warnings(String path, int status) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString(("admin:" + server.password()).getBytes(UTF_8));
        try (var http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create(clients.url() + target.url(path)))
                            .header("Authorization", "Basic " + login)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
            return String.join("; ", answer.headers().allValues("Trimtab-Warning"));
        }
    }

    /** The JSON of a gNMI Get, and its trailers. */
    private List<String> get(String path) {
        var trailers = new AtomicReference<Metadata>();
        var request = GetRequest.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(target.name()))
                .addPath(GnmiPaths.encode(dev.trimtab.model.Path.parse(path)))
                .setEncoding(Encoding.JSON_IETF);
        try {
            var answer = clients.stub(Timeouts.AWAIT)
                    .withInterceptors(MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers))
                    .get(request.build());
            return List.of(
                    answer.getNotification(0)
                            .getUpdate(0)
                            .getVal()
                            .getJsonIetfVal()
                            .toStringUtf8(),
                    String.valueOf(trailers.get()));
        } catch (io.grpc.StatusRuntimeException e) {
            throw new AssertionError(e);
        }
    }
}
