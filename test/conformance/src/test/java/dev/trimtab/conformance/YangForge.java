package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Tls;
import dev.trimtab.fixtures.server.ClusterFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;

/** Git repositories on loopback, which the program {@code git} serves over HTTPS. {@code /moved/X} redirects to {@code /X}. */
final class YangForge implements AutoCloseable {
    final AtomicInteger requests = new AtomicInteger();

    private final Path folder;
    private final ClusterFiles keys;
    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    YangForge(Path folder) throws IOException {
        this.folder = folder;
        keys = ClusterFiles.make(folder.resolve("keys"));
        server.setHttpsConfigurator(new HttpsConfigurator(Tls.DEFAULT
                .showing(CertifiedKey.readValid(keys.certificate(), keys.key()))
                .context()));
        server.createContext("/", this::serve);
        server.start();
    }

    String url(String project) {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/" + project;
    }

    Path authority() {
        return keys.certificate();
    }

    Path path(String project) {
        return folder.resolve(project);
    }

    /** Commits files, and tags the commit. */
    void release(String project, String tag, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = path(project).resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        git(project, "init", "-q", "-b", "main");
        git(project, "add", ".");
        git(project, "commit", "-q", "-m", tag);
        git(project, "tag", "-a", "-m", tag, tag);
    }

    void git(String project, String... arguments) {
        var git = new Program(
                List.of("git", "-C", path(project).toString(), "-c", "user.name=A", "-c", "user.email=a@example.org"),
                Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
        Program.Outcome outcome = git.run(arguments);
        assertThat(outcome.exit()).as(outcome.text()).isZero();
    }

    private void serve(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (path.startsWith("/moved/")) {
                exchange.getResponseHeaders()
                        .add("Location", exchange.getRequestURI().toString().replace("/moved", ""));
                exchange.sendResponseHeaders(302, -1);
                return;
            }
            boolean lists = exchange.getRequestMethod().equals("GET");
            var command = new ProcessBuilder(
                    "git",
                    "upload-pack",
                    "--stateless-rpc",
                    lists ? "--advertise-refs" : "--no-strict",
                    folder + path.replaceFirst("/(info/refs|git-upload-pack)$", ""));
            command.environment()
                    .put(
                            "GIT_PROTOCOL",
                            Objects.toString(exchange.getRequestHeaders().getFirst("Git-Protocol"), ""));
            Process git = command.start();
            try (OutputStream question = git.getOutputStream();
                    InputStream body =
                            "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                                    ? new GZIPInputStream(exchange.getRequestBody())
                                    : exchange.getRequestBody()) {
                body.transferTo(question);
            }
            byte[] answer = git.getInputStream().readAllBytes();
            exchange.getResponseHeaders()
                    .add("Content-Type", "application/x-git-upload-pack-" + (lists ? "advertisement" : "result"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write((lists ? "001e# service=git-upload-pack\n0000" : "").getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().write(answer);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
