package dev.trimtab.southbound.driver;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.model.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The preview of a change at one system behind a backend.
 *
 * @param system empty where the backend as a whole is meant
 * @param text for people: the difference, or the reason for another outcome
 * @param conflicts the values of others that the change overwrites. The text names them too
 */
public record BackendPreview(String backend, String system, Outcome outcome, String text, List<Conflict> conflicts) {
    /** A node at which a device has something else than the configuration. The values are JSON, or null for none; secrets are masked. */
    public record Conflict(
            Path path,
            @Nullable String device,
            @Nullable String configured,
            @Nullable String next) {}

    public BackendPreview(String backend, String system, Outcome outcome, String text) {
        this(backend, system, outcome, text, List.of());
    }

    /** The meaning of the text. */
    public enum Outcome {
        CHANGE,
        REFUSED,
        UNKNOWN
    }

    public static BackendPreview unknown(BackendId backend, String reason) {
        return new BackendPreview(backend.name(), "", Outcome.UNKNOWN, reason);
    }
}
