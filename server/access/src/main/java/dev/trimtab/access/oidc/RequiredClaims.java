package dev.trimtab.access.oidc;

import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.JWTClaimsSetVerifier;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks issuer, audience and lifetime of a token whose signature is good. Unlike the library's verifier, it names the wrong value and the setting.
 *
 * @param audienceSetting the name of the setting that has {@code audience}
 */
record RequiredClaims(String issuer, String audience, String audienceSetting, InstantSource clock)
        implements JWTClaimsSetVerifier<SecurityContext> {
    static final Duration SKEW = Duration.ofSeconds(30);

    @Override
    public void verify(JWTClaimsSet claims, @Nullable SecurityContext context) throws BadJWTException {
        for (String claim : List.of("iss", "aud", "sub", "exp")) {
            if (claims.getClaim(claim) == null || "".equals(claims.getClaim(claim))) {
                throw new BadJWTException("its claim " + claim + " is missing");
            }
        }
        if (!issuer.equals(claims.getIssuer())) {
            throw mismatch("iss", claims.getIssuer(), "oidc-issuer", issuer);
        }
        if (!claims.getAudience().contains(audience)) {
            throw mismatch("aud", String.join(", ", claims.getAudience()), audienceSetting, audience);
        }
        Instant now = clock.instant();
        Instant expiry = claims.getExpirationTime().toInstant();
        if (!expiry.isAfter(now.minus(SKEW))) {
            throw new BadJWTException("it has expired: its claim exp is " + expiry + ", and it is " + now);
        }
        Instant start = claims.getNotBeforeTime() == null
                ? now
                : claims.getNotBeforeTime().toInstant();
        if (!start.isBefore(now.plus(SKEW))) {
            throw new BadJWTException("it is not valid yet: its claim nbf is " + start + ", and it is " + now);
        }
    }

    static BadJWTException mismatch(String claim, String found, String setting, String expected) {
        return new BadJWTException(
                "its claim " + claim + " is '" + found + "', but setting " + setting + " is '" + expected + "'");
    }
}
