package dev.trimtab.store.node;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where other nodes reach a node of a cluster. It uses three ports in a row, all with mutual TLS.
 *
 * @param host a name or an address; one of IPv6 has brackets
 * @param port of Raft
 */
public record NodeAddress(String host, int port) {
    public static final int DEFAULT_PORT = 9340;

    private static final int PORT_MAX = 65533;
    private static final Pattern FORM =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])(?::(\\d{1,5}))?");

    /** Reads {@code HOST} or {@code HOST:PORT}; throws {@link IllegalArgumentException} for anything else. */
    public static NodeAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (parts.matches()) {
            int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
            if (port >= 1 && port <= PORT_MAX) {
                return new NodeAddress(parts.group(1).toLowerCase(Locale.ROOT), port);
            }
        }
        throw new IllegalArgumentException("'" + text + "' is no address such as node-1.example.org:" + DEFAULT_PORT
                + ", with a port up to " + PORT_MAX);
    }

    /** The host without brackets. */
    public String bareHost() {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Takes the gRPC calls that other nodes forward. */
    public int grpcPort() {
        return port + 1;
    }

    /** Takes the HTTP requests that other nodes forward, and the commands of {@code trimtab cluster}. */
    public int httpPort() {
        return port + 2;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
