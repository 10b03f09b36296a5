package dev.trimtab.conformance;

import static dev.trimtab.conformance.TestedDevices.PORT;
import static dev.trimtab.conformance.TestedDevices.SYSTEM;
import static dev.trimtab.conformance.TestedDevices.YANG;
import static dev.trimtab.conformance.TestedDevices.assertWork;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.device.SecuredDevice;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.device.Vendor;
import dev.trimtab.fixtures.device.VendorDevice;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Habit;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.testing.Needs;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code targets test}, and the timer of a gNMI device. A second server is the device that has gNMI's extension. */
@Tag("rare")
class TargetsTestCommandTest {

    private static final String[] WRITES = {"write", "delete", "absent-value", "restore", "side-effects"};
    private static final String DESCRIPTION = "/interfaces/interface[name=eth0]/description";
    private static final LoadedModel MODEL = TestedDevices.model(YANG, "unknown");

    @TempDir
    private static Path folder;

    private static TestedDevices lab;
    private static TestedDevices second;

    private final List<AutoCloseable> devices = new ArrayList<>();

    @BeforeAll
    static void start() {
        lab = new TestedDevices(folder.resolve("lab"));
        second = new TestedDevices(folder.resolve("second"));
    }

    @AfterAll
    static void stop() {
        lab.close();
        second.close();
    }

    @AfterEach
    void removeDevices() throws Exception {
        lab.removeTargets();
        for (AutoCloseable device : devices) {
            device.close();
        }
    }

    private VendorDevice gnmi(Vendor vendor, LoadedModel model) throws IOException {
        var device = new VendorDevice(vendor, model, SimulatedDevice.start(model, (_, _) -> {
            var state = new ObjectMapper().createObjectNode();
            state.withArray("/box:interfaces/interface")
                    .addObject()
                    .put("name", "eth0")
                    .put("up", true);
            return state;
        }));
        devices.add(device);
        device.inside().configure(VendorDevice.TARGET, "/", PORT.replace('\'', '"'));
        return device;
    }

    private static String add(VendorDevice device, Vendor vendor, String settings) {
        return lab.add(device.port(), ",'tls':false,'profile':'" + profile(vendor) + "'" + settings);
    }

