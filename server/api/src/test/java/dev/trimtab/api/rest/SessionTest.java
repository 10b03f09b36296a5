package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a browser is known: by a cookie, which serves the pages of this server only. */
final class SessionTest {
    private static final String CLASS = "/aether/v2.1.x/acme/traffic-class/video";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static Answer login(String user) {
        return rest.sendAs(RestFixture.basic(user), "POST", "/api/v1/login?cookie=true", "");
    }

    /** The cookie as a browser sends it back. */
    private static String cookie(Answer login) {
        return login.header("set-cookie").split(";", -1)[0];
    }

    @Test
    void cookieServesInPlaceOfATokenUntilTheLogout() {
        Answer login = login("admin");
        String cookie = cookie(login);

        assertThat(login.status()).as(login.text()).isEqualTo(200);
        assertThat(login.json().get("name").asText()).isEqualTo("admin");
        assertThat(login.json().get("expires").asText()).endsWith("Z");
        assertThat(login.json().has("token")).isFalse();
        assertThat(login.header("set-cookie"))
                .matches("trimtab-session=[^;]{100,}; Path=/; Max-Age=\\d+; HttpOnly; SameSite=Strict");
        JsonNode me = rest.sendAs("", "GET", "/api/v1/me", "", "Cookie", cookie).json();
        assertThat(me.get("name").asText()).isEqualTo("admin");
        assertThat(me.get("groups")).extracting(JsonNode::asText).containsExactly("administrator");
        assertThat(me.get("expires")).isEqualTo(login.json().get("expires"));
        assertThat(rest.sendAs("", "PUT", CLASS, "{'qci': 2}", "Cookie", cookie).status())
                .isLessThan(300);

        Answer logout = rest.sendAs("", "POST", "/api/v1/logout", "", "Cookie", cookie);

        assertThat(logout.status()).isEqualTo(204);
        assertThat(logout.header("set-cookie")).startsWith("trimtab-session=; Path=/; Max-Age=0;");
        assertThat(rest.sendAs("", "GET", "/api/v1/me", "", "Cookie", cookie).status())
                .isEqualTo(401);
        assertThat(rest.sendAs("", "POST", "/api/v1/logout", "", "Cookie", cookie)
                        .status())
                .as("a second logout")
                .isEqualTo(204);
    }

    @Test
    void tokenOfAProgramEndsWithItsLogoutToo() {
        String token = "Bearer " + rest.token("reader");

        assertThat(rest.sendAs(token, "GET", "/api/v1/me", "").status()).isEqualTo(200);
        assertThat(rest.sendAs(token, "POST", "/api/v1/logout", "").status()).isEqualTo(204);
        assertThat(rest.sendAs(token, "GET", "/api/v1/me", "").status()).isEqualTo(401);
    }

    /** What a browser says of where a request with the cookie comes from; {@code HOST} is this server's. */
    @ParameterizedTest
    @CsvSource({
        "PUT,  same-origin, http://HOST,                 true",
        "PUT,  same-site,   http://other.localhost,      false",
        "PUT,  cross-site,  https://evil.example,        false",
        "PUT,  cross-site,  null,                        false",
        "PUT,  cross-site,  https://portal.example.org,  true",
        "PUT,  '',          http://HOST,                 true",
        "PUT,  '',          https://HOST,                true",
        "PUT,  '',          https://evil.example,        false",
        "PUT,  '',          https://HOST.evil.example,   false",
        "PUT,  '',          null,                        false",
        "PUT,  '',          '',                          true",
        "POST, cross-site,  https://evil.example,        false",
        "PATCH, cross-site, https://evil.example,        false",
        "DELETE, cross-site, https://evil.example,       false",
        "GET,  cross-site,  https://evil.example,        true",
    })
    void cookieChangesNothingForPagesOfOtherSites(String method, String site, String origin, boolean accepted) {
        rest.put(CLASS, "{'qci': 2}");
        String cookie = cookie(login("admin"));
        var headers = new java.util.ArrayList<>(java.util.List.of("Cookie", cookie));
        if (!site.isEmpty()) {
            headers.addAll(java.util.List.of("Sec-Fetch-Site", site));
        }
        if (!origin.isEmpty()) {
            headers.addAll(java.util.List.of("Origin", origin.replace("HOST", "127.0.0.1:" + rest.port())));
        }
        int writes = rest.writes.get();

        Answer answer = rest.sendAs("", method, CLASS, "{'qci': 3}", headers.toArray(String[]::new));

        assertThat(answer.status()).as(answer.text()).isEqualTo(accepted ? 200 : 403);
        assertThat(rest.writes.get() > writes).isEqualTo(accepted && !method.equals("GET"));
        String[] told = headers.subList(2, headers.size()).toArray(String[]::new);
        assertThat(rest.sendAs(RestFixture.basic("admin"), method, CLASS, "{'qci': 3}", told)
                        .status())
                .as("a browser adds a password by itself, too, once somebody has typed it into its own dialog")
                .isEqualTo(accepted ? 200 : 403);
        assertThat(rest.sendAs("Bearer " + rest.token("admin"), "PUT", CLASS, "{'qci': 3}", told)
                        .status())
                .as("a token in the header is nothing that a browser adds by itself")
                .isEqualTo(200);
    }

    @Test
    void otherSiteCannotLogAnybodyInAsSomebodyElse() {
        Answer login = rest.sendAs(
                RestFixture.basic("reader"),
                "POST",
                "/api/v1/login?cookie=true",
                "",
                "Sec-Fetch-Site",
                "cross-site",
                "Sec-Fetch-Mode",
                "navigate");

        assertThat(login.status()).isEqualTo(403);
        assertThat(login.header("set-cookie")).isEmpty();
    }

    @Test
    void otherSiteCannotLogAnybodyOut() {
        String cookie = cookie(login("admin"));

        Answer logout = rest.sendAs("", "POST", "/api/v1/logout", "", "Cookie", cookie, "Sec-Fetch-Site", "cross-site");

        assertThat(logout.status()).isEqualTo(403);
        assertThat(logout.header("set-cookie")).isEmpty();
        assertThat(rest.sendAs("", "GET", "/api/v1/me", "", "Cookie", cookie).status())
                .isEqualTo(200);
    }

    /** A browser that is told of Basic opens a dialog of its own over the page. */
    @ParameterizedTest
    @CsvSource({
        "POST, /api/v1/login?cookie=true, '',       false",
        "POST, /api/v1/login,             cors,     false",
        "GET,  /api/v1/me,                cors,     false",
        "GET,  /api/v1/me,                navigate, true",
        "GET,  /api/v1/me,                '',       true",
    })
    void scriptOfAPageIsNotToldOfBasic(String method, String path, String mode, boolean told) {
        String wrong = "Basic "
                + java.util.Base64.getEncoder()
                        .encodeToString("admin:wrong".getBytes(java.nio.charset.StandardCharsets.UTF_8));

        Answer answer = mode.isEmpty()
                ? rest.sendAs(wrong, method, path, "")
                : rest.sendAs(wrong, method, path, "", "Sec-Fetch-Mode", mode);

        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.header("www-authenticate")).contains("Bearer");
        assertThat(answer.header("www-authenticate").contains("Basic")).isEqualTo(told);
    }
}
