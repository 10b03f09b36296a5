package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.trimtab.access.oidc.TestProvider;
import dev.trimtab.app.RunningServer.Answer;
import io.grpc.Status.Code;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of ROC's portal, which sends its ID token with each. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RocPortalTest {
    private static final String ROC = "/aether-roc-api";
    private static final String CLIENT = "aether-roc-gui";

    private TestProvider provider;
    private RunningServer server;
    private String token;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        provider = new TestProvider(Instant.now());
        server = new RunningServer(folder, Map.of("oidc-issuer", provider.issuer(), "oidc-roc-client", CLIENT));
        server.send("POST", "/api/v1/targets", "{'name': 'acme', 'model': 'aether', 'version': '2.1.0'}");
        server.send("POST", "/api/v1/targets", "{'name': 'leaf', 'model': 'device', 'version': '1.0.0'}");
        token = idToken(claims -> claims);
    }

    @AfterAll
    void stop() {
        server.close();
        provider.close();
    }

    private String idToken(UnaryOperator<JWTClaimsSet.Builder> change) {
        return provider.idToken(claims -> change.apply(claims.audience(CLIENT)
                .claim("azp", CLIENT)
                .claim("typ", "ID")
                .claim("nonce", "n")
                .claim("at_hash", "h")
                .claim("groups", List.of("administrator"))));
    }

    private Answer send(String method, String path, String body) {
        return server.sendWith("Bearer " + token, method, path, body);
    }

    private JsonNode ok(String method, String path, String body) {
        Answer answer = send(method, ROC + path, body);
        assertThat(answer.status()).as("%s", answer).isEqualTo(200);
        return answer.body();
    }

    @Test
    void portalListsEnterprisesCommitsItsBasketAndShowsTheHistory() {
        assertThat(ok("GET", "/targets", "").findValuesAsText("name")).containsExactly("acme");

        String gold = "{'traffic-class-id': 'gold', %s 'additionalProperties': {'enterprise-id': 'acme'}}";
        String basket = "{'default-target': 'default-ent', 'Updates': {%s}, 'Deletes': {%s}}";
        ok("PATCH", ROC, basket.formatted("'traffic-class-2.1.0': [" + gold.formatted("'arp': 2,") + "]", ""));
        ok("PATCH", ROC, basket.formatted("'traffic-class-2.1.0': [" + gold.formatted("'arp': 3,") + "]", ""));
        assertThat(ok("GET", "/aether/v2.1.x/acme/traffic-class", "")
                        .at("/0/arp")
                        .asInt())
                .isEqualTo(3);
        ok("PATCH", ROC, basket.formatted("", "'traffic-class-2.1.0': [" + gold.formatted("") + "]"));

        // The page reads these members of each transaction, and breaks if one is missing.
        assertThat(ok("GET", "/transactions", "")
                        .valueStream()
                        .map(transaction -> transaction
                                .at("/details/change/0/path-values/0/path-value/value/value")
                                .textValue()))
                .hasSize(3)
                .doesNotContainNull()
                .endsWith("3", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/api/v1/me", "/api/v1/targets/acme", "/targets", "/aether/v2.1.x/acme", "/system/v1.0.x/system"
            })
    void idTokenOpensNoOtherRouteAlsoAfterItWasAccepted(String path) {
        ok("GET", "/targets", "");

        assertThat(send("GET", path, "").status()).isEqualTo(401);
        assertThat(GnmiProbe.get(server.gnmiPort(), token)).isEqualTo(Code.UNAUTHENTICATED);
    }

    @Test
    void idTokenReachesNoOtherModel() {
        assertThat(send("PATCH", ROC + ROC, "{'default-target': 'system', 'Updates': {'system-1.0.0': {}}}")
                        .status())
                .isEqualTo(404);
        assertThat(send("GET", ROC + "/aether/v1.0.x/system", "").status()).isEqualTo(404);
    }

    @Test
    void otherTokensAreRefused() {
        assertThat(List.of(
                        idToken(claims -> claims.audience("wiki").claim("azp", "wiki")),
                        idToken(claims -> claims.audience("trimtab").claim("azp", "trimtab")),
                        idToken(claims -> claims.claim("azp", "wiki")),
                        idToken(claims -> claims.claim("typ", "Logout")),
                        idToken(claims -> claims.claim("events", Map.of())),
                        idToken(claims -> claims.issuer("https://other.example.org")),
                        idToken(claims ->
                                claims.expirationTime(Date.from(Instant.now().minusSeconds(60)))),
                        token.substring(0, token.lastIndexOf('.'))
                                + provider.token().replaceFirst(".*\\.", ".")))
                .allSatisfy(wrong -> assertThat(server.sendWith("Bearer " + wrong, "GET", ROC + "/targets", "")
                                .status())
                        .isEqualTo(401));
    }

    @Test
    void accessTokensStillCount() {
        assertThat(server.sendWith("Bearer " + provider.token(), "GET", ROC + "/targets", "")
                        .status())
                .isEqualTo(200);
    }
}