    private static String profile(Vendor vendor) {
        return vendor.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String has(VendorDevice device) {
        return device.inside().configuration(VendorDevice.TARGET).orElseThrow();
    }

    private static CompletableFuture<Program.Outcome> beginWriteTest(String target) {
        return CompletableFuture.supplyAsync(
                () -> lab.run("targets test " + target + " --write eth0 --yes"), Thread::startVirtualThread);
    }

    private static void assertRemedies(String target) {
        assertThat(lab.rows(target).values())
                .hasSize(17)
                .filteredOn(row -> row.path("result").asText().equals("does-not-work"))
                .allMatch(row -> row.has("remedy"));
    }

    @Test
    void eachGnmiVendorTakesTheWriteTestAndIsLeftAsItWas() throws IOException {
        List<Runnable> checks = new ArrayList<>();
        for (Vendor vendor : Vendor.values()) {
            VendorDevice device = gnmi(vendor, MODEL);
            String before = has(device);
            String target = add(device, vendor, "");
            CompletableFuture<Program.Outcome> test = beginWriteTest(target);
            checks.add(() -> {
                String table = test.join().text();
                assertWork(table, "login", "configuration", "model", "speed");
                assertWork(table, WRITES);
                assertThat(table).contains(vendor == Vendor.HOLO ? "may need several Sets" : "ignores the extension");
                assertThat(table).containsPattern("own-text +" + (vendor == Vendor.EOS ? "works" : "not tried"));
                assertRemedies(target);
                assertThat(has(device)).isEqualTo(before);
                assertThat(device.saved()).isEmpty();
            });
        }
        checks.forEach(Runnable::run);
    }

    @Test
    void eachNetconfVendorAndHabitWorksOrNamesItsRemedy() throws IOException {
        List<Runnable> checks = new ArrayList<>();
        for (var vendor : dev.trimtab.fixtures.netconf.Vendor.values()) {
            checks.add(beginAtNetconf(vendor, ""));
        }
        var standard = dev.trimtab.fixtures.netconf.Vendor.STANDARD;
        checks.add(beginAtNetconf(standard, "", Habit.NOTIFICATIONS, Habit.ONE_TOP_NODE, Habit.DECLARED_LATIN_1));
        checks.add(beginAtNetconf(
                standard, "", Habit.NOTIFICATIONS, Habit.INTERLEAVE, Habit.OWN_ORDER, Habit.HASHES_PASSWORDS));
        checks.add(beginAtNetconf(
                standard, "", Habit.NOTIFICATIONS, Habit.INTERLEAVE, Habit.DROPS_SUBSCRIBERS, Habit.DRAFT_URNS));
        checks.add(beginAtNetconf(
                standard, ",'profile':'netconf-sha1'", Habit.SHA1_KEY_EXCHANGE, Habit.UNDECLARED_LATIN_1));
        checks.forEach(Runnable::run);
    }

    private Runnable beginAtNetconf(dev.trimtab.fixtures.netconf.Vendor vendor, String settings, Habit... habits)
            throws IOException {
        var device = netconf(vendor, habits);
        String target = lab.addNetconf(device.port(), device.credentials(device.port()), settings);
        CompletableFuture<Program.Outcome> test = beginWriteTest(target);
        return () -> {
            String table = vendor + " " + List.of(habits) + "\n" + test.join().text();
            assertWork(table, "login", "configuration", "model");
            assertWork(table, WRITES);
            assertRemedies(target);
            assertThat(device.read("running", "//description")).containsExactly("uplink");
            assertThat(device.hasTimer()).isFalse();
            assertThat(device.read("startup", "//description")).isEmpty();
            if (List.of(habits).contains(Habit.NOTIFICATIONS)
                    && !List.of(habits).contains(Habit.INTERLEAVE)) {
                assertThat(table).contains("/connection/netconf/notification-session' true");
            }
        };
    }

    private dev.trimtab.fixtures.netconf.SimulatedDevice netconf(
            dev.trimtab.fixtures.netconf.Vendor vendor, Habit... habits) throws IOException {
        var device = new dev.trimtab.fixtures.netconf.SimulatedDevice(vendor, Map.of("box", YANG), habits);
        devices.add(device);
        device.configure(
                "<interfaces><interface><name>eth0</name><description>uplink</description></interface></interfaces>");
        device.report("<interfaces><interface><name>eth0</name><up>true</up></interface></interfaces>", "");
        return device;
    }

    @Test
    void habitsThatBreakTheLoginOrTheReadsAreNamedWithARemedy() throws IOException {
        for (var expected : Map.of(
                        Habit.XMLAGENT, "netconf/ssh-subsystem",
                        Habit.ASKS_PASSCODE, "accepts a new login",
                        Habit.SHA1_KEY_EXCHANGE, "netconf/sha1-key-exchange",
                        Habit.NATIVE_NAMESPACE, "check the target's model and the connection's profile",
                        Habit.FAILS_FILTERS_WITH_DATA, "fit the model")
                .entrySet()) {
            Habit habit = expected.getKey();
            String words = expected.getValue();
            var device = netconf(dev.trimtab.fixtures.netconf.Vendor.STANDARD, habit);
            String name = "box-" + device.port();
            lab.ok(
                    "PUT",
                    SYSTEM + "/credentials/credential/" + name + "/files",
                    device.credentials(device.port()).toString());
            lab.ok(
                    "POST",
                    "/api/v1/targets",
                    "{'name':'%s','model':'box','version':'1.0.0','connection':{'protocol':'netconf','address':'127.0.0.1','port':%d,'credentials':'%1$s'}}"
                            .formatted(name, device.port()));
            await().until(() ->
                    lab.state(name).has("last-error") || lab.state(name).has("drift-detection"));

            assertThat(lab.run("targets test " + name).out()).as("%s", habit).contains(words);
            assertRemedies(name);
        }
    }

    @Test
    void printedCommandMendsADeviceThatLacksItsProfile() throws IOException {
        for (Vendor vendor : List.of(Vendor.IOS_XE, Vendor.IOS_XR, Vendor.SR_LINUX, Vendor.SONIC, Vendor.HOLO)) {
            VendorDevice device = gnmi(vendor, vendor == Vendor.HOLO ? TestedDevices.model(YANG, "holo-bgp") : MODEL);
            String target = lab.add(device.port(), ",'tls':false,'observe-only':true");

            Program.Outcome failed = lab.run("targets test " + target);
            assertThat(failed.exit()).as(failed.text()).isEqualTo(4);
            lab.follow(failed.out()
                    .lines()
                    .filter(line -> line.startsWith("  trimtab"))
                    .findFirst()
                    .orElseThrow()
                    .strip());
            lab.awaitConnection(target);

            assertWork(lab.run("targets test " + target).text(), "configuration", "model");
            assertThat(device.sets()).isZero();
        }
    }

    @Test
    void selectorGroupsEqualResultsAndTheResultOutlastsARestart() throws IOException {
        String first = add(gnmi(Vendor.EOS, MODEL), Vendor.EOS, "");
        String other = add(gnmi(Vendor.EOS, MODEL), Vendor.EOS, "");
        String holo = add(gnmi(Vendor.HOLO, MODEL), Vendor.HOLO, "");

        Program.Outcome all = lab.run("targets test -l *");

        assertThat(all.out())
                .containsPattern("login +works +3: ")
                .containsPattern("subscription +works +2: ")
                .containsPattern("subscription +does not work +1: " + holo)
                .contains(first, other);
        JsonNode stored = lab.state(holo).path("last-test");
        lab.restart();
        await().until(() ->
                TestedDevices.rows(lab.state(holo).path("last-test")).equals(TestedDevices.rows(stored)));
        lab.ok("POST", "/api/v1/targets", "{'name':'test','model':'box','version':'1.0.0'}");
        assertThat(lab.run("targets -- test").out()).containsPattern("target +test");
        lab.ok("DELETE", "/api/v1/targets/test", "");
        assertThat(lab.run("targets " + holo).out()).containsPattern("last test +20.*does not work: .*subscription");
    }

    @Test
    void reportHasNoTextsAddressesOrValuesOutsideTheModel() throws IOException {
        LoadedModel wider = TestedDevices.model(
                YANG.replace("uint16", "uint32")
                        .replace(
                                "container login {",
                                "container login { leaf pin { type uint32; } leaf gateway { type string; }"),
                "unknown");
        VendorDevice device = gnmi(Vendor.EOS, wider);
        device.inside().configure(VendorDevice.TARGET, "/", """
                {"box:interfaces": {"interface": [{"name": "eth0", "mtu": 70000}]},
                 "box:login": {"password": "hunter2", "pin": 424242, "gateway": "192.0.2.1", "peer": [{"address": "192.0.2.77"}]}}""");
        device.beforeSet(_ -> {
            throw Status.INVALID_ARGUMENT
                    .withDescription("hunter2 at 192.0.2.77")
                    .asRuntimeException();
        });
        String target = add(device, Vendor.EOS, "");
        Path file = folder.resolve("report.json");

        Program.Outcome outcome = lab.run("targets test " + target + " --write eth0 -y --report " + file);

        assertThat(outcome.out()).containsPattern("model +does not work .*/interfaces/interface/mtu do not");
        assertThat(Files.readString(file))
                .contains("refused INVALID_ARGUMENT", "70000", "full", "password", "gateway", "\"box")
                .doesNotContain("hunter2", "192.0.2", "424242", "uplink", "eth0", "127.0.0.1", target);
        assertThat(lab.run("targets test " + target + " --report " + file).err())
                .contains("exists already");
    }

    @Test
    void writeTestIsRefusedWithoutConsentAPortOrAManagedDevice() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        String observed = add(device, Vendor.EOS, ",'observe-only':true");
        String before = has(device);
        device.beforeSet(request ->
                assertThat(request.getUpdateCount() + request.getDeleteCount()).isZero());
        String test = "targets test " + target + " --write ";

        Program.Outcome unanswered = lab.run(test + "eth0");

        assertThat(unanswered.err()).contains("only at " + DESCRIPTION, "nothing was written");
        assertThat(unanswered.exit()).isEqualTo(1);
        assertThat(lab.run(test + "eth9 -y").err()).contains("has no configuration of");
        assertThat(lab.run(test + "/interfaces/interface[name=eth0]/mtu -y").err())
                .contains("only the description");
        assertThat(lab.run(test + "* -y").err()).contains("only the description");
        assertThat(lab.run(test + "/interfaces/interface/description -y").exit())
                .isNotZero();
        assertThat(lab.run("targets test " + observed + " --write eth0 -y").err())
                .contains("only observed", "trimtab targets manage " + observed)
                .doesNotContain("Leave it out", "Leave the target out");
        assertThat(lab.run("targets test -l * --write eth0").exit()).isEqualTo(2);
        assertThat(has(device)).isEqualTo(before);
        assertThat(lab.state(target).has("last-test")).isFalse();
    }

