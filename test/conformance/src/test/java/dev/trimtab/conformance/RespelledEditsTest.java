package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.io.Resources;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.RespellingDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Small edits at routers that spell values in their own way, and on whose trunks no list means all VLANs. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start and addRouter set the fields
class RespelledEditsTest {
    private static final String TRANSACTIONS = "/api/v1/transactions";
    private static final String VLANS = vlansOf("trunk");
    private static final String INSTANCE = "/instances/instance[name=default]";
    private static final String NEIGHBOR = INSTANCE + "/neighbor[address=2001:DB8::2]";
    private static final String POLICIES = NEIGHBOR + "/config/import-policy";
    private static final String ROUTER = """
            {'router:interfaces': {'interface': [
               {'name': 'trunk', 'vlan': {'interface-mode': 'TRUNK', 'trunk-vlans': [10, '20..21', '100..110']}},
               {'name': 'single', 'vlan': {'interface-mode': 'TRUNK', 'trunk-vlans': [10]}},
               {'name': 'open', 'vlan': {'interface-mode': 'TRUNK'}},
               {'name': 'access', 'vlan': {'interface-mode': 'ACCESS'}}]},
             'router:policies': {'policy': [{'name': 'bogons', 'action': 'drop'}, {'name': 'rest', 'action': 'accept'},
               {'name': 'peers', 'action': 'prefer'}]},
             'router:instances': {'instance': [{'name': 'default', 'kind': 'global', 'routing': true, 'description': 'theirs',
               'group': [{'name': 'transit', 'hold-time': 90}],
               'neighbor': [
                 {'address': '2001:db8::2', 'config': {'address': '2001:db8::2', 'group': 'transit', 'import-policy': ['bogons', 'rest']}},
                 {'address': '2001:db8::3', 'config': {'address': '2001:db8::3', 'description': 'other'}}]}]},
             'router:acl': {'rule': [{'name': 'ssh', 'port': 22, 'action': 'permit'}, {'name': 'deny-all', 'action': 'deny'}]}}""";

