package dev.trimtab.access.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Optional;
import java.util.Set;

/**
 * How the provider marks the access tokens of people.
 *
 * @param value that the claim has, or has in its list; without it, any value but an empty one and {@code false}
 */
public record PersonClaim(String name, Optional<String> value) {
    private static final Set<String> OF_ALL_TOKENS = Set.of("iss", "sub", "aud", "exp", "iat", "nbf", "jti");

    /**
     * Reads {@code CLAIM} or {@code CLAIM=VALUE}.
     *
     * @throws IllegalArgumentException with the reason
     */
    public static PersonClaim parse(String text) {
        String[] parts = text.strip().split("\\s*=\\s*", 2);
        if (!parts[0].matches("[^\\s,!]+") || parts[parts.length - 1].isEmpty()) {
            throw new IllegalArgumentException("it must be CLAIM or CLAIM=VALUE, such as idtyp=user");
        }
        if (OF_ALL_TOKENS.contains(parts[0])) {
            throw new IllegalArgumentException("the tokens of programs have that claim too");
        }
        return new PersonClaim(parts[0], parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
    }

    boolean marks(JWTClaimsSet claims) {
        return ClaimNames.values(claims, name).stream().anyMatch(found -> found != null && matches(found.toString()));
    }

    private boolean matches(String found) {
        return value.map(found::equals).orElse(!found.isBlank() && !found.equalsIgnoreCase("false"));
    }
}
