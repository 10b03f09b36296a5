package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountCommandsTest {
    private ScriptedServer server;
    private CommandRun.Place place;

    @BeforeEach
    void logIn(@TempDir Path folder) throws IOException {
        server = new ScriptedServer()
                .answer("POST /api/v1/login", 200, "{\"token\": \"secret\", \"expires\": \"2026-11-21T10:00:00Z\"}");
        place = new CommandRun.Place(folder);
        place.withInput("pass\n").run("login", "--user", "admin", "--server", server.url());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void newUserIsPrintedWithThePasswordThatTheServerChose() {
        server.answer("POST /api/v1/users", 201, "{\"name\": \"olga\", \"password\": \"s3cret\"}");

        CommandRun run =
                place.run("users", "add", "olga", "--groups", "operator@acme,reader", "--description", "On call");

        assertThat(run.out()).isEqualTo("user olga has the password s3cret ; it is shown this once\n");
        assertThat(server.last().body())
                .isEqualTo("{\"name\":\"olga\",\"description\":\"On call\",\"groups\":[\"operator@acme\",\"reader\"]}");
    }

    @Test
    void serviceAccountsAreListedWithTheirTokens() {
        server.answer("GET /api/v1/service-accounts", 200, """
                {"serviceAccounts": [{"name": "ci", "description": "", "groups": ["reader"], "disabled": true,
                  "tokens": [{"name": "a"}, {"name": "b"}]}]}""");

        assertThat(place.run("service-accounts").out()).contains("ci", "reader", "disabled", "a, b");
    }

    @Test
    void tokenIsPrintedAloneForAFile() {
        server.answer("POST /api/v1/service-accounts/ci/tokens", 201, "{\"name\": \"a\", \"token\": \"trimtab_ci_0\"}");

        assertThat(place.run("service-accounts", "token", "ci", "a").out()).isEqualTo("trimtab_ci_0\n");
        assertThat(server.last().body()).isEqualTo("{\"name\":\"a\",\"days\":90}");
    }

    @Test
    void changeOfNothingIsRefusedBeforeItIsSent() {
        CommandRun run = place.run("users", "change", "olga");

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("--groups");
    }

    @Test
    void ownPasswordIsReadFromTheFirstTwoLines() {
        server.answer("PUT /api/v1/me/password", 200, "{\"token\": \"next\", \"expires\": \"2026-11-21T10:00:00Z\"}");
        server.answer("GET /api/v1/users", 200, "{\"users\": []}");

        CommandRun run = place.withInput("old\nnew\n").run("password");

        assertThat(run.out()).isEqualTo("your password is changed\n");
        assertThat(server.last().body()).isEqualTo("{\"current\":\"old\",\"password\":\"new\"}");
        place.run("users");
        assertThat(server.last().headers()).containsEntry("authorization", "Bearer next");
    }

    @Test
    void rightsAreShownWithTheRulesThatDecide() {
        server.answer("GET /api/v1/rights?path=%2Fsite&target=acme", 200, """
                {"rights": [
                  {"action": "read", "access": "some", "reasons": [{"role": "reader", "through": "group reader", "access": "some",
                    "rules": [{"effect": "deny", "path": "/site/sim-card"}, {"effect": "allow", "path": "/"}]}]},
                  {"action": "write", "access": "none", "reasons": []}]}""");

        CommandRun run = place.run("policy", "explain", "-t", "acme", "/site");

        assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ").strip()))
                .containsExactly(
                        "ACTION ALLOWED ROLE THROUGH RULE",
                        "read in part reader group reader deny /site/sim-card",
                        "reader group reader allow /",
                        "write no no role allows it");
    }
}
