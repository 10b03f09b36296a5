package dev.trimtab.cluster;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Throwables;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** Sends commands to nodes, with mutual TLS. Thread-safe. */
public final class NodeClient implements AutoCloseable {
    /** The JSON mapper for commands, answers and statuses. What a newer release adds is ignored. */
    public static final ObjectMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    /** For a command that a node answers by itself and at once. */
    public static final Duration QUICK = Duration.ofSeconds(3);
    /** For one that may wait until a node has caught up. */
    public static final Duration SLOW = Duration.ofMinutes(15);

    static final String PATH = "/command";
    /** On a command that a member has passed on. It is not passed on again. */
    static final String RELAYED = "Trimtab-Relayed";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration PATIENT = CONNECT_TIMEOUT.multipliedBy(2);

    /** So many questions in a row stay without an answer before a command is given up. */
    private static final int SILENCES_MAX = 5;

    private final ClusterTls tls;
    private final HttpClient http;
    private final Duration quick;

    public NodeClient(ClusterTls tls) {
        this(tls, QUICK);
    }

    /** The same with another timeout for asking a node how it is. */
    public NodeClient(ClusterTls tls, Duration quick) {
        this.tls = tls;
        this.quick = quick;
        this.http = HttpClients.createDirect(CONNECT_TIMEOUT, tls.context());
    }

    /** Sends a command and waits for its answer; throws {@link ClusterException} if there is none. */
    public <T> T send(NodeAddress node, NodeCommand command, Class<T> answer, Duration timeout) {
        return answer == NodeCommand.Done.class
                ? answer.cast(change(node, request(node, command, timeout)))
                : read(node, start(http, request(node, command, timeout)), answer, false);
    }

    NodeCommand.Done relay(NodeAddress leader, NodeCommand command, Caller caller) {
        return change(
                leader,
                request(leader, command, SLOW).setHeader(RELAYED, "true").header(Caller.HEADER, caller.header()));
    }

    NodeStatus describe(NodeAddress node) {
        return send(node, new NodeCommand.Describe(), NodeStatus.class, quick);
    }

    /** The same for a node that is meant to be there. It may have just started, and be slow. */
    NodeStatus describePatiently(NodeAddress node) {
        return send(node, new NodeCommand.Describe(), NodeStatus.class, PATIENT);
    }

    /** The same for a node that may be away. */
    Optional<NodeStatus> find(NodeAddress node) {
        try {
            return Optional.of(describe(node));
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    /**
     * A change may take minutes, and a machine that dies closes no connection. So it gets a new connection, and is given up when the process
     * that has got it answers no more.
     */
    private NodeCommand.Done change(NodeAddress node, HttpRequest.Builder request) {
        HttpClient own = HttpClients.createDirect(CONNECT_TIMEOUT, tls.context());
        try {
            var question = start(own, request(node, new NodeCommand.Describe(), PATIENT));
            String process = read(node, question, NodeStatus.class, false).process();
            CompletableFuture<HttpResponse<String>> answer = start(own, request);
            int silences = 0;
            while (!endsSoon(answer)) {
                Optional<NodeStatus> now = find(node);
                silences = now.isPresent() ? 0 : silences + 1;
                boolean isReplaced =
                        now.filter(other -> !other.process().equals(process)).isPresent();
                if (isReplaced || silences >= SILENCES_MAX) {
                    answer.completeExceptionally(new HttpTimeoutException("the process is gone"));
                }
            }
            return read(node, answer, NodeCommand.Done.class, true);
        } finally {
            own.shutdownNow();
        }
    }

    private boolean endsSoon(CompletableFuture<?> answer) {
        try {
            answer.get(quick.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException _) {
            // Whoever reads the answer gets it.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private static HttpRequest.Builder request(NodeAddress node, NodeCommand command, Duration timeout) {
        try {
            return HttpRequest.newBuilder(URI.create("https://" + node.host() + ":" + node.httpPort() + PATH))
                    .timeout(timeout)
                    .header(RELAYED, "false")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(command)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The request's own timeout ends with the headers of the answer. */
    private static CompletableFuture<HttpResponse<String>> start(HttpClient client, HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        CompletableFuture<HttpResponse<String>> sent = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        CompletableFuture<HttpResponse<String>> answer = sent.copy()
                .orTimeout(request.timeout().orElseThrow().plus(QUICK).toNanos(), TimeUnit.NANOSECONDS);
        var _ = answer.whenComplete((_, _) -> sent.cancel(true));
        return answer;
    }

    private static <T> T read(
            NodeAddress node, CompletableFuture<HttpResponse<String>> sent, Class<T> answer, boolean isChange) {
        try {
            HttpResponse<String> response = sent.get();
            if (response.statusCode() != 200) {
                throw new ClusterException(response.body());
            }
            return JSON.readValue(response.body(), answer);
        } catch (IOException | ExecutionException e) {
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            boolean isUnreachable = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
            boolean mayHaveRun = isChange && !isUnreachable;
            throw new ClusterException(
                    "node " + node + " " + problem(cause) + (mayHaveRun ? "; the command may have run" : ""),
                    isUnreachable,
                    mayHaveRun,
                    cause);
        } catch (InterruptedException e) {
            sent.cancel(true);
            Thread.currentThread().interrupt();
            throw new ClusterException("the command to node " + node + " was interrupted", false, isChange, e);
        }
    }

    private static String problem(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof UnresolvedAddressException) {
                return "cannot be reached: its name is not known";
            }
            if (cause instanceof SSLException) {
                return "and this one do not accept each other's certificates: " + cause.getMessage();
            }
        }
        return switch (failure) {
            case HttpTimeoutException _, TimeoutException _ -> "does not answer in time";
            case ConnectException _ -> "cannot be reached";
            default -> "has closed the connection: it has stopped, or does not accept this certificate";
        };
    }

    /** Asks several nodes at the same time; the answers are in their order. */
    static <N, T> List<T> askAll(List<N> nodes, Function<N, T> question) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<T>> answers = nodes.stream()
                    .map(node -> CompletableFuture.supplyAsync(() -> question.apply(node), threads))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
