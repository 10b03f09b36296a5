package dev.trimtab.access.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.RecordChange;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions and tokens, and the key that signs logins. */
class SessionListTest {
    private static final Origin OFFICE = new Origin("rest", "192.0.2.1");
    private static final Principal OLGA = new Principal("olga", Set.of(), "token");

    private KnownUsers users;
    private SessionList list;

    @BeforeEach
    void start(@TempDir Path folder) {
        users = new KnownUsers(folder);
        users.add("olga");
        users.add("ben");
        list = users.identities.sessionList();
    }

    private String unusedLogin(String user) {
        return users.identities
                .sessions()
                .login(new Credentials.Basic(user, KnownUsers.PASSWORD), OFFICE)
                .token();
    }

    private String login(String user) {
        return use(unusedLogin(user), OFFICE);
    }

    private String use(String token, Origin origin) {
        users.identities.authenticator().authenticate(new Credentials.Bearer(token), origin);
        return token;
    }

    private List<SessionList.Row> all() {
        return list.of(KnownUsers.ADMIN, Optional.empty());
    }

    private void assertEnded(String token) {
        assertThatThrownBy(() -> users.verify(token)).hasMessageContaining("the token is not accepted");
    }

    @Test
    void everybodySeesAndEndsTheirOwnAndNobodyElses() {
        String first = login("olga");
        users.clock.advance(Duration.ofMinutes(1));
        String second = login("olga");
        users.clock.advance(Duration.ofMinutes(1));
        use(first, new Origin("gnmi", "192.0.2.2"));
        String ofBen = login("ben");

        List<SessionList.Row> own = list.of(OLGA, Optional.of("olga"));
        assertThat(own).extracting(SessionList.Row::address).containsExactly("192.0.2.2", "192.0.2.1");
        assertThat(own.getFirst().lastUsed()).contains(users.clock.instant().truncatedTo(ChronoUnit.SECONDS));
        String bens = list.of(KnownUsers.ADMIN, Optional.of("ben"))
                .getFirst()
                .session()
                .id();
        assertThatThrownBy(() -> list.of(OLGA, Optional.empty())).hasMessageContaining("may not");
        assertThatThrownBy(() -> list.end(OLGA, bens)).hasMessageContaining("no such session");
        assertThatThrownBy(() -> list.endAllOf(OLGA, "ben")).hasMessageContaining("may not");

        list.end(OLGA, own.getFirst().session().id());
        assertEnded(first);
        assertThat(users.verify(second).subject()).isEqualTo("olga");
        list.end(KnownUsers.ADMIN, bens);
        assertEnded(ofBen);
        assertThat(all()).hasSize(1);
    }

    @Test
    void endingAllOfAUserEndsThoseThatNoListHas() {
        String listed = login("olga");
        String unlisted = unusedLogin("olga");
        users.people().addServiceAccount(KnownUsers.ADMIN, "ci", KnownUsers.groups());
        String token = users.people()
                .addToken(KnownUsers.ADMIN, "ci", "nightly", Duration.ofDays(1))
                .text();
        assertThat(all().getLast().lastUsed()).isEmpty();

        assertThat(list.endAllOf(OLGA, "olga")).isOne();
        assertThat(list.endAllOf(KnownUsers.ADMIN, "ci")).isOne();

        List.of(listed, unlisted, token).forEach(this::assertEnded);
        assertThat(all()).isEmpty();
        assertThat(users.verify(login("olga")).subject()).isEqualTo("olga");
        assertThatThrownBy(() -> list.endAllOf(KnownUsers.ADMIN, "nobody")).hasMessageContaining("no account");
    }

    @Test
    void lastUseOutlivesARestartAndNotItsSession() {
        login("olga");
        list.save();
        assertThat(users.restarted().sessionList().of(OLGA, Optional.of("olga")))
                .isEqualTo(all())
                .hasSize(1);

        users.clock.advance(Duration.ofDays(1));
        list.prune();
        assertThat(users.store.records(SessionUse.PREFIX)).isEmpty();
    }

    @Test
    void lastUseOfATokenOutlivesAClockThatIsAhead() {
        var use = new SessionUse(users.store, users.clock);
        long now = users.clock.instant().getEpochSecond();
        var used = new SessionUse.Use(
                new Session("id", Session.Kind.TOKEN, "ci", "nightly", now, now + 86_400, ""), now, "");
        assertThat(use.expiredInDoubt(List.of(used))).isEmpty();

        users.clock.advance(Duration.ofDays(400));

        assertThat(use.expiredInDoubt(List.of(used))).containsExactly("id");
    }

    @Test
    void earlierSigningKeyIsAcceptedForOneLifetimeOrNotAtAll() {
        SigningKey key = users.identities.signingKey();
        String hash = key.keyedHash().hashInt(1).toString();
        String before = login("olga");
        byte[] stolen = users.store.find(SigningKeys.RECORD).orElseThrow().value();
        key.rotate(false);
        String after = login("olga");
        assertThat(users.restarted()
                        .authenticator()
                        .authenticate(new Credentials.Bearer(before))
                        .subject())
                .isEqualTo("olga");
        assertThat(key.keyedHash().hashInt(1).toString()).isEqualTo(hash);

        var keys = new SigningKeys(users.store, users.clock);
        String earlier = SigningKeys.Key.of(stolen, Instant.MAX).id();
        assertThat(keys.accepts(earlier)).isTrue();
        users.clock.advance(Tokens.Settings.DEFAULT.lifetime());
        assertThat(keys.accepts(earlier)).isFalse();

        String last = login("olga");
        key.rotate(false);
        key.rotate(true);
        List.of(before, after, last).forEach(this::assertEnded);
        assertThat(all()).isEmpty();
        assertThat(key.keyedHash().hashInt(1).toString()).isNotEqualTo(hash);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password",
                "Password1",
                "12345678",
                "qwertyuiop",
                "aaaaaaaaaaaa",
                "margarethe.k",
                "Margarethe.K1",
                "trimtab123"
            })
    void weakPasswordIsRefusedInANewFolderAndWarnedOfInAnUpgradedOne(String weak) {
        assertThatThrownBy(() -> users.people()
                        .addUser(KnownUsers.ADMIN, "margarethe.k", Optional.of(weak), KnownUsers.groups()))
                .hasMessageContaining("easy to guess");
        users.add("margarethe.k");
        assertThatThrownBy(() -> users.setPassword("margarethe.k", weak)).hasMessageContaining("easy to guess");

        users.store.change(List.of(RecordChange.remove(
                users.store.find("accounts/strict-passwords").orElseThrow())));
        assertThat(users.people()
                        .setOwnPassword(new Principal("margarethe.k", Set.of(), "token"), KnownUsers.PASSWORD, weak))
                .isPresent();
        assertThat(users.verify("margarethe.k", weak).subject()).isEqualTo("margarethe.k");
    }
}
