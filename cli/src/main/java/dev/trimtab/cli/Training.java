package dev.trimtab.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;

/**
 * Runs usual commands once, for the JVM to note what they load. The build makes the cache from it with which a command starts in a third of
 * the time (JEP 514).
 */
final class Training {
    private static final byte[] ANSWER = """
            {"url": "/x", "name": "x", "list": [{"name": "x", "value": 1.5}], "changed": true, "transaction": 1,
             "time": "2026-01-01T00:00:00.5Z",
             "targets": [{"name": "x", "target": "x", "revision": 1, "edits": [{"path": "/x", "before": 1, "after": 2}]}]}""".getBytes(StandardCharsets.UTF_8);
    private static final List<String> COMMANDS = List.of(
            "--help",
            "targets",
            "models",
            "transactions",
            "get -t x /x[y=z]",
            "get -t x /x -o json",
            "get -t x /x -o yaml",
            "set -t x /x {\"a\":1}",
            "diff -t x /x 1",
            "diff -t x /x -f -",
            "delete -t x /x",
            "allocate -t x /x",
            "transactions 1",
            "explain -t x /x",
            "complete trimtab");

    private Training() {}

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", Training::answer);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        for (String command : COMMANDS) {
            String words = command.startsWith("-") ? command : command + " --server " + url;
            if (Main.run(terminal(new OutputStreamWriter(System.err, StandardCharsets.UTF_8)), words.split(" ", -1))
                    != ExitCode.OK) {
                throw new IllegalStateException("the command '" + words + "' failed");
            }
        }
        // Some need options and fail. They load their classes all the same.
        Catalog.all()
                .filter(command -> !command.aliases().isEmpty())
                .forEach(noun -> Main.run(terminal(Writer.nullWriter()), noun.name(), "--server", url));
        server.stop(0);
        beginHandshake();
    }

    /** Loads the classes of TLS. The other end hangs up, so it needs no certificate. */
    private static void beginHandshake() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> hangUp(socket));
            Main.run(
                    terminal(Writer.nullWriter()), "targets", "--server", "https://127.0.0.1:" + socket.getLocalPort());
        }
    }

    private static void hangUp(ServerSocket socket) {
        try {
            while (true) {
                socket.accept().close();
            }
        } catch (IOException _) {
            // The socket is closed when the command has failed.
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, ANSWER.length);
            exchange.getResponseBody().write(ANSWER);
        }
    }

    private static Terminal terminal(Writer errors) {
        return new Terminal(
                new ByteArrayInputStream("a: [1, b]".getBytes(StandardCharsets.UTF_8)),
                new PrintWriter(Writer.nullWriter()),
                new PrintWriter(errors, true),
                Ansi.OFF,
                Map.of("TRIMTAB_SESSION", "/nonexistent/session.json"));
    }
}
