package dev.trimtab.cluster.inventory;

import com.google.common.base.Suppliers;
import dev.trimtab.cluster.status.CertificateEnd;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When the certificates that this process uses end. Thread-safe. */
public final class Certificates {
    /** So long a reading of the files is used. */
    static final Duration KEPT = Duration.ofSeconds(2);

    private static final int ENDS_MAX = 1000;

    private final Path credentials;
    private final Map<String, Supplier<List<X509Certificate>>> followed = new TreeMap<>();
    private final Map<String, List<X509Certificate>> inUse = new HashMap<>();
    private final List<Supplier<Map<String, CredentialFile>>> stored = new CopyOnWriteArrayList<>();
    private final Supplier<List<CertificateEnd>> ends = Suppliers.memoizeWithExpiration(this::read, KEPT);

    /** Begins with the certificates in a folder of credentials. */
    public Certificates(Path credentials) {
        this.credentials = credentials;
    }

    /** Adds those that are renewed while the server runs. While {@code source} throws {@link CredentialsException}, the last ones count. */
    public synchronized void follow(String setting, Supplier<List<X509Certificate>> source) {
        followed.put(setting, source);
        readOnce(setting, source);
    }

    /** Adds those that the server reads at its start. A renewed file does not help them before the next one. */
    public synchronized void readOnce(String setting, Supplier<List<X509Certificate>> source) {
        try {
            inUse.put(setting, source.get());
        } catch (CredentialsException _) {
            // Whoever uses the file says what is wrong with it.
        }
    }

    /** Adds the files of credentials that are in no folder, each by {@code NAME/FILE}, until the result is run. */
    public Runnable addStored(Supplier<Map<String, CredentialFile>> files) {
        stored.add(files);
        return () -> stored.remove(files);
    }

    /** One for each file: the 1,000 that end first, in that order. */
    public List<CertificateEnd> ends() {
        return ends.get();
    }

    private synchronized List<CertificateEnd> read() {
        followed.forEach(this::readOnce);
        Stream<Optional<CertificateEnd>> ofSettings =
                inUse.entrySet().stream().map(each -> CertificateEnd.firstOf(each.getKey(), each.getValue()));
        Stream<Optional<CertificateEnd>> ofFolders = Folders.folders(credentials).stream()
                .flatMap(folder ->
                        Folders.names(credentials.resolve(folder)).stream().map(file -> folder + "/" + file))
                .map(name -> ofCredentials(name, () -> CredentialFile.read(credentials.resolve(name))));
        Stream<Optional<CertificateEnd>> ofStore = stored.stream()
                .flatMap(files -> files.get().entrySet().stream())
                .map(file -> ofCredentials(file.getKey(), file::getValue));
        return Stream.of(ofSettings, ofFolders, ofStore)
                .flatMap(some -> some.flatMap(Optional::stream))
                .sorted(Comparator.comparing(CertificateEnd::end).thenComparing(CertificateEnd::use))
                .collect(Collectors.toMap(CertificateEnd::use, end -> end, (first, _) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .limit(ENDS_MAX)
                .toList();
    }

    private static Optional<CertificateEnd> ofCredentials(String name, Supplier<CredentialFile> file) {
        try {
            return name.endsWith(".crt") || name.endsWith(".pem")
                    ? CertificateEnd.firstOf(
                            "credentials " + name, Tls.trusting(file.get()).trusted())
                    : Optional.empty();
        } catch (CredentialsException _) { // a key, or a file that its backend's status complains of
            return Optional.empty();
        }
    }
}
