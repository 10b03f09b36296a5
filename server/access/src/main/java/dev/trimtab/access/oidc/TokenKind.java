package dev.trimtab.access.oidc;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import java.util.List;
import java.util.Map;

/**
 * Distinguishes access tokens from ID tokens. An ID token says to a program who signed in there, and opens nothing but the routes of ROC's portal. Providers sign both with the same
 * key, and often for the same audience. Source: RFC 8725, section 3.12; RFC 9068.
 */
final class TokenKind {
    static final JOSEObjectType ACCESS_TOKEN = new JOSEObjectType("at+jwt");
    static final JOSEObjectType ACCESS_TOKEN_IN_FULL = new JOSEObjectType("application/at+jwt");

    /** Claims in which providers name the kind, with their word for an access token. */
    private static final Map<String, String> KIND = Map.of("typ", "Bearer", "token_use", "access");

    private static final List<String> OF_ID_TOKENS = List.of("at_hash", "c_hash");
    private static final List<String> OF_ACCESS_TOKENS = List.of("scope", "scp", "client_id");

    /** Entra ID says only in access tokens how the client has authenticated, or what kind of identity it is. */
    private static final List<String> OF_ENTRA_ACCESS_TOKENS = List.of("azpacr", "appidacr", "idtyp");

    private static final String AUTHENTIK_ACR = "goauthentik.io/providers/oauth2/default";

    private TokenKind() {}

    /** @param client the server's own name at the provider, which is the audience of the ID tokens that it gets */
    static void requireAccessToken(JWT token, JWTClaimsSet claims, String client) throws BadJWTException {
        for (String claim : OF_ID_TOKENS) {
            require(claims.getClaim(claim) == null, "it has the claim " + claim);
        }
        JOSEObjectType type = token.getHeader().getType();
        if (ACCESS_TOKEN.equals(type) || ACCESS_TOKEN_IN_FULL.equals(type)) {
            return;
        }
        for (Map.Entry<String, String> kind : KIND.entrySet()) {
            if (claims.getClaim(kind.getKey()) instanceof String word) {
                require(word.equalsIgnoreCase(kind.getValue()), "its claim " + kind.getKey() + " is '" + word + "'");
                return;
            }
        }
        if (!hasAny(claims, OF_ACCESS_TOKENS)) {
            requireOtherMark(claims, client);
        }
    }

    /** Whether a token is for this client, and has no mark of another kind. Logout tokens have the claim {@code events}. */
    static boolean isIdTokenOf(String client, JWT token, JWTClaimsSet claims) {
        JOSEObjectType type = token.getHeader().getType();
        return claims.getAudience().contains(client)
                && (claims.getClaim("azp") == null || client.equals(claims.getClaim("azp")))
                && (type == null || type.equals(JOSEObjectType.JWT))
                && claims.getClaim("events") == null
                && KIND.keySet().stream()
                        .map(claims::getClaim)
                        .allMatch(kind -> kind == null || kind.toString().equalsIgnoreCase("id"));
    }

    private static void requireOtherMark(JWTClaimsSet claims, String client) throws BadJWTException {
        if (AUTHENTIK_ACR.equals(claims.getClaim("acr"))) {
            // Its access token is the ID token, with the nonce, and these two claims more.
            require(claims.getClaim("azp") != null && claims.getClaim("uid") != null, "it lacks the claim azp or uid");
            return;
        }
        require(claims.getClaim("nonce") == null, "it has the claim nonce");
        if (claims.getAudience().contains(client)) {
            require(
                    hasAny(claims, OF_ENTRA_ACCESS_TOKENS),
                    "its claim aud is the server's client ID, and it has no claim scope");
            // Any application of the tenant can get a token for this audience. Only a role says that it is meant to.
            if (ClaimNames.values(claims, "roles").isEmpty()) {
                throw new BadJWTException("its claim roles is missing; assign an app role to the program");
            }
        }
    }

    private static void require(boolean holds, String otherwise) throws BadJWTException {
        if (!holds) {
            throw new BadJWTException("it is an ID token, or cannot be told from one, because " + otherwise
                    + "; send an access token, or the token of a service account");
        }
    }

    private static boolean hasAny(JWTClaimsSet claims, List<String> names) {
        return names.stream().anyMatch(name -> claims.getClaim(name) != null);
    }
}