    @Test
    void writeTestNeedsTheRightToThePortAndOneApprovalOfItsRule() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        lab.ok("POST", "/api/v1/users", "{'name':'ann','password':'a long password','groups':['reader','board']}");
        lab.ok(
                "PATCH",
                SYSTEM,
                "{'roles':{'role':[{'name':'tester','permission':[{'name':'all','action':['call'],'target':['system'],'allow':['/system/targets']}]}]},"
                        + "'bindings':{'binding':[{'name':'tester','role':'tester','user':['ann'],'all-targets':[null]}]}}");
        lab.logIn("ann", "a long password");
        String[] test = ("targets test " + target + " --write eth0 -y --request-approval").split(" ", -1);
        assertThat(lab.as("ann").run(test).err()).contains("ann may not write " + DESCRIPTION);
        lab.ok(
                "PUT",
                SYSTEM + "/approvals/rule/ports",
                "{'target':['%s'],'path':['/interfaces'],'approver-group':['board']}".formatted(target));
        assertWork(lab.run("targets test " + target).text(), "login");

        String request = approve(lab.as("admin").run(test).err());

        assertWork(lab.as("admin").run(test).text(), WRITES);
        assertThat(lab.as("admin").run(test).err())
                .contains("waits as change request")
                .doesNotContain(request);
        assertThat(lab.ok("GET", "/api/v1/audit?limit=100", "").toString())
                .contains("test-write at " + target + " " + DESCRIPTION);
        String removal = approve(lab.run("delete -t system /system/approvals/rule[name=ports] -y --request-approval")
                .err());
        assertThat(lab.run("requests commit " + removal).exit()).isZero();
    }

    private static String approve(String refusal) {
        assertThat(refusal).contains("waits as change request");
        String request = refusal.replaceFirst("(?s).*waits as change request (\\w+).*", "$1");
        Program.Outcome approved = lab.as("ann").run("requests", "approve", request);
        assertThat(approved.exit()).as(approved.text()).isZero();
        return request;
    }

    @Test
    void targetIsLockedDuringTheTestAndARestartRestoresTheDescription() throws Exception {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, ",'drift':'adopt'");
        lab.ok("POST", "/api/v1/targets/" + target + "/import", "");
        await().until(() -> lab.state(target).path("sync").asText().equals("in-sync"));
        var deleted = new CountDownLatch(1);
        var restarted = new CountDownLatch(1);
        device.afterSet(request -> {
            if (request.getDeleteCount() > 0) {
                deleted.countDown();
                Uninterruptibles.awaitUninterruptibly(restarted);
            }
        });
        CompletableFuture<Program.Outcome> test = beginWriteTest(target);
        deleted.await();

        assertThat(has(device)).doesNotContain("uplink");
        assertThat(lab.run("set -t " + target + " " + DESCRIPTION + " mine").err())
                .contains("while a test writes");
        assertThat(lab.run("targets observe " + target).err()).contains("while a test writes");
        lab.restart();
        restarted.countDown();

        await().until(() -> has(device).contains("uplink"));
        await().until(() -> lab.rows(target).size() == 2);
        assertThat(lab.rows(target).toString()).contains("cut short", "works");
        assertThat(lab.run("get -t " + target + " " + DESCRIPTION).out()).contains("uplink");
        assertThat(test.join().exit()).isNotZero();
    }

    @Test
    void leavingADeviceBeforeItsDescriptionIsRestoredNeedsConsent() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        var isWritten = new AtomicBoolean();
        device.afterSet(request -> isWritten.compareAndSet(false, request.getUpdateCount() > 0));
        device.beforeSet(_ -> {
            if (isWritten.get()) {
                throw Status.UNAVAILABLE.asRuntimeException();
            }
        });
        assertThat(beginWriteTest(target).join().out()).contains("not restored yet");

        assertThat(lab.run("targets observe " + target).text()).contains("interrupted test", "no-undo");
        assertThat(lab.run("delete -t system /system/targets/target[name=" + target + "]")
                        .text())
                .contains("interrupted test", "no-undo");

        device.beforeSet(_ -> {});
        await().until(() -> has(device).contains("uplink"));
        await().until(() -> lab.run("targets observe " + target).exit() == 0);
    }

    @Test
    void descriptionThatSomebodySetsAfterAnInterruptionStaysAlsoInTheSameSession() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        device.beforeSet(request -> {
            if (request.getDeleteCount() > 0) {
                device.inside().configure(VendorDevice.TARGET, DESCRIPTION, "\"theirs\"");
                throw Status.UNAVAILABLE.asRuntimeException();
            }
        });

        beginWriteTest(target).join();

        await().until(() -> lab.rows(target).toString().contains("cut short"));
        assertThat(has(device)).contains("theirs");
        assertThat(lab.rows(target).toString()).contains("not from the test");
    }

    @Test
    void reportShowsWhatHasFailedInTheRowsOfTheTimerAndOfSideEffects() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        var isWritten = new AtomicBoolean();
        device.afterSet(request -> {
            if (request.getUpdateCount() > 0 && !isWritten.getAndSet(true)) {
                device.inside().configure(VendorDevice.TARGET, "/interfaces/interface[name=eth0]/mtu", "1500");
            }
        });
        Path file = folder.resolve("rows.json");

        lab.run("targets test " + target + " --write eth0 -y --report " + file);

        Map<String, JsonNode> calls = new ObjectMapper()
                .readTree(file.toFile())
                .path("checks")
                .valueStream()
                .collect(Collectors.toMap(row -> row.path("name").asText(), row -> row.path("calls")));
        assertThat(String.valueOf(calls.get("rollback-timer")))
                .contains("confirm a commit that the device does not have");
        assertThat(requireNonNull(calls.get("side-effects")).findValues("paths").toString())
                .contains("/interfaces/interface/mtu");
        assertThat(Files.readString(file)).doesNotContain("eth0", "uplink");
    }

    @Test
    void descriptionThatTheTestCannotUseIsRefusedWithTheReason() throws IOException {
        lab.addModel("narrow", """
                module narrow { yang-version 1.1; namespace "urn:narrow"; prefix n;
                  list short { key name; leaf name { type string; } leaf descr { type string { length 1..12; } } }
                  list needed { key name; leaf name { type string; } leaf descr { type string; mandatory true; } } }""");
        lab.ok(
                "POST",
                "/api/v1/targets",
                "{'name':'narrow','model':'narrow','version':'1.0.0','connection':{'address':'127.0.0.1','port':%d,'tls':false}}"
                        .formatted(gnmi(Vendor.EOS, MODEL).port()));
        String test = "targets test narrow -y --write ";

        await().untilAsserted(
                        () -> assertThat(lab.run(test + "/short[name=a]/descr").err())
                                .contains("does not take a text such as trimtab-test-"));
        assertThat(lab.run(test + "/needed[name=a]/descr").err()).contains("is mandatory");
    }

    @Test
    void writeTestWhoseAnswerIsLostSaysWhatBecomesOfTheDescription() throws Exception {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        var relay = Relay.to(lab.restPort());
        devices.add(relay);
        lab.logInThrough("far", relay.port());
        device.afterSet(request -> {
            if (request.getDeleteCount() > 0) {
                relay.setDown(true);
            }
        });

        Program.Outcome lost = lab.as("far").run("targets", "test", target, "--write", "eth0", "-y");

        assertThat(lost.exit()).as(lost.text()).isEqualTo(3);
        assertThat(lost.err()).contains("may still have the test's description", "trimtab targets " + target);
        await().until(() -> lab.rows(target).containsKey("restore"));
        assertThat(has(device)).contains("uplink");
    }

    @Test
    void descriptionOfAnEarlierTestIsNotTakenForThePortsOwn() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        device.inside().configure(VendorDevice.TARGET, DESCRIPTION, "\"trimtab-test-0a1b2c\"");

        assertThat(beginWriteTest(add(device, Vendor.EOS, "")).join().err()).contains("of an earlier test");
    }

    @Test
    void refusedWriteAndSideEffectAreNamed() throws IOException {
        VendorDevice device = gnmi(Vendor.EOS, MODEL);
        String target = add(device, Vendor.EOS, "");
        device.inside().refuse("read-only account");
        assertThat(beginWriteTest(target).join().out()).containsPattern("write +does not work .*read-only account");

        device.inside().behave();
        device.afterSet(
                _ -> device.inside().configure(VendorDevice.TARGET, "/interfaces/interface[name=eth0]/mtu", "1500"));

        assertThat(beginWriteTest(target).join().out())
                .containsPattern("side-effects +does not work .*/interfaces/interface/mtu");
        assertThat(has(device)).contains("uplink");
    }

    @Test
    @Needs("netconfd")
    void netconfdTakesTheWriteTestAndItsTimerExpires() throws Exception {
        Path own = Files.createDirectories(folder.resolve("netconfd"));
        Files.writeString(own.resolve("box.yang"), YANG);
        var device = new Netconfd(Program.HOME, own, "--module=box");
        devices.add(device);
        String target = lab.addNetconf(device.port(), device.credentials(device.port()), "");
        lab.ok("PUT", "/api/v1/targets/" + target + "/data?path=/", PORT);
        awaitInSync(target);

        String table = beginWriteTest(target).join().text();

        assertWork(table, WRITES);
        assertWork(table, "login", "configuration", "model", "rollback-timer");
        assertThat(lab.run("drift " + target).out()).contains("no difference");
        assertThat(lab.run("set -t " + target + " " + DESCRIPTION + " later --wait 60")
                        .out())
                .contains("applied");
    }

    private static void awaitInSync(String target) {
        await().untilAsserted(() -> {
            JsonNode entry = lab.ok("GET", "/api/v1/targets/" + target, "");
            assertThat(entry.at("/state/sync").asText()
                            + entry.at("/state/applied-revision").asText())
                    .as("%s", entry)
                    .isEqualTo("in-sync" + entry.path("revision").asText());
        });
    }

    /** Gives the second server a target with one port, and returns the way to that server. */
    private Relay second(String name) throws IOException {
        second.ok("POST", "/api/v1/targets", "{'name':'%s','model':'box','version':'1.0.0'}".formatted(name));
        second.ok("PUT", "/api/v1/targets/" + name + "/data?path=/", PORT);
        SecuredDevice front = second.asDevice();
        var relay = Relay.to(front.port());
        devices.addAll(List.of(relay, front));
        lab.ok(
                "PUT",
                SYSTEM + "/credentials/credential/" + name + "/files",
                "{'username':'noc','password':'secret','known_certificates':'[127.0.0.1]:%d %s'}"
                        .formatted(relay.port(), front.fingerprint()));
        return relay;
    }

    private static String addSecond(String name, Relay relay, String settings) {
        return lab.add(relay.port(), ",'credentials':'%s','target-name':'%1$s'%s".formatted(name, settings));
    }

    private static String atSecond(String target) {
        return second.run("get -t " + target + " " + DESCRIPTION).out();
    }

    private static List<String> waitingAtSecond() {
        return second.ok("GET", "/api/v1/pending-commits", "").findValuesAsText("transaction");
    }

    @Test
    void secondServersTimerIsSeenToExpireAndThePrintedCommandTurnsItOn() throws IOException {
        String target = addSecond("tested", second("tested"), "");

        String table = beginWriteTest(target).join().text();

        assertWork(table, WRITES);
        assertWork(table, "rollback-timer");
        assertThat(atSecond("tested")).contains("uplink");
        lab.follow(table.lines()
                .filter(line -> line.contains("/confirmed-commit' true"))
                .findFirst()
                .orElseThrow()
                .strip());
        lab.awaitConnection(target);
        String commit = beginCommit(target, "tested", "cancelled");
        lab.ok("POST", commit + "/cancel", "");
        awaitInSync(target);
        assertThat(waitingAtSecond()).isEmpty();
        assertThat(atSecond("tested")).contains("uplink");
    }

    private static String beginCommit(String target, String atDevice, String value) {
        JsonNode answer = lab.ok(
                "PUT",
                "/box/v1.0.x/" + target + "/interfaces/interface/eth0/description?confirm-within=3600",
                "'" + value + "'");
        awaitInSync(target);
        assertThat(atSecond(atDevice)).contains(value);
        assertThat(lab.ok("GET", "/api/v1/transactions/" + answer.path("transaction"), "")
                        .toString())
                .contains("as a confirmed commit");
        return "/api/v1/pending-commits/" + answer.at("/pending-commit/id").asText();
    }

    @Test
    void commitGoesOnWaitingAtTheDeviceThroughAReconnectAndARestart() throws IOException {
        Relay relay = second("kept");
        String target = addSecond("kept", relay, ",'confirmed-commit':true");
        String commit = beginCommit(target, "kept", "confirmed");
        List<String> waiting = waitingAtSecond();

        relay.setDown(true);
        await().until(() -> lab.state(target).path("sync").asText().equals("unreachable"));
        relay.setDown(false);
        awaitTakenOver(target);
        lab.restart();
        awaitTakenOver(target);

        assertThat(waitingAtSecond()).hasSize(1).isEqualTo(waiting);
        lab.ok("POST", commit + "/confirm", "");
        await().until(() -> waitingAtSecond().isEmpty());
        awaitInSync(target);
        assertThat(atSecond("kept")).contains("confirmed");
    }

    /** No comparison runs while a commit waits, so the rest of the device stays not verified. */
    private static void awaitTakenOver(String target) {
        await().until(() -> lab.state(target).path("sync").asText().equals("not-verified")
                && lab.state(target).path("applied-revision").asText().equals("1"));
    }

    @Test
    @Tag("slow")
    void verifiedChangeThatCutsTheDeviceOffIsTakenBackByTheDevice() throws IOException {
        Relay relay = second("remote");
        String target = addSecond("remote", relay, ",'confirmed-commit':true");
        lab.ok(
                "PATCH",
                SYSTEM + "/rollouts",
                "{'policy':[{'name':'short','confirm-within':22,'ready-timeout':3,'gate':{'health':{'settle':8}}}]}");
        String rollout = "/api/v1/rollouts/"
                + lab.ok(
                                "POST",
                                "/api/v1/rollouts/changes?policy=short",
                                "{'operations':[{'operation':'update','target':'%s','path':'%s','value':'harmful'}]}"
                                        .formatted(target, DESCRIPTION))
                        .path("id")
                        .asText();

        await().until(() -> !waitingAtSecond().isEmpty());
        relay.setDown(true);

        await().until(() -> atSecond("remote").contains("uplink"));
        assertThat(second.run("history -t remote").out()).contains("rollback-timer");
        relay.setDown(false);
        await().until(() -> lab.ok("GET", rollout, "").has("ended"));
        assertThat(lab.ok("GET", rollout, "").at("/verification/outcome").asText())
                .isEqualTo("recovered");
        awaitInSync(target);
        assertThat(atSecond("remote")).contains("uplink");
    }
}
