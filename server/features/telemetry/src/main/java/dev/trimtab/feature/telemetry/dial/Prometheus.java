package dev.trimtab.feature.telemetry.dial;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.runtime.Login;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends queries to Prometheus' HTTP API. Thread-safe. */
final class Prometheus implements AutoCloseable {
    private static final int ANSWER_BYTES_MAX = 32 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Login.Source logins;
    private @Nullable HttpClient plain;

    /** There are no series. */
    static final class QueryException extends Exception {
        private final boolean isOfQuery;

        QueryException(boolean isOfQuery, String message, @Nullable Throwable cause) {
            super(message, cause);
            this.isOfQuery = isOfQuery;
        }

        /** Whether the query is at fault, and not the server. */
        boolean isOfQuery() {
            return isOfQuery;
        }
    }

    Prometheus(Login.Source logins) {
        this.logins = logins;
    }

    /** The series of an instant query. */
    JsonNode query(Bindings.@Nullable Source source, String query) throws QueryException {
        return series(source, "query", "query=" + URLEncoder.encode(query, UTF_8), "vector");
    }

    /** The series of a range query. */
    JsonNode range(Bindings.@Nullable Source source, String query, Instant start, Instant end, Duration step)
            throws QueryException {
        String form = "query=" + URLEncoder.encode(query, UTF_8) + "&start=" + start.getEpochSecond() + "&end="
                + end.getEpochSecond() + "&step=" + step.toSeconds();
        return series(source, "query_range", form, "matrix");
    }

    private JsonNode series(Bindings.@Nullable Source source, String resource, String form, String type)
            throws QueryException {
        if (source == null) {
            throw new QueryException(false, "no Prometheus is configured", null);
        }
        HttpResponse<byte[]> response = post(source, resource, form);
        JsonNode answer;
        try {
            answer = JSON.readTree(response.body());
        } catch (IOException _) {
            answer = MissingNode.getInstance();
        }
        if (answer.has("errorType") && (response.statusCode() == 400 || response.statusCode() == 422)) {
            throw new QueryException(
                    true,
                    "Prometheus refuses the query: " + answer.path("error").asText(),
                    null);
        }
        if (!answer.path("status").asText().equals("success")) {
            throw new QueryException(false, "Prometheus answers " + response.statusCode() + " and no result", null);
        }
        if (!answer.at("/data/resultType").asText().equals(type)) {
            throw new QueryException(true, "the result of the query is no " + type, null);
        }
        return answer.at("/data/result");
    }

    private HttpResponse<byte[]> post(Bindings.Source source, String resource, String form) throws QueryException {
        try {
            var request = HttpRequest.newBuilder(URI.create(source.url() + "/api/v1/" + resource))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form));
            Optional<Login> login =
                    source.credentials().isEmpty() ? Optional.empty() : Optional.of(logins.read(source.credentials()));
            login.flatMap(Login::authorization).ifPresent(value -> request.header("Authorization", value));
            Optional<SSLContext> tls = login.flatMap(Login::tls);
            if (tls.isEmpty()) {
                return send(plain(), request.build(), source.timeout());
            }
            // The files are read anew each time, so that renewed ones are used at once.
            HttpClient own = builder().sslContext(tls.get()).build();
            try {
                return send(own, request.build(), source.timeout());
            } finally {
                own.shutdownNow();
            }
        } catch (ProblemException | IllegalArgumentException e) {
            throw new QueryException(false, String.valueOf(e.getMessage()), e);
        }
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    }

    /** Made when it is needed first: most servers have no dials. */
    private synchronized HttpClient plain() {
        if (plain == null) {
            plain = builder().build();
        }
        return plain;
    }

    /** The timeout is for the whole answer; that of a request ends with the headers. */
    private static HttpResponse<byte[]> send(HttpClient http, HttpRequest request, Duration timeout)
            throws QueryException {
        var answer = http.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX));
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            String reason = e.getCause() instanceof ConnectException ? "it takes no connections" : e.getMessage();
            throw new QueryException(false, "Prometheus does not answer: " + reason, e);
        } catch (TimeoutException e) {
            throw new QueryException(false, "Prometheus does not answer within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new QueryException(false, "the server stops", e);
        } finally {
            answer.cancel(true);
        }
    }

    @Override
    public synchronized void close() {
        if (plain != null) {
            plain.shutdownNow();
        }
    }
}
