package dev.trimtab.access.oidc;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import java.util.List;
import java.util.Map;

/**
 * Distinguishes access tokens from ID tokens. An ID token says to a program who signed in there, and opens nothing. Providers sign both with the same
 * key, and often for the same audience. Source: RFC 8725, section 3.12; RFC 9068.
 */
final class TokenKind {
    static final JOSEObjectType ACCESS_TOKEN = new JOSEObjectType("at+jwt");
    static final JOSEObjectType ACCESS_TOKEN_IN_FULL = new JOSEObjectType("application/at+jwt");

    /** Claims in which providers name the kind, with their word for an access token. */
    private static final Map<String, String> KIND = Map.of("typ", "Bearer", "token_use", "access");

    private static final List<String> OF_ID_TOKENS = List.of("at_hash", "c_hash");
    private static final List<String> OF_ACCESS_TOKENS = List.of("scope", "scp", "client_id");

    private TokenKind() {}

    /** @param client the server's own name at the provider, which is the audience of the ID tokens that it gets */
    static boolean isAccessToken(JWT token, JWTClaimsSet claims, String client) {
        if (hasAny(claims, OF_ID_TOKENS)) {
            return false;
        }
        JOSEObjectType type = token.getHeader().getType();
        if (ACCESS_TOKEN.equals(type) || ACCESS_TOKEN_IN_FULL.equals(type)) {
            return true;
        }
        for (Map.Entry<String, String> kind : KIND.entrySet()) {
            if (claims.getClaim(kind.getKey()) instanceof String word) {
                return word.equalsIgnoreCase(kind.getValue());
            }
        }
        return hasAny(claims, OF_ACCESS_TOKENS)
                || (claims.getClaim("nonce") == null && !claims.getAudience().contains(client));
    }

    private static boolean hasAny(JWTClaimsSet claims, List<String> names) {
        return names.stream().anyMatch(name -> claims.getClaim(name) != null);
    }
}
