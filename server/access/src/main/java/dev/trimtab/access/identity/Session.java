package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;

/**
 * A login or a token, as lists show it. It has no secret. Its times are seconds since 1970, and 0 if it has none.
 *
 * @param id tells it from all others
 * @param name of a service account's token; otherwise empty
 * @param proof what its {@link SessionSource} needs to tell whether it is still good; of the provider's, the subject of the account
 */
public record Session(String id, Kind kind, String user, String name, long created, long expires, String proof) {
    /** Of an id that is the beginning of a hash. */
    public static final int ID_CHARS = 24;

    /** A name does not tell: two accounts at the provider, a certificate and a later local account can share one. */
    boolean isOf(Principal principal) {
        ProviderAccount account = principal.providerAccount();
        return account == null
                ? kind != Kind.PROVIDER && user.equals(principal.subject())
                : kind == Kind.PROVIDER && proof.equals(account.subject());
    }

    /** The names are stored. */
    public enum Kind {
        /** With a name and a password. */
        LOGIN,
        /** Through the identity provider. */
        PROVIDER,
        /** Of a service account. */
        TOKEN
    }
}
