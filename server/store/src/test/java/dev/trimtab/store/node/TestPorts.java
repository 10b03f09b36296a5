package dev.trimtab.store.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Ports for nodes in tests. */
public final class TestPorts {
    private TestPorts() {}

    /** The first of three free ports, below those that the system gives to connections. */
    public static int free() {
        while (true) {
            int first = 5 * ThreadLocalRandom.current().nextInt(2400, 6400);
            var loopback = InetAddress.getLoopbackAddress();
            try (var _ = new ServerSocket(first, 1, loopback);
                    var _ = new ServerSocket(first + 1, 1, loopback);
                    var _ = new ServerSocket(first + 2, 1, loopback)) {
                return first;
            } catch (IOException _) {
                // Another one is tried.
            }
        }
    }
}
