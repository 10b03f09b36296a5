package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.netconf.Habit;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.netconf.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What goes into the archive of a NETCONF router, and what the archive doubts or leaves out. */
@SuppressWarnings("NullAway.Init") // each test starts its device
@Tag("integration")
class ArchiveContentTest {
    private static final String WEEKLY = ",'drift-interval':604800";
    private static final String REPORT = ",'drift':'report'";
    private static final String PASSWORD = "a-long-enough-password";
    private static final String OTHERS = """
        <configuration><location>roof</location><version>0</version><user><name>noc</name><class>admin</class><uid>0</uid></user>\
        <rule><name>ssh</name></rule><rule><name>deny-all</name></rule></configuration>""";

    @TempDir
    private static Path folder;

    private static AcmeServer server;
    private static Clients clients;
    private static Program trimtab;

    private final List<AutoCloseable> started = new ArrayList<>();
    private SimulatedDevice device;
    private RouterTarget target;

    @BeforeAll
    static void startServer() throws IOException {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        RouterTarget.addModel(clients);
        trimtab = logIn("admin", server.password());
    }

    @AfterAll
    static void stopServer() {
        clients.close();
        server.close();
    }

    @AfterEach
    void stopDevice() throws Exception {
        for (AutoCloseable one : started.reversed()) {
            one.close();
        }
    }

    @Test
    void emptyAnswerIsDoubtedUntilTheDeviceAnswersAgain() throws IOException {
        start(Vendor.STANDARD, REPORT);
        read();

        device.restartEmpty();
        awaitDoubt();

        assertThat(run("archive", target.name())).contains("doubted: most of the device is gone");
        target.awaitWords("/api/v1/alarms", "trimtab go-back " + target.name() + " --at now'");
        device.configure(OTHERS);
        read();
        assertThat(versions().get(0).has("doubted")).isFalse();
        awaitNoAlarm();
    }

