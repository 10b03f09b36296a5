package dev.trimtab.engine.tree;

import com.google.common.hash.HashFunction;
import java.util.List;

/**
 * Makes keys for new list entries. Whoever may read an entry sees its key, also in paths and in the audit log, so a key must not be made
 * from a value that fewer people may read. A counter would give a new entry the key, and so the history, of a deleted one.
 * A name is a keyed hash, so that a preview has the same names as the change.
 */
public final class RandomNames {
    /** Without vowels, so that a name is no word. */
    private static final String LETTERS = "bcdfghjkmnpqrstvwxz";

    private static final int LENGTH = 10;

    private RandomNames() {}

    /**
     * Returns a name such as {@code sim-kqzvbtmxrd}. The caller checks that it is free.
     *
     * @param keyed has a secret key, so that nobody can tell the subject from the name
     * @param subject tells the entry from all others
     */
    public static String of(String prefix, HashFunction keyed, List<String> subject) {
        byte[] hash = keyed.hashUnencodedChars("name of " + String.join("\0", subject))
                .asBytes();
        var name = new StringBuilder(prefix).append('-');
        for (int i = 0; i < LENGTH; i++) {
            name.append(LETTERS.charAt(Byte.toUnsignedInt(hash[i]) % LETTERS.length()));
        }
        return name.toString();
    }
}
