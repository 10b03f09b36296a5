package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * Certificates with which clients say who they are. Whether an authority has signed one is found out when the connection begins.
 *
 * @param authorities PEM file of those whose certificates are accepted; {@code client-authorities}
 * @param name the attribute of a certificate's subject that holds the name; {@code client-name}, default {@code CN}
 * @param groups the one that holds a group, and may be there several times; {@code client-groups}, default {@code O}
 */
public record ClientCertificates(Path authorities, String name, String groups) implements CredentialVerifier {
    @Override
    public Optional<Identity> verify(Credentials credentials) {
        return credentials instanceof Credentials.Certificate(X509Certificate certificate)
                ? Optional.of(identity(certificate))
                : Optional.empty();
    }

    private Identity identity(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        List<String> names = values(subject, name);
        if (names.size() != 1 || names.getFirst().isBlank()) {
            throw new Failure.Unauthenticated(
                            "the client's certificate does not say who it is: its subject needs one " + name)
                    .asException();
        }
        var principal = new Principal(names.getFirst(), Set.copyOf(values(subject, groups)), "certificate");
        return new Identity(principal, Optional.of(certificate.getNotAfter().toInstant()));
    }

    private static List<String> values(String subject, String attribute) {
        try {
            return new LdapName(subject)
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase(attribute))
                            .map(part -> part.getValue().toString())
                            .distinct()
                            .toList();
        } catch (InvalidNameException e) {
            throw new IllegalStateException("a certificate's subject is such a name", e);
        }
    }
}
