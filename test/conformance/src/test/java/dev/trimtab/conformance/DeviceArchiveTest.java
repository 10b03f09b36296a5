package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What an engineer asks about a switch of which Trimtab manages one value, at the command line. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start and addSwitch set the fields
class DeviceArchiveTest {
    private static final String MTU = "/interfaces/interface[name=eth1]/mtu";
    private static final String PASSWORD = "a-long-enough-password";

    private static final String LOGINS = """
        module logins { yang-version 1.1; namespace "urn:logins"; prefix l;
          container system { container ssh { presence "on"; leaf port { type uint16; } } }
          container accounts { list user { key name; leaf name { type string; } leaf password { type string; } } } }""";

    private Path sessions;
    private AcmeServer server;
    private Clients clients;
    private SimulatedDevice device;
    private Program trimtab;
    private int switches;
    private String target;
    private String friday;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        sessions = folder;
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        device = SimulatedDevice.startSwitch();
        trimtab = logIn("admin", server.password());
        for (String model : List.of("switch/1.0.0", "switch/2.0.0", "safe/1.0.0", "open/1.0.0")) {
            send("PUT", "/api/v1/models/" + model, DeviceModel.ofSwitch().upload());
        }
        set("/system/models/model[name=safe][version=1.0.0]/secret-path", "[\"/system/contact\"]");
        set("/system/models/model[name=open][version=1.0.0]/default-secrets", "false");
        send(
                "POST",
                "/api/v1/users",
                "{\"name\": \"olga\", \"password\": \"%s\", \"groups\": [\"operator\"]}".formatted(PASSWORD));
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        device.close();
    }

    @BeforeEach
    void addSwitch() {
        target = addSwitch("switch", "");
        run("set", "-t", target, MTU, "9000", "--wait", "60");
        friday = read(target).path("time").asText();
    }

    private String addSwitch(String model, String settings) {
        String name = "switch-" + ++switches;
        device.configure(name, "/", """
            {"trimtab-device:system": {"contact": "first-secret"},
             "trimtab-device:interfaces": {"interface": [{"name": "eth1"}]},
             "trimtab-switching:acl": {"rule": [{"name": "ssh", "action": "permit"}, {"name": "deny-all", "action": "deny"}]},
             "trimtab-switching:users": {"user": [{"name": "noc", "role": "admin"}]}}""");
        return connect(name, model, settings);
    }

    private String connect(String name, String model, String settings) {
        return connect(name, model, settings, device.port());
    }

    private String connect(String name, String model, String settings, int port) {
        send("POST", "/api/v1/targets", """
            {"name": "%s", "model": "%s", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false,
             "drift-events": "off", "drift-interval": 604800%s}}""".formatted(name, model, port, settings));
        await().until(() ->
                send("GET", url(name, ""), "").at("/state/sync").asText().equals("in-sync"));
        return name;
    }

    @Test
    void deviceIsShownWholeWithMarksAndLookingChangesNothing() {
        long transaction = lastTransaction();
        device.configure(target, MTU, "1400");

        assertThat(run("get", "-t", target, "--device"))
                .contains("\n    rule ssh\n", "*     mtu 1400   (Trimtab has 9000)", "*   interface eth1");
        assertThat(run("get", "-t", target, "--at", friday, MTU, "-o", "json")).isEqualToIgnoringWhitespace("9000");
        assertThat(trimtab.run("get", "-t", target).err()).contains("that Trimtab does not manage", "--device");
        assertThat(trimtab.run("get", "-t", target, "/acl/rule[name=ssh]").err())
                .contains("is not configured", "--device");
        assertThat(trimtab.run("get", "-t", target, MTU).err()).isEmpty();
        assertThat(trimtab.run("get", "-t", target, "--at", "2020-01-01").err()).contains("has no version as old as");
        assertThat(lastTransaction()).isEqualTo(transaction);
    }

    @Test
    void versionsAreStoredOnlyForChangesAndTellOwnEditsFromThoseAtTheDevice() {
        run("set", "-t", target, MTU, "8000", "--wait", "60");
        device.delete(target, "/users/user[name=noc]");
        read(target);
        int count = versions(target).size();
        read(target);
        assertThat(versions(target)).hasSize(count);
        assertThat(versions(target).at("/0/own-edits").findValuesAsText("path")).containsExactly(MTU);
        assertThat(versions(target).at("/0/device-edits").findValuesAsText("path"))
                .containsExactly("/users/user[name=noc]");

        device.configure(target, MTU, "1400");
        read(target);
        send("POST", url(target, "/drift/correct"), "");
        await().until(() -> read(target).toString().contains("8000"));

        assertThat(run("archive", target).lines().skip(1).limit(2))
                .satisfiesExactly(
                        line -> assertThat(line).contains("Trimtab", MTU),
                        line -> assertThat(line).contains("at the device", MTU));
    }

    @Test
    void timeBetweenAChangeAndTheNextReadHasThatChange() {
        run("set", "-t", target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}", "--wait", "60");
        String then = Instant.now().toString();
        assertThat(run("get", "-t", target, "--at", then)).containsSubsequence("ssh", "deny-all", "dns");
        device.configure(target, MTU, "1400");

        run("go-back", target, "--at", then, "--yes", "--wait", "60");

        assertThat(onDevice(target)).contains("9000", "dns");
        assertThat(run("get", "-t", target, "--at", friday)).doesNotContain("dns");
    }

    @Test
    void changeThatIsTakenBackAtTheDeviceBeforeTheNextReadEndsWithThatRead() {
        run("set", "-t", target, MTU, "8000", "--wait", "60");
        String then = Instant.now().toString();
        device.configure(target, MTU, "9000");
        String later = read(target).path("time").asText();

        assertThat(run("get", "-t", target, "--at", then, MTU)).contains("8000");
        assertThat(run("get", "-t", target, "--at", later, MTU)).contains("9000");
    }

    @Test
    void spareKeepsTheValuesOfOthersThatLaterUndosAndDeletesHaveLeft() {
        run("set", "-t", target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}", "--wait", "60");
        run("delete", "-t", target, "/acl/rule[name=dns]", "--yes", "--wait", "60");
        run("set", "-t", target, "/users/user[name=noc]/role", "guest", "--allow-effects", "overwrite", "--wait", "60");
        read(target);
        run("undo", Long.toString(lastTransaction()), "--wait", "60");
        run("set", "-t", target, "/acl/rule[name=ntp]", "{\"action\": \"permit\"}", "--wait", "60");
        run("delete", "-t", target, "/acl/rule[name=ntp]", "--yes", "--wait", "60");
        String spare = connect("spare-" + switches, "switch", "");

        run("targets", "replace", target, "--with", spare, "--yes", "--allow-effects=resume,interrupt", "--wait", "60");

        assertThat(onDevice(spare)).contains("ssh", "deny-all", "noc", "admin");
        assertThat(run("compare", "-t", target, "--with", spare)).contains("no difference");
    }

    @Test
    void timesAndTwinsAreCompared() {
        String twin = addSwitch("switch", "");
        device.configure(target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}");

        assertThat(run("compare", "-t", target, friday))
                .contains("rule[name=dns]")
                .doesNotContain("mtu");
        assertThat(run("compare", "-t", twin, "--with", target))
                .contains("rule[name=dns]", "9000")
                .doesNotContain("noc");
        assertThat(run("compare", "-t", twin, "--with", target, "--configured")).doesNotContain("dns");
    }

    @Test
    void questionsAndRulesUseTheArchiveAndSayHowOldItIs() {
        assertThat(run(
                        "ask",
                        "-l",
                        "trimtab/name=" + target,
                        "/acl/rule",
                        "action = deny",
                        "--archive",
                        "--save",
                        "no-deny"))
                .contains(
                        "rule[name=deny-all]",
                        "this answer is from the archive; the oldest version in it was read at 20");
        await().until(() -> send("GET", "/api/v1/alarms", "").toString().contains("no-deny"));
        assertThat(send("GET", "/api/v1/compliance-rules", "").findValues("oldest"))
                .hasSize(1);

        device.delete(target, "/acl/rule[name=deny-all]");
        read(target);

        await().until(() -> !send("GET", "/api/v1/alarms", "").toString().contains("no-deny"));
    }

    @Test
    void goingBackNamesWhatBecomesManagedNeedsConsentForAccountsAndIsUndone() {
        device.delete(target, "/users/user[name=noc]");
        device.configure(target, "/users/user[name=new]", "{\"role\": \"admin\"}");
        device.configure(target, "/acl/rule[name=ssh]/action", "\"deny\"");
        long transaction = lastTransaction();

        assertThat(trimtab.run("go-back", target, "--at", friday, "--dry-run").text())
                .contains("Trimtab manages this from then on", "/acl/rule[name=ssh]")
                .contains("deletes the account /users/user[name=new]", "revives the account /users/user[name=noc]");
        assertThat(clients.rest("POST", "/api/v1/transactions?allow-effects=delete", back(target, friday), "")
                        .body()
                        .toString())
                .contains("revives the account");
        assertThat(lastTransaction()).isEqualTo(transaction);

        run("go-back", target, "--at", friday, "--yes", "--allow-effects=delete,resume", "--wait", "60");
        assertThat(onDevice(target)).contains("noc", "permit", "deny-all").doesNotContain("new");

        String restore = Long.toString(lastTransaction());
        assertThat(trimtab.run("undo", restore).text()).contains("deletes the account /users/user[name=noc]");
        run("undo", restore, "--allow-effects=delete", "--wait", "60");
        assertThat(onDevice(target)).contains("new", "deny-all").doesNotContain("noc", "permit");
    }

    @Test
    void accountsOfAnUnknownModelNeedConsentAndHashesAreNotWrittenBack() throws IOException {
        LoadedModel model = addLogins("logins");
        set("/system/models/model[name=logins][version=1.0.0]/secret-path", "[\"/accounts/user/password\"]");
        try (var box = SimulatedDevice.start(model, 0)) {
            box.configure("box", "/", """
                {"logins:system": {"ssh": {}}, "logins:accounts": {"user": [{"name": "ann", "password": "old-word"},
                 {"name": "bob", "password": "bobs-word"}, {"name": "cy", "password": "$6$salt$old"}]}}""");
            String then =
                    read(connect("box", "logins", "", box.port())).path("time").asText();
            assertThat(run("get", "-t", "box", "--device")).contains("\n  system\n    ssh\n");
            box.configure("box", "/accounts/user[name=ann]/password", "\"new-word\"");
            box.configure("box", "/accounts/user[name=cy]/password", "\"$6$salt$new\"");
            box.configure("box", "/accounts/user[name=eve]", "{\"password\": \"eves-word\"}");
            box.delete("box", "/accounts/user[name=bob]");

            Clients.Answer refused = clients.rest("POST", "/api/v1/transactions", back("box", then), "");
            Program olga = logIn("olga", PASSWORD);
            JsonNode preview = new ObjectMapper()
                    .readTree(olga.run("go-back", "box", "--at", then, "--dry-run", "-o", "json")
                            .out());

            assertThat(refused.status()).isGreaterThanOrEqualTo(400);
            assertThat(preview.path("effects").toString())
                    .contains(
                            "deletes the account /accounts/user[name=eve]",
                            "revives the account /accounts/user[name=bob]")
                    .contains("revives the password or key /accounts/user[name=ann]/password");
            assertThat(preview.at("/targets/0/edits").findValuesAsText("path"))
                    .contains("/accounts/user[name=ann]/password");
            assertThat(preview.toString())
                    .contains("the device shows only a hash: /accounts/user[name=cy]/password")
                    .containsOnlyOnce("from then on")
                    .doesNotContain("old-word", "new-word", "bobs-word", "eves-word");

            run("go-back", "box", "--at", then, "--yes", "--allow-effects=delete,resume", "--wait", "60");
            assertThat(box.configuration("box").orElseThrow())
                    .contains("old-word", "bobs-word", "$6$salt$new")
                    .doesNotContain("eve");
        }
    }

    @Test
    void spareGetsNoAccountWhosePasswordCannotBeGiven() throws IOException {
        LoadedModel model = addLogins("spares");
        run("models", "secrets", "spares", "--secret", "/accounts/user/password");
        try (var box = SimulatedDevice.start(model, 0)) {
            box.configure("burnt", "/", """
                {"logins:system": {"ssh": {"port": 22}}, "logins:accounts": {"user": [{"name": "guest"},
                 {"name": "ann", "password": "anns-word"}, {"name": "cy", "password": "$6$salt$cy"}]}}""");
            read(connect("burnt", "spares", "", box.port()));
            box.configure("spare", "/system/ssh", "{}");
            read(connect("spare", "spares", "", box.port()));

            Program.Outcome outcome = logIn("olga", PASSWORD)
                    .run(
                            "targets",
                            "replace",
                            "burnt",
                            "--with",
                            "spare",
                            "--yes",
                            "--allow-effects",
                            "resume,interrupt",
                            "--wait",
                            "60");

            assertThat(outcome.exit()).as(outcome.text()).isZero();
            assertThat(box.configuration("spare").orElseThrow())
                    .contains("22", "guest")
                    .doesNotContain("ann", "cy");
            assertThat(outcome.text()).contains("the account would lack its password", "user[name=ann]");
        }
    }

    @Test
    void goingBackRemovesARuleWholeAlthoughTheModelLacksOneOfItsNodes() throws IOException {
        String yang = """
            module filters { namespace "urn:filters"; prefix f; container filters { leaf title { type string; }
              list filter { key id; leaf id { type uint8; } leaf source { type string; } %s
                leaf verdict { type string; mandatory true; } } } }""";
        ObjectNode upload = JsonNodeFactory.instance.objectNode();
        upload.putArray("source")
                .addObject()
                .put("file-name", "filters.yang")
                .put("text", yang.formatted(""))
                .put("implemented", true);
        send("PUT", "/api/v1/models/filters/1.0.0", upload.toString());
        var larger = new YangSource("filters.yang", yang.formatted("leaf log { type boolean; }"), true);
        try (var box = SimulatedDevice.start(
                LoadedModel.load(new ModelDescription(new ModelId("filters", "1.0.0"), "", List.of(larger))), 0)) {
            box.configure("wall", "/filters/title", "\"wall\"");
            String then = read(connect("wall", "filters", "", box.port()))
                    .path("time")
                    .asText();
            box.configure(
                    "wall",
                    "/filters/filter[id=1]",
                    "{\"source\": \"10.0.0.0/8\", \"verdict\": \"permit\", \"log\": true}");

            Clients.Answer refused = clients.rest("POST", "/api/v1/transactions", back("wall", then), "wait=60");

            assertThat(box.configuration("wall").orElseThrow()).contains("10.0.0.0/8");
            assertThat(refused.body().path("effects").toString()).contains("overwrite", "filter[id=1]");
            send("POST", "/api/v1/transactions?allow-effects=overwrite", back("wall", then));
            assertThat(box.configuration("wall").orElseThrow()).doesNotContain("permit");
        }
    }

    @Test
    void automaticCorrectionIsARowOfTheHistory() {
        device.configure(target, MTU, "1400");

        set("/system/targets/target[name=" + target + "]/connection", "{\"drift\": \"correct\"}");

        await().untilAsserted(() -> assertThat(
                        run("history", "-t", target).lines().skip(1).findFirst().orElseThrow())
                .contains("drift policy", "applied", "Correction of " + MTU));
        assertThat(run("history", "-t", target, "--path", "/acl")).doesNotContain("Correction");
        JsonNode first = send("GET", "/api/v1/history?kind=change&limit=1&target=" + target, "");
        assertThat(send(
                                "GET",
                                "/api/v1/history?kind=change&target=" + target + "&before="
                                        + first.path("next").asText(),
                                "")
                        .toString())
                .contains("Add interface eth1")
                .doesNotContain("Correction");
    }

    @Test
    void whoeverMayChangeAllOfADeviceMaySaveAndTestIt() {
        send(
                "POST",
                "/api/v1/users",
                "{\"name\": \"rita\", \"password\": \"%s\", \"groups\": [\"reader\", \"operator@other\"]}"
                        .formatted(PASSWORD));
        String save = "/system/targets/target[name=" + target + "]/save";
        Program olga = logIn("olga", PASSWORD);
        Program rita = logIn("rita", PASSWORD);

        assertThat(olga.run("call", "-t", "system", save).err()).contains("the server does not save this device");
        assertThat(olga.run("targets", "test", target).text()).contains("works").doesNotContain("may not");
        assertThat(olga.run("call", "-t", "system", save.replace("save", "reboot"))
                        .err())
                .contains("may not call");
        assertThat(rita.run("call", "-t", "system", save).err()).contains("may not call");
        assertThat(rita.run("targets", "test", target).err()).contains("may not call");
    }

    @Test
    void passwordThatNobodyHasMarkedIsArchivedAndHidden() throws IOException {
        try (var box = SimulatedDevice.start(addLogins("unmarked"), 0)) {
            box.configure("bare", "/accounts/user[name=ann]", "{\"password\": \"anns-word\"}");
            connect("bare", "unmarked", "", box.port());
            Program olga = logIn("olga", PASSWORD);

            assertThat(olga.run("get", "-t", "bare", "--device").text())
                    .contains("ann", "(secret)")
                    .doesNotContain("anns-word");
            assertThat(run("get", "-t", "bare", "--device")).contains("anns-word");
        }
    }

    @Test
    void goingBackIsVerifiedIfAnUndoCanGiveTheAccountsBack() throws IOException {
        LoadedModel model = addLogins("verified");
        run("models", "secrets", "verified", "--secret", "/accounts/user/password");
        try (var box = SimulatedDevice.start(model, 0)) {
            box.configure("gate", "/accounts/user[name=ann]", "{\"password\": \"anns-word\"}");
            String then = read(connect("gate", "verified", "", box.port()))
                    .path("time")
                    .asText();
            box.delete("gate", "/accounts/user[name=ann]");
            box.configure("gate", "/accounts/user[name=eve]", "{\"password\": \"$6$salt$eve\"}");
            Program olga = logIn("olga", PASSWORD);
            String[] verified = {
                "go-back",
                "gate",
                "--at",
                then,
                "--yes",
                "--allow-effects=delete,resume,overwrite",
                "--verify",
                "--settle",
                "1s"
            };

            assertThat(olga.run(verified).err()).contains("an undo could not repair", "user[name=eve]");

            box.configure("gate", "/accounts/user[name=eve]/password", "\"eves-word\"");
            String withoutConsent = "{\"verify\": {}, " + back("gate", then).substring(1);
            assertThat(clients.rest("POST", "/api/v1/transactions", withoutConsent, "")
                            .status())
                    .isBetween(400, 499);
            Program.Outcome outcome = olga.run(verified);
            assertThat(outcome.exit()).as(outcome.text()).isZero();
            assertThat(box.configuration("gate").orElseThrow())
                    .contains("anns-word")
                    .doesNotContain("eve");
            String id = send("GET", "/api/v1/history?kind=change&target=gate", "")
                    .at("/rows/0/transactions/0")
                    .asText();
            assertThat(outcome.text()
                            + olga.run("rollouts", "-o", "json").text()
                            + olga.run("history", id, "-o", "json").text())
                    .doesNotContain("anns-word", "eves-word");
        }
    }

    @Test
    void changeIsUndoneInTheHistoryOnlyWhenTheDeviceHasConfirmedTheUndo() {
        run("set", "-t", target, MTU, "8000", "--wait", "60");
        String change = Long.toString(lastTransaction());
        device.stop();
        try {
            run("undo", change);

            assertThat(run("history", "-t", target))
                    .contains("partly undone: by admin; " + target + " may still have the change");
        } finally {
            device.resume();
        }
        await().until(() -> run("history", "-t", target).contains("; undone: by admin"));
    }

    @Test
    void historyHasTheEditThatIsTakenBackAndInventsNoneAfterTheUndos() {
        device.configure(target, MTU, "1400");
        device.configure(target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}");
        run("go-back", target, "--at", friday, "--yes", "--wait", "60");
        long change = lastTransaction();
        read(target);
        assertThat(versions(target).at("/1/device-edits").findValuesAsText("path"))
                .contains(MTU);

        run("undo", Long.toString(change), "--wait", "60");
        read(target);

        assertThat(versions(target).at("/0/own-edits").findValuesAsText("path")).contains(MTU);
        assertThat(versions(target).at("/0/device-edits")).isEmpty();
        assertThat(send("GET", "/api/v1/history?kind=change&target=" + target, "")
                        .at("/rows/0/what")
                        .asText())
                .startsWith("Undo of an import: 1 node is no longer managed, and stays at the device")
                .doesNotContain("Delete");
    }

    @Test
    void comparisonWithATimeBeforeTheArchiveBeginsAtItsOldestVersion() {
        device.configure(target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}");

        assertThat(run("compare", "-t", target, "2020-01-01"))
                .contains("rule[name=dns]", "The archive begins at")
                .doesNotContain("ssh");
    }

    @Test
    void goingBackIsVerifiedAndARepeatedRequestGetsItsFirstResult() {
        device.configure(target, "/acl/rule[name=dns]", "{\"action\": \"permit\"}");
        run("go-back", target, "--at", friday, "--yes", "--verify", "--settle", "1s");
        assertThat(onDevice(target)).doesNotContain("dns");

        device.configure(target, MTU, "1400");
        JsonNode first = clients.postOnce(target, "/api/v1/transactions", back(target, friday))
                .body();
        assertThat(clients.postOnce(target, "/api/v1/transactions", back(target, friday))
                        .body()
                        .path("transaction")
                        .asLong())
                .isPositive()
                .isEqualTo(first.path("transaction").asLong());
        assertThat(onDevice(target)).contains("9000");
    }

    @Test
    void commandGoesBackToARevisionAndLeavesNoDraft() {
        String revision = send("GET", url(target, ""), "").path("revision").asText();
        run("set", "-t", target, MTU, "8000", "--wait", "60");

        assertThat(run("go-back", target, "--revision", revision, "--dry-run")).contains("9000");
        assertThat(send("GET", "/api/v1/change-sets", "").get("changeSets")).isEmpty();
        run("go-back", target, "--revision", revision, "--yes", "--wait", "60");

        assertThat(onDevice(target)).contains("9000");
    }

    @Test
    void spareGetsTheWholeLastConfigurationWithTheChangesThatNoVersionHas() {
        run("set", "-t", target, "/interfaces/interface[name=eth1]/description", "uplink", "--wait", "60");
        run("set", "-t", target, "/system/hostname", "leaf", "--wait", "60");
        String spare = "spare-" + switches;
        device.configure(spare, "/users/user[name=factory]", "{\"role\": \"admin\"}");
        connect(spare, "switch", "");

        assertThat(trimtab.run(
                                "targets",
                                "replace",
                                target,
                                "--with",
                                spare,
                                "--yes",
                                "--allow-effects=delete,resume,interrupt",
                                "--wait",
                                "60")
                        .text())
                .contains("deletes the account /users/user[name=factory]");

        assertThat(run("compare", "-t", target, "--with", spare)).contains("no difference");
        assertThat(onDevice(spare)).contains("uplink", "leaf", "9000", "deny-all", "noc");
    }

    @Test
    void exchangedNamesOfAReplacementEmptyNoDevice() {
        for (int port = 2; port < 30; port++) {
            device.configure(target, "/interfaces/interface[name=eth" + port + "]/mtu", "9000");
        }
        String spare = addSwitch("switch", "");
        read(spare);
        String had = onDevice(target);
        long last = lastTransaction();

        Program.Outcome exchanged =
                trimtab.run("targets", "replace", spare, "--with", target, "--yes", "--allow-effects=interrupt");
        Program.Outcome ordered = trimtab.run("targets", "replace", target, "--with", spare, "--yes");

        assertThat(exchanged.err()).contains("deletes most of the device's configuration", "--allow-effects");
        assertThat(ordered.err()).contains("the addresses of " + target + ", which still answers");
        assertThat(onDevice(target)).isEqualTo(had);
        assertThat(lastTransaction()).as("nothing is imported").isEqualTo(last);
    }

    @Test
    void deletionOfAnAccountNeedsConsentWhetherOrNotItIsManaged() {
        String noc = "/users/user[name=noc]";
        long last = lastTransaction();

        assertThat(trimtab.run("delete", "-t", target, noc, "--import").err()).contains("deletes the account " + noc);
        assertThat(lastTransaction()).as("nothing is imported").isEqualTo(last);
        run("import", target, "--path", noc);
        assertThat(trimtab.run("delete", "-t", target, noc).err()).contains("deletes the account " + noc);

        run("delete", "-t", target, noc, "--allow-effects=delete", "--wait", "60");
        assertThat(onDevice(target)).doesNotContain("noc");
    }

    @Test
    void secretsAreMaskedAndNeitherComparedNorCopiedForThoseWhoMayNotSeeThem() {
        String safe = addSwitch("safe", "");
        String twin = addSwitch("safe", "");
        String then = read(safe).path("time").asText();
        device.configure(safe, "/system/contact", "\"second-secret\"");
        device.configure(safe, MTU, "1400");
        read(safe);
        read(twin);
        Program olga = logIn("olga", PASSWORD);

        assertThat(olga.run("get", "-t", safe, "--device").text()
                        + olga.run("archive", safe, "-o", "json").text()
                        + olga.run("compare", "-t", safe, then).text()
                        + olga.run("go-back", safe, "--at", then, "--dry-run", "-o", "json")
                                .text())
                .contains("contact")
                .doesNotContain("first-secret", "second-secret");
        assertThat(olga.run("compare", "-t", safe, "--with", twin).text())
                .contains("mtu", "Secrets that you may not see are not compared")
                .doesNotContain("contact");
        assertThat(run("compare", "-t", safe, "--with", twin))
                .contains("contact")
                .doesNotContain("not compared");
        assertThat(olga.run(
                                "targets",
                                "replace",
                                safe,
                                "--with",
                                twin,
                                "--yes",
                                "--allow-effects=interrupt",
                                "--wait",
                                "60")
                        .text())
                .contains("you may not restore this secret: /system/contact");
        assertThat(onDevice(twin)).contains("first-secret", "1400");

        run("go-back", safe, "--at", then, "--yes", "--wait", "60");
        assertThat(onDevice(safe)).contains("first-secret");
    }

    @Test
    void goingBackToARevisionRestoresASecret() {
        String safe = addSwitch("safe", "");
        run("set", "-t", safe, "/system/contact", "second-secret", "--wait", "60");
        String revision = send("GET", url(safe, ""), "").path("revision").asText();
        run("set", "-t", safe, "/system/contact", "third-secret", "--wait", "60");

        run("go-back", safe, "--revision", revision, "--yes", "--wait", "60");

        assertThat(onDevice(safe)).contains("second-secret");
    }

    @Test
    void bothWaysBackLeadAcrossAMigration() {
        String revision = send("GET", url(target, ""), "").path("revision").asText();
        set("/system/targets/target[name=" + target + "]/version", "\"2.0.0\"");
        run("set", "-t", target, MTU, "8000", "--wait", "60");
        run("go-back", target, "--revision", revision, "--yes", "--wait", "60");
        assertThat(onDevice(target)).contains("9000");

        device.delete(target, "/acl/rule[name=ssh]");
        read(target);
        run("go-back", target, "--at", friday, "--yes", "--wait", "60");

        assertThat(onDevice(target)).containsSubsequence("ssh", "deny-all");
    }

    @Test
    void comparisonAcrossAMigrationHasOnlyTheValuesThatDiffer() {
        set("/system/targets/target[name=" + target + "]/version", "\"2.0.0\"");
        device.configure(target, "/acl/rule[name=ssh]/port", "22");
        device.configure(target, "/system/hostname", "\"leaf\"");
        await().until(() -> read(target).path("version").asText().equals("2.0.0"));
        read(target);

        assertThat(run("compare", "-t", target, friday).lines().skip(1))
                .containsExactlyInAnyOrder("+ /acl/rule[name=ssh]/port = 22", "+ /system/hostname = leaf");
        assertThat(run("archive", target)).containsOnlyOnce("first read").contains("read with another model");

        device.delete(target, "/acl/rule[name=ssh]");
        device.configure(target, "/acl/rule[name=ssh]", "{\"action\": \"permit\"}");
        assertThat(run("compare", "-t", target, friday)).as("the order differs").contains("deny-all");
    }

    @Test
    void whatTheModelOfThatTimeLackedIsNamedAndNeverDeleted() {
        send("PUT", "/api/v1/models/growing/1.0.0", new DeviceModel().upload());
        send("PUT", "/api/v1/models/growing/2.0.0", DeviceModel.ofSwitch().upload());
        String old = addSwitch("growing", "");
        JsonNode then = read(old);
        assertThat(then.path("skipped").toString()).contains("acl", "the model does not have it");
        set("/system/targets/target[name=" + old + "]/version", "\"2.0.0\"");
        device.configure(old, MTU, "1400");
        await().until(() -> read(old).path("version").asText().equals("2.0.0"));

        assertThat(trimtab.run("go-back", old, "--at", then.path("time").asText(), "--yes", "--wait", "60")
                        .text())
                .contains("cannot be restored", "acl");

        assertThat(onDevice(old)).contains("ssh", "noc").doesNotContain("1400");
    }

    @Test
    void settingAndUnmarkedSecretsTurnTheArchiveOff() {
        assertThat(trimtab.run("get", "-t", addSwitch("switch", ", \"archive\": false"), "--device")
                        .err())
                .contains("turned off by connection/archive");
        assertThat(trimtab.run("get", "-t", addSwitch("open", ""), "--device").err())
                .contains("turned off by the model's default-secrets");
    }

    @Test
    void replacementOfADeadDeviceSaysThatItsArchiveIsOff() throws IOException {
        try (var box = SimulatedDevice.startSwitch()) {
            connect("dead", "open", "", box.port());
        }
        await().until(() -> !send("GET", url("dead", ""), "")
                .at("/state/connection")
                .asText()
                .equals("connected"));

        assertThat(trimtab.run("targets", "replace", "dead", "--with", addSwitch("open", ""), "--yes")
                        .err())
                .contains("turned off by the model's default-secrets");
    }

    @Test
    void observedDeviceHasVersionsAndIsNotWrittenTo() {
        String observed = addSwitch("switch", ", \"observe-only\": true");
        String then = read(observed).path("time").asText();
        device.configure(observed, MTU, "1400");

        assertThat(run("compare", "-t", observed, then)).contains("1400");
        assertThat(trimtab.run("go-back", observed, "--at", then, "--yes").err())
                .contains("only observed");
    }

    @Test
    void deviceThatDoesNotAnswerIsShownAsItWasLastRead() {
        device.stop();
        try {
            Program.Outcome outcome = trimtab.run("get", "-t", target, "--device");

            assertThat(outcome.out()).contains("rule ssh");
            assertThat(outcome.err()).contains("this is its last version");
            assertThat(outcome.exit()).isNotZero();
            assertThat(trimtab.run("compare", "-t", target, friday).out())
                    .contains("the device may differ by now")
                    .doesNotContain("no difference");
        } finally {
            device.resume();
        }
    }

    private LoadedModel addLogins(String name) {
        var source = new YangSource("logins.yang", LOGINS, true);
        var model = LoadedModel.load(new ModelDescription(new ModelId(name, "1.0.0"), "Accounts", List.of(source)));
        var upload = JsonNodeFactory.instance.objectNode();
        upload.withArrayProperty("source")
                .addObject()
                .put("file-name", "logins.yang")
                .put("implemented", true)
                .put("text", LOGINS);
        send("PUT", "/api/v1/models/" + name + "/1.0.0", upload.toString());
        return model;
    }

    private Program logIn(String user, String password) {
        Program program = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", sessions.resolve(user + ".json").toString()));
        Program.Outcome login =
                program.runWithInput(password + "\n", "login", "--server", server.restUrl(), "--user", user);
        assertThat(login.exit()).as(login.text()).isZero();
        return program;
    }

    private static String back(String name, String time) {
        return "{\"go-back\": {\"target\": \"%s\", \"at\": \"%s\"}}".formatted(name, time);
    }

    private String run(String... arguments) {
        Program.Outcome outcome = trimtab.run(arguments);
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.out();
    }

    /** Reads a device whole. A comparison waits for a change that is on its way. */
    private JsonNode read(String name) {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> clients.rest("GET", url(name, "/device?read=true"), "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"));
    }

    private JsonNode versions(String name) {
        return send("GET", url(name, "/versions"), "").path("versions");
    }

    private long lastTransaction() {
        return send("GET", "/api/v1/transactions?limit=1&target=" + target, "")
                .at("/transactions/0/transaction")
                .asLong();
    }

    private void set(String path, String json) {
        send("POST", "/api/v1/transactions", """
            {"operations": [{"operation": "update", "target": "system", "path": "%s", "value": %s}]}""".formatted(path, json));
    }

    private String onDevice(String name) {
        return device.configuration(name).orElseThrow();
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
