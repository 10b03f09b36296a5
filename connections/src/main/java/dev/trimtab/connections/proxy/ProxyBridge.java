package dev.trimtab.connections.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A proxy on the loopback address, whose connections all leave through one {@link ProxyServer}. It speaks SOCKS5, CONNECT and plain HTTP,
 * because no protocol suits all client libraries. Thread-safe.
 */
public final class ProxyBridge implements AutoCloseable {
    /** Below the clients' usual timeout, so that they learn the reason. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration ACCEPT_RETRY = Duration.ofMillis(100);
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int BACKLOG = 1024;
    private static final int PROBLEMS_MAX = 20_000;

    private final Upstream upstream;
    private final ServerSocket listener = new ServerSocket(0, BACKLOG, LOOPBACK);
    private final Set<Relay> relays = ConcurrentHashMap.newKeySet();
    private final Map<HostPort, String> problems = new ConcurrentHashMap<>();

    /** Asked for each connection, so that a new address or login counts at once. */
    public interface Upstream {
        ProxyServer get() throws ProxyException;
    }

    private interface Session {
        void run(Relay relay) throws IOException;
    }

    public ProxyBridge(Upstream upstream) throws IOException {
        this.upstream = upstream;
        Thread.ofVirtual().name("proxy-bridge").start(this::accept);
    }

    /** Where clients find it. */
    public InetSocketAddress address() {
        return new InetSocketAddress(LOOPBACK, listener.getLocalPort());
    }

    /** The same as the URL of an HTTP proxy. */
    public URI url() {
        return URI.create("http://" + LOOPBACK.getHostAddress() + ":" + listener.getLocalPort());
    }

    /** Why the last connection to a destination has failed; empty if it has not. Most clients drop a proxy's words. */
    public Optional<String> problem(String host, int port) {
        return Optional.ofNullable(problems.get(new HostPort(host, port)));
    }

    public Optional<String> problem(URI destination) {
        return Optional.ofNullable(problems.get(HostPort.of(destination)));
    }

    /** Connects now, for a client that knows no proxies. Returns a loopback address that takes one connection within the timeout. */
    public InetSocketAddress forward(String host, int port, Duration timeout) throws IOException {
        var once = new ServerSocket(0, 1, LOOPBACK);
        try {
            once.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            Socket far = upstream.get().connect(new HostPort(host, port), timeout);
            Thread.startVirtualThread(() -> forward(once, far));
            return new InetSocketAddress(LOOPBACK, once.getLocalPort());
        } catch (IOException e) {
            once.close();
            throw e;
        }
    }

    private void forward(ServerSocket once, Socket far) {
        try (once;
                far;
                Socket client = once.accept()) {
            Relay.closeQuietly(once);
            serve(client, relay -> Relay.copy(client.getInputStream(), relay.attach(far), Long.MAX_VALUE));
        } catch (IOException _) {
            // The client has given up.
        }
    }

    Socket connect(HostPort destination) throws ProxyException {
        try {
            Socket socket = upstream.get().connect(destination, TIMEOUT);
            problems.remove(destination);
            return socket;
        } catch (ProxyException e) {
            if (problems.size() >= PROBLEMS_MAX) {
                problems.clear();
            }
            problems.put(destination, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client, relay -> new BridgeSession(this, client, relay).run()));
            } catch (IOException _) { // closed, or out of file descriptors
                LockSupport.parkNanos(ACCEPT_RETRY.toNanos());
            }
        }
    }

    private void serve(Socket client, Session session) {
        var relay = new Relay(client);
        relays.add(relay);
        try (relay) {
            client.setTcpNoDelay(true);
            if (!listener.isClosed()) {
                session.run(relay);
            }
        } catch (IOException | IllegalArgumentException _) {
            // One side has gone, or the request is malformed. The client sees its connection close.
        } finally {
            relays.remove(relay);
        }
    }

    /** Closes all connections. Clients may connect again. */
    public void disconnect() {
        relays.forEach(Relay::close);
    }

    @Override
    public void close() {
        Relay.closeQuietly(listener);
        disconnect();
    }
}
