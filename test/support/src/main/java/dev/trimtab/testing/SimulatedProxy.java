package dev.trimtab.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An HTTP proxy on loopback that wants a login, and connects made-up names to loopback ports. Thread-safe. */
public final class SimulatedProxy implements AutoCloseable {
    public static final String LOGIN = "trimtab:a:b";

    private static final String HEADER =
            "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8));
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    /** Starts it; {@code ports} has the loopback port of each {@code HOST:PORT}. */
    public SimulatedProxy(Map<String, Integer> ports) throws IOException {
        Thread.startVirtualThread(() -> accept(ports));
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /** Each {@code HOST:PORT} that a client has asked for. */
    public Set<String> asked() {
        return Set.copyOf(asked);
    }

    private void accept(Map<String, Integer> ports) {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client, ports));
            }
        } catch (IOException _) {
            // It is closed.
        }
    }

    private void serve(Socket client, Map<String, Integer> ports) {
        try (client) {
            List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            String destination = head.getFirst().split(" ", -1)[1];
            asked.add(destination);
            Integer port = ports.get(destination);
            if (port == null || !head.contains(HEADER)) {
                client.getOutputStream().write("HTTP/1.1 407 Login\r\n\r\n".getBytes(UTF_8));
                return;
            }
            var far = new Socket(LOOPBACK, port);
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            Thread.startVirtualThread(() -> copy(client, far));
            copy(far, client);
        } catch (IOException _) {
            // The client has gone.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
