package dev.trimtab.api.cluster;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Throwables;
import dev.trimtab.api.cluster.status.NodeStatus;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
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
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** Sends commands to nodes, with mutual TLS. Thread-safe. */
public final class NodeClient implements AutoCloseable {
    /** How commands, answers and statuses are written. What a newer release adds is ignored. */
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

    private final HttpClient http;
    private final Duration quick;

    public NodeClient(ClusterTls tls) {
        this(tls, QUICK);
    }

    /** The same with another timeout for asking a node how it is. */
    public NodeClient(ClusterTls tls, Duration quick) {
        this.quick = quick;
        this.http = HttpClients.createDirect(CONNECT_TIMEOUT, tls.context());
    }

    /** Sends a command and waits for its answer; throws {@link ClusterException} if there is none. */
    public <T> T send(NodeAddress node, NodeCommand command, Class<T> answer, Duration timeout) {
        return send(node, command, answer, timeout, false);
    }

    NodeCommand.Done relay(NodeAddress leader, NodeCommand command) {
        return send(leader, command, NodeCommand.Done.class, SLOW, true);
    }

    NodeStatus describe(NodeAddress node) {
        return send(node, new NodeCommand.Describe(), NodeStatus.class, quick);
    }

    /** The same for a node that is meant to be there. It may have just started, and be slow. */
    NodeStatus describePatiently(NodeAddress node) {
        return send(node, new NodeCommand.Describe(), NodeStatus.class, CONNECT_TIMEOUT.multipliedBy(2));
    }

    /** The same for a node that may be away. */
    Optional<NodeStatus> find(NodeAddress node) {
        try {
            return Optional.of(describe(node));
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    private <T> T send(NodeAddress node, NodeCommand command, Class<T> answer, Duration timeout, boolean isRelayed) {
        try {
            var request = HttpRequest.newBuilder(URI.create("https://" + node.host() + ":" + node.httpPort() + PATH))
                    .timeout(timeout)
                    .header(RELAYED, Boolean.toString(isRelayed))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(command)))
                    .build();
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new ClusterException(response.body());
            }
            return JSON.readValue(response.body(), answer);
        } catch (IOException e) {
            boolean isUnreachable = e instanceof ConnectException || e instanceof HttpConnectTimeoutException;
            throw new ClusterException("node " + node + " " + problem(e), isUnreachable, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("the command to node " + node + " was interrupted", false, e);
        }
    }

    private static String problem(IOException failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof UnresolvedAddressException) {
                return "cannot be reached: its name is not known";
            }
            if (cause instanceof SSLException) {
                return "and this one do not accept each other's certificates: " + cause.getMessage();
            }
        }
        return switch (failure) {
            case HttpTimeoutException _ -> "does not answer in time";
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
