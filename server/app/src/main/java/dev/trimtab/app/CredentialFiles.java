package dev.trimtab.app;

import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.runtime.Login;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Reads {@code username}, {@code password} or {@code token}, and the TLS files, from a folder in the server's folder of credentials. */
public record CredentialFiles(Path folders) implements Login.Source {
    private static final int BYTES_MAX = 16 << 10;

    @Override
    public Login read(String name) throws ProblemException {
        Path folder = folders.resolve(name);
        if (!Files.isDirectory(folder)) {
            throw problem(name, "the server's folder of credentials has no such folder");
        }
        String username = line(name, "username");
        String token = line(name, "token");
        String password = token.isEmpty() ? line(name, "password") : "";
        boolean hasTls =
                Stream.of("ca.crt", "tls.crt", "tls.key").map(folder::resolve).anyMatch(Files::exists);
        if (token.isEmpty() && (username.isEmpty() != password.isEmpty() || (password.isEmpty() && !hasTls))) {
            throw problem(name, "the folder needs a file token, or the files username and password");
        }
        try {
            Optional<SSLContext> tls =
                    hasTls ? Authorities.ofCredentials(folder).context() : Optional.empty();
            return new Login(username, token.isEmpty() ? password : token, !password.isEmpty(), tls);
        } catch (IllegalArgumentException _) {
            throw problem(name, "ca.crt, tls.crt or tls.key cannot be used");
        }
    }

    /** Empty if there is no such file. */
    private String line(String name, String file) throws ProblemException {
        try (InputStream in = Files.newInputStream(folders.resolve(name).resolve(file))) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            String line = new String(bytes, StandardCharsets.ISO_8859_1).strip();
            if (bytes.length > BYTES_MAX || !line.matches("[ -~]+")) {
                throw problem(name, file + " must have one line of at most " + BYTES_MAX + " ASCII characters");
            }
            return line;
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException _) {
            throw problem(name, file + " cannot be read");
        }
    }

    private static ProblemException problem(String name, String reason) {
        return new ProblemException(Problem.standard("configuration", 400, "credentials '" + name + "': " + reason));
    }
}
