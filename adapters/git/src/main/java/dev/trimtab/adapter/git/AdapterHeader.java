package dev.trimtab.adapter.git;

/**
 * The first line of each file that the adapter {@code git} writes. These files have the names of an export but lack secrets, so whoever
 * reads configuration from files must refuse them. Source: docs/adr/0084.
 */
public final class AdapterHeader {
    private static final String START = "# Written by Trimtab's adapter git";
    static final String LINE = START + ", without secrets. It cannot be read back.\n";

    private AdapterHeader() {}

    /** Whether a text has the line among the comments at its top. */
    public static boolean isIn(String text) {
        return text.lines()
                .takeWhile(line -> line.isBlank() || line.startsWith("#") || line.startsWith("---"))
                .anyMatch(line -> line.startsWith(START));
    }
}
