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
    /** The role of the matched text; the most relevant first. */
    public enum Kind {
        /** The key of a list entry. */
        IDENTIFIER,
        /** A leaf that is called a name or a title. */
        NAME,
        VALUE
    }
}
