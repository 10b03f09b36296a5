package dev.trimtab.adapter.kit;

import java.util.List;
import dev.trimtab.model.Path;

/**
 * Something that a change does at a system, and that an undo cannot repair. Source: ADR 86.
 *
 * @param system its name, as in the adapter's status
 * @param path the configured node that it concerns. Only those who may read all of that node see the text
 * @param text one line that begins with a verb, and says what is lost; never has a secret
 * @param objects names for what it harms, which stay the same from one question to the next. A consent holds only for these objects.
 *     Without any, the system and the path are its name. Nobody is shown them
 */
public record DestructiveEffect(String system, Kind kind, Path path, String text, List<String> objects) {
    /** Creates an effect that names no objects. The kit adds those that its plan deletes at the path. */
    public DestructiveEffect(String system, Kind kind, Path path, String text) {
        this(system, kind, path, text, List.of());
    }

    /** What happens. */
    public enum Kind {
        /** Software is removed, with its data. */
        UNINSTALL,
        /** An object is deleted, with all that the model does not describe. */
        DELETE,
        /** Something else takes an object's place, and what the object had is lost. */
        REPLACE,
        /** A service that the change is not about stops for a while. */
        INTERRUPT,
        /** Something that somebody else may have installed comes under the adapter's control. */
        TAKE_OVER,
        /** The system has not said whether the objects exist already. The server asks again before it sends the change. */
        UNKNOWN
    }
}
