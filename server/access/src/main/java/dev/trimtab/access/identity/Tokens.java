package dev.trimtab.access.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Bearer tokens that this server issues at a login: JWTs signed with HS256 under a key in the store.
 *
 * <p>The algorithm is this one whatever a token's head says; issuer, audience and expiry are checked. A token that was verified
 * is recognised by its SHA-256 until it expires. Servers with the same store accept one another's tokens. May be called from any
 * number of threads. Source: RFC 7519; RFC 8725.
 */
public final class Tokens {
    private static final JWSAlgorithm ALGORITHM = JWSAlgorithm.HS256;
    private static final JOSEObjectType TYPE = new JOSEObjectType("trimtab+jwt");

    private static final int TOKEN_CHARACTERS_MAX = 8_192;
    /** The prefix of all our tokens: the encoded header. */
    private static final String BEGINNING = head().toBase64URL() + ".";

    private static final String OTHER_KEY =
            "this server did not issue it, or has changed its signing key since; log in again";
    private static final String STAMP = "stamp";
    private static final String HORIZON = "horizon";

    private final Settings settings;
    private final Clock clock;
    private final SigningKeys keys;
    private final EndedTokens ended;
    private final VerifiedTokens<Claims> verified = new VerifiedTokens<>();

    /**
     * The settings for issuing and verifying tokens.
     *
     * @param issuer who issues them; default {@code trimtab}
     * @param audience whom they are for; default {@code trimtab}
     * @param lifetime from issue to expiry, one second to 365 days; default 12 hours
     */
    public record Settings(String issuer, String audience, Duration lifetime) {
        public static final Settings DEFAULT = new Settings("trimtab", "trimtab", Duration.ofHours(12));

        public Settings {
            if (issuer.isBlank() || audience.isBlank()) {
                throw new IllegalArgumentException("tokens need an issuer and an audience");
            }
            if (lifetime.compareTo(Duration.ofSeconds(1)) < 0 || lifetime.compareTo(Duration.ofDays(365)) > 0) {
                throw new IllegalArgumentException("a token's lifetime is one second to 365 days, not " + lifetime);
            }
        }
    }

    /** A new token, for the one who logged in and nobody else. */
    public record Issued(String token, Instant expires) {
        @Override
        public String toString() {
            return "Issued[..., expires=" + expires + "]";
        }
    }

    /**
     * The claims of a token.
     *
     * @param id what tells it from all others
     * @param stamp state of the user when the token was issued, see {@link PasswordHash#stamp}
     * @param horizon of the user when the token was issued, see {@link EndedTokens}
     * @param key id of the one that has signed it
     */
    record Claims(
            String id, String subject, String stamp, Instant issued, Instant expires, Instant horizon, String key) {}

    private static JWSHeader head() {
        return new JWSHeader.Builder(ALGORITHM).type(TYPE).build();
    }

    private Tokens(SigningKeys keys, EndedTokens ended, Settings settings, Clock clock) {
        this.keys = keys;
        this.ended = ended;
        this.settings = settings;
        this.clock = clock;
    }

    /** With the key that the store has, or a new one. */
    public static Tokens open(ConfigStore store, Settings settings, Clock clock) {
        return new Tokens(new SigningKeys(store, clock), new EndedTokens(store, clock), settings, clock);
    }

    SigningKeys keys() {
        return keys;
    }

    /** From issue to expiry. */
    Duration lifetime() {
        return settings.lifetime();
    }

    /** A token for a subject that has just been authenticated. */
    Issued issue(String subject, String stamp) {
        Instant now = clock.instant();
        Instant expires = Instant.ofEpochSecond(now.plus(settings.lifetime()).getEpochSecond());
        var claims = new JWTClaimsSet.Builder()
                .jwtID(UUID.randomUUID().toString())
                .issuer(settings.issuer())
                .audience(settings.audience())
                .subject(subject)
                .claim(STAMP, stamp)
                .claim(HORIZON, ended.horizon(subject).getEpochSecond())
                .issueTime(Date.from(now))
                .expirationTime(Date.from(expires))
                .build();
        var jwt = new SignedJWT(head(), claims);
        try {
            jwt.sign(new MACSigner(keys.present().bytes()));
        } catch (JOSEException e) {
            throw new Failure.Internal(e).asException();
        }
        return new Issued(jwt.serialize(), expires);
    }

    /** Whether a token claims to be one of this server; others are for somebody else to verify. */
    boolean isOurs(String token) {
        return token.startsWith(BEGINNING);
    }

    /**
     * Verifies a token of this server, and returns its claims.
     *
     * @throws FailureException with {@code Unauthenticated} for a token that is not ours, not for us, altered, expired or ended
     */
    Claims verify(String token) {
        if (token.length() > TOKEN_CHARACTERS_MAX) {
            throw refused("it is longer than " + TOKEN_CHARACTERS_MAX + " characters");
        }
        Claims claims = verified.get(token, this::parse);
        requireAlive(claims);
        return claims;
    }

    /**
     * Ends a token before it expires.
     *
     * @throws FailureException as {@link #verify}
     */
    void end(String token) {
        end(verify(token));
    }

    void end(Claims claims) {
        ended.add(claims);
    }

    /** Forgets the logouts of users who are gone. */
    void keepLogoutsOnlyOf(Predicate<String> isUser) {
        ended.keepOnlyOf(isUser);
    }

    private void requireAlive(Claims claims) {
        whyEnded(claims).ifPresent(reason -> {
            throw refused(reason);
        });
    }

    /** Empty while a token with these claims is good. */
    Optional<String> whyEnded(Claims claims) {
        if (!clock.instant().isBefore(claims.expires())) {
            return Optional.of("it has expired");
        }
        if (!keys.accepts(claims.key())) {
            return Optional.of(OTHER_KEY);
        }
        return ended.contains(claims)
                ? Optional.of("its user has logged out, or the session was ended")
                : Optional.empty();
    }

    private Claims parse(String token) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            JWSHeader header = jwt.getHeader();
            if (!ALGORITHM.equals(header.getAlgorithm()) || !TYPE.equals(header.getType())) {
                throw refused("this server did not issue it");
            }
            String key = signer(jwt);
            JWTClaimsSet claims = jwt.getJWTClaimsSet();
            if (!settings.issuer().equals(claims.getIssuer())
                    || !claims.getAudience().contains(settings.audience())) {
                throw refused("it is not meant for this server");
            }
            return claims(claims, key);
        } catch (ParseException | JOSEException e) {
            throw refused("it is not a signed JWT");
        }
    }

    private String signer(SignedJWT jwt) throws JOSEException {
        for (SigningKeys.Key key : keys.accepted().toList()) {
            if (jwt.verify(new MACVerifier(key.bytes()))) {
                return key.id();
            }
        }
        throw refused(OTHER_KEY);
    }

    private static Claims claims(JWTClaimsSet claims, String key) throws ParseException {
        String id = claims.getJWTID();
        String subject = claims.getSubject();
        String stamp = claims.getStringClaim(STAMP);
        Date expires = claims.getExpirationTime();
        if (id == null || subject == null || stamp == null || expires == null) {
            throw refused("a claim is missing");
        }
        long horizon = Objects.requireNonNullElse(claims.getLongClaim(HORIZON), 0L);
        Instant issued =
                Optional.ofNullable(claims.getIssueTime()).map(Date::toInstant).orElse(Instant.EPOCH);
        return new Claims(id, subject, stamp, issued, expires.toInstant(), Instant.ofEpochSecond(horizon), key);
    }

    private static FailureException refused(String reason) {
        return new Failure.Unauthenticated("the token is not accepted: " + reason).asException();
    }
}
