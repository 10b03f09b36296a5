package dev.trimtab.access.identity;

import static dev.trimtab.access.identity.Failures.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.engine.failure.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
    private static final JOSEObjectType OURS = new JOSEObjectType("trimtab+jwt");

    private final ConfigStore store = ConfigStore.inMemory();
    private final ManualClock clock = new ManualClock();
    private Tokens tokens;

    @BeforeEach
    void open() {
        tokens = Tokens.open(store, Tokens.Settings.DEFAULT, clock);
    }

    private byte[] key() {
        return store.find(SigningKeys.RECORD).orElseThrow().value();
    }

    /** A token signed with the server's own key, but for one thing as the server would issue it. */
    private String forged(
            JWSAlgorithm algorithm, JOSEObjectType type, UnaryOperator<JWTClaimsSet.Builder> change, byte[] key)
            throws Exception {
        var claims = new JWTClaimsSet.Builder()
                .jwtID("one")
                .issuer("trimtab")
                .audience("trimtab")
                .subject("olga")
                .claim("stamp", "s")
                .expirationTime(Date.from(clock.instant().plusSeconds(60)));
        var jwt = new SignedJWT(
                new JWSHeader.Builder(algorithm).type(type).build(),
                change.apply(claims).build());
        jwt.sign(new MACSigner(key));
        return jwt.serialize();
    }

    private String forged(UnaryOperator<JWTClaimsSet.Builder> change) throws Exception {
        return forged(JWSAlgorithm.HS256, OURS, change, key());
    }

    private String refusal(String token) {
        return failure(Failure.Unauthenticated.class, () -> tokens.verify(token))
                .message();
    }

    @Test
    void logoutIsNeverRefusedAndEndsOlderTokensOfAUserWhoDoesItOften() {
        String older = tokens.issue("olga", "stamp").token();
        String other = tokens.issue("ivan", "stamp").token();
        clock.advance(Duration.ofSeconds(1));
        List<String> ended = Stream.generate(() -> tokens.issue("olga", "stamp").token())
                .limit(101)
                .toList();
        ended.subList(0, 100).forEach(tokens::end);
        assertThat(tokens.verify(older).subject()).isEqualTo("olga");

        tokens.end(ended.getLast());

        assertThat(refusal(older)).contains("logged out");
        assertThat(ended).allSatisfy(token -> assertThat(refusal(token)).contains("logged out"));
        assertThat(tokens.verify(other).subject()).isEqualTo("ivan");
        assertThat(tokens.verify(tokens.issue("olga", "stamp").token()).subject())
                .isEqualTo("olga");
    }

    @Test
    void endedTokenStaysEndedAfterARestartAndTheOthersGoOn() {
        String ended = tokens.issue("olga", "stamp").token();
        String other = tokens.issue("olga", "stamp").token();
        // The last character of a signature has two bits that say nothing.
        char last = ended.charAt(ended.length() - 1);
        String sameOtherwiseWritten = ended.substring(0, ended.length() - 1) + (char) (last + 1);

        tokens.end(ended);

        assertThat(refusal(ended)).contains("logged out");
        assertThat(refusal(sameOtherwiseWritten)).isNotEmpty();
        assertThat(tokens.verify(other).subject()).isEqualTo("olga");
        tokens = Tokens.open(store, Tokens.Settings.DEFAULT, clock);
        assertThat(refusal(ended)).contains("logged out");
        assertThat(tokens.verify(other).subject()).isEqualTo("olga");
    }

    @Test
    void logoutStaysAfterTheClockWasAheadAndOtherTokensGoOn() {
        String other = tokens.issue("olga", "stamp").token();
        String ended = logInAndOut("olga");

        clock.advance(Duration.ofDays(1));
        logInAndOut("ivan");
        logInAndOut("olga");
        clock.advance(Duration.ofDays(-1));

        assertThat(refusal(ended)).contains("logged out");
        assertThat(tokens.verify(other).subject()).isEqualTo("olga");
    }

    @Test
    void expiredLogoutsMakeRoomAndStillHoldWhenTheClockGoesBack() {
        List<String> ended = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            ended.add(logInAndOut("olga"));
            clock.advance(Duration.ofSeconds(1));
        }

        clock.advance(Duration.ofDays(1));
        logInAndOut("ivan");
        clock.advance(Duration.ofDays(-1));

        assertThat(new String(
                        store.find(EndedTokens.KEYS + "olga").orElseThrow().value(), StandardCharsets.UTF_8))
                .hasLineCount(11);
        assertThat(ended).allSatisfy(token -> assertThat(refusal(token)).contains("logged out"));
    }

    @Test
    void logoutsUnderAWrongClockLockNobodyOutAndLaterOnesHold() {
        clock.advance(Duration.ofDays(100));
        IntStream.range(0, 101).forEach(_ -> logInAndOut("olga"));
        clock.advance(Duration.ofDays(-100));

        List<String> ended =
                IntStream.range(0, 250).mapToObj(_ -> logInAndOut("olga")).toList();

        assertThat(ended).allSatisfy(token -> assertThat(refusal(token)).contains("logged out"));
        assertThat(tokens.verify(tokens.issue("olga", "stamp").token()).subject())
                .isEqualTo("olga");
    }

    @Test
    void logoutsOfAUserWhoIsGoneAreDropped() {
        logInAndOut("olga");
        String ended = logInAndOut("ivan");

        tokens.keepLogoutsOnlyOf("ivan"::equals);

        assertThat(store.records(EndedTokens.KEYS)).hasSize(1);
        assertThat(refusal(ended)).contains("logged out");
    }

    private String logInAndOut(String user) {
        String token = tokens.issue(user, "stamp").token();
        tokens.end(token);
        return token;
    }

    @Test
    void issuedTokenSaysWhoIsMeantUntilWhen() {
        Tokens.Issued issued = tokens.issue("olga", "stamp");

        for (int i = 0; i < 2; i++) {
            Tokens.Claims claims = tokens.verify(issued.token());
            assertThat(claims)
                    .isEqualTo(new Tokens.Claims(
                            claims.id(),
                            "olga",
                            "stamp",
                            clock.instant(),
                            clock.instant().plus(Duration.ofHours(12)),
                            Instant.EPOCH,
                            tokens.keys().present().id()));
        }
        assertThat(issued.expires()).isEqualTo(clock.instant().plus(Duration.ofHours(12)));
        assertThat(issued.toString()).doesNotContain(issued.token());
    }

    @Test
    void tokenEndsAtItsExpiryWhetherOrNotItWasSeenBefore() {
        String seen = tokens.issue("olga", "s").token();
        String unseen = tokens.issue("rita", "s").token();
        clock.advance(Duration.ofHours(12).minusSeconds(1));
        assertThat(tokens.verify(seen).subject()).isEqualTo("olga");

        clock.advance(Duration.ofSeconds(1));

        assertThat(refusal(seen)).contains("expired");
        assertThat(refusal(unseen)).contains("expired");
    }

    @Test
    void keyOutlivesARestart() throws Exception {
        String token = tokens.issue("olga", "s").token();

        assertThat(Tokens.open(store, Tokens.Settings.DEFAULT, clock)
                        .verify(token)
                        .subject())
                .isEqualTo("olga");
        assertThat(key()).hasSize(32);
    }

    @Test
    void tokenOfAnotherKeyIsRefused() {
        Tokens other = Tokens.open(ConfigStore.inMemory(), Tokens.Settings.DEFAULT, clock);

        assertThat(refusal(other.issue("olga", "s").token())).contains("did not issue it");
    }

    @Test
    void everyAlteredCharacterIsNoticed() {
        String token = tokens.issue("olga", "s").token();
        tokens.verify(token);

        for (int i = 0; i < token.length() - 1; i += 7) {
            char other = token.charAt(i) == 'A' ? 'B' : 'A';
            refusal(token.substring(0, i) + other + token.substring(i + 1));
        }
    }

    @Test
    void claimsThatAreNotAskedForByTheSignatureAreRefused() throws Exception {
        assertThat(tokens.verify(forged(claims -> claims)).subject())
                .as("the neighbour that is valid")
                .isEqualTo("olga");

        assertThat(refusal(forged(claims -> claims.issuer("other")))).contains("not meant");
        assertThat(refusal(forged(claims -> claims.issuer(null)))).contains("not meant");
        assertThat(refusal(forged(claims -> claims.audience("other")))).contains("not meant");
        assertThat(refusal(forged(claims -> claims.audience(List.of())))).contains("not meant");
        assertThat(refusal(forged(claims -> claims.subject(null)))).contains("missing");
        assertThat(refusal(forged(claims -> claims.claim("stamp", null)))).contains("missing");
        assertThat(refusal(forged(claims -> claims.expirationTime(null)))).contains("missing");
        assertThat(refusal(forged(claims -> claims.expirationTime(Date.from(clock.instant())))))
                .contains("expired");
    }

    @Test
    void algorithmAndTypeArePinned() throws Exception {
        byte[] longKey = java.util.Arrays.copyOf(key(), 64);
        byte[] key = key();

        assertThat(refusal(forged(JWSAlgorithm.HS512, OURS, claims -> claims, longKey)))
                .contains("did not issue it");
        assertThat(refusal(forged(JWSAlgorithm.HS256, JOSEObjectType.JWT, claims -> claims, key)))
                .contains("did not issue it");
        assertThat(refusal(
                        new PlainJWT(new JWTClaimsSet.Builder().subject("olga").build()).serialize()))
                .contains("not a signed JWT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ".", "..", "...", "a.b.c", "e30.e30.", "e30.e30.e30", "\u00e9.\u00e9.\u00e9"})
    void whatIsNoTokenIsRefused(String text) {
        assertThat(refusal(text)).startsWith("the token is not accepted");
    }

    @Test
    void longTextIsRefusedUnread() {
        assertThat(refusal("a".repeat(8_193))).contains("longer than 8192");
    }

    @Test
    void settingsAreBounded() {
        new Tokens.Settings("i", "a", Duration.ofSeconds(1));
        new Tokens.Settings("i", "a", Duration.ofDays(365));
        assertThatIllegalArgumentException().isThrownBy(() -> new Tokens.Settings("i", "a", Duration.ofMillis(999)));
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> new Tokens.Settings("i", "a", Duration.ofDays(365).plusMillis(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Tokens.Settings("", "a", Duration.ofDays(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Tokens.Settings("i", " ", Duration.ofDays(1)));
    }
}
