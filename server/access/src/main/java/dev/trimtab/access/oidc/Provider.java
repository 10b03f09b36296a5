package dev.trimtab.access.oidc;

import com.google.common.hash.Hashing;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequest.Method;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The provider's metadata and keys.
 *
 * <p>Both are read again every minute while tokens come, and when a token names a key that is not known, but then at most every five
 * seconds, whoever sends such tokens. Keys that are known stay so for a day while the provider cannot be asked. Thread-safe.
 */
final class Provider implements JWKSource<SecurityContext> {
    static final Duration FRESH = Duration.ofMinutes(1);
    static final Duration KEPT = Duration.ofDays(1);
    static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(Provider.class);

    private final URI issuer;
    private final ProviderHttp http;
    private final InstantSource clock;
    private volatile @Nullable Known known;
    private volatile Instant nextRead = Instant.MIN;
    /** Why the last attempt to read failed; null if it did not. */
    private @Nullable IOException failure;

    private record Known(OIDCProviderMetadata metadata, JWKSet keys, Instant read, String keyNames) {
        Known(OIDCProviderMetadata metadata, JWKSet keys, Instant read) {
            this(
                    metadata,
                    keys,
                    read,
                    Hashing.sha256().hashUnencodedChars(keys.toString()).toString());
        }
    }

    /** The provider says that it is another one, or has no such issuer: a setting is wrong. */
    static final class OtherIssuerException extends IOException {
        private static final long serialVersionUID = 1;

        OtherIssuerException(URI expected, String says) {
            super("setting oidc-issuer is " + expected + ", but the provider there " + says);
        }
    }

    Provider(URI issuer, ProviderHttp http, InstantSource clock) {
        this.issuer = issuer;
        this.http = http;
        this.clock = clock;
    }

    /**
     * Asks for the first time.
     *
     * @throws OtherIssuerException if another provider answers; that none answers is logged only
     */
    void introduce() throws OtherIssuerException {
        try {
            read();
        } catch (OtherIssuerException e) {
            throw e;
        } catch (IOException _) {
            // It may be back when somebody signs in.
        }
    }

    /** Its endpoints. */
    OIDCProviderMetadata metadata() throws IOException {
        Known present = usable();
        return (present == null ? read() : present).metadata();
    }

    /**
     * The keys that fit a token.
     *
     * @return empty if the provider has none
     * @throws KeySourceException if none is known and the provider cannot be asked
     */
    @Override
    public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context) throws KeySourceException {
        Known present = usable();
        List<JWK> keys = present == null ? List.of() : selector.select(present.keys());
        if (present == null || keys.isEmpty()) {
            try {
                return selector.select(read().keys());
            } catch (IOException e) {
                throw new KeySourceException("the provider's keys cannot be read", e);
            }
        }
        refresh(present);
        return keys;
    }

    /** Names the known keys, so that a token is verified again when they have changed. */
    String keyNames() {
        Known present = known;
        if (present == null) {
            return "";
        }
        refresh(present);
        return present.keyNames();
    }

    private void refresh(Known present) {
        if (mayRead() && present.read().plus(FRESH).isBefore(clock.instant())) {
            Thread.ofVirtual().name("trimtab-oidc-keys").start(this::readAgain); // nobody waits for a key that is known
        }
    }

    private @Nullable Known usable() {
        Known present = known;
        return present != null && present.read().plus(KEPT).isAfter(clock.instant()) ? present : null;
    }

    private boolean mayRead() {
        return !clock.instant().isBefore(nextRead);
    }

    private void readAgain() {
        try {
            read();
        } catch (IOException _) {
            // It was logged, and the known keys stay.
        }
    }

    /** The provider's metadata, cached briefly. */
    private synchronized Known read() throws IOException {
        if (mayRead()) {
            nextRead = clock.instant().plus(PAUSE);
            try {
                OIDCProviderMetadata metadata = readMetadata();
                known = new Known(metadata, readKeys(metadata), clock.instant());
                failure = null;
            } catch (IOException e) {
                failure = e;
                log.atWarn()
                        .addKeyValue("issuer", issuer)
                        .addKeyValue("reason", e.getMessage())
                        .log("the identity provider cannot be asked");
            }
        }
        Known present = known;
        if (failure != null || present == null) {
            throw failure == null ? new IOException("the provider has not been asked") : failure;
        }
        return present;
    }

    private OIDCProviderMetadata readMetadata() throws IOException {
        try {
            URI document = OIDCProviderMetadata.resolveURL(new Issuer(issuer)).toURI();
            OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(body(document));
            if (!metadata.getIssuer().getValue().equals(issuer.toString())) {
                throw new OtherIssuerException(
                        issuer, "calls itself " + metadata.getIssuer().getValue());
            }
            return metadata;
        } catch (GeneralException | java.net.URISyntaxException e) {
            throw new IOException("the provider's description is not one: " + e.getMessage(), e);
        }
    }

    private JWKSet readKeys(OIDCProviderMetadata metadata) throws IOException {
        try {
            return JWKSet.parse(body(metadata.getJWKSetURI()));
        } catch (ParseException e) {
            throw new IOException("the provider's keys are not a set of keys: " + e.getMessage(), e);
        }
    }

    private String body(URI address) throws IOException {
        HTTPResponse answer = http.send(new HTTPRequest(Method.GET, address));
        // A proxy whose provider is down may answer with 404, too, but not in JSON.
        if (answer.getStatusCode() == 404
                && String.valueOf(answer.getHeaderValue("Content-Type")).contains("json")) {
            throw new OtherIssuerException(issuer, "does not know it; is the name of the realm right?");
        }
        if (answer.getStatusCode() != 200 || answer.getBody() == null) {
            throw new IOException(address + " answers with status " + answer.getStatusCode());
        }
        return answer.getBody();
    }
}