    private String yang;
    private ServerProcess server;
    private Clients clients;
    private SimulatedDevice device;
    private RespellingDevice front;
    private int routers;
    private String target;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        yang = Resources.toString(Resources.getResource("spellings/router.yang"), StandardCharsets.UTF_8);
        server = Program.startServer(folder);
        clients = new Clients(server);
        device = SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(
                        new ModelId("router", "1.0.0"), "", List.of(new YangSource("router.yang", yang, true)))),
                0);
        front = new RespellingDevice(device);
        var model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "router.yang")
                .put("implemented", true)
                .put("text", yang);
        send("PUT", "/api/v1/models/router/1.0.0", model.toString());
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        front.close();
        device.close();
    }

    @BeforeEach
    void addRouter() {
        target = "router-" + ++routers;
        colleague("/", ROUTER);
        connect("'port': " + front.port() + ", 'tls': false");
    }

    private void connect(String connection) {
        send("POST", "/api/v1/targets", json("""
                {'name': '%s', 'model': 'router', 'version': '1.0.0', 'connection': {'address': '127.0.0.1', 'drift': 'correct', 'drift-events': 'off', %s}}""".formatted(target, connection)));
        awaitSync("in-sync");
    }

    @Test
    void addedVlanThatTheDeviceJoinsIsAppliedAndItsUndoTakesItOut() {
        JsonNode added = applied("add", VLANS, "'value': 22");
        assertThat(vlans("trunk")).isEqualTo("[10,'20..22','100..110']");
        assertThat(drift()).isEmpty();
        assertThat(change("add", VLANS, "'value': '22..22'").path("changed").asBoolean())
                .isFalse();

        undo(added);

        assertThat(vlans("trunk")).isEqualTo("[10,'20..21','100..110']");
    }

    @Test
    void removalSplitsARangeOfTheDevice() {
        JsonNode removed = applied("remove", VLANS, "'value': ['103..105', 21]");
        assertThat(vlans("trunk")).isEqualTo("[10,20,'100..102','106..110']");
        assertThat(change("remove", VLANS, "'value': 104").path("changed").asBoolean())
                .isFalse();

        undo(removed);

        assertThat(vlans("trunk")).isEqualTo("[10,'20..21','100..110']");
    }

    @Test
    void questionFindsAVlanInARangeAndAnAddressInAnotherSpelling() {
        send("POST", "/api/v1/targets/" + target + "/import", "");

        assertThat(found("/interfaces/interface", "vlan/trunk-vlans = 105")).containsExactly("trunk");
        assertThat(found("/instances/instance/default/neighbor", "address = '2001:DB8:0::3'"))
                .hasSize(1);
    }

    @Test
    void editThatWouldOpenOrCutATrunkIsRefused() {
        int sets = device.sets();

        assertThat(refusal("add", vlansOf("open"), "'value': 30")).contains("cut off all others", "set the whole list");
        assertThat(refusal("remove", vlansOf("open"), "'value': 30")).contains("set the whole list to the others");
        assertThat(refusal("remove", vlansOf("single"), "'value': 10")).contains("delete the whole list");

        assertThat(refusal("add", VLANS, "'value': '45..40'")).contains("ends before it begins");

        assertThat(device.sets()).isEqualTo(sets);
        applied("replace", vlansOf("open"), "'value': [30], 'import': true");
        assertThat(refusal("remove", vlansOf("open"), "'value': 30")).contains("delete the whole list");
    }

    @Test
    void onlyExistingLeavesOutAnAccessPortAndATrunkWithoutAList() {
        JsonNode made = requireApplied(commit(Stream.of("single", "open", "access")
                .map(port -> operation("add", vlansOf(port), "'value': 30, 'only-existing': true"))
                .toArray(String[]::new)));

        assertThat(List.of(vlans("single"), vlans("open"), vlans("access"))).containsExactly("[10,30]", "", "");
        assertThat(made.path("warnings").toString()).contains("(open)", "(access)");
    }

    @Test
    void changeThatMakesATrunkOrSwapsItsLastVlanPassesAndSoDoesItsUndo() {
        JsonNode made = commit(
                operation("update", "/interfaces/interface[name=access]/vlan/interface-mode", "'value': 'TRUNK'"),
                operation("add", vlansOf("access"), "'value': 30"),
                operation("remove", vlansOf("single"), "'value': 10"),
                operation("add", vlansOf("single"), "'value': 40"));
        assertThat(List.of(vlans("access"), vlans("single"))).containsExactly("[30]", "[40]");

        undo(made);

        assertThat(List.of(vlans("access"), vlans("single"))).containsExactly("", "[10]");
    }

    @Test
    void listThatAColleagueHasDeletedIsNeitherCorrectedNorCreatedAtDelivery() {
        applied("add", VLANS, "'value': 30");
        device.delete(target, VLANS);
        assertThat(drift()).isEmpty();
        correct();
        assertThat(vlans("trunk")).isEmpty();

        Clients.Answer refused =
                clients.rest("POST", TRANSACTIONS, body(operation("add", VLANS, "'value': 40")), "wait=60");

        assertThat(refused.status()).isEqualTo(502);
        assertThat(refused.body().toString()).contains("cut off all others", "Or undo transaction ");
        assertThat(vlans("trunk")).isEmpty();
        applied("replace", VLANS, "'value': [30, 50]");
        assertThat(vlans("trunk")).isEqualTo("[30,50]");
    }

    @Test
    void previewOfAnUndoSaysThatItOpensOrCutsATrunk() {
        JsonNode added = applied("add", vlansOf("single"), "'value': 30");
        JsonNode removed = applied("remove", VLANS, "'value': 21");
        assertThat(previewOfUndo(added) + previewOfUndo(removed)).doesNotContain("carries");

        colleague(vlansOf("single"), "[30]");
        device.delete(target, VLANS);

        assertThat(previewOfUndo(added)).contains("then carries all of them");
        assertThat(previewOfUndo(removed)).contains("then carries only [21]");
    }

    @Test
    void automaticUndoKeepsAVlanThatHasBecomeTheLastOne() {
        send(
                "PATCH",
                "/system/v1.0.x/system/system/rollouts",
                json("{'policy': [{'name': 'slow', 'soak-time': 3000}]}"));
        String add = body(operation("add", vlansOf("single"), "'value': 30"));
        String url = "/api/v1/rollouts/"
                + send("POST", "/api/v1/rollouts/changes?policy=slow", add)
                        .path("id")
                        .asText();
        await().until(() -> send("GET", url, "").at("/waiting/for").asText().contains("soak time"));
        colleague(vlansOf("single"), "[30]");

        send("POST", url + "/abort", json("{'reason': 'enough'}"));

        await().until(() -> send("GET", url, "").has("ended"));
        assertThat(configuration()).doesNotContain("30");
        assertThat(vlans("single")).isEqualTo("[30]");
    }

    private String previewOfUndo(JsonNode change) {
        return send("POST", TRANSACTIONS + "/" + change.path("transaction") + "/rollback?dry-run=true", "")
                .toString();
    }

    @Test
    void noPolicyMakesATrunkAgainWithOnlySomeOfItsVlans() {
        applied("add", VLANS, "'value': 30");
        applied("update", "/interfaces/interface[name=access]/description", "'value': 'ours', 'import': true");
        device.delete(target, VLANS);
        colleague("/interfaces/interface[name=trunk]/vlan/interface-mode", "'ACCESS'");
        colleague("/interfaces/interface[name=access]/description", "'drift'");

        send("PUT", "/system/v1.0.x/system/system/targets/target/" + target + "/connection/drift-interval", "10");
        await().until(() -> !onDevice().toString().contains("drift"));

        assertThat(vlans("trunk")).isEmpty();
        assertThat(onDevice().findValuesAsText("interface-mode"))
                .filteredOn("ACCESS"::equals)
                .hasSize(2);
        awaitSync("drifted");
        assertThat(send("POST", TRANSACTIONS + "?dry-run=true", body(operation("add", VLANS, "'value': 31")))
                        .toString())
                .contains("no longer a trunk");
        correct();
        assertThat(vlans("trunk")).isEqualTo("[30]");
    }

    @Test
    void undoOfAWriteOfTheWholeListLeavesTheOtherVlansToOthersAgain() {
        applied("add", VLANS, "'value': 30");

        undo(applied("replace", VLANS, "'value': [50]"));
        assertThat(drift()).isEmpty();
        String deletion = body(operation("delete", "/interfaces", "'import': false"));
        undo(requireApplied(send("POST", TRANSACTIONS + "?allow-effects=overwrite", deletion)));
        assertThat(drift()).isEmpty();

        correct();
        assertThat(vlans("trunk")).isEqualTo("[10,'20..21',30,'100..110']");
    }

    @Test
    void deleteOfAPortTakesTheVlansThatWereNotImportedAndItsUndoBringsThemBack() {
        applied("add", VLANS, "'value': 30");

        String port = "/router/v1.0.x/" + target + "/interfaces/interface/trunk";
        assertThat(send("DELETE", port + "?dry-run=true", "").toString())
                .contains("is imported first")
                .doesNotContain("still on the device");
        JsonNode deleted = requireApplied(send("DELETE", port, ""));
        assertThat(onDevice().toString()).doesNotContain("100..110");

        undo(deleted);
        correct();
        assertThat(vlans("trunk")).isEqualTo("[10,'20..21',30,'100..110']");
    }

    @Test
    void refusedCorrectionDoesNotCountTheVlansOfOthersAsCarriedOut() {
        applied("add", VLANS, "'value': 30");
        device.refuse("no");
        try {
            clients.rest("POST", "/api/v1/targets/" + target + "/drift/correct", "", "");
            awaitSync("refused");
            assertThat(send("GET", "/api/v1/targets/" + target, "").toString()).doesNotContain("carried it out");
        } finally {
            device.behave();
        }
    }

    @Test
    void wildcardSkipsAndNamesTheTrunksThatItWouldOpen() {
        send("POST", "/api/v1/targets/" + target + "/import", "");
        String body = body(operation("remove", vlansOf("*"), "'value': 10"));

        JsonNode answer = send("POST", TRANSACTIONS, body);

        assertThat(List.of(vlans("trunk"), vlans("single"), vlans("open")))
                .containsExactly("['20..21','100..110']", "[10]", "");
        assertThat(answer.path("warnings").toString()).contains(target + " (single)", target + " (open)");
    }

    @Test
    void neighborIsFoundInAnotherSpellingAndOnlyItIsImported() {
        JsonNode preview = send(
                "POST",
                TRANSACTIONS + "?dry-run=true",
                body(operation("update", NEIGHBOR + "/config/description", "'value': 'ours', 'import': true")));
        assertThat(preview.at("/targets/0/edits").findValuesAsText("path"))
                .containsExactly(INSTANCE + "/neighbor[address=2001:db8::2]/config/description");

        applied("update", NEIGHBOR + "/config/description", "'value': 'ours', 'import': true");

        assertThat(configuration())
                .contains("'kind':'global'", "'routing':true", "'name':'transit'", "'name':'bogons'")
                .doesNotContain("2001:db8::3", "theirs", "hold-time", "drop", "peers", "DB8");
        colleague(INSTANCE + "/neighbor[address=2001:db8::3]/config/description", "'edited'");
        assertThat(drift()).isEmpty();

        undo(applied("delete", NEIGHBOR, "'import': true"));
        assertThat(onDevice().toString()).contains("ours", "edited");
    }

    @Test
    void keyThatIsNoValueOfItsTypeIsRefusedInEachKindOfEdit() {
        String wrong = INSTANCE + "/neighbor[address=nobody]";

        for (String kind : List.of("create", "replace", "update")) {
            assertThat(refusal(kind, wrong, "'value': {'address': '2001:db8::2'}"))
                    .contains("nobody");
        }
        for (String kind : List.of("add", "remove")) {
            assertThat(refusal(kind, wrong + "/config/import-policy", "'value': 'rest'"))
                    .contains("nobody");
        }
        assertThat(refusal("replace", wrong + "/address", "'value': '2001:db8::2'"))
                .contains("nobody");
    }

    @Test
    void entryKeepsItsStoredSpellingAtADeviceWithAnotherOne() {
        String neighbor = INSTANCE + "/neighbor[address=2001:DB8::A]";
        applied("update", neighbor, "'value': {'config': {'address': '2001:DB8::A'}}, 'import': true");
        assertThat(drift()).isEmpty();

        applied(
                "update",
                neighbor.toLowerCase(Locale.ROOT),
                "'value': {'config': {'address': '2001:db8::a', 'description': 'x'}}");
        assertThat(configuration()).contains("2001:DB8::A").doesNotContain("2001:db8::a");

        applied("delete", neighbor.toLowerCase(Locale.ROOT), "'import': false");
        assertThat(onDevice().toString()).doesNotContain("2001:db8::a");
    }

    @Test
    void entriesThatMeanTheSameCanEachBeDeleted() {
        String one = INSTANCE + "/neighbor[address=2001:DB8::B]";
        commit(
                operation("update", one, "'value': {'config': {'address': '2001:DB8::B'}}, 'import': true"),
                operation("update", one.toLowerCase(Locale.ROOT), "'value': {'config': {'address': '2001:db8::b'}}"));

        change("delete", one, "'import': false");
        assertThat(configuration()).contains("2001:db8::b").doesNotContain("2001:DB8::B");
        assertThat(onDevice().toString()).contains("2001:db8::b");

        applied("delete", one.toLowerCase(Locale.ROOT), "'import': false");
        assertThat(onDevice().toString()).doesNotContain("2001:db8::b");
    }

    @Test
    void partlyImportedEntryIsCreatedAgainOnlyOnRequest() {
        applied("update", NEIGHBOR + "/config/description", "'value': 'ours', 'import': true");
        applied("update", "/interfaces/interface[name=access]/description", "'value': 'ours', 'import': true");
        device.delete(target, INSTANCE);
        colleague("/interfaces/interface[name=access]/description", "'drift'");

        send("GET", "/api/v1/targets/" + target + "/drift", "");
        send("PUT", "/system/v1.0.x/system/system/targets/target/" + target + "/connection/drift-interval", "10");
        await().until(() -> !onDevice().toString().contains("drift"));
        assertThat(onDevice().toString()).doesNotContain("global");
        awaitSync("drifted");

        Clients.Answer refused = clients.rest(
                "POST",
                TRANSACTIONS,
                body(operation("update", NEIGHBOR + "/config/description", "'value': 'x'")),
                "wait=60");
        assertThat(refused.body().toString()).contains("does not show " + INSTANCE, "--correct");
        correct();
        assertThat(onDevice().toString()).contains("global");
    }

    @Test
    void editOfAPartlyImportedEntryImportsItsRest() {
        applied("update", NEIGHBOR + "/config/description", "'value': 'ours', 'import': true");

        applied("update", INSTANCE + "/group[name=transit]/hold-time", "'value': 30, 'import': true");
        undo(commit(
                operation("delete", POLICIES, "'import': false"), operation("delete", "/policies", "'import': false")));
        applied("delete", INSTANCE, "'import': false");
        applied("delete", "/policies/policy[name=rest]", "'import': false");

        assertThat(onDevice().toString()).doesNotContain("global", "2001:db8::3", "accept");
    }

    @Test
    void leafOfAnEntryThatNobodyHasIsRefusedOrSkipped() {
        String first = target;
        addRouter();
        device.delete(target, "/acl/rule[name=ssh]");
        String action = "/acl/rule[name=ssh]/action";

        assertThat(refusal("update", action, "'value': 'log', 'import': true")).contains("set the entry itself");
        String selected =
                "{'operation': 'update', 'selector': 'trimtab/name in (%s,%s)', 'path': '%s', 'value': 'log', 'import': true}"
                        .formatted(first, target, action);
        JsonNode answer = commit(selected);

        assertThat(answer.path("targets").findValuesAsText("target")).containsExactly(first);
        assertThat(answer.path("warnings").toString()).contains("So nothing is changed at " + target);
        String again = body(selected.replace("log", "drop"));
        assertThat(clients.postOnce("skip", TRANSACTIONS, again).body().path("transaction"))
                .isEqualTo(clients.postOnce("skip", TRANSACTIONS, again).body().required("transaction"));
        applied("update", "/acl/rule[name=ssh]", "'value': {'action': 'log'}, 'import': true");
    }

    @Test
    void newValueImportsWhatItRefersTo() {
        String other = INSTANCE + "/neighbor[address=2001:db8::3]/config/group";
        applied("update", other.replace("group", "description"), "'value': 'ours', 'import': true");

        assertThat(refusal("update", other, "'value': 'transit'"))
                .contains("--import")
                .doesNotContain("waive");
        applied("update", other, "'value': 'transit', 'import': true");

        assertThat(configuration()).contains("'hold-time':90");
    }

    @Test
    void policyIsInsertedAndMovedInItsChain() {
        String insert = "'value': 'peers', 'insert': 'after', 'point': 'bogons'";
        JsonNode inserted = applied("add", POLICIES, insert);
        assertThat(policies()).isEqualTo("['bogons','peers','rest']");
        assertThat(configuration()).contains("'name':'bogons'", "'name':'rest'");
        assertThat(change("add", POLICIES, insert).path("changed").asBoolean()).isFalse();

        JsonNode moved = applied("move", POLICIES, "'value': 'rest', 'insert': 'first'");
        assertThat(policies()).isEqualTo("['rest','bogons','peers']");

        undo(moved);
        undo(inserted);
        assertThat(policies()).isEqualTo("['bogons','rest']");
        colleague(POLICIES.toLowerCase(Locale.ROOT), "['rest']");
        assertThat(refusal("add", POLICIES, insert)).contains("no longer has the point 'bogons'");
        assertThat(refusal("add", POLICIES, insert.replace("bogons", "typo"))).contains("has no value 'typo'");
    }

    @Test
    void pointThatTheDeviceHasLostIsNamed() {
        applied("update", "/acl/rule[name=dns]", "'value': {'action': 'permit'}, 'insert': 'first'");
        device.delete(target, "/acl/rule[name=deny-all]");

        assertThat(change("move", "/acl/rule[name=dns]", "'insert': 'before', 'point': 'deny-all'")
                        .path("warnings")
                        .toString())
                .contains("no longer has the point 'deny-all'");
    }

    @Test
    @Needs("netconfd")
    void sameEditsWorkOverNetconf(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("router.yang"), yang);
        try (var router = new Netconfd(Program.HOME, folder, "--module=router")) {
            send(
                    "PUT",
                    "/system/v1.0.x/system/system/credentials/credential/lab/files",
                    router.credentials(router.port()).toString());
            String connection = "'port': " + router.port() + ", 'protocol': 'netconf', 'credentials': 'lab'";
            target = "filler";
            connect(connection);
            applied("update", "/", "'value': " + ROUTER);
            send("DELETE", "/api/v1/targets/filler", "");
            target = "netconf";
            connect(connection);

            JsonNode removed = applied("remove", VLANS, "'value': 105");
            JsonNode inserted = applied("add", POLICIES, "'value': 'peers', 'insert': 'before', 'point': 'rest'");
            assertThat(shown())
                    .contains("100..104", "106..110", "['bogons','peers','rest']")
                    .doesNotContain("DB8");
            assertThat(refusal("add", vlansOf("open"), "'value': 30")).contains("cut off all others");
            undo(inserted);
            undo(removed);
            applied("delete", INSTANCE + "/neighbor[address=2001:DB8::3]", "'import': true");

            assertThat(shown()).contains("105", "['bogons','rest']").doesNotContain("2001:db8::3");
            send("DELETE", "/api/v1/targets/netconf", "");
        }
    }

    private String shown() {
        return quoted(send("GET", "/api/v1/targets/" + target + "/import", ""));
    }

    private static String vlansOf(String port) {
        return "/interfaces/interface[name=" + port + "]/vlan/trunk-vlans";
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String quoted(JsonNode json) {
        return json.toString().replace('"', '\'');
    }

    private void colleague(String path, String value) {
        device.configure(target, path, json(value));
    }

    private String operation(String kind, String path, String members) {
        return "{'operation': '%s', 'target': '%s', 'path': '%s', %s}".formatted(kind, target, path, members);
    }

    private static String body(String... operations) {
        return json("{'operations': [" + String.join(",", operations) + "]}");
    }

    private JsonNode commit(String... operations) {
        return send("POST", TRANSACTIONS, body(operations));
    }

    private JsonNode change(String kind, String path, String members) {
        return commit(operation(kind, path, members));
    }

    private JsonNode applied(String kind, String path, String members) {
        return requireApplied(change(kind, path, members));
    }

    private void undo(JsonNode change) {
        requireApplied(send("POST", TRANSACTIONS + "/" + change.path("transaction") + "/rollback", ""));
    }

    private static JsonNode requireApplied(JsonNode answer) {
        assertThat(answer.at("/targets/0/status").asText()).as("%s", answer).isEqualTo("applied");
        return answer;
    }

    private String refusal(String kind, String path, String members) {
        Clients.Answer answer = clients.rest("POST", TRANSACTIONS, body(operation(kind, path, members)), "");
        assertThat(answer.status()).as("%s", answer).isBetween(400, 499);
        return answer.body().toString();
    }

    private JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, method.equals("GET") ? "" : "wait=60");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }

    private void awaitSync(String sync) {
        await().untilAsserted(() -> assertThat(send("GET", "/api/v1/targets/" + target, "")
                        .at("/state/sync")
                        .asText())
                .isEqualTo(sync));
    }

    private JsonNode drift() {
        JsonNode drift = send("GET", "/api/v1/targets/" + target + "/drift", "");
        assertThat(drift.path("known").asBoolean()).isTrue();
        return drift.path("edits");
    }

    private void correct() {
        int sets = device.sets();
        send("POST", "/api/v1/targets/" + target + "/drift/correct", "");
        await().until(() -> device.sets() > sets && drift().isEmpty());
    }

    private List<String> found(String list, String filter) {
        String query = "?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8);
        return send("GET", "/router/v1.0.x/" + target + list + query, "")
                .valueStream()
                .map(entry -> entry.findPath("name").asText())
                .toList();
    }

    private String configuration() {
        return quoted(send("GET", "/api/v1/targets/" + target + "/data?content=config", ""));
    }

    private JsonNode onDevice() {
        try {
            return new ObjectMapper().readTree(device.configuration(target).orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String policies() {
        return quoted(onDevice().findPath("import-policy"));
    }

    /** In ascending order; empty without a list. */
    private String vlans(String port) {
        return onDevice()
                .findPath("interface")
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(port)
                        && entry.path("vlan").has("trunk-vlans"))
                .map(entry -> entry.at("/vlan/trunk-vlans")
                        .valueStream()
                        .sorted(Comparator.comparingInt(
                                one -> Integer.parseInt(one.asText().replaceFirst("\\..*", ""))))
                        .map(RespelledEditsTest::quoted)
                        .collect(Collectors.joining(",", "[", "]")))
                .findFirst()
                .orElse("");
    }
}
