package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.oidc.TestProvider;
import dev.trimtab.app.RunningServer.Answer;
import io.grpc.Status.Code;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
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
        provider.answerRequestsForTokensWith(
                200,
                "{'access_token': 'opaque', 'token_type': 'Bearer', 'id_token': '" + provider.idToken(claims -> claims)
                        + "'}");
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
}
