package dev.trimtab.access.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.ConfigStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stand-ins for three providers, with the manual's settings. Sources: Okta's "OpenID Connect and OAuth 2.0 API", Microsoft's "Access token
 * claims reference", and Authentik's {@code providers/oauth2/id_token.py} and {@code views/token.py}.
 */
class ProviderDialectsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String CLIENT = "client-id";
    private static final String LOGIN = "olga@example.org";

    private final TestProvider provider = new TestProvider(START);
    private final ConfigStore store = ConfigStore.inMemory();
    private final Path secret;
    private Instant now = START;
    private OpenIdConnect oidc;

    ProviderDialectsTest(@TempDir Path folder) throws IOException {
        secret = Files.writeString(folder.resolve("secret"), "secret");
        oidc = connect(CLIENT, Optional.empty());
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private OpenIdConnect connect(String audience, Optional<String> personClaim) {
        var settings = new OidcSettings(
                URI.create(provider.issuer()),
                audience,
                CLIENT,
                Optional.of(secret),
                List.of("groups", "roles"),
                "preferred_username",
                Optional.empty(),
                List.of("openid", "profile", "offline_access"),
                personClaim.map(PersonClaim::parse),
                Optional.empty());
        return OpenIdConnect.connect(settings, OutboundProxy.NONE, () -> now).on(store);
    }

    private String signed(JWTClaimsSet.Builder claims) {
        return provider.token(_ -> claims.issuer(provider.issuer()).expirationTime(Date.from(START.plusSeconds(3600))));
    }

    private Principal principal(String token) {
        return oidc.verifiers().stream()
                .flatMap(verifier -> verifier.verify(new Credentials.Bearer(token)).stream())
                .findFirst()
                .orElseThrow()
                .principal();
    }

    private void assertRefused(JWTClaimsSet.Builder claims, String reason) {
        assertThatThrownBy(() -> principal(signed(claims))).hasMessageContaining(reason);
    }

    private String signIn(String accessToken, JWTClaimsSet.Builder idToken) {
        provider.issue(accessToken, signed(idToken));
        return oidc.signIns().finishOnOtherDevice("long", "").session().orElseThrow();
    }

    private Principal refreshed(String session) {
        now = now.plus(Duration.ofMinutes(6));
        return principal(session);
    }

    private static JWTClaimsSet.Builder user(String subject) {
        return new JWTClaimsSet.Builder().audience(CLIENT).subject(subject).claim("preferred_username", LOGIN);
    }

    private static JWTClaimsSet.Builder oktaIdToken() {
        return user("00u1").claim("ver", 1).jwtID("ID.1").claim("at_hash", "hash");
    }

    private static JWTClaimsSet.Builder oktaAccessToken(String subject) {
        return new JWTClaimsSet.Builder()
                .audience("api://trimtab")
                .subject(subject)
                .claim("ver", 1)
                .jwtID("AT.1")
                .claim("cid", "0oa1")
                .claim("scp", List.of("trimtab"))
                .claim("groups", List.of("operator"));
    }

    @Test
    void oktasOrgServerHasTheGroupsAtUserInfo() {
        provider.answerUserInfoWith(200, "{'sub': '00u1', 'groups': ['operator'], 'preferred_username': 'other'}");
        String session = signIn(provider.ofUnknownKey(), oktaIdToken()); // only Okta can verify that access token
        assertThat(principal(session).groups()).containsExactly("operator");
        assertThat(principal(session).subject()).isEqualTo(LOGIN);

        provider.answerUserInfoWith(429, "{}");
        assertThat(refreshed(session).groups()).as("during an outage").containsExactly("operator");
        oidc = connect(CLIENT, Optional.empty());
        assertThat(principal(session).groups()).as("after a restart").containsExactly("operator");

        provider.answerUserInfoWith(200, "{'sub': '00u1'}");
        assertThat(refreshed(session).groups()).isEmpty();
    }

    @Test
    void nobodySignsInWithGroupsThatAreUnknownOrOfSomebodyElse() {
        Map.of(200, "claim sub at UserInfo", 403, "oidc-groups-claim", 503, "the identity provider")
                .forEach((status, reason) -> {
                    provider.answerUserInfoWith(status, "{'sub': '00u2', 'groups': ['administrator']}");
                    assertThatThrownBy(() -> signIn("opaque", oktaIdToken())).hasMessageContaining(reason);
                });
    }

    @Test
    void oktasAccessTokenHasTheAccountOfTheIdTokenThoughItsSubjectDiffers() {
        oidc = connect("api://trimtab", Optional.of("uid"));
        String access = signed(oktaAccessToken(LOGIN).claim("uid", "00u1"));

        assertThat(principal(signIn(access, oktaIdToken()))).isEqualTo(principal(access));
        assertThat(principal(signed(oktaAccessToken("0oa1"))).isPerson()).isFalse();
        assertRefused(oktaIdToken(), "claim aud");
        assertRefused(oktaAccessToken("0oa1").audience("api://default"), "claim aud");
    }

    private static JWTClaimsSet.Builder entraIdToken() {
        return user("pairwise").claim("ver", "2.0").claim("tid", "tenant").claim("oid", "object");
    }

    private static JWTClaimsSet.Builder entraAccessToken() {
        return entraIdToken().claim("azp", "program").claim("azpacr", "1");
    }

    private static JWTClaimsSet.Builder entraProgram() {
        return entraAccessToken()
                .subject("object")
                .claim("preferred_username", null)
                .claim("roles", List.of("operator"));
    }

    @Test
    void entrasProgramsNeedARoleWhichIsTheirGroup() {
        oidc = connect(CLIENT, Optional.of("scp"));

        assertThat(principal(signed(entraProgram())).groups()).containsExactly("operator");
        assertThat(principal(signed(entraProgram())).isPerson()).isFalse();
        assertThat(principal(signed(entraAccessToken().claim("scp", "use"))).isPerson())
                .isTrue();
        assertRefused(entraProgram().claim("roles", null), "claim roles");
        assertRefused(entraProgram().audience("wiki"), "claim aud");
        assertRefused(entraIdToken().claim("roles", List.of("operator")), "ID token");
    }

    @Test
    void entraRefreshesADeviceLoginOnlyWithoutTheSecret() {
        provider.refuseClient(
                (form, hasSecret) -> form.contains("refresh_token") && (hasSecret || !form.contains(CLIENT))
                        ? "AADSTS700025: Client is public.\\r\\nTrace ID: 1"
                        : "");
        String session = signIn("for-graph", TestProvider.manyGroups(entraIdToken()));
        assertThat(principal(session).groups()).hasSize(200);

        provider.issue("for-graph", signed(entraIdToken().claim("roles", List.of("reader"))));
        assertThat(refreshed(session).groups()).containsExactly("reader");
        assertThat(principal(session).isPerson()).isTrue();

        provider.refuseClient((_, hasSecret) -> hasSecret ? "AADSTS7000215: Wrong secret." : "");
        assertThatThrownBy(() -> refreshed(session)).hasMessageContaining("AADSTS7000215");
    }

    @Test
    void entrasLinkToTooManyGroupsIsNotTakenForNoGroups() {
        Map<String, String> link = Map.of("groups", "src1");
        String access = signed(entraAccessToken().claim("scp", "use"));
        provider.answerUserInfoWith(401, "{}");

        assertThat(principal(signIn(access, entraIdToken())).groups()).isEmpty();
        assertThatThrownBy(() -> signIn(access, entraIdToken().claim("_claim_names", link)))
                .hasMessageContaining("claim groups");
        assertRefused(entraProgram().claim("_claim_names", link), "claim groups");
    }

    private static JWTClaimsSet.Builder authentikIdToken() {
        return user("hashed")
                .claim("acr", "goauthentik.io/providers/oauth2/default")
                .claim("groups", List.of("operator"));
    }

    private static JWTClaimsSet.Builder authentikAccessToken() {
        return authentikIdToken().claim("azp", CLIENT).claim("uid", "random");
    }

    @Test
    void authentiksAccessTokenDiffersFromItsIdTokenByTwoClaims() {
        String access = signed(authentikAccessToken().claim("nonce", "n").claim("sid", "session"));
        assertThat(principal(access).isPerson()).as("without the setting").isFalse();
        oidc = connect(CLIENT, Optional.of("sid"));

        assertThat(principal(signIn(access, authentikIdToken()))).isEqualTo(principal(access));
        assertThat(principal(signed(authentikAccessToken())).isPerson()).isFalse();
        assertRefused(authentikIdToken(), "ID token");
        assertRefused(authentikIdToken().claim("uid", "from LDAP"), "ID token");
        assertRefused(authentikAccessToken().claim("acr", "of another provider"), "ID token");
        assertRefused(authentikAccessToken().audience("wiki").claim("azp", "wiki"), "claim aud");
    }
}
