package dev.trimtab.connections;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A named set of files, as in a Kubernetes secret: {@code ca.crt}, {@code tls.crt}, {@code tls.key}, {@code token} and so on. Methods throw
 * {@link CredentialsException}. Ask the {@link CredentialSource} again for each use, and take the CA and the secret from the same answer.
 * Source: ADR 31 and 97.
 *
 * @param files finds a file by its name
 */
public record Credentials(String name, Function<String, Optional<CredentialFile>> files) {
    private static final Pattern PLAIN = Pattern.compile("[^./\\\\\\x00][^/\\\\\\x00]*");

    /** The path of one of the folders directly below {@code root}, for programs that read the files themselves. */
    public static Path folder(Path root, String name) {
        if (!hasFolder(root, name)) {
            throw new CredentialsException("the server's folder of credentials has no folder '" + name + "'");
        }
        return root.resolve(name);
    }

    /** The files of a folder, read anew at each call. Links are followed, since Kubernetes mounts secrets as links. */
    public static Credentials in(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return new Credentials(
                name,
                file -> isPlain(file) && Files.exists(folder.resolve(file))
                        ? Optional.of(CredentialFile.read(describe(name, file), folder.resolve(file)))
                        : Optional.empty());
    }

    /** Files that never change, by their names. */
    public static Credentials of(String name, Map<String, String> texts) {
        Map<String, String> files = Map.copyOf(texts);
        return new Credentials(
                name,
                file -> Optional.ofNullable(files.get(file))
                        .map(text -> new CredentialFile(describe(name, file), text.getBytes(StandardCharsets.UTF_8))));
    }

    /** The same, with each file read only once. */
    public Credentials memoized() {
        Map<String, Optional<CredentialFile>> read = new ConcurrentHashMap<>();
        return new Credentials(name, file -> read.computeIfAbsent(file, files));
    }

    /** Whether {@link #folder} finds one. */
    public static boolean hasFolder(Path root, String name) {
        return isPlain(name) && Files.isDirectory(root.resolve(name));
    }

    private static boolean isPlain(String name) {
        return PLAIN.matcher(name).matches();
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
