package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * What a folder of credentials holds for an HTTP call.
 *
 * @param username empty for a bearer token
 * @param secret a password or a token; empty if there is neither
 * @param tls empty for the CA certificates that Java trusts
 */
public record Login(String username, String secret, boolean isPassword, Optional<SSLContext> tls) {
    private static final String MASK = "********";

    /** Reads the files at each call, so that new ones are used at once. */
    public interface Source {
        Source NONE = _ -> {
            throw new ProblemException(
                    Problem.standard("configuration", 400, "this server has no folder of credentials"));
        };

        Login read(String name) throws ProblemException;
    }

    /** The value of the header {@code Authorization}; empty without a secret. */
    public Optional<String> authorization() {
        return secret.isEmpty()
                ? Optional.empty()
                : Optional.of(username.isEmpty() ? "Bearer " + secret : "Basic " + basic());
    }

    private String basic() {
        return Base64.getEncoder().encodeToString((username + ":" + secret).getBytes(StandardCharsets.UTF_8));
    }

    /** Masks the secret where an answer repeats it: as it is, or encoded for JSON, a URL or the header. */
    String redact(String text) {
        if (secret.isEmpty()) {
            return text;
        }
        String redacted = text;
        for (String form :
                List.of(basic().replace("=", ""), secret, URLEncoder.encode(secret, StandardCharsets.UTF_8))) {
            String inJson = new String(JsonStringEncoder.getInstance().quoteAsString(form));
            redacted = redacted.replace(inJson.replace("/", "\\/"), MASK)
                    .replace(inJson, MASK)
                    .replace(form, MASK);
        }
        return redacted;
    }

    @Override
    public String toString() {
        return "Login";
    }
}
