package dev.trimtab.access.oidc;

import com.google.common.collect.Maps;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.trimtab.access.identity.CredentialVerifier;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.identity.Identity;
import dev.trimtab.access.identity.VerifiedTokens;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies the provider's tokens: signature, algorithm, issuer, audience and expiry. Only access tokens are credentials, except at the routes of ROC's portal (ADR 242). Source: RFC 7519, RFC 8725, RFC 9068.
 *
 * <p>A token that was verified is good until it expires, or until the server learns that the provider's keys have changed.
 */
final class ProviderTokens implements CredentialVerifier {
    /** Signatures that only the provider can make. Those with a shared secret are not among them, nor is "none". */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private static final Duration UNAVAILABLE = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final ClaimNames names;
    private final VerifiedTokens<Identity> verified = new VerifiedTokens<>();
    private final String issuer;
    private final String client;
    private final Optional<String> rocClient;
    private final Provider provider;
    private final Optional<PersonClaim> personClaim;
    private final DefaultJWTProcessor<SecurityContext> accessTokens;
    private final DefaultJWTProcessor<SecurityContext> idTokens;

    ProviderTokens(OidcSettings settings, Provider provider, InstantSource clock) {
        this.clock = clock;
        this.names = new ClaimNames(settings.nameClaim(), settings.groupsClaims());
        this.client = settings.client();
        this.rocClient = settings.rocClient();
        this.provider = provider;
        this.personClaim = settings.personClaim();
        this.issuer = settings.issuer().toString();
        this.idTokens = processor(provider, new RequiredClaims(issuer, client, "oidc-client", clock));
        this.accessTokens =
                processor(provider, new RequiredClaims(issuer, settings.audience(), "oidc-audience", clock));
        accessTokens.setJWSTypeVerifier(new DefaultJOSEObjectTypeVerifier<>(
                JOSEObjectType.JWT, TokenKind.ACCESS_TOKEN, TokenKind.ACCESS_TOKEN_IN_FULL, null));
    }

    private static DefaultJWTProcessor<SecurityContext> processor(Provider provider, RequiredClaims claims) {
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, provider));
        processor.setJWTClaimsSetVerifier(claims);
        return processor;
    }

    /**
     * Verifies an ID token for this server. Source: OpenID Connect Core, section 3.1.3.7.
     *
     * @throws IOException if the provider's keys cannot be read
     */
    JWTClaimsSet ofIdToken(JWT token) throws IOException, ProviderClient.RefusedException {
        try {
            requireAlgorithm(token);
            JWTClaimsSet claims = idTokens.process(token, null);
            if (claims.getClaim("azp") instanceof String party && !party.equals(client)) {
                throw RequiredClaims.mismatch("azp", party, "oidc-client", client);
            }
            return claims;
        } catch (KeySourceException e) {
            throw new IOException(e);
        } catch (BadJOSEException | JOSEException e) {
            throw new ProviderClient.RefusedException(e);
        }
    }

    /**
     * The claims of an access token that the provider has just issued to this server; empty if it is opaque, or for another audience.
     *
     * @throws IOException if the provider's keys cannot be read
     */
    Optional<JWTClaimsSet> ofAccessToken(String token) throws IOException {
        try {
            return Optional.of(accessTokens.process(token, null));
        } catch (KeySourceException e) {
            throw new IOException(e);
        } catch (ParseException | BadJOSEException | JOSEException _) {
            return Optional.empty();
        }
    }

    /** The principal of a session. Only an interactive sign-in begins one, so it is a person. */
    Principal principal(Map<String, Object> claims) throws ProviderClient.RefusedException {
        try {
            if (!issuer.equals(claims.get("iss"))) { // a stored session, after the setting has changed
                throw RequiredClaims.mismatch("iss", String.valueOf(claims.get("iss")), "oidc-issuer", issuer);
            }
            return names.principal(JWTClaimsSet.parse(claims), true);
        } catch (ParseException | BadJOSEException e) {
            throw new ProviderClient.RefusedException(e);
        }
    }

    /** Those of these claims that hold groups. */
    Map<String, Object> groupClaims(Map<String, Object> claims) {
        return Maps.filterKeys(claims, names.groups()::contains);
    }

    /** Authentik signs with the client secret until its provider has a signing key. */
    private static void requireAlgorithm(JWT token) throws BadJOSEException {
        if (!(token instanceof SignedJWT signed
                && ALGORITHMS.contains(signed.getHeader().getAlgorithm()))) {
            throw new BadJOSEException("its header alg is none of RS, PS and ES; the provider must sign tokens"
                    + " with a private key, and not encrypt them");
        }
    }

    @Override
    public Optional<Identity> verify(Credentials credentials) {
        return switch (credentials) {
            case Credentials.Bearer(String token) -> Optional.of(identity(token));
            case Credentials.OfRocPortal(Credentials.Bearer(String token)) ->
                // Not remembered among the verified tokens, which count at every route.
                rocClient
                        .filter(roc -> isIdTokenOf(roc, token))
                        .map(roc -> read(
                                token,
                                processor(provider, new RequiredClaims(issuer, roc, "oidc-roc-client", clock)),
                                false));
            default -> Optional.empty();
        };
    }

    /** Judges by what the token says, before its signature is verified. */
    private static boolean isIdTokenOf(String client, String token) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            return TokenKind.isIdTokenOf(client, jwt, jwt.getJWTClaimsSet());
        } catch (ParseException _) {
            return false;
        }
    }

    /** The identity of an access token; throws as {@link #verify}. */
    private Identity identity(String token) {
        if (token.length() > Credentials.HEADER_BYTES_MAX) {
            throw refused("it is longer than " + Credentials.HEADER_BYTES_MAX + " characters");
        }
        Identity identity = verified.get(provider.keyNames() + " " + token, _ -> read(token, accessTokens, true));
        if (identity.expires().stream().noneMatch(clock.instant()::isBefore)) {
            throw refused("it has expired");
        }
        return identity;
    }

    private Identity read(String token, DefaultJWTProcessor<SecurityContext> processor, boolean mustBeAccessToken) {
        try {
            JWT jwt = JWTParser.parse(token);
            requireAlgorithm(jwt);
            JWTClaimsSet claims = processor.process(jwt, null);
            if (mustBeAccessToken) {
                TokenKind.requireAccessToken(jwt, claims, client);
            }
            Instant expires = claims.getExpirationTime().toInstant().plus(RequiredClaims.SKEW);
            boolean isPerson = personClaim.filter(claim -> claim.marks(claims)).isPresent();
            return new Identity(names.principal(claims, isPerson), Optional.of(expires));
        } catch (KeySourceException _) {
            throw new Failure.Unavailable("the identity provider", UNAVAILABLE).asException();
        } catch (ParseException | JOSEException _) {
            throw refused("it is not a signed JWT of the identity provider");
        } catch (BadJOSEException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private static FailureException refused(String reason) {
        return new Failure.Unauthenticated("the token is not accepted: " + reason).asException();
    }
}
