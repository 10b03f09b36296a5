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
import dev.trimtab.fixtures.device.VendorSystem.Reaction;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnoi.RebootMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actions {@code reboot} and {@code ping}, at a simulated device. {@link LemmingTest} has them at one that others wrote. */
@Tag("rare")
class GnoiTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String MODULE =
            "module box { namespace urn:box; prefix b; container host { leaf name { type string; } } }";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path folder;

    private static LoadedModel model;
    private static AcmeServer server;
    private static Clients clients;
    private static int targets;

    private VendorDevice device;
    private String target = "";

    @BeforeAll
    static void start() {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        model = LoadedModel.load(new ModelDescription(
                new ModelId("box", "1.0.0"), "Box", List.of(new YangSource("box.yang", MODULE, true))));
        var entry = JSON.createObjectNode();
        entry.putArray("source")
                .addObject()
                .put("file-name", "box.yang")
                .put("text", MODULE)
                .put("implemented", true);
        clients.commit("system", "/system/models/model[name=box][version=1.0.0]", entry.toString(), PATIENCE);
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
    }

    @BeforeEach
    void startDevice() throws IOException {
        device = new VendorDevice(Vendor.EOS, model);
    }

    @AfterEach
    void stopDevice() {
        ok("GET", "/api/v1/targets", "").findValuesAsText("name").stream()
                .filter(name -> name.startsWith("box"))
                .distinct()
                .forEach(name -> send("DELETE", "/api/v1/targets/" + name, ""));
        device.close();
    }

    private static Clients.Answer send(String method, String path, String body) {
        return clients.rest(method, path, body.replace('\'', '"'), "wait=30, request-approval");
    }

    private static JsonNode ok(String method, String path, String body) {
        Clients.Answer answer = send(method, path, body);
        assertThat(answer.status()).as("%s", answer.body()).isIn(200, 201, 204);
        return answer.body();
    }

    private String connect(int port, String settings) {
        String name = "box" + ++targets;
        ok(
                "POST",
                "/api/v1/targets",
                "{'name':'%s','model':'box','version':'1.0.0','connection':{'address':'127.0.0.1','port':%d,'tls':false,'profile':'eos'%s}}"
                        .formatted(name, port, RouterTarget.correcting(settings)));
        target = name;
        awaitSync("in-sync");
        return name;
    }

    private JsonNode state() {
        return ok("GET", "/api/v1/targets/" + target, "").path("state");
    }

    private void awaitSync(String sync) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(state().path("sync").asText()).isEqualTo(sync));
    }

    private JsonNode rename(String query) {
        return ok(
                "POST",
                "/api/v1/transactions" + query,
                "{'operations':[{'operation':'update','target':'%s','path':'/host/name','value':'leaf'}]}"
                        .formatted(target));
    }

    private Clients.Answer call(String action, String input) {
        return send("POST", SYSTEM + "/targets/target/" + target + "/" + action, input);
    }

    private String confirmation() {
        Clients.Answer answer = call("reboot", "{}");
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
        return answer.body().path("confirmation").asText();
    }

    private Clients.Answer reboot(String confirmation, int seconds) {
        return call("reboot", "{'confirmation':'%s','back-within':%d,'reason':'fan'}".formatted(confirmation, seconds));
    }

    private static void assertRefused(Clients.Answer answer, int status, String reason) {
        assertThat(answer.body().toString()).contains(reason);
        assertThat(answer.status()).isEqualTo(status);
    }

    private static boolean isUnreachable(String name) {
        return ok("GET", "/api/v1/alarms", "").toString().contains("The backend of " + name + " cannot be reached");
    }

    @Test
    void rebootAsksFirstAndTheDeviceGetsItsLostChangesWhenItReturns() throws Exception {
        connect(device.port(), ",'save':'never'");
        rename("");

        String confirmation = confirmation();
        assertThat(confirmation)
                .contains(target, "127.0.0.1", "since its last save are lost", "sends its own changes again");
        assertThat(device.system().reboots()).isEmpty();
        assertRefused(reboot("yes", 600), 409, "confirmation is wrong");

        JsonNode accepted = reboot(confirmation, 600).body();
        assertThat(device.system().reboots()).singleElement().satisfies(request -> {
            assertThat(request.getMethod()).isEqualTo(RebootMethod.COLD);
            assertThat(request.getMessage()).isEqualTo("fan; requested by admin through Trimtab");
        });
        awaitSync("unreachable");
        assertThat(state().path("expected-back")).isEqualTo(accepted.path("expected-back"));

        device.boot();
        awaitSync("in-sync");
        assertThat(device.inside().configuration(VendorDevice.TARGET).orElse(""))
                .contains("leaf");
        await().atMost(PATIENCE).until(() -> !state().has("expected-back"));
        assertRefused(reboot(confirmation, 600), 409, "used or outdated");
    }

    @Test
    void onlyTheDeviceThatIsAwayForTooLongRaisesAnAlarmAlsoAfterARestartOfTheServer() throws Exception {
        String patient = connect(device.port(), "");
        assertThat(reboot(confirmation(), 3600).status()).isEqualTo(200);
        clients.close();
        server.restart();
        clients = server.clients();
        await().atMost(PATIENCE).until(() -> state().has("last-error") && state().has("expected-back"));

        try (var late = new VendorDevice(Vendor.EOS, model)) {
            connect(late.port(), "");
            late.system().react(Reaction.GOES_WITHOUT_ANSWER);
            assertRefused(reboot(confirmation(), 2), 504, "may be rebooting");

            await().atMost(PATIENCE).until(() -> isUnreachable(target));
            assertThat(state().has("expected-back")).isFalse();
            assertThat(isUnreachable(patient)).isFalse();
            assertRefused(call("ping", "{'destination':'127.0.0.1'}"), 503, "the device of " + target);
        }
    }

    @Test
    void rebootNeedsItsApprovalAndTheDevicesRefusalLeavesNothingBehind() {
        connect(device.port(), "");
        String confirmation = confirmation();
        assertThat(confirmation).contains("Edits of others").doesNotContain("Trimtab");
        device.system().react(Reaction.REFUSES);

        assertRefused(reboot(confirmation, 600), 409, "an upgrade is running");
        assertThat(confirmation()).isEqualTo(confirmation);
        await().atMost(PATIENCE).until(() -> !state().has("expected-back"));

        device.system().react(Reaction.ANSWERS);
        ok(
                "PUT",
                SYSTEM + "/approvals/rule/reboots",
                "{'target':['system'],'path':['/system/targets/target[name=%s]/reboot'],'approver-group':['board']}"
                        .formatted(target));
        assertRefused(reboot(confirmation(), 600), 409, "approv");
        assertThat(device.system().reboots()).isEmpty();
        assertThat(ok("GET", "/api/v1/change-requests", "").toString()).contains("reboot");
    }

    @Test
    void forceOverridesTheDevicesChecksAndStillNeedsTheConfirmation() {
        connect(device.port(), "");
        device.system().react(Reaction.REFUSES_WITHOUT_FORCE);
        assertRefused(reboot(confirmation(), 600), 409, "an upgrade is running");

        String confirmation =
                call("reboot", "{'force':true}").body().path("confirmation").asText();
        assertThat(device.system().reboots()).isEmpty();

        assertThat(call("reboot", "{'force':true,'confirmation':'%s'}".formatted(confirmation))
                        .status())
                .isEqualTo(200);
        assertThat(device.system().reboots()).hasSize(1);
    }

    @Test
    void pingInANetworkInstanceSaysThatTheDeviceMayIgnoreIt() {
        connect(device.port(), "");

        JsonNode output = call("ping", "{'destination':'127.0.0.9','network-instance':'mgmt'}")
                .body();

        assertThat(output.path("received").asInt()).isEqualTo(3);
        assertThat(output.path("caveat").asText()).contains("ignored network-instance");
    }

    @Test
    void pendingCommitOfAnyTargetAtTheAddressRefusesAReboot() {
        String first = connect(device.port(), "");
        connect(device.port(), ",'drift':'adopt','save':'never'");
        String confirmation = confirmation();
        assertThat(confirmation).contains("Other targets at its address: 1", "drops them from the configuration");
        rename("?confirm-within=600");

        assertRefused(reboot(confirmation, 600), 409, "a commit to target " + target + " waits");
        target = first;
        assertRefused(call("reboot", "{}"), 409, "a commit to another target at its address waits");
        assertThat(device.system().reboots()).isEmpty();
        ok(
                "POST",
                "/api/v1/pending-commits/"
                        + ok("GET", "/api/v1/pending-commits", "")
                                .findPath("id")
                                .asText() + "/confirm",
                "");
    }

    @Test
    void observedDevicePingsAndIsNeverRebooted() {
        device.inside().configure(VendorDevice.TARGET, "/", "{\"box:host\":{\"name\":\"leaf\"}}");
        connect(device.port(), ",'observe-only':true");

        assertRefused(call("reboot", "{}"), 409, "is only observed");
        assertThat(call("ping", "{'destination':'127.0.0.9'}").body())
                .hasToString("{'sent':3,'received':3,'min-time':'1.25','average-time':'1.25','max-time':'1.25'}"
                        .replace('\'', '"'));
        assertThat(call("ping", "{'destination':'192.0.2.1','count':2}").body())
                .hasToString("{\"sent\":2,\"received\":0}");
        assertRefused(call("ping", "{'destination':'-f; reload'}"), 422, "destination");
        assertRefused(call("ping", "{'destination':'127.0.0.9','count':11}"), 422, "count");

        connect(device.port(), "");
        assertRefused(call("reboot", "{}"), 409, "another target at its address is only observed");
    }

    @Test
    void deviceWithoutTheServiceSaysSo() throws IOException {
        try (var plain = SimulatedDevice.start(model, 0)) {
            connect(plain.port(), ",'target-name':'device'");

            assertRefused(call("ping", "{'destination':'127.0.0.1'}"), 501, "does not offer gNOI's Ping");
            assertRefused(reboot(confirmation(), 600), 501, "does not offer gNOI's Reboot");
        }
        ok("POST", "/api/v1/targets", "{'name':'box','model':'box','version':'1.0.0'}");
        target = "box";
        assertRefused(call("reboot", "{}"), 409, "has no backend");
    }
}
