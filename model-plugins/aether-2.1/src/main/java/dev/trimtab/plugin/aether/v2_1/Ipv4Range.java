package dev.trimtab.plugin.aether.v2_1;

/** The IPv4 addresses from the first to the last. */
public record Ipv4Range(long first, long last) {
    /** The range of a valid prefix, or of a single address. */
    public static Ipv4Range of(String prefix) {
        String[] parts = prefix.split("[./]", -1);
        long first = 0;
        for (int i = 0; i < 4; i++) {
            first = first << 8 | Long.parseLong(parts[i]);
        }
        long hosts = parts.length == 4 ? 0 : (1L << (32 - Integer.parseInt(parts[4]))) - 1;
        return new Ipv4Range(first & ~hosts, first | hosts);
    }

    /** The range from one valid address to another. */
    public static Ipv4Range of(String first, String last) {
        return new Ipv4Range(of(first).first, of(last).last);
    }

    public boolean overlaps(Ipv4Range other) {
        return first <= other.last && other.first <= last;
    }
}
