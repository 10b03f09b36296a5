package dev.trimtab.connections;

import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.connections.proxy.Proxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTP clients. None follows redirects, which could lead a secret to another host, or around an allow-list. They speak HTTP/1.1
 * unless a request names another version.
 *
 * <p>An instance serves those whose TLS differs from request to request. Thread-safe.
 */
public final class HttpClients implements AutoCloseable {
    /** For clients whose requests have a timeout of their own. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final Proxies proxies;
    private final UnaryOperator<URI> route;
    private @Nullable HttpClient shared;
    private boolean isClosed;

    public HttpClients() {
        this(Proxies.NONE);
    }

    public HttpClients(Proxies proxies) {
        this.proxies = proxies;
        this.route = UnaryOperator.identity();
    }

    public HttpClients(OutboundProxy outbound) {
        this.proxies = outbound.proxies();
        this.route = outbound::route;
    }

    /** A client with {@code tls}, or without it with the JDK's defaults. */
    public static HttpClient create(Duration connectTimeout, Optional<SSLContext> tls) {
        return create(connectTimeout, tls, Proxies.NONE);
    }

    /** The same, also for addresses behind these proxies. */
    public static HttpClient create(Duration connectTimeout, Optional<SSLContext> tls, Proxies proxies) {
        return builder(connectTimeout, tls).proxy(proxies.selector()).build();
    }

    /** The same, but it uses no proxy that the JVM's options name. */
    public static HttpClient createDirect(Duration connectTimeout, SSLContext tls) {
        return builder(connectTimeout, Optional.of(tls))
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
    }

    private static HttpClient.Builder builder(Duration connectTimeout, Optional<SSLContext> tls) {
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
        return tls.map(builder::sslContext).orElse(builder);
    }

    /**
     * Sends a request and waits for the whole answer. A request's own timeout ends with the headers.
     *
     * @throws IOException also for an answer of more than {@code bytesMax}
     */
    public HttpResponse<byte[]> send(HttpRequest request, Tls tls, Duration timeout, int bytesMax)
            throws IOException, TimeoutException, InterruptedException {
        Optional<SSLContext> own = tls.ownContext();
        HttpClient client = own.isEmpty() ? shared() : create(CONNECT_TIMEOUT, own, proxies);
        HttpRequest routed = HttpRequest.newBuilder(request, (_, _) -> true)
                .uri(route.apply(request.uri()))
                .build();
        // Not sendAsync: its answer waits for a thread of the common pool, whatever fills that.
        var answer = new FutureTask<>(
                () -> proxies.send(client, routed, BodyHandlers.limiting(BodyHandlers.ofByteArray(), bytesMax)));
        Thread.startVirtualThread(answer);
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            answer.cancel(true);
            own.ifPresent(_ -> client.shutdownNow());
        }
    }

    /** Made when it is first needed: it costs a thread, and reads the JDK's CA certificates. */
    private synchronized HttpClient shared() throws IOException {
        if (isClosed) {
            throw new IOException("the client is closed");
        }
        if (shared == null) {
            shared = create(CONNECT_TIMEOUT, Optional.empty(), proxies);
        }
        return shared;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (shared != null) {
            shared.shutdownNow();
        }
    }
}
