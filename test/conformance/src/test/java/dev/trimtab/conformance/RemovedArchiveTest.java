package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The archive of a target that was removed. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start sets the fields
class RemovedArchiveTest {
    private static final String PASSWORD = "a-long-enough-password";

    private AcmeServer server;
    private Clients clients;
    private SimulatedDevice device;
    private Program admin;
    private Program operator;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        device = SimulatedDevice.startSwitch();
        send("PUT", "/api/v1/models/switch/1.0.0", DeviceModel.ofSwitch().upload());
        send(
                "POST",
                "/api/v1/users",
                "{\"name\": \"olga\", \"password\": \"%s\", \"groups\": [\"operator\"]}".formatted(PASSWORD));
        admin = logIn(folder, "admin", server.password());
        operator = logIn(folder, "olga", PASSWORD);
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        device.close();
    }

    @Test
    void onlyAdministratorsReadItAndANewTargetOfItsNameDoesNotInheritIt() {
        add("reused", "first-owner");
        String first = read("reused");
        describe("reused", "first-owner-later");
        read("reused");
        run("targets", "remove", "reused", "--yes");

        assertThat(run("get", "-t", "reused", "--removed")).contains("first-owner-later");
        add("reused", "second-owner");
        String second = read("reused");

        assertThat(run("get", "-t", "reused", "--removed", "--at", first))
                .contains("first-owner")
                .doesNotContain("later");
        assertThat(versions("reused", "?removed=true").findValuesAsText("time"))
                .contains(first)
                .doesNotContain(second);
        assertThat(versions("reused", "").findValuesAsText("time"))
                .contains(second)
                .doesNotContain(first);
        assertThat(admin.run("get", "-t", "reused", "--at", first).text()).doesNotContain("first-owner");
        assertThat(operator.run("get", "-t", "reused", "--removed").text())
                .contains("only administrators")
                .doesNotContain("first-owner");
        assertThat(run("archive", "reused", "--removed")).contains(first).doesNotContain(second);
        assertThat(operator.run("archive", "reused", "--removed").text()).contains("only administrators");
        assertThat(operator.run("archive", "reused", "--removed", "--text").text())
                .contains("only administrators");
        assertThat(admin.run("get", "-t", "never", "--removed").text()).contains("has nothing of a removed target");
    }

    @Test
    void undoOfTheRemovalGivesItBack() {
        add("back", "on-friday");
        String friday = read("back");
        run("targets", "remove", "back", "--yes");
        String removal = send("GET", "/api/v1/transactions?limit=1", "")
                .at("/transactions/0/transaction")
                .asText();
        describe("back", "on-monday");

        run("undo", removal, "--yes");
        read("back");

        assertThat(operator.run("get", "-t", "back", "--at", friday).text()).contains("on-friday");
        run("go-back", "back", "--at", friday, "--yes", "--wait", "60");
        assertThat(device.configuration("back").orElseThrow()).contains("on-friday");
    }

    @Test
    void targetWithoutADeviceDoesNotPassForTheDeviceThatHadItsName() {
        add("plain", "of-the-device");
        read("plain");
        run("targets", "remove", "plain", "--yes");
        send("POST", "/api/v1/targets", "{\"name\": \"plain\", \"model\": \"switch\", \"version\": \"1.0.0\"}");

        assertThat(run("get", "-t", "plain", "--device")).contains("has no device");
    }

    private void add(String name, String description) {
        describe(name, description);
        send("POST", "/api/v1/targets", """
            {"name": "%s", "model": "switch", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d,
             "tls": false, "drift-events": "off", "drift-interval": 604800}}""".formatted(name, device.port()));
        run("set", "-t", name, "/interfaces/interface[name=eth1]/mtu", "9000", "--wait", "60");
    }

    private void describe(String name, String description) {
        device.configure(
                name,
                "/interfaces/interface[name=eth2]",
                "{\"name\": \"eth2\", \"description\": \"%s\"}".formatted(description));
    }

    /** Reads a device whole, and returns the time of its version. */
    private String read(String name) {
        return await().until(
                        () -> clients.rest("GET", "/api/v1/targets/" + name + "/device?read=true", "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"))
                .path("time")
                .asText();
    }

    private JsonNode versions(String name, String query) {
        return send("GET", "/api/v1/targets/" + name + "/versions" + query, "").path("versions");
    }

    private Program logIn(Path folder, String user, String password) {
        Program program = Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve(user + ".json").toString()));
        Program.Outcome login =
                program.runWithInput(password + "\n", "login", "--server", server.restUrl(), "--user", user);
        assertThat(login.exit()).as(login.text()).isZero();
        return program;
    }

    private String run(String... arguments) {
        Program.Outcome outcome = admin.run(arguments);
        assertThat(outcome.exit()).as(outcome.text()).isZero();
        return outcome.out();
    }

    private JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, method.equals("GET") ? "" : "wait=60");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }
}
