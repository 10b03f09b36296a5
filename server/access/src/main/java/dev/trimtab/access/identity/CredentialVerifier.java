package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Origin;
import java.util.Optional;

/** Knows one kind of credentials, such as passwords, or the tokens of one issuer. Thread-safe, and asked with every request. */
public interface CredentialVerifier {
    /**
     * The identity of these credentials.
     *
     * @return empty for credentials of another kind, which the next verifier is asked about
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unauthenticated} for credentials of this kind that are not good, with
     *     {@code Throttled} for a guesser, or with {@code Unavailable} when they cannot be checked now
     */
    Optional<Identity> verify(Credentials credentials);

    /** The same for credentials that came from {@code origin}, which matters where they can be guessed. */
    default Optional<Identity> verify(Credentials credentials, Origin origin) {
        return verify(credentials);
    }
}
