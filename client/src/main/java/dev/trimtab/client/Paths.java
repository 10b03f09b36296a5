package dev.trimtab.client;

/** Builds paths from keys, which stay text whatever they contain. */
public final class Paths {
    private Paths() {}

    /** One step of a path, such as {@code /site[site-id=berlin]}. */
    public static String entry(String list, String key, String value) {
        return "/" + list + "[" + key + "=" + value.replace("\\", "\\\\").replace("]", "\\]") + "]";
    }
}
