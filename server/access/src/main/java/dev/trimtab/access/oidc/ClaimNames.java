package dev.trimtab.access.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names of the claims from which a principal is made.
 *
 * @param name the claim with the user's name; without it {@code sub} is the name
 * @param groups the claims with the groups; each is a list, or the name of a single group
 */
record ClaimNames(String name, List<String> groups) {
    private static final int NAME_MAX = 200;

    Principal principal(JWTClaimsSet claims, boolean isPerson) throws BadJWTException {
        Object subject = claims.getClaim(name) == null ? claims.getSubject() : claims.getClaim(name);
        return new Principal(checked(name, subject), groups(claims), "oidc")
                .with(new ProviderAccount(claims.getIssuer(), account(claims), isPerson));
    }

    /** The {@code sub} of the user's ID tokens. Okta's access tokens have that in {@code uid}, and the login in {@code sub}. */
    static String account(JWTClaimsSet claims) {
        boolean isOfOkta = claims.getClaim("cid") != null && claims.getClaim("scp") != null;
        return isOfOkta && claims.getClaim("uid") instanceof String user ? user : claims.getSubject();
    }

    /** The items of a claim that is a list, a single value or missing. */
    static Collection<?> values(JWTClaimsSet claims, String claim) {
        Object value = claims.getClaim(claim);
        return value instanceof Collection<?> list ? list : value == null ? List.of() : List.of(value);
    }

    private Set<String> groups(JWTClaimsSet claims) throws BadJWTException {
        Set<String> all = new HashSet<>();
        for (String claim : groups) {
            if (isDistributed(claims, claim)) {
                throw new BadJWTException("its claim " + claim + " is only a link in _claim_names, as with more than"
                        + " 200 groups in Entra ID; let the provider send only the groups of this application");
            }
            for (Object group : values(claims, claim)) {
                all.add(topLevel(checked(claim, group)));
            }
        }
        return all;
    }

    /** Source: OpenID Connect Core, section 5.6.2. */
    private static boolean isDistributed(JWTClaimsSet claims, String claim) {
        return claims.getClaim(claim) == null
                && claims.getClaim("_claim_names") instanceof Map<?, ?> links
                && links.containsKey(claim);
    }

    /**
     * Keycloak can give groups with their full path. {@code /operator} is then the group {@code operator}, and {@code
     * /acme/operator} is another one, which somebody else may have made.
     */
    private static String topLevel(String group) {
        return group.lastIndexOf('/') == 0 ? group.substring(1) : group;
    }

    private static String checked(String claim, Object value) throws BadJWTException {
        if (value instanceof String text
                && !text.isBlank()
                && text.length() <= NAME_MAX
                && text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        throw new BadJWTException(
                "its claim " + claim + " has something else than names of 1 to " + NAME_MAX + " characters");
    }
}
