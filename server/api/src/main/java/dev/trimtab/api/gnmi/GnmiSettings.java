package dev.trimtab.api.gnmi;

import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the gNMI server.
 *
 * @param address local address it listens at
 * @param port 1 to 65535, or 0 for any free one; default 9339
 * @param target the one of requests that name none; null where they are refused
 * @param tls what it proves itself with; null to speak without encryption
 * @param messageBytesMax largest request; default 64 MiB
 * @param subscriptionsMax most subscriptions at one time; default 10,000
 * @param stallMax longest time a subscriber may read nothing before it is ended; default 30 s
 * @param applyTimeout longest wait of a synchronous Set that names none; default 30 s
 * @param keepAlive after which an idle connection is probed; default 1 min
 */
public record GnmiSettings(
        String address,
        int port,
        @Nullable TargetId target,
        @Nullable Tls tls,
        int messageBytesMax,
        int subscriptionsMax,
        Duration stallMax,
        Duration applyTimeout,
        Duration keepAlive) {
    private static final int MESSAGE_BYTES_LEAST = 4096;

    /**
     * Files in PEM form; they are read again every minute, so that a certificate can be exchanged while the server runs.
     *
     * @param clientAuthorities whose certificates clients may show to say who they are; null where they say nothing
     */
    public record Tls(
            Path certificateChain,
            Path privateKey,
            @Nullable Path clientAuthorities) {}

    public GnmiSettings {
        require(port >= 0 && port <= 65535, "port", port);
        require(messageBytesMax >= MESSAGE_BYTES_LEAST, "message-bytes-max", messageBytesMax);
        require(subscriptionsMax >= 1, "subscriptions-max", subscriptionsMax);
        require(stallMax.isPositive(), "stall-max", stallMax);
        require(applyTimeout.isPositive(), "apply-timeout", applyTimeout);
        require(keepAlive.isPositive(), "keep-alive", keepAlive);
    }

    /** The defaults. */
    public static GnmiSettings at(String address, int port) {
        return new GnmiSettings(
                address,
                port,
                null,
                null,
                64 * 1024 * 1024,
                10_000,
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                Duration.ofMinutes(1));
    }

    public GnmiSettings with(Tls files) {
        return new GnmiSettings(
                address, port, target, files, messageBytesMax, subscriptionsMax, stallMax, applyTimeout, keepAlive);
    }

    public GnmiSettings withMessageBytesMax(int bytes) {
        return new GnmiSettings(address, port, target, tls, bytes, subscriptionsMax, stallMax, applyTimeout, keepAlive);
    }

    public GnmiSettings withTarget(@Nullable TargetId name) {
        return new GnmiSettings(
                address, port, name, tls, messageBytesMax, subscriptionsMax, stallMax, applyTimeout, keepAlive);
    }

    private static void require(boolean holds, String name, Object value) {
        if (!holds) {
            throw new IllegalArgumentException("gnmi " + name + " cannot be " + value);
        }
    }
}
