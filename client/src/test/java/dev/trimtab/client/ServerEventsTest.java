package dev.trimtab.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ServerEventsTest {
    private static final byte[] BEGIN =
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    @Test
    void connectionThatFellSilentIsTakenForBroken() throws IOException {
        var lost = new CompletableFuture<String>();
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var api = new ApiClient(URI.create("http://127.0.0.1:" + server.getLocalPort()), "", TlsFiles.NONE)) {
            Thread reader = Thread.ofVirtual()
                    .start(() -> new ServerEvents(api, Duration.ofMillis(50)).follow((_, _) -> true, lost::complete));
            try (Socket connection = server.accept()) {
                connection.getOutputStream().write(BEGIN);

                assertThat(lost)
                        .succeedsWithin(Duration.ofSeconds(20))
                        .asString()
                        .contains("connecting again");
            }
            reader.interrupt();
        }
    }
}
