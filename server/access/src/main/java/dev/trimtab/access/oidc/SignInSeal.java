package dev.trimtab.access.oidc;

import com.google.common.base.Strings;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import com.nimbusds.jwt.EncryptedJWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import java.net.URI;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.Optional;

/**
 * Seals the state of a sign-in for the browser to keep, encrypted and authenticated (RFC 7516). The server remembers nothing, so that nobody
 * can push out the sign-ins of others by beginning many. The key is a record of the store. Thread-safe.
 */
final class SignInSeal {
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final EncryptionMethod METHOD = EncryptionMethod.A256CBC_HS512;

    private static final String KEY = "sign-in-key";

    private final Table<byte[]> key;
    private final InstantSource clock;

    private SignInSeal(Table<byte[]> key, InstantSource clock) {
        this.key = key;
        this.clock = clock;
    }

    /** Creates a seal with the key that the store has, or with a new key. */
    static SignInSeal of(RecordStore store, InstantSource clock) {
        var key = new Table<>(store.urgent(), KEY, Codec.BYTES);
        key.getOrCreate(Table.ONLY, SignInSeal::randomKey);
        return new SignInSeal(key, clock);
    }

    private static byte[] randomKey() {
        byte[] made = new byte[METHOD.cekBitLength() / Byte.SIZE];
        new SecureRandom().nextBytes(made);
        return made;
    }

    /** Changes the key. Sign-ins that have begun cannot be finished. */
    void renew() {
        key.put(Table.ONLY, randomKey());
    }

    String close(BegunSignIn begun) {
        var claims = new JWTClaimsSet.Builder()
                .claim("back", begun.back().toString())
                .claim("page", begun.page())
                .claim("state", begun.state().getValue())
                .claim("nonce", begun.nonce().getValue())
                .claim("verifier", begun.verifier().getValue())
                .claim("challenge", begun.challenge())
                .claim("code", begun.code())
                .expirationTime(Date.from(clock.instant().plus(PATIENCE)))
                .build();
        var sealed = new EncryptedJWT(new JWEHeader(JWEAlgorithm.DIR, METHOD), claims);
        try {
            sealed.encrypt(new DirectEncrypter(key.get(Table.ONLY).orElseThrow()));
        } catch (JOSEException e) {
            throw new Failure.Internal(e).asException();
        }
        return sealed.serialize();
    }

    /** Opens a state that was sealed here within the last ten minutes; empty for any other. */
    Optional<BegunSignIn> open(String text) {
        try {
            EncryptedJWT sealed = EncryptedJWT.parse(text);
            sealed.decrypt(new DirectDecrypter(key.get(Table.ONLY).orElseThrow()));
            JWTClaimsSet claims = sealed.getJWTClaimsSet();
            Instant end = claims.getExpirationTime().toInstant();
            return Optional.of(new BegunSignIn(
                            URI.create(claims.getStringClaim("back")),
                            claims.getStringClaim("page"),
                            new State(claims.getStringClaim("state")),
                            new Nonce(claims.getStringClaim("nonce")),
                            new CodeVerifier(claims.getStringClaim("verifier")),
                            Strings.nullToEmpty(claims.getStringClaim("challenge")),
                            Strings.nullToEmpty(claims.getStringClaim("code"))))
                    .filter(_ -> clock.instant().isBefore(end));
        } catch (ParseException | JOSEException _) {
            return Optional.empty();
        }
    }
}
