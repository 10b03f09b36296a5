package dev.trimtab.adapter.sdcore;

/** The network of an application, in a spelling that the core does not take for "any address". */
final class Networks {
    static final String ANYWHERE = "0.0.0.0/0";

    private static final String ZERO = "0.0.0.0/";
    private static final String ONE = "0.0.0.1/";

    private Networks() {}

    /** Whether a device can send to the network. Its sessions are IPv4 only, and the user plane matches all IPv4 with an IPv6 prefix. */
    static boolean isReachable(String prefix) {
        return !prefix.contains(":") && !prefix.equals(ZERO + 32);
    }

    /** The webconsole drops the length of what begins with 0.0.0.0. The user plane masks the host bit that is set here. */
    static String spelled(String prefix) {
        return prefix.equals(ANYWHERE) ? prefix : prefix.replaceFirst("^0\\.0\\.0\\.0/", ONE);
    }

    /** The reverse of {@link #spelled}. */
    static String meant(String spelled) {
        return spelled.startsWith(ONE) && !spelled.equals(ONE + 32) ? ZERO + spelled.substring(ONE.length()) : spelled;
    }
}