    /** With nine more values, Trimtab manages most of the router. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'host-name':'a'}",
                "{'host-name':'a','user':[{'name':'a','class':'x','uid':1},{'name':'b','class':'x','uid':2},{'name':'c','class':'x','uid':3}]}"
            })
    void partlyManagedRouterThatRestartsEmptyIsDoubtedAndTheAlarmsCommandBringsItBack(String managed)
            throws IOException {
        start(Vendor.STANDARD, REPORT);
        target.apply("PATCH", "/configuration", managed);
        read();

        device.restartEmpty();
        await().until(() -> device.read("running", "//host-name").contains("a"));
        target.awaitWords("/api/v1/alarms", target.name() + " has lost most");
        device.configure("<clock><zone>CET</zone></clock>");
        read();

        assertThat(versions().get(0).path("doubted").asBoolean()).isTrue();
        assertThat(versions().findValues("own-edits").toString()).doesNotContain("noc", "roof");
        runCommandOfAlarm();
        assertThat(device.read("running", "//location | //rule/name | //user/name"))
                .contains("roof", "ssh", "deny-all", "noc");
        read();
        awaitNoAlarm();
    }

    @Test
    void onlyWhoeverMayWriteTheTargetAcceptsADoubtedVersion() throws IOException {
        start(Vendor.STANDARD, REPORT);
        read();
        assertThat(trimtab.run("archive", target.name(), "--accept").err()).contains("is not doubted");
        device.replace("<configuration><location>roof</location></configuration>", "");
        awaitDoubt();
        target.awaitWords("/api/v1/alarms", target.name() + " has lost most");

        assertThat(user("reader").run("archive", target.name(), "--accept").err())
                .contains("needs the right to write all");
        assertThat(run("archive", target.name(), "--accept")).contains("accepted the version of");

        awaitNoAlarm();
        target.awaitWords("/api/v1/audit?user=admin", target.entry() + "/versions/accept (the version of");
        device.configure("<clock><zone>CET</zone></clock>");
        read();
        assertThat(versions().findValues("doubted")).isEmpty();
    }

    @Test
    void whatTrimtabDeletesItselfIsNoLoss() throws IOException {
        start(Vendor.STANDARD, REPORT);
        target.send("POST", target.entry() + "/import", "");
        read();

        run("delete", "-t", target.name(), "/configuration", "--yes", "--allow-effects=delete", "--wait", "60");
        read();

        assertThat(device.read("running", "//name")).isEmpty();
        assertThat(versions().findValues("doubted")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {REPORT, ",'observe-only':true,'drift':'report'"})
    void valueThatChangesAtEachReadSoonCausesNoVersions(String settings) throws IOException {
        start(Vendor.STANDARD, settings);
        read();
        changeAtEachRead("<version>%d</version>", 1, 3);
        int count = versions().size();
        JsonNode revision = target.send("GET", target.entry(), "").path("revision");

        changeAtEachRead("<version>%d</version>", 4, 8);

        assertThat(versions()).hasSize(count);
        assertThat(target.send("GET", target.entry(), "").path("revision")).isEqualTo(revision);
        assertThat(skipped()).contains("/configuration/version", "it changes by itself");
        changeAtEachRead("<version>%d</version><location>cellar</location>", 9, 9);
        assertThat(versions().at("/0/device-edits").findValuesAsText("path"))
                .containsExactly("/configuration/location");
    }

    @Test
    void managedValuesAccountsAndValuesThatReturnAreNeverRestless() throws IOException {
        start(Vendor.STANDARD, REPORT + ",'not-compared':['/configuration/host-name','/configuration/user']");
        target.apply("PUT", "/configuration", "{'host-name':'a'}");
        read();

        for (int i = 1; i < 7; i++) {
            changeAtEachRead(
                    "<host-name>%1$d</host-name><user><name>noc</name><uid>%1$d</uid></user><version>" + i % 2
                            + "</version>",
                    i,
                    i);
        }

        assertThat(skipped()).isEmpty();
        assertThat(versions().at("/0/device-edits")).hasSize(3);
    }

    @Test
    void valueWhoseEditsTheDeviceAnnouncesIsNeverRestless() throws IOException {
        start(Vendor.STANDARD, REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        target.awaitWords(target.entry(), "\"drift-detection\":\"events\"");
        read();

        for (int i = 1; i < 6; i++) {
            device.configure("<configuration><version>" + i + "</version></configuration>", "alice", "192.0.2.1");
            read();
            assertThat(versions().at("/0/authors/0/user").asText()).isEqualTo("alice");
        }

        assertThat(skipped()).isEmpty();
    }

    @Test
    void settingNamesAValueThatIsNotCompared() throws IOException {
        start(Vendor.STANDARD, REPORT + ",'not-compared':['/configuration/version']");
        read();

        changeAtEachRead("<version>%d</version>", 1, 2);

        assertThat(versions()).hasSize(1);
    }

    @Test
    void anotherLoginStartsAVersionAndWhatOnlyItSeesIsNobodysEdit() throws IOException {
        start(Vendor.STANDARD, REPORT);
        read();
        assertThat(versions().at("/0/login").asText()).isEqualTo("netconf");

        target.send(
                "PUT",
                "/system/v1.0.x/system/system/credentials/credential/" + target.name() + "/files",
                device.credentials(device.port()).put("username", "root").toString());
        device.replace(OTHERS + "<clock><zone>CET</zone></clock>", "");

        await().untilAsserted(() -> {
            read();
            assertThat(versions().at("/0/login").asText()).isEqualTo("root");
        });
        assertThat(versions().at("/0/device-edits")).isEmpty();
    }

    @Test
    void noWayBackTakesADoubtedVersionUntilItIsAccepted() throws IOException {
        start(Vendor.STANDARD, REPORT);
        String good = read();
        device.replace("<configuration><location>cellar</location></configuration>", "");
        awaitDoubt();
        String lost = read();
        device.configure(OTHERS);
        read();

        assertThat(goBack(lost)).contains("has lost most of the device", "the version of " + good + " is taken");
        assertThat(device.read("running", "//location | //rule/name")).contains("roof", "ssh", "deny-all");

        device.replace("<configuration><location>cellar</location></configuration>", "");
        awaitDoubt();
        run("archive", target.name(), "--accept");
        String accepted = read();
        device.configure("<configuration><location>attic</location></configuration>");
        goBack(accepted);
        assertThat(device.read("running", "//location | //rule/name")).containsExactly("cellar");
    }

    @Test
    void restoreLeavesARestlessValueAndComparisonsNameIt() throws IOException {
        start(Vendor.STANDARD, REPORT);
        String then = read();
        changeAtEachRead("<version>%d</version>", 1, 4);
        device.configure("<configuration><location>cellar</location></configuration>");

        assertThat(run("compare", "-t", target.name(), then))
                .contains("cellar", "are not compared: /configuration/version")
                .doesNotContain("version = ");
        goBack(then);

        assertThat(device.read("running", "//location | //version")).containsExactlyInAnyOrder("roof", "4");
    }

    @Test
    void versionOfAnotherLoginDeletesNothing() throws IOException {
        start(Vendor.STANDARD, REPORT);
        String then = read();
        target.send(
                "PUT",
                "/system/v1.0.x/system/system/credentials/credential/" + target.name() + "/files",
                device.credentials(device.port()).put("username", "root").toString());
        device.replace(OTHERS.replace("roof", "cellar") + "<clock><zone>CET</zone></clock>", "");
        await().untilAsserted(() -> {
            read();
            assertThat(versions().at("/0/login").asText()).isEqualTo("root");
        });

        assertThat(goBack(then)).contains("another login has read that version", "/clock/zone");

        assertThat(device.read("running", "//location | //zone")).containsExactlyInAnyOrder("roof", "CET");
    }

    @Test
    void wayBackSaysThatAnAnnouncedEditIsNotInItsVersion() throws IOException {
        start(Vendor.STANDARD, REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        target.apply("PATCH", "/configuration", "{'host-name':'a'}");
        target.awaitWords(target.entry(), "\"drift-detection\":\"events\"");
        String before = read();
        device.configure("<configuration><host-name>b</host-name></configuration>", "alice", "192.0.2.1");
        target.awaitWords(target.entry(), "drifted");
        String between = Instant.now().toString();
        device.configure("<configuration><location>cellar</location></configuration>", "bob", "192.0.2.2");

        assertThat(trimtab.run("go-back", target.name(), "--at", between, "--dry-run")
                        .text())
                .contains("the device has announced an edit at");
        assertThat(goBack(before)).doesNotContain("announced");
    }

    @Test
    void entriesThatAServiceRemovesAndGivesBackAreTrimtabsEdits() throws IOException {
        start(Vendor.STANDARD, REPORT);
        var text = JsonNodeFactory.instance;
        clients.set("system", "/system", """
            {"models": {"model": [{"name": "filters", "version": "1.0.0",
               "source": [{"file-name": "filters.yang", "implemented": true, "text": %s}]}]},
             "targets": {"target": [{"name": "filters", "model": "filters", "version": "1.0.0"}]},
             "services": {"service": [{"name": "filter", "role": "operator", "shared-target": ["%s"], "template": %s}]}}""".formatted(
                        text.textNode("""
                module filters { yang-version 1.1; namespace "urn:filters"; prefix f; import trimtab-service { prefix svc; }
                  list filter { key name; leaf name { type string; } uses svc:instance; } }"""), target.name(), text.textNode("""
                {model: filters, version: 1.0.0, instances: /filter, targets: {out: {model: router, version: 1.0.0, name: %s}},
                 rules: [{name: rule, target: out, path: "/configuration/rule[name={name}]", owns-list: true, value: {}}]}""".formatted(target.name()))));
        read();

        run("set", "-t", "filters", "/filter[name=web]", "{}", "--allow-effects=delete,overwrite", "--wait", "60");
        read();
        assertThat(device.read("running", "//rule/name")).containsExactly("web");
        assertThat(versions().at("/0/own-edits").toString()).contains("deny-all");
        run("delete", "-t", "filters", "/filter[name=web]", "--yes", "--allow-effects=delete", "--wait", "60");
        read();

        assertThat(device.read("running", "//rule/name")).containsExactly("ssh", "deny-all");
        assertThat(versions().findValues("device-edits")).allMatch(JsonNode::isEmpty);
        run("delete", "-t", "system", "/system/services/service[name=filter]", "--yes");
    }

    @Test
    void wholeXmlIsShownComparedAndSavedOnlyWithItsOwnRight() throws IOException {
        start(Vendor.STANDARD, REPORT);
        String first = read();
        device.configure("<configuration><location>a &lt; b</location></configuration>");
        read();
        long fetches = device.operations().stream().filter("get-config"::equals).count();
        Path file = folder.resolve("router.xml");

        assertThat(run("archive", target.name(), "--text")).contains("\n    <location>a &lt; b</location>\n");
        assertThat(run("archive", target.name(), "--text", "--from", first))
                .contains("\n-    <location>roof</location>\n+    <location>a &lt; b</location>\n");
        run("archive", target.name(), "--text", "--at", first, "--file", file.toString());

        assertThat(Files.readString(file)).startsWith("<data xmlns=").contains("<location>roof</location>");
        assertThat(device.operations().stream().filter("get-config"::equals)).hasSize(Math.toIntExact(fetches));
        assertThat(user("enterprise-administrator")
                        .run("archive", target.name(), "--text")
                        .text())
                .contains("needs the right read-text")
                .doesNotContain("location");
        target.awaitWords("/api/v1/audit?user=admin", "GET " + target.entry() + "/text");
        assertThat(trimtab.run("archive", target.name(), "--text", "--at", "2020-01-01")
                        .err())
                .contains("has no text");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "JUNOS  | get-configuration        | <configuration-text>host-name a;</configuration-text>",
                "IOS_XE | get-modelled-config-clis | <result>host-name a;</result>",
                "SR_OS  | action                   | <results><md-cli-output-block>host-name a;</md-cli-output-block></results>"
            })
    void vendorsTextIsFetchedWithEachNewVersionAndTheXmlStandsInForIt(Vendor vendor, String operation, String answer)
            throws IOException {
        start(vendor, REPORT);
        read();
        assertThat(run("archive", target.name(), "--text")).contains("<location>roof</location>");
        assertThat(trimtab.run("targets", "test", target.name()).out()).containsPattern("own-text +does not work");

        device.answer(operation, answer);
        read();
        assertThat(run("archive", target.name(), "--text")).contains("<location>roof</location>");
        changeAtEachRead("<version>%d</version>", 1, 1);

        assertThat(run("archive", target.name(), "--text")).isEqualTo("host-name a;\n");
        assertThat(trimtab.run("targets", "test", target.name()).out())
                .containsPattern("own-text +works")
                .doesNotContain("host-name a");
    }

    @Test
    void modelWithWriteOnlySecretsGetsNoText() throws IOException {
        RouterTarget.addModel(
                clients,
                "2.0.0",
                RouterTarget.yang()
                        .replace("prefix r;", "prefix r; import trimtab-extensions { prefix tt; }")
                        .replace("leaf location { type string;", "leaf location { type string; tt:write-only;"));
        device = closing(new SimulatedDevice(Vendor.JUNOS, Map.of("router", RouterTarget.yang())));
        device.configure(OTHERS);
        target = closing(RouterTarget.add(clients, "2.0.0", device.credentials(device.port()), device.port(), WEEKLY));
        read();

        assertThat(trimtab.run("targets", "test", target.name()).out()).containsPattern("own-text +not tried");
        assertThat(trimtab.run("archive", target.name(), "--text").err()).contains("write-only secrets");
        assertThat(device.operations()).doesNotContain("get-configuration");
    }

    @Test
    @Needs("netconfd")
    void netconfdThatRestartsEmptyGetsItsConfigurationBack() throws Exception {
        var radio = closing(new Netconfd(Program.HOME, folder.resolve("radio")));
        try (Ncclient other = radio.client()) {
            other.run(Ncclient.edit("candidate", """
                <cell><id>1</id><label>north</label></cell><cell><id>2</id><label>south</label></cell>\
                <rule><name>ssh</name><verdict>permit</verdict></rule>"""), "<commit/>");
        }
        var model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "radio.yang")
                .put("implemented", true)
                .put("text", Netconfd.yang("radio"));
        clients.rest("PUT", "/api/v1/models/radio/1.0.0", model.toString(), "");
        target = closing(new RouterTarget(clients, "radio"));
        target.send(
                "PUT",
                "/system/v1.0.x/system/system/credentials/credential/radio/files",
                radio.credentials(radio.port()).toString());
        target.send("POST", "/api/v1/targets", """
            {'name':'radio','model':'radio','version':'1.0.0',
             'connection':{'protocol':'netconf','address':'127.0.0.1','port':%d,'credentials':'radio','drift':'correct'}}""".formatted(radio.port()));
        run("set", "-t", "radio", "/radio/name", "roof", "--wait", "60");
        read();
        assertThat(run("archive", "radio", "--text"))
                .contains("<radio xmlns=\"urn:example:radio\">", "<label>north</label>", "<nacm ");

        radio.restartEmpty();
        runCommandOfAlarm();

        try (Ncclient other = radio.client()) {
            assertThat(other.read("running", "//radio/name | //label | //verdict"))
                    .containsExactlyInAnyOrder("roof", "north", "south", "permit");
        }
        read();
        awaitNoAlarm();
    }

    private void start(Vendor vendor, String settings, Habit... habits) throws IOException {
        device = closing(new SimulatedDevice(vendor, Map.of("router", RouterTarget.yang()), habits));
        device.configure(OTHERS);
        target =
                closing(RouterTarget.add(clients, device.credentials(device.port()), device.port(), settings + WEEKLY));
        target.awaitWords(target.entry(), "in-sync");
    }

    private <T extends AutoCloseable> T closing(T resource) {
        started.add(resource);
        return resource;
    }

    private void changeAtEachRead(String xml, int first, int last) {
        for (int i = first; i <= last; i++) {
            device.configure("<configuration>" + xml.formatted(i) + "</configuration>");
            read();
        }
    }

    /** Reads the device whole, and returns the time of its version. */
    private String read() {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> clients.rest("GET", target.entry() + "/device?read=true", "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"))
                .path("time")
                .asText();
    }

    private JsonNode versions() {
        return target.send("GET", target.entry() + "/versions", "").path("versions");
    }

    private String skipped() {
        return target.send("GET", target.entry() + "/device", "")
                .path("skipped")
                .toString();
    }

    private void awaitDoubt() {
        await().untilAsserted(() -> {
            read();
            assertThat(versions().get(0).path("doubted").asBoolean())
                    .as("%s", versions())
                    .isTrue();
        });
    }

    private void runCommandOfAlarm() {
        Pattern command = Pattern.compile("'trimtab (go-back " + target.name() + " [^']*)'");
        Matcher found = await().until(() -> command.matcher(alarms()), Matcher::find);
        run((found.group(1) + " --yes --allow-effects=resume --wait 60").split(" ", -1));
    }

    private String goBack(String time) {
        Program.Outcome outcome = trimtab.run("go-back", target.name(), "--at", time, "--yes", "--wait", "60");
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private void awaitNoAlarm() {
        await().untilAsserted(() -> assertThat(alarms()).doesNotContain(target.name() + " has lost most"));
    }

    private String alarms() {
        return target.send("GET", "/api/v1/alarms", "").toString();
    }

    private Program user(String role) {
        target.send(
                "POST",
                "/api/v1/users",
                "{'name':'%s','password':'%s','groups':['%s']}".formatted(role, PASSWORD, role));
        return logIn(role, PASSWORD);
    }

    private static Program logIn(String user, String password) {
        Program program = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve(user + ".json").toString()));
        Program.Outcome login =
                program.runWithInput(password + "\n", "login", "--server", server.restUrl(), "--user", user);
        assertThat(login.exit()).as(login.text()).isZero();
        return program;
    }

    private static String run(String... arguments) {
        Program.Outcome outcome = trimtab.run(arguments);
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.out();
    }
}
