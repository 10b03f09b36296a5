package dev.trimtab.connections.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** Copies bytes between a local client and its connection through a proxy. Thread-safe. */
final class Relay implements Closeable {
    /** Thousands of connections wait, so only a busy one has the large buffer. */
    private static final int IDLE_BYTES = 1 << 10;

    private static final int BUSY_BYTES = 1 << 15;

    private final Socket client;
    private @Nullable Socket upstream;

    Relay(Socket client) {
        this.client = client;
    }

    /** Replaces the upstream connection, and copies its answers in the background. Returns the stream for requests. */
    synchronized OutputStream attach(Socket next) throws IOException {
        closeQuietly(upstream);
        upstream = next;
        if (client.isClosed()) {
            next.close();
        }
        Thread.startVirtualThread(() -> {
            try {
                copy(next.getInputStream(), client.getOutputStream(), Long.MAX_VALUE);
            } catch (IOException _) {
                // The client sees the end of the stream.
            }
            endAnswers(next);
        });
        return next.getOutputStream();
    }

    private synchronized void endAnswers(Socket ended) {
        try {
            if (ended.equals(upstream)) {
                client.shutdownOutput();
            }
        } catch (IOException _) {
            close();
        }
    }

    /** Copies until the stream ends, or {@code bytes} are copied. */
    static void copy(InputStream from, OutputStream to, long bytes) throws IOException {
        byte[] buffer = new byte[IDLE_BYTES];
        for (long left = bytes; left > 0; ) {
            int read = from.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                return;
            }
            to.write(buffer, 0, read);
            left -= read;
            int size = read == buffer.length ? BUSY_BYTES : IDLE_BYTES;
            buffer = size == buffer.length ? buffer : new byte[size];
        }
    }

    static void closeQuietly(@Nullable Closeable socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException _) {
            // It is closed all the same.
        }
    }

    @Override
    public synchronized void close() {
        closeQuietly(client);
        closeQuietly(upstream);
    }
}
