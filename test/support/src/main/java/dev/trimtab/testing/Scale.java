package dev.trimtab.testing;

/**
 * How often tests repeat: kills, random edits, generated requests.
 *
 * <p>The system property {@code trimtab.scale} decides: 0, the default, is the usual run and 1 the thorough one. A larger value
 * multiplies the thorough counts, for a soak test.
 */
public final class Scale {
    private static final int FACTOR = Integer.getInteger("trimtab.scale", 0);

    private Scale() {}

    /** The count for this run. */
    public static int of(int usual, int thorough) {
        return isThorough() ? Math.multiplyExact(thorough, FACTOR) : usual;
    }

    /** Whether this run also uses the programs that take minutes to install. */
    public static boolean isThorough() {
        return FACTOR > 0;
    }
}
