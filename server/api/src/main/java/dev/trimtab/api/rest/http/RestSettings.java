package dev.trimtab.api.rest.http;

import java.time.Duration;
import java.util.Optional;

/**
 * Bounds and place of the REST server.
 *
 * @param host address to listen at
 * @param port TCP port; 0 for any that is free
 * @param tls certificate and key; empty for plain HTTP
 * @param http what is spoken, with whom and how fast
 * @param bodyBytesMax largest request body
 * @param waitMax longest wait for backends that a request may ask for
 * @param waitDefault wait of a request that asks for one without saying how long
 * @param heartbeat after which a stream of events without news shows that it is alive
 */
public record RestSettings(
        String host,
        int port,
        Optional<TlsSettings> tls,
        HttpSettings http,
        long bodyBytesMax,
        Duration waitMax,
        Duration waitDefault,
        Duration heartbeat) {
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final Duration WAIT_DEFAULT = Duration.ofSeconds(30);
    /** Half of the time after which Jetty closes a connection on which nothing happens. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    public RestSettings {
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port is not 0 to 65535: " + port);
        }
        if (bodyBytesMax < 1 || waitMax.isNegative() || waitDefault.compareTo(waitMax) > 0) {
            throw new IllegalArgumentException("a bound of the REST server is below its minimum");
        }
    }

    /** With the usual waits. */
    public RestSettings(String host, int port, Optional<TlsSettings> tls, HttpSettings http, long bodyBytesMax) {
        this(host, port, tls, http, bodyBytesMax, WAIT_MAX, WAIT_DEFAULT, HEARTBEAT);
    }
}
