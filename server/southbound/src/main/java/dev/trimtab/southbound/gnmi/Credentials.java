package dev.trimtab.southbound.gnmi;

import io.grpc.Metadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One folder of credentials: what the server trusts a backend by, and what it shows to it. The files are named as in Kubernetes
 * secrets, so that one can be mounted. They are read each time they are needed, so that new ones are used at once.
 *
 * <p>Whoever may configure targets chooses the address. So that nobody can have a password sent to a host of their own, it only goes to a
 * backend whose certificate is signed by the authority in the same folder.
 */
record Credentials(String name, Path folder) {
    private static final long FILE_MAX = 1 << 20;
    private static final Metadata.Key<String> USERNAME = Metadata.Key.of("username", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> PASSWORD = Metadata.Key.of("password", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * The texts of the PEM files.
     *
     * @param authority null for the authorities that the machine trusts
     * @param certificate null, like the key, where the server shows none
     */
    record Pem(
            @Nullable String authority,
            @Nullable String certificate,
            @Nullable String key) {
        static final Pem NONE = new Pem(null, null, null);
    }

    Pem pem() throws DialException {
        if (!Files.isDirectory(folder)) {
            throw new DialException("the server's folder of credentials has no folder '" + name + "'");
        }
        var pem = new Pem(text("ca.crt"), text("tls.crt"), text("tls.key"));
        if ((pem.certificate() == null) != (pem.key() == null)) {
            throw problem("tls.crt and tls.key go together; one is missing");
        }
        return pem;
    }

    /** What each call says about who asks; empty where the folder has neither a password nor a token. */
    Metadata login() throws DialException {
        String username = line("username");
        String password = line("password");
        String token = line("token");
        var login = new Metadata();
        if ((username == null) != (password == null)) {
            throw problem("username and password go together; one is missing");
        }
        if (username != null && password != null) {
            login.put(USERNAME, username);
            login.put(PASSWORD, password);
        }
        if (token != null) {
            login.put(AUTHORIZATION, "Bearer " + token);
        }
        if (!login.keys().isEmpty() && !Files.exists(folder.resolve("ca.crt"))) {
            throw problem("a password or a token needs a ca.crt beside it: it is sent to nobody else");
        }
        return login;
    }

    private @Nullable String line(String file) throws DialException {
        String text = text(file);
        if (text == null) {
            return null;
        }
        String line = text.strip();
        if (line.isEmpty() || !line.chars().allMatch(letter -> letter >= ' ' && letter <= '~')) {
            throw problem(file + " must have one line of ASCII characters");
        }
        return line;
    }

    private @Nullable String text(String file) throws DialException {
        Path path = folder.resolve(file);
        try {
            if (Files.size(path) > FILE_MAX) {
                throw problem(file + " is too large");
            }
            return Files.readString(path, StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw problem(file + " cannot be read");
        }
    }

    private DialException problem(String reason) {
        return new DialException("credentials '" + name + "': " + reason);
    }
}
