package dev.trimtab.core.command;

import java.util.List;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Locale;

/**
 * Harm that a change does, and that needs {@link Consent}: an undo cannot repair it, or it hits somebody else's work. Source: ADR 86.
 *
 * @param system empty where the backend as a whole is meant
 * @param path the configured node that it concerns; the text is for those who may read all of it
 * @param text one line for people
 * @param objects name what it harms, for {@link NamedObjects}; never shown
 * @param isReversible whether an undo repairs it, so that it needs consent only for its size or its urgency
 */
public record DestructiveEffect(
        TargetId target,
        String backend,
        String system,
        Kind kind,
        Path path,
        String text,
        List<String> objects,
        boolean isReversible) {
    /** Creates an effect that no delivery has to recognise. */
    public DestructiveEffect(TargetId target, String backend, String system, Kind kind, Path path, String text) {
        this(target, backend, system, kind, path, text, List.of(), false);
    }

    /** The kind of effect. */
    public enum Kind {
        UNINSTALL,
        DELETE,
        REPLACE,
        INTERRUPT,
        /** A value that somebody else has set at the backend is replaced. */
        OVERWRITE,
        /** A SIM card gets other keys. */
        REPLACE_KEYS,
        /** A SIM card gets its service back, although it was reported lost, or only because of an import. */
        RESUME,
        /** Something that somebody else has installed comes under the server's control. */
        TAKE_OVER,
        /** A rollback timer or a verification cannot take all of the change back. */
        NO_UNDO,
        /** The adapter could not be asked, or names a kind that this server does not know. */
        UNKNOWN;

        /** Whether an adapter can leave it for later, and apply the rest of the change. */
        public boolean isDeferrable() {
            return this == UNINSTALL || this == DELETE;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The same with another text. */
    public DestructiveEffect saying(String other) {
        return new DestructiveEffect(target, backend, system, kind, path, other, objects, isReversible);
    }
}
