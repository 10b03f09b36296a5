package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server with netconfd. ncclient reads the device, and is its other user. The server's model lacks the device's deviations. */
@SuppressWarnings("NullAway.Init") // each test starts its device
@Needs("netconfd")
class NetconfTest {
    private static final String CREDENTIALS = "/system/v1.0.x/system/system/credentials/credential/";
    private static final AtomicInteger COUNT = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static ServerProcess server;
    private static Clients clients;

    private final String name = "radio-" + COUNT.incrementAndGet();
    private final String radio = "/radio/v1.0.x/" + name + "/radio";
    private Netconfd device;
    private Relay relay;
    private Ncclient other;

    @BeforeAll
    static void startServer() throws IOException {
        server = Program.startServer(folder.resolve("server"));
        clients = new Clients(server);
        var model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "radio.yang")
                .put("implemented", true)
                .put("text", Netconfd.yang("radio"));
        send("PUT", "/api/v1/models/radio/1.0.0", model.toString());
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            clients.close();
            server.close();
        }
    }

    @AfterEach
    void stopDevice() {
        clients.rest("DELETE", "/api/v1/targets/" + name, "", "");
        other.close();
        relay.close();
        device.close();
    }

    @Test
    void threeCommandsLeadToAnImportedDeviceWithItsOwnModelsStateAndRpcs() throws Exception {
        start("--module=toaster");
        other.run(Ncclient.edit("candidate", "<name>roof</name>"), "<commit/>");
        Program trimtab = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session").toString()));
        succeeds(trimtab.runWithInput(server.password() + "\n", "login", "--server", clients.url(), "--user", "admin"));
        String host = "127.0.0.1:" + device.port();
        Program store =
                trimtab.with("credentials", "set", name, "--ask", "username", "--ask", "password", "--ssh-host", host);

        assertThat(store.runWithInput("netconf\nsecret\n", "--fingerprint", "SHA256:other")
                        .err())
                .contains("not accepted");
        assertThat(succeeds(store.runWithInput("netconf\nsecret\ny\n"))).contains("ssh-ed25519 SHA256:");
        assertThat(succeeds(trimtab.runWithInput(
                        "netconf\nsecret\ny\n",
                        "credentials",
                        "set",
                        name,
                        "--ask=username",
                        "--ask=password",
                        "--ssh-host=localhost:" + device.port())))
                .contains("host keys kept: [127.0.0.1]:" + device.port());
        succeeds(trimtab.run(
                "models", "add", "--from-device", host, "--credentials", name, "--name", "own", "--version", "1.0.0"));
        succeeds(trimtab.run(
                "import",
                name,
                "--netconf",
                "--address",
                "127.0.0.1",
                "--port",
                "" + device.port(),
                "--credentials",
                name,
                "--model",
                "own/1.0.0"));

        String root = "/own/v1.0.x/" + name;
        assertThat(send("GET", root + "/radio", "").path("name").asText()).isEqualTo("roof");
        for (String lacking : List.of("{'sleep':true}", "{'legacy':'a'}", "{'power':41}")) {
            assertThat(status("PATCH", root + "/radio", lacking)).as(lacking).isEqualTo(422);
        }
        apply("PATCH", root, "{'radio':{'beams':2},'toaster':{}}");
        await().untilAsserted(() -> assertThat(
                        send("GET", root + "/toaster", "").path("toasterStatus").asText())
                .isEqualTo("up"));
        String counter = "/netconf-state/statistics/in-rpcs";
        await().ignoreExceptions().until(() -> !clients.get(name, counter).equals(clients.get(name, counter)));
        send("POST", root + "/make-toast", json("{'toasterDoneness':10}"));
        await().untilAsserted(() -> assertThat(
                        send("GET", root + "/toaster", "").path("toasterStatus").asText())
                .isEqualTo("down"));
        assertThat(status("POST", root + "/make-toast", "{}")).isEqualTo(409);
        assertThat(send("POST", root + "/get-schema", json("{'identifier':'radio'}"))
                        .path("data")
                        .asText())
                .contains("module radio");
        assertThat(status("POST", root + "/partial-unlock", "{'lock-id':1}")).isEqualTo(501);
        assertThat(send(
                                "POST",
                                "/api/v1/netconf/model",
                                json("{'address':'127.0.0.1','port':%d,'credentials':'%s','implement':['radio']}")
                                        .formatted(device.port(), name))
                        .findValuesAsText("file-name"))
                .containsExactly("radio-limits@2026-12-28.yang", "radio@2026-12-28.yang");
        assertThat(succeeds(trimtab.run("models", "update", name, "--version", "1.1.0", "--implement", "radio")))
                .contains("migrate " + name + " --to 1.1.0");
        assertThat(send("GET", "/api/v1/models/own/1.1.0", "").path("modules").findValuesAsText("name"))
                .containsExactly("radio", "radio-limits");
        assertThat(send("GET", "/api/v1/targets/" + name, "").path("version").asText())
                .isEqualTo("1.0.0");
    }

    @ParameterizedTest
    @CsvSource({"candidate, standard", "candidate, netconf-1.0", "running, standard", "running, netconf-minimal"})
    void valuesAndOrderArriveAndWhatOthersConfiguredStays(String datastore, String profile) throws Exception {
        start("--target=" + datastore, "--with-startup=true");
        connect(",'profile':'" + profile + "'");
        String text = "</name>]]>]]> &amp; <!-- ü";

        apply(
                "PUT",
                radio,
                "{'name':'" + text
                        + "','gain':'1.5','barred':[null],'limit':'none','trace':{},'clock':['b','a'],'main':'/radio:radio/name',"
                        + "'cell':[{'id':'<1>','duplex':'tdd'},{'id':'2'}],'rule':[{'name':'z'},{'name':'y'},{'name':'x'}]}");
        assertThat(other.read("startup", "//radio/name | //gain | //limit | //duplex"))
                .containsExactly(text, "1.50", "none", "r:tdd");
        assertThat(drift()).isEmpty();
        other.run(
                Ncclient.edit(
                        datastore,
                        "<power>7</power><cell><id>2</id><neighbor><id>theirs</id></neighbor></cell><rule><name>z</name><note>too</note></rule>"));
        if (datastore.equals("candidate")) {
            other.run("<commit/>");
        }
        apply(
                "PUT",
                radio + "?allow-effects=delete",
                "{'clock':['a','c','b'],'cell':[{'id':'2'}],'rule':[{'name':'x'},{'name':'w'},{'name':'z'}]}");

        assertThat(other.read("running", "//radio//*[not(*)]"))
                .containsExactly("7", "a", "c", "b", "2", "theirs", "x", "w", "z", "too");
        assertThat(drift()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"candidate", "running"})
    void refusalHasTheDevicesWordsAndLeavesNothingBehind(String datastore) throws Exception {
        start("--target=" + datastore);
        connect("");
        apply("PUT", radio, "{'name':'old'}");

        assertThat(send("PATCH", radio + "?dry-run=true", json("{'power':40}")).toString())
                .contains("the device has validated it");
        assertThat(send("PATCH", radio + "?dry-run=true", json("{'power':41}")).toString())
                .contains("refused", "value not in range");
        send("PATCH", radio, json("{'name':'new','power':41}"));

        awaitState("refused", "/r:radio/r:power: value not in range");
        assertThat(other.read(datastore, "//radio/*")).containsExactly("old");
        await().ignoreExceptions().untilAsserted(() -> other.run(Ncclient.LOCK.replace("candidate", datastore)));
    }

    @Test
    void uncommittedEditsOfOthersAreNeitherCommittedNorDiscarded() throws Exception {
        start();
        connect("");
        other.run(Ncclient.edit("candidate", "<name>draft</name>"));

        send("PUT", radio, json("{'power':1}"));

        awaitState("pending", "cannot be locked");
        assertThat(other.read("candidate", "//radio/*")).containsExactly("draft");
        other.run("<discard-changes/>");
        awaitInSync();
        assertThat(other.read("running", "//radio/*")).containsExactly("1");
    }

    @Test
    void driftIsCorrectedOrAdopted() throws Exception {
        start();
        connect(",'drift':'report'");
        apply("PUT", radio, "{'power':1,'clock':['a']}");

        other.run(Ncclient.edit("candidate", "<clock>b</clock>"), "<commit/>");
        assertThat(drift()).containsExactly("/radio/clock");
        send("POST", "/api/v1/targets/" + name + "/drift/correct", "");
        awaitInSync();
        assertThat(other.read("running", "//clock")).containsExactly("a");

        other.run(Ncclient.edit("candidate", "<power>2</power>"), "<commit/>");
        send("POST", "/api/v1/targets/" + name + "/drift/adopt", "");
        assertThat(send("GET", radio, "").path("power").asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"standard", "netconf-1.0"})
    void confirmedCommitIsSavedOnlyWhenConfirmed(String profile) throws Exception {
        start("--with-startup=true");
        connect(",'profile':'" + profile + "'");
        apply("PUT", radio, "{'power':1}");

        send("POST", pending("{'name':'cancelled'}") + "/cancel", "");
        awaitInSync();
        assertThat(other.read("running", "//radio/*")).containsExactly("1");

        String commit = pending("{'power':2}");
        assertThat(other.read("running", "//power")).containsExactly("2");
        assertThat(other.read("startup", "//power")).containsExactly("1");
        send("POST", commit + "/confirm", "");
        await().untilAsserted(() -> assertThat(other.read("startup", "//power")).containsExactly("2"));
        await().ignoreExceptions().untilAsserted(() -> other.run(Ncclient.LOCK));
    }

    @ParameterizedTest
    @CsvSource({"standard", "netconf-1.0"})
    void cancelledCommitGivesBackWhatOthersHadThere(String profile) throws Exception {
        start();
        connect(",'profile':'" + profile + "'");
        other.run(Ncclient.edit("candidate", "<name>theirs</name><cell><id>bare</id></cell>"), "<commit/>");

        send("POST", pending("{'name':'ours','power':1,'cell':[{'id':'bare','label':'ours'}]}") + "/cancel", "");

        awaitInSync();
        assertThat(other.read("running", "//radio//*[not(*)]")).containsExactly("theirs", "bare");
    }

    @Test
    void cancelWithoutAnAnswerKeepsAndNamesTheEqualValueOfOthers() throws Exception {
        start();
        connect(",'profile':'netconf-1.0'");
        apply("PUT", radio, "{'power':1}");
        other.run(Ncclient.edit("candidate", "<name>same</name>"), "<commit/>");

        send("POST", pending("{'power':1,'name':'same'}") + "/cancel", "");

        awaitInSync();
        assertThat(other.read("running", "//radio/*")).containsExactly("same", "1");
        assertThat(drift()).isEmpty();
        awaitState("left-behind", "/radio/name");
    }

    @Test
    void deleteOnAWipedDeviceCreatesNothing() throws Exception {
        start();
        connect(",'drift':'report'");
        apply("PUT", radio, "{'power':7,'barred':[null]}");
        other.run(
                "<edit-config><target><candidate/></target><config><radio xmlns='urn:example:radio'"
                        + " xmlns:nc='urn:ietf:params:xml:ns:netconf:base:1.0' nc:operation='delete'/></config></edit-config>",
                "<commit/>");

        apply("PUT", radio, "{'name':'new'}");

        assertThat(other.read("running", "//radio/*")).containsExactly("new");
    }

    @Test
    void keyThatTheDeviceWouldStripIsRefusedAndDriftClaimsNothing() throws Exception {
        start();
        connect("");
        apply("PUT", radio, "{'cell':[{'id':'a'}]}");

        send("PATCH", radio, json("{'cell':[{'id':' a','label':'wrong'}]}"));

        awaitState("refused", "blank");
        assertThat(other.read("running", "//cell/*")).containsExactly("a");
        assertThat(send("GET", "/api/v1/targets/" + name + "/drift", "")
                        .path("known")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void deviceThatIsCutOffUndoesTheChangeByItsOwnTimer() throws Exception {
        start("--log-level=debug2");
        connect(",'request-timeout':60"); // well beyond the device's timer
        apply("PUT", radio, "{'power':1}");
        other.run(Ncclient.edit("candidate", "<name>theirs</name>"), "<commit/>");
        String commit = pending("{'power':2,'name':'ours'}");

        send("POST", commit + "/extend?confirm-within=4", "");
        await().pollInterval(Duration.ofMillis(200))
                .until(() -> device.file("netconfd.log").contains("timer extended")
                        || other.read("running", "//power").equals(List.of("1")));
        relay.block();

        // netconfd looks at its timer only when it has been idle for a second.
        await().pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(other.read("running", "//power")).containsExactly("1"));
        relay.unblock();
        awaitInSync();
        assertThat(other.read("running", "//radio/*")).containsExactly("theirs", "1");
    }

    @Test
    void deleteThatTheDeviceUndidWhileTheServerWasDownIsMadeAgain() throws Exception {
        start();
        connect(",'drift':'report'");
        apply("PUT", radio, "{'cell':[{'id':'1'}]}");
        String commit = pending("{'cell':[{'id':'2'}]}");
        String transaction = "/api/v1/transactions/"
                + send("GET", "/api/v1/pending-commits", "").findValue("transaction");

        server.kill();
        await().untilAsserted(
                        () -> assertThat(other.read("running", "//cell/id")).containsExactly("1"));
        await().ignoreExceptions().untilAsserted(() -> other.run(Ncclient.LOCK));
        clients.close();
        server = Program.startServer(folder.resolve("server"));
        clients = new Clients(server);
        send("POST", commit + "/confirm", "");
        await().untilAsserted(() -> assertThat(send("GET", transaction, "").findValuesAsText("status"))
                .containsOnly("not-verified"));
        other.run(Ncclient.LOCK.replace("lock>", "unlock>"));
        await().untilAsserted(() -> assertThat(send("GET", transaction, "").findValuesAsText("status"))
                .containsOnly("applied"));

        awaitInSync();
        assertThat(other.read("running", "//cell/id")).containsExactly("2");
    }

    @Test
    void loginGoesOnlyToAPinnedHost() throws Exception {
        start();
        ObjectNode files = device.credentials(relay.port());
        addTarget(device.credentials(1), "");
        awaitState("not accepted yet", "SHA256:");

        assertThat(tryWith(files.deepCopy()
                        .put("known_hosts", "[127.0.0.1]:" + relay.port() + " " + device.file("ssh-privatekey.pub"))))
                .contains("has changed");
        other.read("running", "/*");
        assertThat(device.file("sshd.log")).containsOnlyOnce("password for");
        assertThat(tryWith(files.deepCopy().put("password", "wrong"))).contains("refuses the login");
        assertThat(tryWith(files.put("ssh-privatekey", device.file("ssh-privatekey"))
                        .without("password")))
                .contains("NETCONF 1.1");
        awaitInSync();
        for (String wrong : List.of(
                "{'origin':'a'}", "{'profile':'sonic'}", "{'port':null}", "{'credentials':null}", "{'tls':false}")) {
            assertThat(status("PATCH", "/system/v1.0.x/system/system/targets/target/" + name + "/connection", wrong))
                    .as(wrong)
                    .isEqualTo(422);
        }
    }

    private String tryWith(ObjectNode files) {
        send("PUT", CREDENTIALS + name + "/files", files.toString());
        return send("POST", "/api/v1/targets/" + name + "/connection-test?protocol=netconf", json("{'operations':[]}"))
                .path("message")
                .asText();
    }

    /** The open sessions go on working in both cases, as they do after the deletion of their user. */
    @ParameterizedTest
    @ValueSource(strings = {",'verify':{'settle':1}", ""})
    void changeThatLocksTheServerOutIsUndone(String verify) throws Exception {
        start();
        connect("");
        apply("PUT", radio, "{'power':1}");
        String policy = "/system/v1.0.x/system/system/rollouts/policy/login";
        send("PUT", policy, json("{'confirm-within':7200,'soak-time':3000}"));
        JsonNode started = send(
                "POST",
                "/api/v1/rollouts/changes?policy=login",
                json("{'operations':[{'operation':'update','target':'" + name + "','path':'/radio/power','value':2}]"
                        + verify + "}"));
        String rollout = "/api/v1/rollouts/" + started.path("id").asText();
        await().until(() -> send("GET", rollout, "").at("/waiting/for").asText().contains("soak time"));
        assertThat(other.read("running", "//power")).containsExactly("2"); // so that client has logged in

        device.acceptLogins(false);
        send("PATCH", policy, json("{'soak-time':0}"));

        await().pollInterval(Duration.ofMillis(200))
                .until(() -> other.read("running", "//power").equals(List.of("1")));
        device.acceptLogins(true);
        JsonNode end = await().until(() -> send("GET", rollout, ""), one -> one.has("ended"));
        assertThat(end.path("status").asText()).isEqualTo("rolled-back");
        assertThat(
                        verify.isEmpty()
                                ? end.path("message").asText()
                                : end.path("verification").toString())
                .contains(verify.isEmpty() ? "a new login fails" : "\"recovered\"");
    }

    @Test
    void waveThatCutsTheDeviceOffReturnsByItself() throws Exception {
        start();
        connect("");
        apply("PUT", radio, "{'power':1}");
        send(
                "PUT",
                "/system/v1.0.x/system/system/rollouts/policy/timed",
                json("{'confirm-within':7200,'soak-time':3000}"));
        JsonNode started = send(
                "POST",
                "/api/v1/rollouts/changes?policy=timed",
                json("{'operations':[{'operation':'update','target':'" + name
                        + "','path':'/radio/power','value':2}]}"));
        String rollout = "/api/v1/rollouts/" + started.path("id").asText();
        assertThat(started.path("warnings").toString()).doesNotContain("no rollback timer");
        await().until(() -> send("GET", rollout, "").at("/waiting/for").asText().contains("soak time"));
        assertThat(other.read("running", "//power")).containsExactly("2");

        relay.setDown(true);
        relay.cut();

        await().pollInterval(Duration.ofMillis(200))
                .until(() -> other.read("running", "//power").equals(List.of("1")));
        send("PATCH", "/system/v1.0.x/system/system/rollouts/policy/timed", json("{'ready-timeout':1}"));
        await().until(() -> send("GET", rollout, "").path("status").asText().equals("rolled-back"));
        relay.setDown(false);
        awaitInSync();
        assertThat(other.read("running", "//power")).containsExactly("1");
    }

    @Test
    void colleaguesCommitShowsAsDriftWithTheirName() throws Exception {
        start();
        connect(",'drift':'report','drift-interval':604800");
        apply("PUT", radio, "{'power':1}");
        awaitState("\"drift-detection\":\"events\"");

        other.run(Ncclient.edit("candidate", "<power>2</power>"), "<commit/>");

        awaitState("drifted", "the device names the author netconf from 127.0.0.1\"");
    }

    private void start(String... options) throws Exception {
        device = new Netconfd(Program.HOME, folder.resolve(name), options);
        relay = Relay.to(device.port());
        other = device.client();
    }

    private void connect(String settings) throws IOException {
        addTarget(device.credentials(relay.port()), settings);
        awaitInSync();
    }

    private void addTarget(ObjectNode files, String settings) {
        send("PUT", CREDENTIALS + name + "/files", files.toString());
        send(
                "POST",
                "/api/v1/targets",
                json(
                        "{'name':'%s','model':'radio','version':'1.0.0','connection':{'protocol':'netconf','address':'127.0.0.1','port':%d,'credentials':'%s'%s}}"
                                .formatted(name, relay.port(), name, RouterTarget.correcting(settings))));
    }

    /** Gives the URL of the commit, once the device has it. */
    private String pending(String value) {
        JsonNode answer = apply("PUT", radio + "?confirm-within=600", value);
        await().untilAsserted(() -> assertThat(send("GET", "/api/v1/transactions/" + answer.path("transaction"), "")
                        .toString())
                .contains("applied", "as a confirmed commit"));
        return "/api/v1/pending-commits/" + answer.at("/pending-commit/id").asText();
    }

    private JsonNode apply(String method, String path, String body) {
        JsonNode answer = send(method, path, json(body));
        awaitInSync();
        return answer;
    }

    private List<String> drift() {
        JsonNode drift = send("GET", "/api/v1/targets/" + name + "/drift", "");
        assertThat(drift.has("checked")).as("%s", drift).isTrue();
        return drift.path("edits").findValuesAsText("path");
    }

    private void awaitInSync() {
        await().untilAsserted(() -> {
            JsonNode target = send("GET", "/api/v1/targets/" + name, "");
            assertThat(target.at("/state/sync").asText() + " "
                            + target.at("/state/applied-revision").asText())
                    .as("%s", target.path("state"))
                    .isEqualTo("in-sync " + target.path("revision").asText());
        });
    }

    private void awaitState(String... words) {
        await().untilAsserted(() -> assertThat(
                        send("GET", "/api/v1/targets/" + name, "").path("state").toString())
                .contains(words));
    }

    private static String succeeds(Program.Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static int status(String method, String path, String body) {
        return clients.rest(method, path, json(body), "").status();
    }

    private static JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, "");
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 299);
        return answer.body();
    }
}
