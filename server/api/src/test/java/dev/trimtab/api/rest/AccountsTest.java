package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users and service accounts over HTTP. */
final class AccountsTest {
    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private static int me(String authorization) {
        return rest.sendAs(authorization, "GET", "/api/v1/me", "").status();
    }

    @Test
    void userWithoutAPasswordGetsOneThatIsShownOnce() {
        Answer added = rest.post("/api/v1/users", "{'name': 'olga', 'groups': ['readers'], 'description': 'On call'}");

        String password = added.json().path("password").asText();
        assertThat(added.status()).isEqualTo(201);
        assertThat(added.header("location")).isEqualTo("/api/v1/users/olga");
        assertThat(added.header("cache-control")).isEqualTo("no-store");
        assertThat(me(basic("olga", password))).isEqualTo(200);
        assertThat(rest.get("/api/v1/users/olga").json().toString()).isEqualTo("""
                        {"name":"olga","description":"On call","groups":["readers"],"disabled":false}""");
    }

    @Test
    void changeOfGroupsAndDisablingTakeEffectAtOnceForATokenThatWasGivenOut() {
        rest.post("/api/v1/users", "{'name': 'rita', 'password': 'correct horse'}");
        String token = "Bearer " + rest.token("rita");
        assertThat(rest.sendAs(token, "GET", "/api/v1/targets/acme", "").status())
                .isEqualTo(404);

        rest.patch("/api/v1/users/rita", "{'groups': ['readers']}");
        assertThat(rest.sendAs(token, "GET", "/api/v1/targets/acme", "").status())
                .isEqualTo(200);

        rest.patch("/api/v1/users/rita", "{'disabled': true}");
        assertThat(me(token)).isEqualTo(401);

        assertThat(rest.delete("/api/v1/users/rita").status()).isEqualTo(204);
        assertThat(rest.get("/api/v1/users/rita").status()).isEqualTo(404);
    }

    @Test
    void nextUserWithTheSameNameDoesNotGetTheChangeSets() {
        String user = "{'name': 'nora', 'password': 'correct horse'}";
        rest.post("/api/v1/users", user);
        String first = rest.sendAs(basic("nora", "correct horse"), "POST", "/api/v1/change-sets", "")
                .json()
                .path("id")
                .asText();
        assertThat(first).isNotEmpty();

        rest.delete("/api/v1/users/nora");
        rest.post("/api/v1/users", user);

        assertThat(rest.sendAs(basic("nora", "correct horse"), "GET", "/api/v1/change-sets/" + first, "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void whoChangesTheOwnPasswordGoesOnWithANewTokenAndAllOthersEnd() {
        rest.post("/api/v1/users", "{'name': 'paul', 'password': 'correct horse'}");
        String old = "Bearer " + rest.token("paul");

        Answer wrong =
                rest.sendAs(old, "PUT", "/api/v1/me/password", "{'current': 'wrong', 'password': 'battery staple'}");
        Answer changed = rest.sendAs(
                old, "PUT", "/api/v1/me/password", "{'current': 'correct horse', 'password': 'battery staple'}");

        assertThat(wrong.status()).isEqualTo(403);
        assertThat(changed.status()).isEqualTo(200);
        assertThat(me(old)).isEqualTo(401);
        assertThat(me("Bearer " + changed.json().path("token").asText())).isEqualTo(200);
        assertThat(me(basic("paul", "battery staple"))).isEqualTo(200);
    }

    @Test
    void serviceAccountWorksWithItsTokenUntilThatIsRevoked() {
        rest.post("/api/v1/service-accounts", "{'name': 'ci', 'groups': ['readers']}");

        Answer issued = rest.post("/api/v1/service-accounts/ci/tokens", "{'name': 'pipeline', 'days': 7}");

        String token = issued.json().path("token").asText();
        assertThat(issued.status()).isEqualTo(201);
        assertThat(rest.sendAs("Bearer " + token, "GET", "/api/v1/targets/acme", "")
                        .status())
                .isEqualTo(200);
        Answer read = rest.get("/api/v1/service-accounts/ci");
        assertThat(read.json().at("/tokens/0/name").asText()).isEqualTo("pipeline");
        assertThat(read.text()).doesNotContain(token.substring(token.lastIndexOf('_') + 1));

        assertThat(rest.delete(issued.header("location")).status()).isEqualTo(204);
        assertThat(me("Bearer " + token)).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | /api/v1/users            | {'name': 'reader'}                      | 409
            POST   | /api/v1/users            | {}                                      | 400
            POST   | /api/v1/users            | {'name': 'x', 'password': 'short'}      | 400
            POST   | /api/v1/users            | {'name': 'x', 'admin': true}            | 400
            POST   | /api/v1/users            | {'name': 'x', 'groups': 'readers'}      | 400
            POST   | /api/v1/users            | []                                      | 400
            PATCH  | /api/v1/users/reader     | {'disabled': 'yes'}                     | 400
            PATCH  | /api/v1/users/admin      | {'groups': []}                          | 409
            DELETE | /api/v1/users/admin      | ''                                      | 409
            DELETE | /api/v1/users/absent     | ''                                      | 404
            POST   | /api/v1/service-accounts/reader/tokens | {'name': 'x'}             | 404
            """)
    void whatIsWrongIsRefusedWithItsReason(String method, String path, String body, int status) {
        Answer answer = rest.send(method, path, body.isEmpty() ? "" : body.replace('\'', '"'));

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.json().path("detail").asText()).isNotEmpty();
    }
}
