package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.trimtab.access.oidc.TestProvider;
import dev.trimtab.app.RunningServer.Answer;
import io.grpc.Status.Code;
import java.net.URI;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens of an identity provider at both edges of a whole server. */
class ProviderTokenTest {
    private static TestProvider provider;
    private static RunningServer server;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) throws Exception {
        provider = new TestProvider(Instant.now());
        server = new RunningServer(folder, Map.of("oidc-issuer", provider.issuer()));
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
    }

    private static int rest(String token) {
        return server.sendWith("Bearer " + token, "GET", "/api/v1/targets/system", "")
                .status();
    }

    private static Code gnmi(String token) {
        return GnmiProbe.get(server.gnmiPort(), token);
    }

    @Test
    void groupsOfATokenAreTheRightsOfItsUser() {
        String operator = provider.token();
        String nobody = provider.token(claims -> claims.claim("groups", List.of("staff")));

        assertThat(rest(operator)).isEqualTo(200);
        assertThat(gnmi(operator)).isEqualTo(Code.OK);
        assertThat(rest(nobody)).isEqualTo(404);
        assertThat(gnmi(nobody)).isEqualTo(Code.NOT_FOUND);
    }

    @Test
    void tokensThatAreNotGoodAreRefusedAtBothEdges() {
        List<String> wrong = List.of(
                provider.token(claims -> claims.issuer("https://other.example.org")),
                provider.token(claims -> claims.audience("other")),
                provider.token(claims -> claims.claim("preferred_username", "admin")), // a user of the server itself
                provider.token(
                        claims -> claims.expirationTime(Date.from(Instant.now().minusSeconds(60)))),
                provider.signedWithPublicKeyAsSecret(),
                provider.unsigned(),
                provider.forged());

        assertThat(wrong).allSatisfy(token -> {
            assertThat(rest(token)).isEqualTo(401);
            assertThat(gnmi(token)).isEqualTo(Code.UNAUTHENTICATED);
        });
    }

    @Test
    void usersOfTheServerStillSignInWithTheirPasswordsAndTheServersOwnTokens() {
        String own =
                server.send("POST", "/api/v1/login", "").body().path("token").asText();

        assertThat(rest(own)).isEqualTo(200);
        assertThat(gnmi(own)).isEqualTo(Code.OK);
    }

    @Test
    void whoIsNotKnownCannotMakeTheServerReadMuch() {
        String large = "{'request': '" + "x".repeat(70_000) + "'}";

        assertThat(server.sendWith("", "POST", "/api/v1/oidc/token", large).status())
                .isEqualTo(413);
    }

    @Test
    void whoBeginsSignInsAndConfirmsNoneHasToWait() {
        for (int i = 0; i < 5; i++) {
            assertThat(beginOnAnotherDevice().status()).isEqualTo(200);
        }

        Answer sixth = beginOnAnotherDevice();

        assertThat(sixth.status()).isEqualTo(429);
        assertThat(sixth.headers().firstValue("Retry-After")).contains("1");
        assertThat(sixth.body().path("detail").asText()).startsWith("too many failed sign-ins");
        assertThat(provider.devices()).isEqualTo(5);
    }

    private static Answer beginOnAnotherDevice() {
        return server.sendWith("", "POST", "/api/v1/oidc/device", "");
    }

    @Test
    void sessionsThroughTheProviderAreListedAndEnded() {
        provider.issue("opaque", provider.idToken(claims -> claims));
        List<String> sessions = Stream.generate(
                        () -> server.sendWith("", "POST", "/api/v1/oidc/token", "{'request': 'long'}")
                                .body()
                                .path("token")
                                .asText())
                .limit(2)
                .toList();
        JsonNode own = server.sendWith("Bearer " + sessions.getFirst(), "GET", "/api/v1/sessions", "")
                .body();
        assertThat(own.findValuesAsText("kind")).containsExactly("provider", "provider");
        JsonNode current = own.path("sessions")
                .valueStream()
                .filter(one -> one.path("current").asBoolean())
                .findFirst()
                .orElseThrow();

        server.sendWith(
                "Bearer " + sessions.getLast(),
                "DELETE",
                "/api/v1/sessions/" + current.path("id").asText(),
                "");
        assertThat(sessions.stream().map(ProviderTokenTest::rest)).containsExactly(401, 200);

        server.send("POST", "/api/v1/keys/signing/rotate?at-once=true", "");
        assertThat(rest(sessions.getLast())).isEqualTo(401);
    }

    @Test
    void whoPollsTooOftenIsToldToSlowDown() {
        provider.answerRequestsForTokensWith(400, "{'error': 'authorization_pending'}");
        Answer pending = server.sendWith("", "POST", "/api/v1/oidc/token", "{'request': 'long'}");
        provider.answerRequestsForTokensWith(400, "{'error': 'slow_down'}");
        Answer slower = server.sendWith("", "POST", "/api/v1/oidc/token", "{'request': 'long'}");

        assertThat(List.of(pending.status(), slower.status())).containsOnly(202);
        assertThat(pending.body().has("slow-down")).isFalse();
        assertThat(slower.body().path("slow-down").asBoolean()).isTrue();
    }

    /** Goes to the provider and back as a browser does, and gives the callback's answer. */
    private static Answer signIn(String name, UnaryOperator<JWTClaimsSet.Builder> change) {
        Answer begun = server.sendWith("", "GET", "/api/v1/oidc/login", "");
        Map<String, String> query = Splitter.on('&')
                .withKeyValueSeparator('=')
                .split(URI.create(location(begun)).getRawQuery());
        provider.issue(
                "opaque",
                provider.idToken(claims -> change.apply(claims.subject("id-" + name)
                        .claim("preferred_username", name)
                        .claim("nonce", query.get("nonce")))));
        return after(begun, "GET", "/api/v1/oidc/callback?code=c&state=" + query.get("state"));
    }

    private static String location(Answer answer) {
        return answer.headers().firstValue("Location").orElseThrow();
    }

    /** Sends the cookie that an answer has set. */
    private static Answer after(Answer answer, String method, String path) {
        String cookie = answer.headers().allValues("Set-Cookie").getLast().replaceFirst(";.*", "");
        return server.sendWith("", method, path, "", "Cookie", cookie, "Sec-Fetch-Site", "same-origin");
    }

    private static void assertAudited(String reason) {
        await().untilAsserted(() -> assertThat(
                        server.get("/api/v1/audit?action=sign-in").toString())
                .contains(reason));
    }

    @Test
    void twoHundredGroupsPassBothEdgesAndThePortalsSignIn() {
        String token = provider.token(TestProvider::manyGroups);
        Answer browser = signIn("mia", TestProvider::manyGroups);

        assertThat(rest(token)).isEqualTo(200);
        assertThat(gnmi(token)).isEqualTo(Code.OK);
        assertThat(after(browser, "GET", "/api/v1/me").body().path("groups")).hasSize(200);
        assertThat(after(browser, "GET", "/api/v1/targets/system").status()).isEqualTo(200);
        assertThat(after(browser, "POST", "/api/v1/logout").body().toString())
                .contains("/logout?", "client_id=trimtab")
                .hasSizeLessThan(2000);
    }

    @Test
    void codeForACommandNeedsConsentAndOpensASessionOnlyWithItsVerifier() {
        // The example of RFC 7636, appendix B.
        String verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
        String challenge = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";
        String login = "/api/v1/oidc/login?port=5000&challenge=" + challenge;
        Answer begun = server.sendWith("", "GET", login, "");
        Map<String, String> query = Splitter.on('&')
                .withKeyValueSeparator('=')
                .split(URI.create(location(begun)).getRawQuery());
        provider.issue(
                "opaque",
                provider.idToken(claims ->
                        claims.subject("noa").claim("preferred_username", "noa").claim("nonce", query.get("nonce"))));
        String callback = "/api/v1/oidc/callback?state=" + query.get("state");

        Answer back = after(begun, "GET", callback + "&code=c");

        String command = "http://127.0.0.1:5000/" + challenge;
        assertThat(back.status()).as("a page that asks for consent").isEqualTo(200);
        assertThat(back.body().asText())
                .contains("port 5000", command + "?error=cancelled\">Cancel", command + "?code=");
        assertThat(back.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "frame-ancestors 'none'");
        assertThat(back.headers().firstValue("Cache-Control")).hasValue("no-store");
        assertThat(back.headers().allValues("Set-Cookie")).noneMatch(cookie -> cookie.startsWith("trimtab-session"));
        String code = back.body().asText().replaceFirst("(?s).*code=(.*?)\">Allow.*", "$1");
        String kept = begun.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(".*?=(.*?);.*", "$1");
        assertThat(redeem(code, challenge).status()).isEqualTo(401);
        assertThat(redeem(kept, verifier).status()).isEqualTo(401);
        assertThat(rest(redeem(code, verifier).body().path("token").asText())).isEqualTo(200);
        assertThat(location(after(begun, "GET", callback + "&error=access_denied")))
                .endsWith(challenge + "?error=refused");
        for (String wrong :
                List.of(login.replace("5000", "80"), login + "@example.org", login.replace("port=5000&", ""))) {
            assertThat(server.sendWith("", "GET", wrong, "").status()).isEqualTo(400);
        }
    }

    private static Answer redeem(String code, String verifier) {
        return server.sendWith(
                "", "POST", "/api/v1/oidc/token", "{'request': '%s', 'verifier': '%s'}".formatted(code, verifier));
    }

    @Test
    void auditLogSaysWhyASignInWasRefused() {
        assertThat(location(signIn("ida", claims -> claims.audience("wiki")))).endsWith("failed=refused");
        assertAudited("claim aud is 'wiki', but setting oidc-client is 'trimtab'");

        provider.issue("opaque", provider.idToken(claims -> claims.claim("azp", "chat")));
        server.sendWith("", "POST", "/api/v1/oidc/token", "{'request': 'long'}");
        assertAudited("claim azp is 'chat'");

        gnmi(provider.token(claims -> claims.issuer("https://v1.example.org")));
        assertAudited("claim iss is 'https://v1.example.org'");

        after(server.sendWith("", "GET", "/api/v1/oidc/login", ""), "GET", "/api/v1/oidc/callback?error=invalid_scope");
        assertAudited("invalid_scope");
    }

    @Test
    void namesakesNeitherSeeNorEndEachOthersSessions() {
        Answer first = signIn("kim", claims -> claims);
        Answer second = signIn("kim", claims -> claims.subject("another"));
        List<String> ids = after(first, "GET", "/api/v1/sessions").body().findValuesAsText("id");
        assertThat(ids).hasSize(1);

        assertThat(after(second, "DELETE", "/api/v1/sessions/" + ids.getFirst()).status())
                .isEqualTo(404);
        after(second, "DELETE", "/api/v1/sessions?user=kim");
        assertThat(after(second, "GET", "/api/v1/me").status()).isEqualTo(401);
        assertThat(after(first, "GET", "/api/v1/me").status()).isEqualTo(200);

        server.addUser("kim", "'reader'");
        assertThat(server.sendAs("kim", "GET", "/api/v1/sessions", "").body().get("sessions"))
                .isEmpty();
        assertThat(location(signIn("kim", claims -> claims))).endsWith("failed=refused");
        assertThat(server.get("/api/v1/sessions?user=kim").findValuesAsText("id"))
                .isEqualTo(ids);
    }
}
