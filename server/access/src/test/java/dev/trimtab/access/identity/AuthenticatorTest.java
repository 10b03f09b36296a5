package dev.trimtab.access.identity;

import static dev.trimtab.access.identity.Failures.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.access.identity.Credentials.Basic;
import dev.trimtab.access.identity.Credentials.Bearer;
import dev.trimtab.access.identity.Credentials.None;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticatorTest {
    private static final Basic OLGA = new Basic("olga", KnownUsers.PASSWORD);

    private KnownUsers users;
    private Authenticator authenticator;

    @BeforeEach
    void open(@TempDir Path folder) {
        users = new KnownUsers(folder);
        users.add("olga", "operator");
        authenticator = users.identities.authenticator();
    }

    private String token() {
        return users.identities.sessions().login(OLGA, Origin.SERVER).token();
    }

    @Test
    void passwordBecomesAPrincipal() {
        assertThat(authenticator.authenticate(OLGA)).isEqualTo(new Principal("olga", Set.of("operator"), "password"));
    }

    @Test
    void tokenOfALoginBecomesThePrincipalWhoLoggedIn() {
        assertThat(authenticator.authenticate(new Bearer(token())))
                .isEqualTo(new Principal("olga", Set.of("operator"), "token"));
    }

    @Test
    void whoSaysNothingIsNobody() {
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new None()));
    }

    @Test
    void wrongPasswordAndWrongTokenAreRefused() {
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Basic("olga", "wrong")));
        failure(
                Failure.Unauthenticated.class,
                () -> users.identities.sessions().login(new Basic("olga", "wrong"), Origin.SERVER));
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer("wrong")));
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer("")));
    }

    @Test
    void otherGroupsCountAtOnceForTokensThatWereGivenOut() {
        String token = token();

        users.change("olga", KnownUsers.groups("reader"));

        assertThat(authenticator.authenticate(new Bearer(token)).groups()).containsExactly("reader");
    }

    @Test
    void tokenEndsWhenItsUserGetsAnotherPasswordIsDisabledOrRemoved() {
        String first = token();
        users.setPassword("olga", KnownUsers.PASSWORD);
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer(first)));

        String second = token();
        users.change("olga", KnownUsers.disabled(true));
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer(second)));
        users.change("olga", KnownUsers.disabled(false));
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer(second)));

        String third = token();
        users.remove("olga");
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer(third)));
        users.add("olga", "reader");
        failure(Failure.Unauthenticated.class, () -> authenticator.authenticate(new Bearer(third)));
    }

    @Test
    void credentialsThatTheServerDidNotGiveOutGoToTheNextVerifier() {
        var olga = new Principal("olga@example.org", Set.of("staff"), "oidc");
        CredentialVerifier foreign = credentials -> credentials.equals(new Bearer("a.foreign.token"))
                ? Optional.of(new Identity(olga, Optional.empty()))
                : Optional.empty();
        var both = new Authenticator(List.of(users.identities.sessions(), foreign));

        assertThat(both.authenticate(new Bearer("a.foreign.token"))).isEqualTo(olga);
        assertThat(both.authenticate(new Bearer(token())).subject()).isEqualTo("olga");
        failure(Failure.Unauthenticated.class, () -> both.authenticate(new Bearer("another.foreign.token")));
    }

    @Test
    void authorizationHeaderIsRead() {
        String basic = "Basic " + base64("olga:correct horse");

        assertThat(Credentials.ofAuthorization(basic)).isEqualTo(OLGA);
        assertThat(Credentials.ofAuthorization("basic  " + base64("\u00f6:\u00e4")))
                .isEqualTo(new Basic("\u00f6", "\u00e4"));
        assertThat(Credentials.ofAuthorization("Basic " + base64(":"))).isEqualTo(new Basic("", ""));
        assertThat(Credentials.ofAuthorization("Bearer a.b.c")).isEqualTo(new Bearer("a.b.c"));
        assertThat(Credentials.ofAuthorization("BEARER a.b.c ")).isEqualTo(new Bearer("a.b.c"));
        assertThat(Credentials.ofAuthorization(null)).isEqualTo(new None());
        assertThat(Credentials.ofAuthorization(" ")).isEqualTo(new None());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Basic", "Basic !", "Basic b2xnYQ==", "Basic /zph", "Digest username=olga", "olga:correct:horse"
            })
    void otherHeadersAreRefusedWithoutQuotingThem(String header) {
        assertThat(failure(Failure.Unauthenticated.class, () -> Credentials.ofAuthorization(header))
                        .message())
                .doesNotContain("olga")
                .doesNotContain("horse");
    }

    @Test
    void secretsAreNotInThePrintedForm() {
        assertThat(OLGA.toString()).isEqualTo("Basic[olga, ...]");
        assertThat(new Bearer("secret").toString()).isEqualTo("Bearer[...]");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
