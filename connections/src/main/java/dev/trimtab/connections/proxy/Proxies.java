package dev.trimtab.connections.proxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The named proxies of a server. Each gets a {@link ProxyBridge} at its first use, whose address then stays. Thread-safe. */
public final class Proxies implements AutoCloseable {
    /** This value is for a client that may use none. An address behind a proxy fails there; it is never reached directly. */
    public static final Proxies NONE = new Proxies(name -> {
        throw new ProxyException(name, "cannot be used here, only for devices and by adapters inside the server");
    });

    private final Source source;
    private final @Nullable OutboundProxy outbound;
    private final Map<String, ProxyBridge> bridges = new ConcurrentHashMap<>();
    private final Neighbours neighbours = new Neighbours();
    private boolean isClosed;

    /** The present settings. */
    public interface Source {
        /** Fails if there is none of this name, or its login cannot be read */
        ProxyServer named(String name) throws ProxyException;

        /** The URLs of all. */
        default Collection<URI> urls() {
            return List.of();
        }
    }

    public Proxies(Source source) {
        this(source, null);
    }

    public Proxies(Source source, @Nullable OutboundProxy outbound) {
        this.source = source;
        this.outbound = outbound;
    }

    /** The company's proxy. It is none of the named ones, and no other method uses it. */
    public OutboundProxy outbound() {
        return outbound == null ? OutboundProxy.NONE : outbound;
    }

    public Neighbours neighbours() {
        return neighbours;
    }

    public synchronized ProxyBridge bridge(String name) throws ProxyException {
        ProxyBridge bridge = bridges.get(name);
        if (isClosed) {
            throw new ProxyException(name, "is not used any more: the server stops");
        }
        if (bridge == null) {
            source.named(name);
            try {
                bridge = new ProxyBridge(() -> source.named(name));
            } catch (IOException e) {
                throw new ProxyException(name, "gets no local port: " + e.getMessage());
            }
            bridges.put(name, bridge);
        }
        return bridge;
    }

    /** The bridge for a {@link ProxiedUri}; empty for any other address. */
    public Optional<ProxyBridge> bridge(URI address) throws ProxyException {
        Optional<String> name = ProxiedUri.proxy(address);
        return name.isEmpty() ? Optional.empty() : Optional.of(bridge(name.get()));
    }

    /** For the JDK's HTTP client, whose calls throw {@link UncheckedIOException} if a proxy does not exist. Other addresses follow the JVM's options. */
    public ProxySelector selector() {
        return new ProxySelector() {
            @Override
            public List<Proxy> select(URI address) {
                try {
                    return bridge(address)
                            .map(bridge -> List.of(new Proxy(Proxy.Type.HTTP, bridge.address())))
                            .or(() -> Optional.ofNullable(getDefault()).map(usual -> usual.select(address)))
                            .orElse(List.of(Proxy.NO_PROXY));
                } catch (ProxyException e) {
                    throw new UncheckedIOException(e.getMessage(), e);
                }
            }

            @Override
            public void connectFailed(URI address, SocketAddress proxy, IOException failure) {}
        };
    }

    /** Sends with a client that has the {@link #selector}. Without a connection through the proxy, the exception says why. */
    public <T> HttpResponse<T> send(HttpClient client, HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        bridge(request.uri());
        try {
            HttpResponse<T> response = client.send(request, handler);
            if (response.statusCode() == 502 && problem(request.uri()).isPresent()) {
                throw new IOException("the status is 502");
            }
            return response;
        } catch (IOException e) {
            throw problem(request.uri())
                    .map(reason -> new IOException(reason, e))
                    .orElse(e);
        }
    }

    /** See {@link ProxyBridge#problem}. */
    public Optional<String> problem(String proxy, String host, int port) {
        return Optional.ofNullable(bridges.get(proxy)).flatMap(bridge -> bridge.problem(host, port));
    }

    /** Returns the problem of the proxy of a {@link ProxiedUri}, and empty for any other address. */
    public Optional<String> problem(URI address) {
        return ProxiedUri.proxy(address).map(bridges::get).flatMap(bridge -> bridge.problem(address));
    }

    /** Whether a proxy or a bridge listens there. Names are not resolved. */
    public boolean listensAt(String host, int port) {
        return Stream.concat(source.urls().stream(), bridges.values().stream().map(ProxyBridge::url))
                .anyMatch(
                        url -> url.getPort() == port && canonical(url.getHost()).equalsIgnoreCase(canonical(host)));
    }

    private static String canonical(String host) {
        return host.equals("127.0.0.1") || host.equals("[::1]") ? "localhost" : host;
    }

    /** See {@link ProxyServer#check}. */
    public void check(String name, Duration timeout) throws ProxyException {
        source.named(name).check(timeout);
    }

    /** Closes the connections through a proxy. */
    public void disconnect(String name) {
        Optional.ofNullable(bridges.get(name)).ifPresent(ProxyBridge::disconnect);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        bridges.values().forEach(ProxyBridge::close);
    }
}
