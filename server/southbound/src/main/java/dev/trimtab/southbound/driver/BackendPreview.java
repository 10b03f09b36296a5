package dev.trimtab.southbound.driver;

import dev.trimtab.core.log.BackendId;

/**
 * The preview of a change at one system behind a backend.
 *
 * @param system empty where the backend as a whole is meant
 * @param text for people: the difference, or the reason for another outcome
 */
public record BackendPreview(String backend, String system, Outcome outcome, String text) {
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
