package dev.trimtab.engine.tree;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes keys for new list entries. Whoever may read an entry sees its key, also in paths and in the audit log, so a key must not be made
 * from a value that fewer people may read. A counter would give a new entry the key, and so the history, of a deleted one.
 */
public final class RandomNames {
    /** Without vowels, so that a name is no word. */
    private static final String LETTERS = "bcdfghjkmnpqrstvwxz";

    private static final int LENGTH = 10;

    private RandomNames() {}

    /** Returns a name such as {@code sim-kqzvbtmxrd}. The caller checks that it is free. */
    public static String next(String prefix) {
        var name = new StringBuilder(prefix).append('-');
        ThreadLocalRandom.current().ints(LENGTH, 0, LETTERS.length()).forEach(i -> name.append(LETTERS.charAt(i)));
        return name.toString();
    }
}
