package dev.trimtab.adapter.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JsonHttpTest {
    @Test
    void aWriteThatIsAnsweredAtTheSecondAttemptMayArriveLate() throws Exception {
        var requests = new AtomicInteger();
        HttpServer system = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        system.createContext("/", exchange -> {
            if (requests.incrementAndGet() > 1) {
                exchange.sendResponseHeaders(200, -1);
            }
            exchange.close();
        });
        system.start();
        var uri = URI.create("http://localhost:" + system.getAddress().getPort() + "/lamp");

        try (var http = new JsonHttp(new HttpPatience(Duration.ofSeconds(20), 2, Duration.ZERO), Login.NONE)) {
            assertThat(http.send("PUT", uri, null).isSuccess()).isTrue();
            assertThat(http.mayArriveLate(uri)).isTrue();

            assertThat(http.send("PUT", uri, null).isSuccess()).isTrue();
            assertThat(http.mayArriveLate(uri)).isFalse();
        } finally {
            system.stop(0);
        }
    }

    @Test
    void aSystemThatDidNotAnswerGetsOneAttemptTheNextTime() throws Exception {
        var requests = new AtomicInteger();
        HttpServer system = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        system.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.close();
        });
        system.start();
        var uri = URI.create("http://localhost:" + system.getAddress().getPort() + "/lamp");

        try (var http = new JsonHttp(new HttpPatience(Duration.ofSeconds(20), 2, Duration.ZERO), Login.NONE)) {
            assertThatThrownBy(() -> http.send("PUT", uri, null)).isInstanceOf(BackendUnavailableException.class);
            assertThat(requests).hasValue(2);

            assertThatThrownBy(() -> http.send("PUT", uri, null)).isInstanceOf(BackendUnavailableException.class);
            assertThat(requests).hasValue(3);
        } finally {
            system.stop(0);
        }
    }
}
