package dev.trimtab.connections.proxy;

import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A company's proxy, for HTTP and HTTPS to alarm receivers, the identity provider, Git and chart repositories. Only a client that asks for it gets it. Thread-safe. */
public final class OutboundProxy implements AutoCloseable {
    /** Leaves every client to the JVM's options. */
    public static final OutboundProxy NONE = new OutboundProxy(null);

    private static final String NAME = "outbound-proxy";

    private final @Nullable Settings settings;
    private final Proxies proxies;

    /** The proxy and its exceptions; {@code login} gives {@code USER:PASSWORD}, and is asked for each connection. */
    public record Settings(URI url, Optional<Supplier<String>> login, NoProxy exceptions) {
        /**
         * The proxy with its present login.
         *
         * @throws IllegalArgumentException if the URL or the login is wrong
         */
        public ProxyServer server() {
            String[] parts = login.map(Supplier::get).orElse(":").split(":", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException("the file with its login must have one line, USER:PASSWORD");
            }
            return new ProxyServer(NAME, url, parts[0], parts[1]);
        }
    }

    public OutboundProxy(@Nullable Settings settings) {
        this.settings = settings;
        this.proxies = settings == null
                ? Proxies.NONE
                : new Proxies(name -> {
                    try {
                        if (!name.equals(NAME)) {
                            throw new ProxyException(name, "cannot be used here");
                        }
                        return settings.server();
                    } catch (IllegalArgumentException e) {
                        throw new ProxyException(name, "cannot be used: " + e.getMessage());
                    }
                });
    }

    /** Serves the addresses that {@link #route} gives. */
    public Proxies proxies() {
        return proxies;
    }

    /** The address as a {@link ProxiedUri}, unless it is an exception. */
    public URI route(URI address) {
        return settings == null
                        || address.getHost() == null
                        || settings.exceptions().covers(address)
                ? address
                : ProxiedUri.of(address, NAME, List.of());
    }

    /** For a {@code URLConnection}; empty for an exception. */
    public Optional<Proxy> select(URL url) throws ProxyException {
        return proxies.bridge(route(origin(url))).map(bridge -> new Proxy(Proxy.Type.HTTP, bridge.address()));
    }

    private static URI origin(URL url) {
        return URI.create(url.getProtocol() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()));
    }

    /** The variables for another program. They do not have the login. */
    public Map<String, String> environment() throws ProxyException {
        if (settings == null) {
            return Map.of();
        }
        String bridge = proxies.bridge(NAME).url().toString();
        return Map.of(
                "HTTPS_PROXY",
                bridge,
                "HTTP_PROXY",
                bridge,
                "NO_PROXY",
                settings.exceptions().toString());
    }

    @Override
    public void close() {
        if (settings != null) {
            proxies.close();
        }
    }
}
