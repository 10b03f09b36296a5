package dev.trimtab.queries.search;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;

/**
 * A place where a text was found.
 *
 * @param path of the object that the text identifies or names, or of the leaf that has it as its value
 * @param text the whole value, or its beginning if it is long
 */
public record Found(TargetId target, Path path, Kind kind, String text) {
    /** What the text is there; the most telling first. */
    public enum Kind {
        /** The key of a list entry. */
        IDENTIFIER,
        /** A leaf that is called a name or a title. */
        NAME,
        VALUE
    }
}
