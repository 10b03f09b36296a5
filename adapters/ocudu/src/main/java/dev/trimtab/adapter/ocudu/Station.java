package dev.trimtab.adapter.ocudu;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.proxy.Proxies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The WebSocket to one base station. Answers name no request, so one command runs at a time. Thread-safe. */
final class Station implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int ANSWER_CHARACTERS_MAX = 65_536;

    private final HttpClient http;
    private final Proxies proxies;
    private final URI address;
    private final Runnable onLost;
    private volatile @Nullable Connection connection;
    private long connections;

    /** @param onLost is told when the base station ends the connection */
    Station(HttpClient http, Proxies proxies, URI address, Runnable onLost) {
        this.http = http;
        this.proxies = proxies;
        this.address = address;
        this.onLost = onLost;
    }

    /** Connects unless it is connected, and returns the connection's number, from 1. */
    synchronized long connect() throws BackendUnavailableException {
        open();
        return connections;
    }

    /** Sends a command with one argument, and returns the answer. That has the member {@code error} if the base station refuses. */
    synchronized JsonNode call(String name, String argument, JsonNode value) throws BackendUnavailableException {
        ObjectNode command = JSON.createObjectNode().put("cmd", name).set(argument, value);
        String text = await(open().send(command.toString()));
        try {
            JsonNode answer = JSON.readTree(text);
            if (answer.has("error") || answer.path("cmd").asText().equals(name)) {
                return answer;
            }
        } catch (JsonProcessingException _) {
            // Told below.
        }
        close();
        throw new BackendUnavailableException(address + " does not answer like the remote control of OCUDU");
    }

    private Connection open() throws BackendUnavailableException {
        Connection present = connection;
        if (present == null || present.isEnded) {
            close();
            present = new Connection();
            try {
                present.socket =
                        await(http.newWebSocketBuilder().connectTimeout(TIMEOUT).buildAsync(address, present));
            } catch (UncheckedIOException e) { // its proxy does not exist
                throw new BackendUnavailableException(address + " does not answer: " + e.getMessage(), e);
            }
            connection = present;
            connections++;
        }
        return present;
    }

    /** After a failure the connection is dropped: a late answer would be taken for that of the next command. */
    private <T> T await(CompletableFuture<T> result) throws BackendUnavailableException {
        try {
            return result.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            close();
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            String reason = switch (cause) {
                case ConnectException _ -> "it takes no connections";
                case TimeoutException _ -> "no answer within " + TIMEOUT.toSeconds() + " s";
                default -> Objects.requireNonNullElse(cause.getMessage(), "it is no WebSocket server");
            };
            throw new BackendUnavailableException(
                    address + " does not answer: " + proxies.problem(address).orElse(reason), cause);
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException(address + " was not waited for: the adapter stops", e);
        }
    }

    @Override
    public void close() {
        Connection present = connection;
        if (present != null) {
            present.end("the connection was closed");
        }
    }

    private final class Connection implements WebSocket.Listener {
        private final StringBuilder parts = new StringBuilder();
        private volatile @Nullable WebSocket socket;
        private volatile CompletableFuture<String> answer = new CompletableFuture<>();
        private volatile boolean isEnded;

        CompletableFuture<String> send(String text) {
            var expected = new CompletableFuture<String>();
            answer = expected;
            return Objects.requireNonNull(socket).sendText(text, true).thenCompose(_ -> expected);
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            parts.append(part);
            if (parts.length() > ANSWER_CHARACTERS_MAX) {
                end("its answer is too long");
            } else if (isLast) {
                answer.complete(parts.toString());
                parts.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            lose();
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            lose();
        }

        private void lose() {
            if (!isEnded) {
                end("it has closed the connection");
                onLost.run();
            }
        }

        private void end(String reason) {
            isEnded = true;
            Optional.ofNullable(socket).ifPresent(WebSocket::abort);
            answer.completeExceptionally(new IOException(reason));
        }
    }
}
