package dev.trimtab.connections;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A named set of files, as in a Kubernetes secret: {@code ca.crt}, {@code tls.crt}, {@code tls.key}, {@code token} and so on. Each call
 * reads anew, so that renewed files count at once, and throws {@link CredentialsException}. Source: ADR 31.
 *
 * @param files finds a file by its name
 */
public record Credentials(String name, Function<String, Optional<CredentialFile>> files) {

    /** The path of one of the folders directly below {@code root}, for programs that read the files themselves. */
    public static Path folder(Path root, String name) {
        if (!isPlain(name) || !Files.isDirectory(root.resolve(name))) {
            throw new CredentialsException("the server's folder of credentials has no folder '" + name + "'");
        }
        return root.resolve(name);
    }

    /** The files of a folder. Links are followed, since Kubernetes mounts secrets as links. */
    public static Credentials in(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return new Credentials(
                name,
                file -> isPlain(file) && Files.exists(folder.resolve(file))
                        ? Optional.of(CredentialFile.read(describe(name, file), folder.resolve(file)))
                        : Optional.empty());
    }

    private static boolean isPlain(String name) {
        return name.matches("[^./\\\\\\x00][^/\\\\\\x00]*");
    }

    private static String describe(String name, String what) {
        return "credentials '" + name + "': " + what;
    }

    public boolean has(String file) {
        return files.apply(file).isPresent();
    }

    /** A file that must be there. */
    public CredentialFile require(String file) {
        return files.apply(file).orElseThrow(() -> problem("the file " + file + " is missing"));
    }

    /** See {@link CredentialFile#text}; empty if there is no such file. */
    public String text(String file) {
        return files.apply(file).map(CredentialFile::text).orElse("");
    }

    /** See {@link CredentialFile#line}; empty if there is no such file. */
    public String line(String file) {
        return files.apply(file).map(CredentialFile::line).orElse("");
    }

    /** Trusts only {@code ca.crt}, and shows {@code tls.crt} with {@code tls.key}. Both parts are optional. */
    public Tls tls() {
        return new Tls(
                files.apply("ca.crt").map(Pem::certificates).orElse(List.of()),
                has("tls.crt") || has("tls.key") ? certifiedKey() : null);
    }

    public CertifiedKey certifiedKey() {
        return CertifiedKey.of(require("tls.crt"), require("tls.key"));
    }

    public CredentialsException problem(String reason) {
        return new CredentialsException(describe(name, reason));
    }
}
