package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.HttpSession;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Requests to the REST API of ONOS. Thread-safe. */
final class Onos implements AutoCloseable {
    static final String CONFIGURATION = "/onos/v1/network/configuration";
    private static final int PARTIAL_FAILURE = 207;
    private static final Backoff POLLS = new Backoff(Duration.ofMillis(1), Duration.ofMillis(200));

    private final HttpSession http;
    private final Access access;
    private final @Nullable String credentials;
    private final Duration readBack;

    /** Something that ONOS is asked. */
    interface Condition {
        boolean holds() throws BackendException;
    }

    private Onos(Access access, @Nullable String credentials, Duration readBack) {
        this.http = new HttpSession(HttpPatience.defaults(), access.proxies());
        this.access = access;
        this.credentials = credentials;
        this.readBack = readBack;
    }

    /** @throws IllegalArgumentException if an option is unknown or wrong */
    static Onos of(Map<String, String> options, Access access) {
        Duration readBack = readBack(options);
        String credentials = options.get("credentials");
        try {
            if (credentials != null) {
                var _ = access.login(credentials).tls(); // says now what is wrong
            }
            return new Onos(access, credentials, readBack);
        } catch (BackendRefusedException e) {
            throw new IllegalArgumentException(e.reason(), e);
        }
    }

    /** @throws IllegalArgumentException if any option is wrong */
    static Duration readBack(Map<String, String> options) {
        if (!Set.of("credentials", "read-back-ms").containsAll(options.keySet())) {
            throw new IllegalArgumentException("the adapter onos has only the options credentials and read-back-ms");
        }
        String millis = options.getOrDefault("read-back-ms", "3000");
        if (!millis.matches("[1-9]\\d{0,4}")) {
            throw new IllegalArgumentException("option read-back-ms: expected 1 to 99999");
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }

    /** Read for each request, so that a new password counts at once. */
    private static Optional<String> basic(Credentials credentials) throws BackendRefusedException {
        try {
            String account = credentials.require("username").text() + ":"
                    + credentials.require("password").text();
            return Optional.of("Basic " + Base64.getEncoder().encodeToString(account.getBytes(StandardCharsets.UTF_8)));
        } catch (CredentialsException e) {
            throw new BackendRefusedException(e.getMessage());
        }
    }

    /** A missing node for 404. */
    JsonNode get(URI onos, String path) throws BackendException {
        Answer answer = send("GET", onos, path, null);
        return answer.status() == 404
                ? MissingNode.getInstance()
                : answer.orRefuse(onos + path).json();
    }

    void post(URI onos, String path, @Nullable JsonNode body) throws BackendException {
        Answer answer = send("POST", onos, path, body).orRefuse(onos + path);
        if (answer.status() == PARTIAL_FAILURE) {
            String reasons = answer.json()
                    .path("message")
                    .valueStream()
                    .map(JsonNode::asText)
                    .collect(Collectors.joining("; "));
            throw new BackendRefusedException(onos + " has refused a part of the configuration: " + reasons);
        }
    }

    void delete(URI onos, String path, @Nullable JsonNode body) throws BackendException {
        Answer answer = send("DELETE", onos, path, body);
        if (answer.status() != 404) {
            answer.orRefuse(onos + path);
        }
    }

    private Answer send(String method, URI onos, String path, @Nullable JsonNode body) throws BackendException {
        Credentials login = credentials == null ? Credentials.of("", Map.of()) : access.login(credentials);
        Answer answer = http.client(login)
                .send(method, URI.create(onos + path), body, credentials == null ? Optional.empty() : basic(login));
        if (answer.status() == 401) {
            throw new BackendRefusedException(
                    BackendRefusedException.Cause.LOGIN,
                    onos + " wants another login; see the backend's option credentials");
        }
        return answer;
    }

    /** ONOS answers before it has done the work, and then only logs a failure. So this polls, and refuses if nothing comes of it. */
    void await(Condition condition, String otherwise) throws BackendException {
        if (!eventually(condition)) {
            throw new BackendRefusedException(otherwise);
        }
    }

    boolean eventually(Condition condition) throws BackendException {
        long end = System.nanoTime() + readBack.toNanos();
        for (int polls = 1; !condition.holds(); polls++) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            try {
                Thread.sleep(POLLS.after(polls));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BackendUnavailableException("ONOS was not waited for: the adapter stops", e);
            }
        }
        return true;
    }

    /** Equal as JSON text is: a number is the same in any width. */
    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isNumber() && b.isNumber()
                        ? a.decimalValue().compareTo(b.decimalValue())
                        : a.equals(b) ? 0 : 1,
                other);
    }

    @Override
    public void close() {
        http.close();
    }
}
