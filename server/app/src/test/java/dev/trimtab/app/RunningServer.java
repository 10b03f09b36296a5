package dev.trimtab.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.testing.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The whole server in this process, on a Raft log on disk, with the users admin, reader and nobody, asked through REST. */
final class RunningServer implements AutoCloseable {
    static final String PASSWORD = "correct horse";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final Map<String, String> settings;
    private final HttpClient client = HttpClient.newHttpClient();
    private Server server;

    /** What the server answered. */
    record Answer(int status, JsonNode body, HttpHeaders headers) {}

    private RunningServer(Path folder, Map<String, String> settings, Consumer<String> say) {
        this.folder = folder;
        this.settings = settings;
        this.server = start(say);
    }

    /** With its users, on a data folder of its own. */
    RunningServer(Path folder, Map<String, String> more) throws IOException {
        this(folder, prepared(folder, more), new ArrayList<>());
    }

    private RunningServer(Path folder, Map<String, String> settings, List<String> said) {
        this(folder, settings, said::add);
        String first = said.getFirst().replaceFirst("user admin has the password (\\S+) .*", "$1");
        sendWith(basic("admin", first), "PUT", "/api/v1/users/admin/password", "{'password': '" + PASSWORD + "'}");
        addUser("reader", "'reader'");
        addUser("nobody", "");
    }

    private static Map<String, String> prepared(Path folder, Map<String, String> more) throws IOException {
        Files.createDirectories(folder.resolve("plugins"));
        Map<String, String> settings = settings(folder);
        settings.putAll(more);
        return settings;
    }

    /** On the data folder in {@code folder} as it is. */
    static RunningServer on(Path folder) {
        return new RunningServer(folder, settings(folder), (String _) -> {});
    }

    /** @param groups as JSON has them, without the brackets */
    final void addUser(String name, String groups) {
        Answer answer = send(
                "POST",
                "/api/v1/users",
                "{'name': '" + name + "', 'password': '" + PASSWORD + "', 'groups': [" + groups + "]}");
        if (answer.status() != 201) {
            throw new IllegalStateException(answer.toString());
        }
    }

    /** Everything in one folder, at any ports. */
    static Map<String, String> settings(Path folder) {
        Map<String, String> settings = new HashMap<>(Timeouts.SETTINGS);
        settings.putAll(Map.of(
                "data",
                folder.resolve("data").toString(),
                "plugins",
                folder.resolve("plugins").toString(),
                "gnmi-port",
                "0",
                "rest-port",
                "0"));
        return settings;
    }

    private Server start(Consumer<String> say) {
        return Server.start(ServerConfig.parse(settings), say);
    }

    Path plugins() throws IOException {
        return Files.createDirectories(folder.resolve("plugins"));
    }

    /** Stops it, does what is to be done meanwhile, and starts it again. */
    void restart(Runnable meanwhile) {
        server.close();
        meanwhile.run();
        server = start(_ -> {});
    }

    int gnmiPort() {
        return server.gnmiPort();
    }

    Answer send(String method, String path, String body) {
        return sendAs("admin", method, path, body);
    }

    /** Writes what {@code admin} gets at a path into a file. */
    void download(String path, Path to) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.restPort() + path))
                .header("Authorization", basic("admin", PASSWORD));
        int status = client.send(request.build(), BodyHandlers.ofFile(to)).statusCode();
        if (status != 200) {
            throw new IOException("status " + status);
        }
    }

    /** The lines of a user's stream of events; to be closed. */
    Stream<String> events(String user) throws IOException, InterruptedException {
        return events(user, "");
    }

    /** The same after a position. */
    Stream<String> events(String user, String lastEventId) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.restPort() + "/api/v1/events"))
                .header("Last-Event-ID", lastEventId)
                .header("Authorization", basic(user, PASSWORD));
        return client.send(request.build(), BodyHandlers.ofLines()).body();
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** {@code '} in the body stands for {@code "}. */
    Answer sendAs(String user, String method, String path, String body) {
        return sendWith(basic(user, PASSWORD), method, path, body);
    }

    /**
     * The same with any authorization.
     *
     * @param headers further ones, each name before its value
     */
    Answer sendWith(String authorization, String method, String path, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.restPort() + path))
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            var response = client.send(request.build(), BodyHandlers.ofString());
            if (response.headers().firstValue("Content-Type").orElse("").startsWith("text/html")) {
                return new Answer(response.statusCode(), new TextNode(response.body()), response.headers());
            }
            String json = response.statusCode() == 302 ? "" : response.body();
            return new Answer(response.statusCode(), JSON.readTree(json), response.headers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    JsonNode get(String path) {
        return send("GET", path, "").body();
    }

    @Override
    public void close() {
        server.close();
        client.close();
    }
}
