package dev.trimtab.access.identity;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * The stored form of a service account's token.
 *
 * @param name tells it from the account's others
 * @param digest SHA-256 of the token, in hexadecimal digits
 */
public record AccessToken(String name, String digest, Instant created, Instant expires) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    public AccessToken {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the token's name '" + name + "' is not 1 to 64 of [A-Za-z0-9._@-]");
        }
    }
}
