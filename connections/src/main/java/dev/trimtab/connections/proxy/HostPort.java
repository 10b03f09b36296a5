package dev.trimtab.connections.proxy;

import java.net.URI;
import java.util.Locale;

/** A destination whose name is not resolved. An IPv6 address has no brackets. */
record HostPort(String host, int port) {
    HostPort {
        host = host.replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
    }

    static HostPort of(URI address) {
        if (address.getHost() == null) {
            throw new IllegalArgumentException("the address has no valid host");
        }
        int usual = String.valueOf(address.getScheme()).matches("(?i)https|wss") ? 443 : 80;
        return new HostPort(address.getHost(), address.getPort() < 0 ? usual : address.getPort());
    }

    /** Reads {@code HOST:PORT}. A name may have underscores, which {@link URI} refuses. */
    static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        return new HostPort(text.substring(0, Math.max(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
