package dev.trimtab.connections.proxy;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Serves one client of a {@link ProxyBridge}, in SOCKS5, with CONNECT, or as a proxy for plain HTTP. For one thread. */
final class BridgeSession {
    private static final int BUFFER_BYTES = 256;
    private static final int CHUNK_LINE_MAX = 1024;

    private final ProxyBridge bridge;
    private final Relay relay;
    private final DataInputStream in;
    private final OutputStream out;

    BridgeSession(ProxyBridge bridge, Socket client, Relay relay) throws IOException {
        this.bridge = bridge;
        this.relay = relay;
        this.in = new DataInputStream(new BufferedInputStream(client.getInputStream(), BUFFER_BYTES));
        this.out = client.getOutputStream();
    }

    /** Returns or throws when the client has gone. */
    void run() throws IOException {
        in.mark(1);
        boolean isSocks = in.read() == Socks5.VERSION;
        in.reset();
        if (isSocks) {
            socks(new Socks5(in, out));
            return;
        }
        HttpHead request = HttpHead.read(in);
        if (request.word(0).equals("CONNECT")) {
            connect(HostPort.parse(request.word(1)));
        } else {
            plainHttp(request);
        }
    }

    private void socks(Socks5 socks) throws IOException {
        try (Socket upstream = bridge.connect(socks.accept())) {
            socks.reply(Socks5.SUCCEEDED);
            Relay.copy(in, relay.attach(upstream), Long.MAX_VALUE);
        } catch (ProxyException _) {
            socks.reply(Socks5.HOST_UNREACHABLE);
        }
    }

    private void connect(HostPort destination) throws IOException {
        try (Socket upstream = bridge.connect(destination)) {
            new HttpHead("HTTP/1.1 200 OK", List.of()).write(out);
            Relay.copy(in, relay.attach(upstream), Long.MAX_VALUE);
        } catch (ProxyException e) {
            refuse(e);
        }
    }

    /** A client sends the requests for all hosts over the same connection, each after the answer to the last. */
    private void plainHttp(HttpHead first) throws IOException {
        HostPort connected = null;
        OutputStream upstream = OutputStream.nullOutputStream();
        for (HttpHead request = first;
                request.word(1).regionMatches(true, 0, "http://", 0, 7);
                request = HttpHead.read(in)) {
            URI address = URI.create(request.word(1));
            HostPort destination = HostPort.of(address);
            if (!destination.equals(connected)) {
                try {
                    upstream = relay.attach(bridge.connect(destination));
                } catch (ProxyException e) {
                    copyBody(request, OutputStream.nullOutputStream());
                    refuse(e);
                    return;
                }
                connected = destination;
            }
            String path = (address.getRawPath().isEmpty() ? "/" : address.getRawPath())
                    + (address.getRawQuery() == null ? "" : "?" + address.getRawQuery());
            new HttpHead(request.word(0) + " " + path + " " + request.word(2), request.headers()).write(upstream);
            copyBody(request, upstream);
        }
    }

    private void copyBody(HttpHead request, OutputStream to) throws IOException {
        if (request.header("Transfer-Encoding").isEmpty()) {
            Relay.copy(in, to, Long.parseLong(request.header("Content-Length").orElse("0")));
            return;
        }
        long size;
        do {
            String line = HttpHead.line(in, CHUNK_LINE_MAX);
            size = Long.parseLong(line, 16);
            to.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
            Relay.copy(in, to, size + "\r\n".length());
        } while (size > 0);
    }

    /** Helm and Git show the reason phrase. */
    private void refuse(ProxyException failure) throws IOException {
        new HttpHead("HTTP/1.1 502 " + failure.getMessage(), List.of("Content-Length: 0", "Connection: close"))
                .write(out);
    }
}
