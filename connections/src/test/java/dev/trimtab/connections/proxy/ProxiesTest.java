package dev.trimtab.connections.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With an HTTP proxy that wants a login. Every host behind it is the same echo server. OpenSSH is in {@code RemoteSitesTest}. */
class ProxiesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final HttpServer echo = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", exchange -> {
        byte[] answer =
                (exchange.getRequestURI() + " " + exchange.getRequestBody().readAllBytes().length).getBytes(UTF_8);
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    });
    private final ServerSocket proxy = new ServerSocket(0, 10, LOOPBACK);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Proxies proxies = new Proxies(name -> new ProxyServer(
            name, URI.create("http://127.0.0.1:" + proxy.getLocalPort()), "u", name.equals("berlin") ? "p" : "wrong"));
    private final HttpClients http = new HttpClients(proxies);

    ProxiesTest() throws IOException {
        echo.start();
        Thread.startVirtualThread(this::serve);
    }

    private void serve() {
        try (Socket client = proxy.accept();
                var relay = new Relay(client)) {
            Thread.startVirtualThread(this::serve);
            HttpHead request = HttpHead.read(new DataInputStream(client.getInputStream()));
            asked.add(request.word(1));
            int status = request.word(1).startsWith("dead") ? 503 : 200;
            boolean isLoggedIn = request.header("proxy-authorization").equals(Optional.of("Basic dTpw"));
            new HttpHead("HTTP/1.0 " + (isLoggedIn ? status : 407), List.of()).write(client.getOutputStream());
            client.getInputStream()
                    .transferTo(
                            relay.attach(new Socket(LOOPBACK, echo.getAddress().getPort())));
        } catch (IOException _) {
            // The test is over.
        }
    }

    @AfterEach
    void stop() throws IOException {
        http.close();
        proxies.close();
        proxy.close();
        echo.stop(0);
    }

    private String post(String url, BodyPublisher body) throws Exception {
        return new String(
                http.send(HttpRequest.newBuilder(URI.create(url)).POST(body).build(), Tls.DEFAULT, TIMEOUT, 1000)
                        .body(),
                UTF_8);
    }

    @Test
    void eachRequestGoesToItsOwnHostWhoseNameTheProxyResolves() throws Exception {
        byte[] large = new byte[300_000];

        assertThat(post("http://via-berlin@a.invalid/x%20y?z", BodyPublishers.ofByteArray(large)))
                .isEqualTo("/x%20y?z 300000");
        assertThat(post(
                        "http://via-berlin@b.invalid:81",
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))))
                .isEqualTo("/ 300000");
        assertThat(post("http://via-berlin@[::1]:82/", BodyPublishers.noBody())).isEqualTo("/ 0");

        assertThat(asked).containsExactly("a.invalid:80", "b.invalid:81", "[::1]:82");
    }

    @Test
    void errorsTellTheProxyFromTheSystem() throws IOException {
        for (String scheme : List.of("http", "https")) {
            assertThatIOException()
                    .isThrownBy(() -> post(scheme + "://via-berlin@dead.invalid:1", BodyPublishers.ofString("x")))
                    .withMessage("the proxy berlin answers, but cannot reach dead.invalid:1: the status is 503");
            assertThatIOException()
                    .isThrownBy(() -> post(scheme + "://via-paris@a.invalid", BodyPublishers.noBody()))
                    .withMessageMatching("the proxy paris at .* refuses the login");
        }
        proxies.check("berlin", TIMEOUT);
        assertThatIOException()
                .isThrownBy(() -> proxies.check("paris", TIMEOUT))
                .withMessageEndingWith("refuses the login");
    }

    @Test
    void clientWithoutProxiesDoesNotConnectDirectly() {
        var request = HttpRequest.newBuilder(URI.create(
                        "http://via-berlin@127.0.0.1:" + echo.getAddress().getPort()))
                .build();

        try (var plain = HttpClients.create(TIMEOUT, Optional.empty())) {
            assertThatThrownBy(() -> plain.send(request, BodyHandlers.discarding()))
                    .hasMessageContaining("the proxy berlin cannot be used here");
        }
    }

    @Test
    void socksCarriesNamesAndAddresses() throws IOException {
        var socks = new ProxyServer(
                "inner", URI.create("socks5://" + proxies.bridge("berlin").url().getAuthority()), "", "");

        socks.connect(new HostPort("a_1.invalid", 65535), TIMEOUT).close();
        socks.connect(new HostPort("127.0.0.9", 830), TIMEOUT).close();

        assertThat(asked).containsExactly("a_1.invalid:65535", "127.0.0.9:830");
        assertThatIOException()
                .isThrownBy(() -> socks.connect(new HostPort("a\r\nb", 1), TIMEOUT))
                .withMessageContaining("invalid host");
    }

    @Test
    void noProxyAndAnOwnProxyWinOverThatOfTheSite() {
        List<String> direct = List.of("Core", "::1");

        assertThat(ProxiedUri.of(URI.create("http://upf:1/a@b"), "berlin", direct))
                .hasToString("http://via-berlin@upf:1/a@b");
        for (String same : List.of("http://core:1", "ws://[::1]", "http://via-paris@upf")) {
            assertThat(ProxiedUri.of(URI.create(same), "berlin", direct)).hasToString(same);
        }
    }
}
