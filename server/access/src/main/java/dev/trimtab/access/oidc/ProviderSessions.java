package dev.trimtab.access.oidc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.identity.Identity;
import dev.trimtab.access.identity.Session;
import dev.trimtab.access.identity.SessionSource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of users who signed in through the provider, in the portal or on the command line. They have a random text; the provider's tokens stay here.
 *
 * <p>The ID token says who they are. Whenever it or the access token has expired, the provider is asked for the next ones. So it decides how long a session lasts, and changed groups
 * take effect within minutes. While it cannot be asked, sessions go on for half an hour. Thread-safe.
 */
final class ProviderSessions implements SessionSource {
    private static final String BEGINNING = "trimtab-session.";
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(30);
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration UNKNOWN_LIFETIME = Duration.ofMinutes(5);

    private final ProviderClient client;
    private final ProviderTokens tokens;
    private final SessionRecords records;
    private final SignInSeal seal;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Cache<String, Live> sessions =
            CacheBuilder.newBuilder().maximumSize(SessionRecords.COUNT_MAX).build();

    ProviderSessions(
            ProviderClient client,
            ProviderTokens tokens,
            SessionRecords records,
            SignInSeal seal,
            InstantSource clock) {
        this.seal = seal;
        this.records = records;
        this.client = client;
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Gives whoever these tokens are for a session, and its text.
     *
     * @param nonce that the ID token has to have; empty where none was sent
     */
    String begin(OIDCTokens of, Optional<Nonce> nonce) throws IOException, ProviderClient.RefusedException {
        JWT idToken = of.getIDToken();
        if (idToken == null) {
            throw new ProviderClient.RefusedException("the provider's answer has no ID token");
        }
        JWTClaimsSet claims = tokens.ofIdToken(idToken);
        if (nonce.isPresent() && !nonce.get().getValue().equals(claims.getClaim("nonce"))) {
            throw new ProviderClient.RefusedException("the claim nonce of the ID token is that of another sign-in");
        }
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        String text = BEGINNING + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        String key = SessionRecords.key(text);
        var session = new Live(key, idToken, claims.getSubject());
        session.take(of);
        records.add(key, session.saved());
        sessions.put(key, session);
        return text;
    }

    /** Ends a session. Its ID token, if there was one, tells the provider which one to end there. */
    Optional<JWT> end(String text) {
        String key = SessionRecords.key(text);
        Optional<Live> ended = Optional.ofNullable(find(key));
        remove(key);
        return ended.map(session -> session.idToken);
    }

    private @Nullable Live find(String key) {
        return sessions.asMap()
                .computeIfAbsent(
                        key,
                        _ -> records.find(key).map(saved -> restore(key, saved)).orElse(null));
    }

    private void remove(String key) {
        records.remove(key);
        sessions.invalidate(key);
    }

    /** Null if it is of a kind that today's settings do not accept. */
    private @Nullable Live restore(String key, SessionRecords.Saved saved) {
        try {
            var session = new Live(key, JWTParser.parse(saved.idToken()), saved.subject());
            session.restore(saved);
            return session;
        } catch (ParseException | ProviderClient.RefusedException _) {
            return null;
        }
    }

    @Override
    public Optional<Identity> verify(Credentials credentials) {
        if (!(credentials instanceof Credentials.Bearer(String text)) || !text.startsWith(BEGINNING)) {
            return Optional.empty();
        }
        Live session = find(SessionRecords.key(text));
        if (session == null) {
            throw ended("");
        }
        try {
            Principal principal = session.principal();
            return Optional.of(
                    new Identity(principal, Optional.empty(), Optional.of(listed(session.key, principal, 0))));
        } catch (ProviderClient.RefusedException e) {
            remove(session.key);
            throw ended(" (" + e.getMessage() + ")");
        }
    }

    private static Session listed(String key, Principal principal, long created) {
        String account = Objects.requireNonNull(principal.providerAccount()).subject();
        return new Session(
                key.substring(0, Session.ID_CHARS),
                Session.Kind.PROVIDER,
                principal.subject(),
                "",
                created,
                0,
                account);
    }

    @Override
    public Stream<Session> sessions(List<Session> used) {
        return records.rows("").stream().flatMap(row -> {
            try {
                SessionRecords.Saved saved = row.value();
                Date issued = JWTParser.parse(saved.idToken()).getJWTClaimsSet().getIssueTime();
                return Stream.of(listed(
                        row.id(),
                        tokens.principal(saved.claims()),
                        issued == null ? 0 : issued.toInstant().getEpochSecond()));
            } catch (ParseException | ProviderClient.RefusedException _) {
                return Stream.empty(); // today's settings do not accept it
            }
        });
    }

    @Override
    public void end(Session session) {
        records.rows(session.id()).forEach(row -> remove(row.id()));
    }

    @Override
    public void endAll() {
        records.removeAll();
        sessions.invalidateAll();
        seal.renew();
    }

    private static FailureException ended(String reason) {
        return new Failure.Unauthenticated("the session has ended: log in again" + reason).asException();
    }

    /** One person's tokens. */
    private final class Live {
        private final String key;
        private final JWT idToken;
        private final String subject;
        private @Nullable RefreshToken refresh;
        private Map<String, Object> ofIdToken = Map.of();
        private Map<String, Object> merged = Map.of();
        private Principal principal = new Principal("", Set.of(), "oidc");
        private Instant renewal = Instant.MIN;
        private Instant end = Instant.MIN;

        Live(String key, JWT idToken, String subject) {
            this.key = key;
            this.idToken = idToken;
            this.subject = subject;
        }

        synchronized SessionRecords.Saved saved() {
            return new SessionRecords.Saved(
                    idToken.getParsedString(),
                    subject,
                    refresh == null ? "" : refresh.getValue(),
                    ofIdToken,
                    merged,
                    end.minus(OUTAGE_MAX).getEpochSecond());
        }

        synchronized void restore(SessionRecords.Saved saved) throws ProviderClient.RefusedException {
            refresh = saved.refreshToken().isEmpty() ? null : new RefreshToken(saved.refreshToken());
            ofIdToken = saved.idClaims();
            merged = saved.claims();
            principal = tokens.principal(merged);
            renewal = Instant.ofEpochSecond(saved.renewal());
            end = renewal.plus(OUTAGE_MAX);
        }

        synchronized Principal principal() throws ProviderClient.RefusedException {
            Instant now = clock.instant();
            if (!now.isBefore(renewal)) {
                try {
                    renew();
                } catch (IOException _) {
                    if (!now.isBefore(end)) {
                        throw new Failure.Unavailable("the identity provider", RETRY).asException();
                    }
                    renewal = now.plus(RETRY);
                }
            }
            return principal;
        }

        private void renew() throws IOException, ProviderClient.RefusedException {
            if (refresh == null) {
                throw new ProviderClient.RefusedException(
                        "the provider gave no refresh token; setting oidc-scopes may need offline_access");
            }
            OIDCTokens next = client.tokens(new RefreshTokenGrant(refresh));
            try {
                take(next);
            } finally {
                records.update(key, saved()); // the refresh token is new, also if UserInfo is down
            }
        }

        /**
         * The ID token says who it is. A claim that it lacks is taken from the access token, if that is a JWT for this server: Keycloak can
         * be set to put the groups only there. Groups that both lack are taken from UserInfo, as Okta needs.
         * An answer to a refresh may have no ID token (OpenID Connect Core, section 12.2).
         */
        synchronized void take(OIDCTokens next) throws IOException, ProviderClient.RefusedException {
            refresh = next.getRefreshToken() == null ? refresh : next.getRefreshToken(); // the one before may be void
            Optional<JWTClaimsSet> id =
                    next.getIDToken() == null ? Optional.empty() : Optional.of(tokens.ofIdToken(next.getIDToken()));
            if (id.isPresent() && !subject.equals(id.get().getSubject())) {
                throw new ProviderClient.RefusedException("the claim sub of the ID token has changed");
            }
            Optional<JWTClaimsSet> access = tokens.ofAccessToken(
                            next.getAccessToken().getValue())
                    .filter(claims -> subject.equals(ClaimNames.account(claims)));

            ofIdToken = id.map(JWTClaimsSet::toJSONObject).orElse(ofIdToken);
            Map<String, Object> claims = new HashMap<>(ofIdToken);
            access.ifPresent(more -> claims.putAll(more.toJSONObject()));
            id.ifPresent(_ -> claims.putAll(ofIdToken));
            claims.put("sub", subject);
            if (tokens.groupClaims(claims).isEmpty()) {
                claims.putAll(tokens.groupClaims(client.userInfo(next.getAccessToken(), subject, access.isPresent())));
            }
            principal = tokens.principal(claims);
            merged = claims;
            renewal = expiry(next, Stream.concat(id.stream(), access.stream()));
            end = renewal.plus(OUTAGE_MAX);
        }

        /** When the first of the tokens expires. */
        private Instant expiry(OIDCTokens next, Stream<JWTClaimsSet> verified) {
            Instant now = clock.instant();
            long seconds = next.getAccessToken().getLifetime();
            Instant first = Stream.concat(
                            verified.map(claims -> claims.getExpirationTime().toInstant()),
                            seconds > 0
                                    ? Stream.of(now.plusSeconds(Math.min(seconds, Integer.MAX_VALUE)))
                                    : Stream.empty())
                    .min(Comparator.naturalOrder())
                    .orElse(now.plus(UNKNOWN_LIFETIME));
            return first.isBefore(now.plus(RETRY)) ? now.plus(RETRY) : first;
        }
    }
}
