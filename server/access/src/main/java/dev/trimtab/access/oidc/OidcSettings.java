package dev.trimtab.access.oidc;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The identity provider, and what its tokens must say.
 *
 * @param issuer the provider's name for itself, an address; {@code oidc-issuer}
 * @param audience what a token must be for; {@code oidc-audience}, default {@code trimtab}
 * @param client the server's own name at the provider; {@code oidc-client}, default {@code trimtab}
 * @param clientSecret a file with the secret of that client; {@code oidc-client-secret}, default none
 * @param groupsClaims the claims that hold the groups; {@code oidc-groups-claim}, default {@code groups}
 * @param nameClaim the claim that holds the name of the user; {@code oidc-name-claim}, default {@code preferred_username}
 * @param tls trusts the authorities that may have signed the provider's certificate; {@code oidc-authorities}, default
 *     those that Java trusts
 * @param scopes what the server asks for when somebody signs in; {@code oidc-scopes}, default {@code openid profile}
 * @param personClaim marks the access tokens of people; {@code oidc-person-claim}, without it all are those of programs
 * @param rocClient the client whose ID tokens count at the routes of ROC's portal; {@code oidc-roc-client}, default none
 */
public record OidcSettings(
        URI issuer,
        String audience,
        String client,
        Optional<Path> clientSecret,
        List<String> groupsClaims,
        String nameClaim,
        Optional<SSLContext> tls,
        List<String> scopes,
        Optional<PersonClaim> personClaim,
        Optional<String> rocClient) {
    public OidcSettings {
        groupsClaims = List.copyOf(groupsClaims);
        scopes = List.copyOf(scopes);
    }
}
