package dev.trimtab.core.command;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Locale;

/**
 * Something that a change does at a system behind a backend, and that an undo cannot repair. Source: ADR 86.
 *
 * @param system empty where the backend as a whole is meant
 * @param path the configured node that it concerns; the text is for those who may read all of it
 * @param text one line for people
 */
public record DestructiveEffect(TargetId target, String backend, String system, Kind kind, Path path, String text) {
    /** The kind of effect. */
    public enum Kind {
        UNINSTALL,
        DELETE,
        REPLACE,
        INTERRUPT,
        /** The adapter could not be asked, or names a kind that this server does not know. */
        UNKNOWN;

        /** Whether an adapter can leave it for later, and apply the rest of the change. */
        public boolean isDeferrable() {
            return this == UNINSTALL || this == DELETE;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The same with another text. */
    public DestructiveEffect saying(String other) {
        return new DestructiveEffect(target, backend, system, kind, path, other);
    }
}
