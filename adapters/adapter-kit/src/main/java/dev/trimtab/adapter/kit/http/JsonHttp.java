package dev.trimtab.adapter.kit.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.Ints;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.internal.SetTrace;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.proxy.Proxies;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Speaks JSON over HTTP with systems. Thread-safe; calls block.
 *
 * <p>What fails in passing (no connection, no answer in time, 408, 425, 429, 5xx) is tried again and in the end is
 * {@link BackendUnavailableException}; every other answer is the caller's.
 */
public final class JsonHttp implements AutoCloseable {
    private static final Set<Integer> IN_PASSING = Set.of(408, 425, 429);
    private static final int ANSWER_BYTES_MAX = 1 << 26;

    private final HttpPatience patience;
    private final Login login;
    private final Proxies proxies;
    private final HttpClient http;
    private final Backoff backoff;

    /** Who failed last; they get one attempt, so that the client hears the reason before it loses patience. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    /** Where a write got no answer. */
    private final Set<URI> unanswered = ConcurrentHashMap.newKeySet();

    /** A client that trusts the authorities that Java trusts. */
    public JsonHttp(HttpPatience patience, Login login) {
        this(patience, login, Authorities.OF_JAVA);
    }

    /**
     * A client.
     *
     * @param login is closed with it
     * @param authorities those that sign the certificates of the systems
     */
    public JsonHttp(HttpPatience patience, Login login, Authorities authorities) {
        this(patience, login, authorities, Proxies.NONE);
    }

    /** A client that also reaches systems behind these proxies. */
    public JsonHttp(HttpPatience patience, Login login, Authorities authorities, Proxies proxies) {
        this.proxies = proxies;
        this.patience = patience;
        this.login = login;
        this.http = HttpClients.create(patience.requestTimeout(), authorities.context(), proxies);
        this.backoff = new Backoff(patience.retryPause(), patience.retryPause().plusMinutes(1));
    }

    /** The answer to a request; logs in first where that is needed. */
    public Answer send(String method, URI uri, @Nullable JsonNode body) throws BackendException {
        return sendSlow(method, uri, body, Duration.ZERO);
    }

    /** As {@link #send(String, URI, JsonNode)}, for a request that the system may work on {@code longer} than on others. */
    public Answer sendSlow(String method, URI uri, @Nullable JsonNode body, Duration longer) throws BackendException {
        return sendLoggedIn(method, uri, body, Map.of(), longer);
    }

    /** As {@link #send(String, URI, JsonNode)}, with more headers. One named {@code Content-Type} replaces the usual one. */
    public Answer sendWithHeaders(String method, URI uri, @Nullable JsonNode body, Map<String, String> headers)
            throws BackendException {
        return sendLoggedIn(method, uri, body, headers, Duration.ZERO);
    }

    private Answer sendLoggedIn(
            String method, URI uri, @Nullable JsonNode body, Map<String, String> headers, Duration longer)
            throws BackendException {
        Optional<String> authorization = login.authorization(uri, Optional.empty());
        Answer answer = send(method, uri, body, headers, authorization, longer);
        if (answer.status() != 401) {
            return answer;
        }
        Optional<String> next = login.authorization(uri, authorization);
        return next.isEmpty() || next.equals(authorization) ? answer : send(method, uri, body, headers, next, longer);
    }

    /** The answer to a request with this header {@code Authorization}, or none. */
    public Answer send(String method, URI uri, @Nullable JsonNode body, Optional<String> authorization)
            throws BackendUnavailableException {
        return send(method, uri, body, Map.of(), authorization, Duration.ZERO);
    }

    private Answer send(
            String method,
            URI uri,
            @Nullable JsonNode body,
            Map<String, String> headers,
            Optional<String> authorization,
            Duration longer)
            throws BackendUnavailableException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .timeout(patience.requestTimeout().plus(longer))
                .header("Content-Type", "application/json")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()));
        SetTrace.current().ifPresent(trace -> request.header("traceparent", trace.parent()));
        headers.forEach(request::setHeader);
        authorization.ifPresent(value -> request.setHeader("Authorization", value));
        int attemptsMax = method.equals("GET") || failing.contains(uri.getAuthority()) ? 1 : patience.attemptsMax();
        for (int attempt = 1; ; attempt++) {
            try {
                Answer answer = attempt(request.build());
                failing.remove(uri.getAuthority());
                return answer;
            } catch (BackendUnavailableException e) {
                if (e.isSilence() && !method.equals("GET")) {
                    unanswered.add(uri);
                }
                if (attempt >= attemptsMax) {
                    failing.add(uri.getAuthority());
                    throw e;
                }
            }
            pause(uri, backoff.after(attempt));
        }
    }

    /** An object is about to be written there. What got no answer before, such as a delete, counts no more for {@link #mayArriveLate}. */
    public void forgetUnanswered(URI uri) {
        unanswered.remove(uri);
    }

    /**
     * Whether an attempt to write there got no answer since this was asked last, or {@link #forgetUnanswered} was called. It may still
     * arrive, after one that was answered. See {@link dev.trimtab.adapter.kit.objects.SystemClient#mayArriveLate}.
     */
    public boolean mayArriveLate(URI uri) {
        return unanswered.remove(uri);
    }

    private Answer attempt(HttpRequest request) throws BackendUnavailableException {
        URI uri = request.uri();
        long start = System.nanoTime();
        int status = 0;
        try {
            HttpResponse<byte[]> response =
                    proxies.send(http, request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX));
            status = response.statusCode();
            var answer = new Answer(uri, response.statusCode(), response.body(), response.headers());
            if (answer.status() >= 500 || IN_PASSING.contains(answer.status())) {
                String reason = uri + " answered " + answer.status()
                        + (answer.reason().isEmpty() ? "" : ": " + answer.reason());
                Optional<Integer> seconds = answer.header("Retry-After").map(Ints::tryParse);
                throw answer.status() == 429 || seconds.isPresent()
                        ? BackendUnavailableException.later(reason, Duration.ofSeconds(seconds.orElse(0)))
                        : new BackendUnavailableException(reason);
            }
            return answer;
        } catch (IOException e) {
            String reason = e instanceof ConnectException ? "it takes no connections" : String.valueOf(e.getMessage());
            throw new BackendUnavailableException(uri + " does not answer: " + reason, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException(uri + " was not waited for: the adapter stops", e);
        } finally {
            int answered = status;
            SetTrace.current().ifPresent(trace -> trace.note(start, request.method(), uri, answered));
        }
    }

    private static void pause(URI uri, Duration pause) throws BackendUnavailableException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException(uri + " was not tried again: the adapter stops", e);
        }
    }

    /** Breaks off what runs. */
    @Override
    public void close() {
        http.shutdownNow();
        http.close();
        login.close();
    }
}
