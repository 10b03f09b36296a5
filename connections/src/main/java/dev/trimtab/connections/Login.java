package dev.trimtab.connections;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * What credentials hold for an HTTP call.
 *
 * @param username empty for a bearer token
 * @param secret a password or a token, in ASCII; empty if there is neither
 */
public record Login(String username, String secret, boolean isPassword, Tls tls) {
    public static final Login ANONYMOUS = new Login("", "", false, Tls.DEFAULT);

    /** A token wins over a password; throws {@link CredentialsException} if there is neither, and nothing for TLS. */
    public static Login of(Credentials credentials) {
        String username = credentials.line("username");
        String token = credentials.line("token");
        String password = token.isEmpty() ? credentials.line("password") : "";
        var login = new Login(username, token.isEmpty() ? password : token, !password.isEmpty(), credentials.tls());
        if (login.equals(ANONYMOUS) || (token.isEmpty() && username.isEmpty() != password.isEmpty())) {
            throw credentials.problem("they need a file token, or the files username and password");
        }
        return login;
    }

    /** The value of the header {@code Authorization}; empty without a secret. */
    public Optional<String> authorization() {
        return secret.isEmpty()
                ? Optional.empty()
                : Optional.of(username.isEmpty() ? "Bearer " + secret : "Basic " + basic(username, secret));
    }

    /** Name and password as RFC 7617 encodes them. */
    public static String basic(String username, String password) {
        return Base64.getEncoder().encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "Login";
    }
}
