package dev.trimtab.app.start;

import dev.trimtab.cluster.inventory.Certificates;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Tls;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The files with certificates that the settings name, except the cluster's.
 *
 * @param files by their setting; with the key of {@code tls-certificate}
 */
public record CertificateFiles(Map<String, Path> files) {
    public CertificateFiles {
        files = Map.copyOf(files);
    }

    /** Found by their names, so that no new setting is forgotten. */
    static CertificateFiles among(Map<String, String> settings) {
        Map<String, Path> files = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (key.matches("(?!cluster-)[a-z0-9.-]+[-.](certificate|authorities)|tls-key")) {
                files.put(key, Path.of(value));
            }
        });
        return new CertificateFiles(files);
    }

    /** Follows these, each as the server reads it, and those in the folder of credentials. Called at the start. */
    public Certificates watch(Path credentials) {
        var certificates = new Certificates(credentials);
        files.forEach((setting, file) -> {
            switch (setting) {
                case "tls-key" -> {}
                case "tls-certificate" -> {
                    Path key = Objects.requireNonNull(files.get("tls-key"));
                    certificates.follow(
                            setting, () -> CertifiedKey.readValid(file, key).chain());
                }
                case "client-authorities" -> certificates.follow(setting, () -> read(file));
                default -> certificates.readOnce(setting, () -> read(file));
            }
        });
        return certificates;
    }

    private static List<X509Certificate> read(Path file) {
        return Tls.trusting(file).trusted();
    }
}
