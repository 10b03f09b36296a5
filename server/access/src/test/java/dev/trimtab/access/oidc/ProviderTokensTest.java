package dev.trimtab.access.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.trimtab.access.identity.CredentialVerifier;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.identity.Identity;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rare")
class ProviderTokensTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final TestProvider provider;
    private final CredentialVerifier tokens;

    ProviderTokensTest() throws Exception {
        provider = new TestProvider(START);
        tokens = open(provider.issuer());
    }

    private CredentialVerifier open(String issuer) {
        return connect(issuer).verifiers().getLast();
    }

    private final ConfigStore store = ConfigStore.inMemory();

    private OpenIdConnect connect(String issuer) {
        var settings = new OidcSettings(
                URI.create(issuer),
                "trimtab",
                "trimtab",
                Optional.empty(),
                List.of("groups"),
                "preferred_username",
                Optional.empty(),
                List.of("openid", "groups", "offline_access"),
                Optional.of(PersonClaim.parse("idtyp=user")),
                Optional.empty());
        return OpenIdConnect.connect(settings, OutboundProxy.NONE, now::get).on(store);
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private Identity identity(String token) {
        return tokens.verify(new Credentials.Bearer(token)).orElseThrow();
    }

    private Failure refusal(String token) {
        var thrown = catchThrowableOfType(FailureException.class, () -> identity(token));
        assertThat(thrown).isNotNull();
        return thrown.failure();
    }

    private Principal olga(boolean isPerson) {
        return new Principal("olga", Set.of("operator"), "oidc")
                .with(new ProviderAccount(provider.issuer(), "4711", isPerson));
    }

    private void advance(Duration time) {
        now.updateAndGet(instant -> instant.plus(time));
    }

    @Test
    void tokenStandsForItsUserWithTheGroupsUntilItExpires() {
        Identity olga = identity(provider.token());

        assertThat(olga.principal()).isEqualTo(olga(false));
        advance(Duration.ofMinutes(5));
        assertThat(identity(provider.token())).as("within the skew of clocks").isEqualTo(olga);
        advance(Duration.ofSeconds(30));
        assertThat(refusal(provider.token())).isInstanceOf(Failure.Unauthenticated.class);
    }

    @Test
    void groupsCanBeOneNameOrPathsAndAreNotConfusedWithGroupsBelowOthers() {
        String one = provider.token(claims -> claims.claim("groups", "reader"));
        String paths = provider.token(claims -> claims.claim("groups", List.of("/operator", "/acme/administrator")));
        String none = provider.token(claims -> claims.claim("groups", null));

        assertThat(identity(one).principal().groups()).containsExactly("reader");
        assertThat(identity(paths).principal().groups()).containsOnly("operator", "/acme/administrator");
        assertThat(identity(none).principal().groups()).isEmpty();
    }

    @Test
    void tokensThatAreNotOfTheProviderOrNotForThisServerAreRefused() {
        List<String> wrong = List.of(
                provider.token(claims -> claims.issuer("https://other.example.org")),
                provider.token(claims -> claims.audience("other")),
                provider.token(claims -> claims.expirationTime(Date.from(START.minusSeconds(31)))),
                provider.token(claims -> claims.expirationTime(null)),
                provider.token(claims -> claims.notBeforeTime(Date.from(START.plusSeconds(60)))),
                provider.token(claims -> claims.claim("at_hash", "of an ID token")),
                provider.token(claims -> claims.claim("preferred_username", "two\nlines")),
                provider.token(claims -> claims.claim("groups", List.of(1))),
                provider.token(claims -> claims.claim("aud", null)),
                provider.forged(),
                provider.ofUnknownKey(),
                provider.signedWithPublicKeyAsSecret(),
                provider.unsigned(),
                provider.token() + "x",
                "x".repeat(20_000),
                "a.b.c",
                "");

        assertThat(wrong).allSatisfy(token -> assertThat(refusal(token)).isInstanceOf(Failure.Unauthenticated.class));
    }

    @Test
    void tokenOfANewKeyIsAcceptedAtOnceAndUnknownKeysAreAskedForAtABoundedRate() {
        identity(provider.token());
        provider.changeKey();
        advance(Provider.PAUSE);

        identity(provider.token());
        for (int i = 0; i < 20; i++) {
            refusal(provider.ofUnknownKey());
        }

        assertThat(provider.questions()).isEqualTo(2);
    }

    @Test
    void whoseKeyIsKnownSignsInWhileTheProviderIsDownForLessThanADay() {
        provider.goDown();
        advance(Provider.FRESH.plusSeconds(1));

        String later = provider.token(claims -> claims.expirationTime(Date.from(START.plus(Duration.ofDays(2)))));
        assertThat(identity(later).principal().subject()).isEqualTo("olga");
        assertThat(refusal(provider.ofUnknownKey())).isInstanceOf(Failure.Unavailable.class);

        advance(Provider.KEPT);
        String last = provider.token(claims -> claims.expirationTime(Date.from(START.plus(Duration.ofDays(3)))));
        assertThat(refusal(last)).isInstanceOf(Failure.Unavailable.class);
    }

    @Test
    void keyThatTheProviderHasWithdrawnIsForgotten() {
        String first = provider.token(claims -> claims.expirationTime(Date.from(START.plusSeconds(3600))));
        String second = provider.token(claims ->
                claims.expirationTime(Date.from(START.plusSeconds(3600))).claim("groups", null));
        identity(first);
        provider.changeKey();
        advance(Provider.FRESH.plusSeconds(1));

        identity(provider.token(claims -> claims.expirationTime(Date.from(START.plusSeconds(3600)))));

        assertThat(refusal(second)).isInstanceOf(Failure.Unauthenticated.class);
    }

    @Test
    void tokenThatWasInUseEndsWithItsKey() {
        String token = provider.token(claims -> claims.expirationTime(Date.from(START.plusSeconds(3600))));
        identity(token);
        provider.changeKey();
        advance(Duration.ofSeconds(61));

        await().untilAsserted(
                        () -> assertThat(catchThrowable(() -> identity(token))).isNotNull());

        assertThat(refusal(token)).isInstanceOf(Failure.Unauthenticated.class);
    }

    @Test
    void providerThatWasDownAtTheStartIsAskedWhenSomebodySignsIn() throws Exception {
        provider.goDown();
        CredentialVerifier late = open(provider.issuer());
        provider.comeBack();
        advance(Provider.PAUSE);

        assertThat(late.verify(new Credentials.Bearer(provider.token()))
                        .orElseThrow()
                        .principal()
                        .subject())
                .isEqualTo("olga");
    }

    @Test
    void anotherIssuerStopsTheStartWithOneSentence() {
        assertThatThrownBy(() -> open(provider.issuer() + "/"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("setting oidc-issuer is " + provider.issuer() + "/, but the provider there calls itself "
                        + provider.issuer());
    }

    @Test
    void realmThatTheProviderDoesNotHaveStopsTheStartButThePageOfAProxyDoesNot() {
        assertThatThrownBy(() -> open(provider.issuer() + "/realms/trimtap"))
                .hasMessageContaining("trimtap, but the provider there does not know it");
        assertThat(open(provider.issuer() + "/no-route")).isNotNull();
    }

    @Test
    void sessionOutlastsAnOutageBehindAProxyAndEndsWhenTheProviderSaysSo() {
        OpenIdConnect oidc = connect(provider.issuer());
        CredentialVerifier sessions = oidc.verifiers().getFirst();
        var session = new Credentials.Bearer(
                oidc.signIns().finishOnOtherDevice("long", "").session().orElseThrow());

        advance(Duration.ofMinutes(10));
        for (int status : List.of(502, 404, 403, 400, 302)) {
            for (String page : List.of("<html>no route</html>", "{'error': 'Not Found'}")) {
                provider.answerRequestsForTokensWith(status, page);
                advance(Duration.ofMinutes(1));
                assertThat(sessions.verify(session)).as("%d %s", status, page).isPresent();
            }
        }

        advance(Duration.ofMinutes(30));
        assertThatThrownBy(() -> sessions.verify(session)).hasMessageContaining("the identity provider");

        provider.answerRequestsForTokensWith(400, "{'error': 'invalid_grant'}");
        assertThatThrownBy(() -> sessions.verify(session)).hasMessageContaining("the session has ended");
    }

    @Test
    void sessionOutlivesTheServicesThatBeganItAndSoDoesItsEnd() {
        provider.issue("opaque", provider.idToken(claims -> claims));
        String text = connect(provider.issuer())
                .signIns()
                .finishOnOtherDevice("long", "")
                .session()
                .orElseThrow();
        var session = new Credentials.Bearer(text);

        OpenIdConnect next = connect(provider.issuer());
        assertThat(next.verifiers().getFirst().verify(session).orElseThrow().principal())
                .isEqualTo(olga(true));
        assertThat(store.records("provider-sessions/"))
                .singleElement()
                .satisfies(record -> assertThat(record.key()).doesNotContain(text));

        next.signIns().end(text, URI.create("https://trimtab.example/"));
        assertThatThrownBy(
                        () -> connect(provider.issuer()).verifiers().getFirst().verify(session))
                .hasMessageContaining("the session has ended");
    }

    /** Signs in on another device, and tells who has the session whenever it is asked. */
    private Supplier<Principal> signIn() {
        OpenIdConnect oidc = connect(provider.issuer());
        var session = new Credentials.Bearer(
                oidc.signIns().finishOnOtherDevice("long", "").session().orElseThrow());
        return () -> oidc.verifiers().getFirst().verify(session).orElseThrow().principal();
    }

    private static JWTClaimsSet.Builder forADay(JWTClaimsSet.Builder claims) {
        return claims.expirationTime(Date.from(START.plus(Duration.ofDays(1))));
    }

    @Test
    void sessionIsOfWhomTheIdTokenNamesAlsoIfTheAccessTokenIsOpaque() {
        provider.issue("opaque", provider.idToken(claims -> claims));
        Supplier<Principal> session = signIn();
        assertThat(session.get()).isEqualTo(olga(true));

        provider.issue("opaque", provider.idToken(claims -> forADay(claims).claim("groups", "reader")));
        advance(Duration.ofMinutes(6));
        assertThat(session.get().groups()).containsExactly("reader");

        provider.issue("opaque", "");
        advance(Duration.ofMinutes(6));
        assertThat(session.get().groups())
                .as("a refresh need not give an ID token")
                .containsExactly("reader");

        provider.issue("opaque", provider.idToken(claims -> forADay(claims).subject("another")));
        advance(Duration.ofMinutes(6));
        assertThatThrownBy(session::get).hasMessageContaining("the session has ended");
    }

    /** Dex makes its access tokens as it makes ID tokens, with an at_hash. */
    @Test
    void providerWhoseAccessTokensAreIdTokensSignsPeopleInAndItsTokensOpenNothing() {
        String access = provider.idToken(claims -> claims.claim("at_hash", "first"));
        provider.issue(access, provider.idToken(claims -> claims.claim("at_hash", "second")));

        assertThat(signIn().get().groups()).containsExactly("operator");
        assertThat(refusal(access).message()).contains("ID token");
    }

    @Test
    void groupsThatOnlyTheAccessTokenHasCount() {
        provider.issue(provider.token(), provider.idToken(claims -> claims.claim("groups", null)));
        assertThat(signIn().get().groups()).containsExactly("operator");

        provider.issue(provider.forged(), provider.idToken(claims -> claims.claim("groups", null)));
        assertThat(signIn().get().groups()).isEmpty();
    }

    @Test
    void nobodySignsInWithoutAGoodIdToken() {
        for (String wrong : List.of(
                "",
                provider.forged(),
                provider.unsigned(),
                provider.idToken(claims -> claims.audience("other")),
                provider.idToken(claims -> claims.claim("azp", "other")))) {
            provider.issue(provider.token(), wrong);
            assertThatThrownBy(this::signIn).hasMessageContaining("refuses the sign-in");
        }
    }

    @Test
    void idTokenIsNoBearerTokenAlsoWithoutAtHash() {
        assertThat(List.of(
                        provider.idToken(claims -> claims),
                        provider.idToken(claims -> claims.claim("nonce", "n")),
                        provider.token(claims -> claims.claim("typ", "ID")),
                        provider.token(claims -> claims.claim("token_use", "id"))))
                .allSatisfy(token -> assertThat(refusal(token).message()).contains("ID token"));
        assertThat(identity(provider.idToken(claims -> claims.claim("typ", "Bearer")))
                        .principal()
                        .subject())
                .isEqualTo("olga");
    }

    @Test
    void scopesAreThoseOfTheSettings() {
        SignIns signIns = connect(provider.issuer()).signIns();

        signIns.beginOnOtherDevice("");

        assertThat(provider.deviceRequest()).contains("scope=openid+groups+offline_access");
        assertThat(signIns.begin(URI.create("http://127.0.0.1/back"), "/")
                        .provider()
                        .toString())
                .containsPattern("scope=openid(\\+|%20)groups");
    }

    @Test
    void accessTokenIsOfAPersonOnlyWithTheMarkThatTheSettingNames() {
        String person = provider.token(claims -> claims.claim("idtyp", "user"));
        String program = provider.token(claims -> claims.claim("idtyp", "app"));

        assertThat(identity(person).principal()).isEqualTo(olga(true));
        assertThat(identity(program).principal()).isEqualTo(olga(false));
        assertThat(List.of("", "=user", "idtyp=", "idtyp!=app", "uid, scp", "sub"))
                .allSatisfy(wrong -> assertThatThrownBy(() -> PersonClaim.parse(wrong))
                        .isInstanceOf(IllegalArgumentException.class));
        assertThat(List.of(false, "", List.of()))
                .noneMatch(value -> PersonClaim.parse("human")
                        .marks(new JWTClaimsSet.Builder().claim("human", value).build()));
    }

    @Test
    void tokenWithoutANameHasTheAccountOfTheSession() {
        String nameless = provider.token(claims -> claims.claim("preferred_username", null));

        assertThat(identity(nameless).principal().providerAccount())
                .isEqualTo(olga(false).providerAccount());
    }

    @Test
    void refusalNamesTheClaimAndTheSetting() {
        Map.of(
                        provider.token(claims -> claims.issuer("other")),
                                "claim iss is 'other', but setting oidc-issuer",
                        provider.token(claims -> claims.audience("wiki")),
                                "claim aud is 'wiki', but setting oidc-audience",
                        provider.token(claims -> claims.subject(null)), "claim sub is missing",
                        provider.token(claims -> claims.expirationTime(Date.from(Instant.EPOCH))), "claim exp is 1970",
                        provider.token(claims -> claims.notBeforeTime(Date.from(START.plusSeconds(60)))), "claim nbf",
                        provider.token(claims -> claims.claim("at_hash", "x")), "claim at_hash",
                        provider.signedWithPublicKeyAsSecret(), "header alg")
                .forEach((token, reason) -> assertThat(refusal(token).message()).contains(reason));
    }

    @Test
    void sessionAsRelease050StoredItIsOfAPersonButNotAtAnotherProvider() throws Exception {
        var session = new Credentials.Bearer("trimtab-session.old");
        new Table<>(store, "provider-sessions/", Codec.TEXT)
                .put(SessionRecords.key("trimtab-session.old"), """
                {"idToken": "%s", "subject": "4711", "refreshToken": "again", "idClaims": {}, "renewal": %d,
                 "claims": {"iss": "%s", "sub": "4711", "preferred_username": "olga", "groups": ["operator"]}}""".formatted(
                                provider.idToken(claims -> claims), START.getEpochSecond() + 60, provider.issuer()));
        CredentialVerifier sessions = connect(provider.issuer()).verifiers().getFirst();

        assertThat(sessions.verify(session).orElseThrow().principal()).isEqualTo(olga(true));
        advance(Duration.ofMinutes(2));
        assertThat(sessions.verify(session).orElseThrow().principal()).isEqualTo(olga(true));
        try (var other = new TestProvider(START)) {
            assertThatThrownBy(
                            () -> connect(other.issuer()).verifiers().getFirst().verify(session))
                    .hasMessageContaining("the session has ended");
        }
    }

    @Test
    void largeSessionsMakeRoomBeforeTheQuotaRefusesASignIn() {
        var records = new SessionRecords(store, now::get);
        var large = new SessionRecords.Saved("x".repeat(1_000_000), "", "", Map.of(), Map.of(), START.getEpochSecond());

        for (int i = 0; i < 140; i++) {
            records.add("key" + i, large);
        }

        assertThat(records.rows(""))
                .extracting(Table.Row::id)
                .contains("key139", "key60")
                .doesNotContain("key0");
    }
}
