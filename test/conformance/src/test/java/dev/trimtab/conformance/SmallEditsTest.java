package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Single values and entries are changed at a switch that was never imported, and that a colleague configures too. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start and addSwitch set the fields
class SmallEditsTest {
    private static final String VLANS = "/interfaces/interface[name=eth1]/vlans";
    private static final String MTU = "/interfaces/interface[name=eth2]/mtu";
    private static final String TRANSACTIONS = "/api/v1/transactions";

    private ServerProcess server;
    private Clients clients;
    private SimulatedDevice device;
    private int switches;
    private String target;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = Program.startServer(folder);
        clients = new Clients(server);
        device = SimulatedDevice.startSwitch();
        send("PUT", "/api/v1/models/switch/1.0.0", DeviceModel.ofSwitch().upload());
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        device.close();
    }

    @BeforeEach
    void addSwitch() {
        target = "switch-" + ++switches;
        device.configure(target, "/", """
            {"trimtab-device:interfaces": {"interface": [{"name": "eth1", "trimtab-switching:vlans": [10, 20]}, {"name": "eth2"}]},
             "trimtab-switching:acl": {"rule": [{"name": "ssh", "action": "permit"}, {"name": "deny-all", "action": "deny"}]},
             "trimtab-switching:users": {"user": [{"name": "noc", "role": "admin"}, {"name": "guest", "role": "reader"}]}}""");
        send("POST", "/api/v1/targets", """
            {"name": "%s", "model": "switch", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false, "drift": "correct", "drift-events": "off"}}""".formatted(target, device.port()));
        await().until(() -> send("GET", "/api/v1/targets/" + target, "")
                .at("/state/sync")
                .asText()
                .equals("in-sync"));
    }

    @Test
    void otherValuesStayThroughAnAddACorrectionAndAnUndo() throws IOException {
        JsonNode preview = send("POST", TRANSACTIONS + "?dry-run=true", body("add", VLANS, "'value': 30"));
        assertThat(preview.at("/targets/0/edits/0/after").toString()).isEqualTo("[30]");
        assertThat(preview.path("previews").toString()).contains("10", "20");
        assertThat(preview.at("/warnings/0").asText())
                .startsWith("/interfaces/interface[name=eth1] of " + target + " is imported first")
                .contains("reverts what others change");
        assertThat(send("GET", "/api/v1/targets/" + target + "/data?content=config", "")
                        .toString())
                .doesNotContain("eth1");

        JsonNode added = change("add", VLANS, "'value': 30");
        assertThat(vlans()).containsExactly(10, 20, 30);
        assertThat(added.toString()).doesNotContain("keeps its own value");
        assertThat(change("add", VLANS, "'value': [30]").path("changed").asBoolean())
                .isFalse();

        device.configure(target, VLANS, "[10, 20, 30, 40]");
        assertThat(send("GET", "/api/v1/targets/" + target + "/drift", "").path("edits"))
                .isEmpty();
        int sets = device.sets();
        send("POST", "/api/v1/targets/" + target + "/drift/correct", "");
        await().until(() -> device.sets() > sets);
        change("add", VLANS, "'value': 50");
        assertThat(vlans()).containsExactly(10, 20, 30, 40, 50);

        undo(added);
        assertThat(vlans()).containsExactly(10, 20, 40, 50);
    }

    @Test
    void colleaguesValueIsRemovedOnceAndReturnsWithTheUndo() throws IOException {
        change("add", VLANS, "'value': 30");
        device.configure(target, VLANS, "[10, 20, 30, 40, 41]");

        JsonNode removed = change("remove", VLANS, "'value': 40");
        assertThat(vlans()).containsExactly(10, 20, 30, 41);
        assertThat(change("remove", VLANS, "'value': 40").path("changed").asBoolean())
                .isFalse();

        undo(removed);
        assertThat(vlans()).containsExactly(10, 20, 30, 40, 41);
    }

    @Test
    void undoLeavesAValueThatTheDeviceHadBefore() throws IOException {
        change("add", VLANS, "'value': 30");
        device.configure(target, VLANS, "[10, 20, 30, 40]");

        undo(change("add", VLANS, "'value': 40"));

        assertThat(vlans()).containsExactly(10, 20, 30, 40);
    }

    @Test
    void wildcardAddsOnlyToTheListsThatExist() throws IOException {
        send("POST", "/api/v1/targets/" + target + "/import", "");

        change("add", "/interfaces/interface[name=*]/vlans", "'value': 30");

        assertThat(onDevice().findValues("trimtab-switching:vlans")).hasSize(1);
        assertThat(vlans()).containsExactly(10, 20, 30);
    }

    @Test
    void ruleIsInsertedAndMovedAmongThoseOfTheDevice() throws IOException {
        String insert = body(
                "update",
                "/acl/rule[name=dns]",
                "'value': {'action': 'permit'}, 'insert': 'before', 'point': 'deny-all'");
        assertThat(send("POST", TRANSACTIONS + "?dry-run=true", insert)
                        .at("/targets/0/edits/0/entries")
                        .toString()
                        .replace('"', '\''))
                .isEqualTo(
                        "[{'path':'/acl/rule[name=dns]','after':{'name':'dns','action':'permit'},'insert':'before','point':'deny-all'}]");

        JsonNode inserted = send("POST", TRANSACTIONS, insert);
        assertThat(names("rule")).containsExactly("ssh", "dns", "deny-all");
        assertThat(send("POST", TRANSACTIONS, insert).path("changed").asBoolean())
                .isFalse();

        JsonNode moved = change("move", "/acl/rule[name=ssh]", "'insert': 'after', 'point': '/acl/rule[name=dns]'");
        assertThat(names("rule")).containsExactly("dns", "ssh", "deny-all");

        undo(moved);
        undo(inserted);
        assertThat(names("rule")).containsExactly("ssh", "deny-all");
    }

    @Test
    void refusalOffersToImportAnEntryOfTheDevice() throws IOException {
        Clients.Answer refused =
                clients.rest("POST", TRANSACTIONS, body("update", "/acl/rule[name=ssh]/port", "'value': 22"), "");
        assertThat(refused.body().at("/importable/0/path").asText()).isEqualTo("/acl/rule[name=ssh]");
        assertThat(refused.body().toString()).contains("--import").doesNotContain("waive");

        undo(change("update", "/acl/rule[name=ssh]/port", "'value': 22, 'import': true"));

        assertThat(names("rule")).containsExactly("ssh", "deny-all");
        assertThat(onDevice().findValues("port")).isEmpty();
    }

    @Test
    void accountOfSomebodyElseIsDeletedOnlyWithAnImport() throws IOException {
        String guest = "/users/user[name=guest]";
        String withMore = body("delete", guest, "'import': false")
                .replace(
                        "}]",
                        "}, {\"operation\": \"update\", \"target\": \"" + target
                                + "\", \"path\": \"/system/contact\", \"value\": \"noc\"}]");
        for (String idle : List.of(
                body("delete", guest, "'import': false"),
                body("delete", guest + "/role", "'import': false"),
                withMore)) {
            Clients.Answer refused = clients.rest("POST", TRANSACTIONS, idle, "");
            assertThat(refused.status()).as("%s", refused).isEqualTo(409);
            assertThat(refused.body().path("detail").asText()).contains(guest, "--import");
            assertThat(refused.body().path("importable")).hasSize(1);
        }
        for (String nowhere : List.of("/users/user[name=nobody]", "/interfaces/interface[name=eth1]/description")) {
            assertThat(change("delete", nowhere, "'import': false")
                            .path("changed")
                            .asBoolean())
                    .isFalse();
        }
        Clients.Answer missing =
                clients.rest("DELETE", "/api/v1/targets/" + target + "/data?path=/users/user%5Bname=guest%5D", "", "");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.body().path("importable")).hasSize(1);

        JsonNode deleted =
                send("POST", TRANSACTIONS + "?allow-effects=delete", body("delete", guest, "'import': true"));
        assertThat(names("user")).containsExactly("noc");

        undo(deleted);
        assertThat(names("user")).containsExactlyInAnyOrder("noc", "guest");
    }

    @Test
    void changeSetImportsOnlyWhenItIsAskedTo() throws IOException {
        String set = "/api/v1/change-sets/"
                + send("POST", "/api/v1/change-sets", "{}").path("id").asText();
        assertThat(clients.rest("POST", set + "/operations", body("add", VLANS, "'value': 30"), "")
                        .body()
                        .path("importable"))
                .hasSize(1);

        send("POST", set + "/operations", body("add", VLANS, "'value': 30, 'import': true"));
        send("POST", set + "/operations", body("remove", VLANS, "'value': 10, 'import': true"));
        send("POST", set + "/operations", body("move", "/acl/rule[name=ssh]", "'insert': 'last', 'import': true"));
        change("add", VLANS, "'value': 40");
        send("POST", set + "/commit", "{}");

        assertThat(vlans()).containsExactly(20, 30, 40);
        assertThat(names("rule")).containsExactly("deny-all", "ssh");
    }

    @Test
    void valueThatAColleagueRemovesAfterwardsStaysRemoved() throws IOException {
        change("add", VLANS, "'value': 30");
        device.configure(target, VLANS, "[20, 30]");

        assertThat(send("GET", "/api/v1/targets/" + target + "/drift", "").path("edits"))
                .isEmpty();
        send("POST", "/api/v1/targets/" + target + "/drift/correct", "");
        change("add", VLANS, "'value': 40");
        assertThat(vlans()).containsExactly(20, 30, 40);
    }

    @Test
    void editThatWouldMissItsListIsRefused() {
        assertThat(refusal("add", "/interfaces/interface[name=eht1]/vlans", "'value': 30"))
                .contains("neither the configuration nor the device has");
        change("add", "/interfaces/interface[name=eth2]/vlans", "'value': 10");

        assertThat(refusal("remove", "/interfaces/interface[name=*]/vlans", "'value': 10"))
                .contains("also has /interfaces/interface[name=eth1]/vlans");
    }

    @Test
    void wrongEditsAreRefusedBeforeAnythingIsImported() {
        assertThat(refusal("add", VLANS, "'value': 5000")).contains("4094");
        assertThat(refusal("add", "/interfaces/interface[name=eth1]/mtu", "'value': 9000"))
                .contains("is no leaf-list");
        assertThat(refusal("add", VLANS, "'value': 30, 'insert': 'first'")).contains("have no positions");
        assertThat(refusal("remove", VLANS, "'value': 30, 'insert': 'first'")).contains("are for an entry of a list");
        assertThat(refusal("move", "/acl/rule[name=ssh]", "'insert': 'before'")).contains("needs a 'point'");
        assertThat(refusal("move", "/acl/rule[name=ssh]", "'insert': 'top'"))
                .contains("not first, last, before or after");
        assertThat(refusal("move", "/acl/rule[name=ssh]", "'insert': 'after', 'point': 'typo'"))
                .contains("/acl/rule[name=typo] does not exist");
        assertThat(refusal("move", "/acl/rule[name=ssh]", "'insert': 'after', 'point': 'ssh'"))
                .contains("its own point");
        assertThat(refusal("move", "/acl/rule[name=ssh]", "'insert': 'after', 'point': '/users/user[name=noc]'"))
                .contains("in the list of");
        assertThat(refusal("move", "/users/user[name=noc]", "'insert': 'first'"))
                .contains("ordered by the system");

        assertThat(send("GET", TRANSACTIONS + "?target=" + target, "").path("transactions"))
                .isEmpty();
    }

    @Test
    void nothingIsRemovedWhileTheDeviceCannotBeRead() {
        device.stop();
        try {
            assertThat(refusal("remove", VLANS, "'value': 20")).contains("cannot be read");
        } finally {
            device.resume();
        }
    }

    @Test
    void goingBackKeepsWhatWasOnlyImportedSince() throws IOException {
        change("update", MTU, "'value': 1600");
        long revision = revision();
        send("POST", "/api/v1/targets/" + target + "/import", "");
        assertThat(clients.rest("POST", wayBack(revision), "", "").body().toString())
                .contains("nothing to restore", "/acl");
        change("update", MTU, "'value': 9000");
        change("update", "/acl/rule[name=dns]", "'value': {'action': 'permit'}, 'insert': 'first'");
        change("delete", "/acl/rule[name=ssh]", "'import': false");
        change("update", "/users/user[name=guest]/role", "'value': 'admin'");

        assertThat(goBack(revision).path("warnings").toString()).contains("only imported", "/acl", "/users");

        assertThat(names("rule")).containsExactly("ssh", "deny-all");
        assertThat(onDevice().findValuesAsText("role")).containsExactlyInAnyOrder("admin", "reader");
        assertThat(mtu()).isEqualTo(1600);
        assertThat(vlans()).containsExactly(10, 20);
    }

    @Test
    void goingBackKeepsTheValuesAndPositionsOfOthers() throws IOException {
        long revision = revision();
        change("add", VLANS, "'value': 30");
        change("update", "/acl/rule[name=dns]", "'value': {'action': 'permit'}, 'insert': 'after', 'point': 'ssh'");
        device.configure(target, VLANS, "[10, 20, 30, 40]");

        goBack(revision);

        assertThat(vlans()).containsExactly(10, 20, 40);
        assertThat(names("rule")).containsExactly("ssh", "deny-all");
    }

    @Test
    void goingBackRemovesOurEntriesAndLeavesThoseThatTheDeviceHad() throws IOException {
        long revision = revision();
        device.configure(target, MTU, "1400");
        change("update", MTU, "'value': 9000");
        change("delete", MTU, "'import': false");
        change("update", MTU, "'value': 8000");
        change("update", "/users/user[name=guest]", "'value': {'role': 'admin'}");
        change("update", "/interfaces/interface[name=eth3]/mtu", "'value': 9000");
        device.configure(target, "/interfaces/interface[name=eth3]/vlans", "[7]");
        send("POST", "/api/v1/targets/" + target + "/import", "");

        goBack(revision);

        assertThat(names("interface")).containsExactlyInAnyOrder("eth1", "eth2");
        assertThat(mtu()).isEqualTo(1400);
        assertThat(onDevice().findValuesAsText("role")).containsExactlyInAnyOrder("admin", "reader");
        assertThat(vlans()).containsExactly(10, 20);
    }

    @Test
    void goingBackRestoresAManagedValueThatWasAdopted() throws IOException {
        change("update", MTU, "'value': 1600");
        long revision = revision();
        device.configure(target, MTU, "1400");
        send("POST", "/api/v1/targets/" + target + "/import", "");

        goBack(revision);

        assertThat(mtu()).isEqualTo(1600);
        assertThat(names("user")).containsExactlyInAnyOrder("noc", "guest");
    }

    private int mtu() throws IOException {
        return onDevice()
                .findPath("interface")
                .valueStream()
                .filter(port -> port.path("name").asText().equals("eth2"))
                .findFirst()
                .orElseThrow()
                .path("mtu")
                .asInt();
    }

    private long revision() {
        return send("GET", "/api/v1/targets/" + target, "").path("revision").asLong();
    }

    private String wayBack(long revision) {
        return "/api/v1/targets/" + target + "/go-back?revision=" + revision;
    }

    private JsonNode goBack(long revision) {
        Clients.Answer set = clients.rest("POST", wayBack(revision), "", "");
        assertThat(set.status()).as("%s", set).isEqualTo(201);
        send("POST", "/api/v1/change-sets/" + set.body().path("id").asText() + "/commit?allow-effects=delete", "{}");
        return set.body();
    }

    private String refusal(String operation, String path, String members) {
        Clients.Answer answer = clients.rest("POST", TRANSACTIONS, body(operation, path, members), "");
        assertThat(answer.status()).as("%s", answer).isBetween(400, 499);
        return answer.body().toString();
    }

    private String body(String operation, String path, String members) {
        return "{'operations': [{'operation': '%s', 'target': '%s', 'path': '%s', %s}]}"
                .formatted(operation, target, path, members)
                .replace('\'', '"');
    }

    private JsonNode change(String operation, String path, String members) {
        return send("POST", TRANSACTIONS, body(operation, path, members));
    }

    private void undo(JsonNode change) {
        send("POST", TRANSACTIONS + "/" + change.path("transaction") + "/rollback", "");
    }

    private JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, method.equals("GET") ? "" : "wait=60");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }

    private JsonNode onDevice() throws IOException {
        return new ObjectMapper().readTree(device.configuration(target).orElseThrow());
    }

    private List<Integer> vlans() throws IOException {
        return onDevice()
                .findPath("trimtab-switching:vlans")
                .valueStream()
                .map(JsonNode::asInt)
                .sorted()
                .toList();
    }

    private List<String> names(String list) throws IOException {
        return onDevice().findPath(list).findValuesAsText("name");
    }
}
