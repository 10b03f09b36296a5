package dev.trimtab.api.rest;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.trimtab.core.log.ConfigStore;
import java.text.ParseException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Tokens that are good but for one thing, signed with the server's own key. */
public final class BadTokens {
    private final SignedJWT good;
    private final byte[] key;

    private BadTokens(SignedJWT good, byte[] key) {
        this.good = good;
        this.key = key;
    }

    /**
     * Each by what is wrong with it.
     *
     * @param good a token that is accepted
     * @param store the server's
     */
    public static Map<String, String> of(String good, ConfigStore store) {
        try {
            byte[] key = store.find("token-key").orElseThrow().value();
            var tokens = new BadTokens(SignedJWT.parse(good), key);
            JWTClaimsSet claims = tokens.good.getJWTClaimsSet();
            Date past = Date.from(Instant.now().minusSeconds(1));
            return Map.of(
                    "expired", tokens.with(JWSAlgorithm.HS256, change -> change.expirationTime(past)),
                    "wrong issuer", tokens.with(JWSAlgorithm.HS256, change -> change.issuer("https://other.example")),
                    "wrong audience", tokens.with(JWSAlgorithm.HS256, change -> change.audience("other")),
                    "wrong algorithm", tokens.with(JWSAlgorithm.HS512, change -> change),
                    "no signature", new PlainJWT(claims).serialize(),
                    "revoked", "trimtab_ci_" + "0".repeat(64));
        } catch (ParseException | JOSEException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private String with(JWSAlgorithm algorithm, UnaryOperator<JWTClaimsSet.Builder> change)
            throws ParseException, JOSEException {
        var head = new JWSHeader.Builder(algorithm)
                .type(good.getHeader().getType())
                .build();
        var token = new SignedJWT(
                head,
                change.apply(new JWTClaimsSet.Builder(good.getJWTClaimsSet())).build());
        token.sign(new MACSigner(algorithm.equals(JWSAlgorithm.HS256) ? key : Arrays.copyOf(key, 64)));
        return token.serialize();
    }
}
