package dev.trimtab.api.policy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * An Open Policy Agent server that decides.
 *
 * @param timeout longest wait for an answer
 * @param keptFor how long an answer is good, whether or not the server can be reached
 * @param token file with the bearer token that it asks for; read for each question, so that it can be replaced
 * @param tls whom to trust, and the client certificate; empty for Java's defaults
 */
public record OpaSettings(URI url, Duration timeout, Duration keptFor, Optional<Path> token, Optional<SSLContext> tls) {
    /** A server that asks for no credentials. */
    public OpaSettings(URI url, Duration timeout, Duration keptFor) {
        this(url, timeout, keptFor, Optional.empty(), Optional.empty());
    }

    /**
     * The token in a file.
     *
     * @throws IllegalStateException if there is none; the message has nothing of the content
     */
    public static String token(Path file) {
        try {
            String token = Files.readString(file).strip();
            if (!token.matches("[!-~]{1,16384}")) {
                throw new IllegalStateException(
                        "the file " + file + " does not hold one token of 1 to 16384 ASCII characters without spaces");
            }
            return token;
        } catch (IOException e) {
            throw new IllegalStateException("the token in " + file + " cannot be read: " + e, e);
        }
    }
}
