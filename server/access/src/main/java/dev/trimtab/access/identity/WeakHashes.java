package dev.trimtab.access.identity;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The tests' switch for password hashes that take the least memory that Argon2 allows. It works only in a checkout. */
final class WeakHashes {
    static final String PROPERTY = "trimtab.test.weak-password-hashes";

    private WeakHashes() {}

    static boolean areOn() {
        return Boolean.getBoolean(PROPERTY) && isInCheckout(ownCode());
    }

    /** Returns a warning only if the system property for weak hashes is set. */
    static Optional<String> warning() {
        if (!Boolean.getBoolean(PROPERTY)) {
            return Optional.empty();
        }
        return Optional.of(
                areOn()
                        ? "warning: new passwords get weak hashes; the property " + PROPERTY + " is only for tests"
                        : "warning: the property " + PROPERTY + " has no effect in an installation");
    }

    /** Whether a jar or a folder of classes is in the folder {@code target} of a Maven module, or in its {@code lib}. */
    static boolean isInCheckout(Path code) {
        Path folder = code.resolveSibling(".").normalize();
        Path output = folder.endsWith("lib") ? folder.resolve("..").normalize() : folder;
        return output.endsWith("target") && Files.exists(output.resolveSibling("pom.xml"));
    }

    private static Path ownCode() {
        try {
            return Path.of(WeakHashes.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the program's own location is no path", e);
        }
    }
}
