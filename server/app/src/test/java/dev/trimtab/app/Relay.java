package dev.trimtab.app;

import dev.trimtab.store.node.NodeAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Forwards a node's three ports from 127.0.0.2 to 127.0.0.1, until it drops what it gets. It then closes no socket, like a machine that died. */
final class Relay implements AutoCloseable {
    static final String ADDRESS = "127.0.0.2";

    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final Set<Integer> dropped = ConcurrentHashMap.newKeySet();
    private final List<Integer> ports;

    Relay(NodeAddress node) throws IOException {
        this.ports = List.of(node.port(), node.grpcPort(), node.httpPort());
        for (int port : ports) {
            var listener = new ServerSocket(port, 50, InetAddress.getByName(ADDRESS));
            sockets.add(listener);
            Thread.ofVirtual().start(() -> accept(listener, port));
        }
    }

    void dropAll() {
        dropped.addAll(ports);
    }

    void drop(int port) {
        dropped.add(port);
    }

    private void accept(ServerSocket listener, int port) {
        try {
            while (true) {
                Socket outer = listener.accept();
                sockets.add(outer);
                if (!dropped.contains(port)) {
                    connect(outer, port);
                }
            }
        } catch (IOException _) {
            // The relay is closed.
        }
    }

    private void connect(Socket outer, int port) throws IOException {
        try {
            var inner = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
            sockets.add(inner);
            Thread.ofVirtual().start(() -> copy(outer, inner, port));
            Thread.ofVirtual().start(() -> copy(inner, outer, port));
        } catch (IOException _) {
            outer.close();
        }
    }

    private void copy(Socket from, Socket to, int port) {
        byte[] bytes = new byte[16 << 10];
        try {
            to.setTcpNoDelay(true);
            int count;
            while ((count = from.getInputStream().read(bytes)) > 0 && !dropped.contains(port)) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException _) {
            // As at the end of the stream.
        }
        if (!dropped.contains(port)) {
            close(to);
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // It is gone either way.
        }
    }

    @Override
    public void close() {
        sockets.forEach(Relay::close);
    }
}
