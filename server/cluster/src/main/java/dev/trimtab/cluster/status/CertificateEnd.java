package dev.trimtab.cluster.status;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The certificate that ends first among those of one file.
 *
 * @param use the setting that names the file, or {@code credentials NAME/FILE}
 * @param ends as in RFC 3339
 */
public record CertificateEnd(String use, String subject, String ends) {
    /** As the alert TrimtabCertificateExpiring. Less than the 30 days at which tools usually renew. */
    private static final Duration WARNING = Duration.ofDays(21);

    private static final int SUBJECT_MAX = 200;

    /** Empty without certificates. */
    public static Optional<CertificateEnd> firstOf(String use, List<X509Certificate> certificates) {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .map(first -> {
                    String subject = first.getSubjectX500Principal().getName().replaceAll("\\p{Cntrl}", " ");
                    return new CertificateEnd(
                            use,
                            subject.substring(0, Math.min(subject.length(), SUBJECT_MAX)),
                            first.getNotAfter().toInstant().toString());
                });
    }

    public Instant end() {
        return Instant.parse(ends);
    }

    /** A sentence if it ends soon, or has ended. */
    public Optional<String> warning(Instant now) {
        return end().isAfter(now.plus(WARNING))
                ? Optional.empty()
                : Optional.of("the certificate of " + use + (end().isAfter(now) ? " expires at " : " has expired at ")
                        + ends);
    }
}
