package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.NodeFiles;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.node.TestPorts;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Nodes of a cluster in this process. */
public final class TestCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final TestCertificate certificate;
    private NodeClient client;
    private @Nullable Path own;
    private final Map<Integer, String> hosts = new HashMap<>();
    private final Map<Integer, Path> nodeFiles = new HashMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, Integer> ports = new HashMap<>();
    private final Map<Integer, Server> servers = new HashMap<>();
    private String password = RunningServer.PASSWORD;

    TestCluster(Path folder) throws Exception {
        this.folder = folder;
        this.certificate = TestCertificate.make(folder, "cluster");
        this.client = client(certificate, certificate);
        new DataKeyFile(folder.resolve("data.key")).readOrMake();
    }

    static NodeClient client(TestCertificate own, TestCertificate trusted) {
        return new NodeClient(tls(own, trusted));
    }

    static ClusterTls tls(TestCertificate own, TestCertificate trusted) {
        return new ClusterTls(new ClusterSettings.Certificates(own.certificate(), own.key(), trusted.certificate()));
    }

    TestCertificate certificate() {
        return certificate;
    }

    NodeAddress address(int node) {
        return new NodeAddress(
                hosts.getOrDefault(node, "127.0.0.1"), ports.computeIfAbsent(node, _ -> TestPorts.free()));
    }

    Path folder(int node) {
        return folder.resolve("node-" + node);
    }

    Map<String, String> settings(int node) {
        Map<String, String> settings = RunningServer.settings(folder(node));
        settings.put("data-key", folder.resolve("data.key").toString());
        settings.put("cluster-address", address(node).toString());
        settings.put("cluster-name", "n" + node);
        settings.put("cluster-certificate", certificate.certificate().toString());
        settings.put("cluster-key", certificate.key().toString());
        settings.put("cluster-authorities", certificate.certificate().toString());
        settings.put("cluster-election-timeout-ms", "2000");
        settings.put("commit-timeout-ms", "30000"); // a request to a node without a quorum waits this long
        settings.put("plugin-timeout-ms", "60000");
        settings.put("credentials", folder(node).resolve("credentials").toString());
        if (nodeFiles.containsKey(node)) {
            Set.of("data-key", "cluster-address", "cluster-certificate", "cluster-key", "cluster-authorities")
                    .forEach(settings::remove);
            settings.put("cluster-file", nodeFiles.get(node).toString());
            settings.put("cluster-listen", "127.0.0.1");
        }
        return settings;
    }

    /** The others reach a node by this name. It needs a node file then. */
    void name(int node, String host) {
        hosts.put(node, host);
    }

    /** Writes the node file of a node into a folder, with the CA of this name, which is made if it is missing. */
    Path issue(int node, String into, String ca, Optional<String> trusted, int days) throws IOException {
        Path to = folder.resolve(into);
        var settings = Map.of(
                "data",
                folder.resolve("none").toString(),
                "data-key",
                folder.resolve("data.key").toString());
        NodeAddress address = address(node);
        new NodeFiles(List.of(address), folder.resolve(ca), trusted.map(folder::resolve), to, days, false, List.of())
                .write(ServerConfig.parse(settings), _ -> {});
        return to.resolve(address.host() + "_" + address.port() + ".pem");
    }

    /** The node starts with this file from now on, and commands are sent with it. */
    void use(int node, Path file) {
        nodeFiles.put(node, file);
        own = file;
        reconnect();
    }

    /** Drops the connections over which commands are sent. */
    void reconnect() {
        client.close();
        client = client(Objects.requireNonNull(own));
    }

    static NodeClient client(Path nodeFile) {
        return new NodeClient(new ClusterTls(new ClusterSettings.Certificates(nodeFile, nodeFile, nodeFile)));
    }

    /** Gives nodes 1 to {@code size} node files of the CA {@code ca.pem}. */
    TestCluster withNodeFiles(int size) throws IOException {
        for (int node = 1; node <= size; node++) {
            use(node, issue(node, "first", "ca.pem", Optional.empty(), 730));
        }
        return this;
    }

    void start(int node) {
        start(node, Map.of(), ClusterSettings.VERSION);
    }

    void start(int node, Map<String, String> more, int version) {
        Map<String, String> settings = settings(node);
        settings.putAll(more);
        servers.put(node, Server.start(ServerConfig.parse(settings), version, _ -> {}));
    }

    Server server(int node) {
        return Objects.requireNonNull(servers.get(node));
    }

    void stop(int node) {
        Objects.requireNonNull(servers.remove(node)).close();
    }

    /** Starts nodes 1 to {@code size} and makes a cluster of them, which node 1 leads. */
    TestCluster create(int size, Map<String, String> more) {
        IntStream.rangeClosed(1, size).forEach(node -> start(node, more, ClusterSettings.VERSION));
        init(1);
        IntStream.rangeClosed(2, size).forEach(node -> join(node, 1));
        return this;
    }

    String init(int node) {
        String said = send(node, new NodeCommand.Init(false));
        Pattern.compile("has the password (\\S+)").matcher(said).results().forEach(found -> password = found.group(1));
        return said;
    }

    void join(int node, int through) {
        send(node, new NodeCommand.Join(address(through).toString()));
        awaitReady(node);
    }

    void awaitReady(int node) {
        await().atMost(PATIENCE).until(() -> describe(node).ready());
    }

    /** Makes a node the leader, and waits until all that run know it. */
    void lead(int node) {
        await().atMost(PATIENCE).ignoreException(ClusterException.class).until(() -> {
            send(node, new NodeCommand.TransferLeader("n" + node));
            return describe(node).role() == Role.LEADER;
        });
        awaitAll();
    }

    void awaitAll() {
        await().atMost(PATIENCE)
                .ignoreException(UncheckedIOException.class)
                .until(() -> servers.keySet().stream()
                        .allMatch(node -> describe(node).ready()
                                && rest(node, "GET", "/api/v1/me", "").status() == 200));
    }

    String password() {
        return password;
    }

    String send(int node, NodeCommand command) {
        return String.join(
                "\n",
                client.send(address(node), command, NodeCommand.Done.class, PATIENCE)
                        .lines());
    }

    NodeStatus describe(int node) {
        return client.send(address(node), new NodeCommand.Describe(), NodeStatus.class, PATIENCE);
    }

    ClusterStatus status(int node) {
        return client.send(address(node), new NodeCommand.Status(), ClusterStatus.class, PATIENCE);
    }

    HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server(node).restPort() + path))
                .header("Authorization", RunningServer.basic("admin", password));
    }

    HttpClient http() {
        return http;
    }

    /** Sends as admin; single quotes in the body stand for double ones. */
    RunningServer.Answer rest(int node, String method, String path, String body, String... headers) {
        var request = request(node, path).method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        try {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new RunningServer.Answer(response.statusCode(), JSON.readTree(response.body()), response.headers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Adds a target, in a transaction whose comment is its name. */
    JsonNode addTarget(int node, String name) {
        var answer = rest(node, "POST", "/api/v1/transactions", """
                {'comment': '%s', 'operations': [{'operation': 'update', 'target': 'system',
                 'path': '/system/targets/target[name=%1$s]', 'value': {'model': 'aether', 'version': '2.1.0'}}]}""".formatted(name), "Idempotency-Key", name);
        assertThat(answer.status()).as("%s", answer).isBetween(200, 201);
        return answer.body();
    }

    /** The comments of all transactions, the oldest first. */
    List<String> history(int node) {
        return rest(node, "GET", "/api/v1/transactions?limit=500", "")
                .body()
                .findValuesAsText("comment")
                .reversed();
    }

    /** Not in the common pool. A node that stops waits for a standby that starts, which needs that pool, and two processors give it one thread. */
    @Override
    public void close() {
        try (var threads = Executors.newCachedThreadPool()) {
            servers.values().forEach(server -> threads.execute(server::close));
        }
        client.close();
        http.shutdownNow();
    }
}
