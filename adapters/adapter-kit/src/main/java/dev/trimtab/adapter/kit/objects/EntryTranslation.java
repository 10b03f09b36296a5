package dev.trimtab.adapter.kit.objects;

/**
 * Translates one entry of a long list inside a part; see {@link Wanted#addEach}. Implement it as a record of all that it needs beside the
 * entry: the entry is translated again only if it has changed, or if this is not equal to the one before.
 */
public interface EntryTranslation {
    /** As {@link Translation#translate}. Reads nothing outside the entry. */
    void translate(ConfigNode entry, Wanted wanted) throws UntranslatableException;
}
