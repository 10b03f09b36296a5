package dev.trimtab.southbound.state;

import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.util.Locale;

/** The code beside a backend's last error, for programs. */
public enum Cause {
    /** The backend refuses to be read. */
    UNREADABLE,
    /** A comparison got no answer. */
    NO_ANSWER,
    /** The backend reports only nodes that the model does not know. */
    NOT_UNDERSTOOD,
    NOT_SHOWN,
    UNCOMPARED,
    UNRESTORED,
    RESTORE,
    NEW_ADDRESS,
    /** Another backend answers in its place. */
    ANOTHER,
    UNDONE_IMPORT,
    OBSERVED,
    OTHER;

    /** Why a comparison has failed. A backend that limits its calls has answered. */
    public static Cause of(BackendUnavailableException failure) {
        return failure.isThrottled() ? UNCOMPARED : NO_ANSWER;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
