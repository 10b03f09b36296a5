package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpClientsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final HttpClients clients = new HttpClients();
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        clients.close();
        servers.forEach(server -> server.stop(0));
    }

    /** Answers with a redirect and two bytes; at {@code /stalls} the bytes never come. */
    private HttpRequest serve(HttpServer server, String scheme, String path) throws IOException {
        servers.add(server);
        server.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/stalls", exchange -> exchange.sendResponseHeaders(200, 2));
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(302, 2);
            exchange.getResponseBody().write(new byte[2]);
            exchange.close();
        });
        server.start();
        return HttpRequest.newBuilder(URI.create(
                        scheme + "://127.0.0.1:" + server.getAddress().getPort() + path))
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void bothEndsProveWhoTheyAre(String algorithm) throws Exception {
        TestKey server = TestKey.of(algorithm);
        TestKey client = TestKey.of(algorithm);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(
                new HttpsConfigurator(
                        client.trusted().showing(server.certified()).context()) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                        tls.setNeedClientAuth(true);
                        parameters.setSSLParameters(tls);
                    }
                });
        HttpRequest request = serve(https, "https", "/");

        assertThat(clients.send(request, server.trusted().showing(client.certified()), LONG, 2)
                        .body())
                .hasSize(2);
        for (Tls wrong : List.of(
                server.trusted(),
                Tls.DEFAULT.showing(client.certified()),
                client.trusted().showing(client.certified()))) {
            assertThatIOException().isThrownBy(() -> clients.send(request, wrong, LONG, 2));
        }
    }

    @Test
    void redirectIsNotFollowedAndTheAnswerIsBounded() throws Exception {
        HttpRequest request = serve(HttpServer.create(), "http", "/");

        assertThat(clients.send(request, Tls.DEFAULT, LONG, 2).previousResponse())
                .isEmpty();
        assertThatIOException().isThrownBy(() -> clients.send(request, Tls.DEFAULT, LONG, 1));
    }

    @Test
    void timeoutCoversTheBody() throws Exception {
        HttpRequest request = serve(HttpServer.create(), "http", "/stalls");

        assertThatExceptionOfType(TimeoutException.class)
                .isThrownBy(() -> clients.send(request, Tls.DEFAULT, Duration.ofMillis(300), 2));
    }

    @Test
    void answersAndRetriesDoNotWaitForTheCommonPool() throws Exception {
        HttpRequest request = serve(HttpServer.create(), "http", "/");
        var release = new Semaphore(0);
        int threads = Math.max(2, ForkJoinPool.getCommonPoolParallelism());
        for (int i = 0; i < threads; i++) {
            ForkJoinPool.commonPool().execute(release::acquireUninterruptibly);
        }
        try {
            var retried = new CountDownLatch(1);
            Later.run(Duration.ofMillis(1), retried::countDown);

            assertThat(clients.send(request, Tls.DEFAULT, LONG, 2).body()).hasSize(2);
            assertThat(retried.await(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            release.release(threads);
        }
    }
}
