package dev.trimtab.adapter.kit.example;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A stand-in for the system. Test against the real program if you can. */
final class NameServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    final Map<String, ObjectNode> records = new ConcurrentHashMap<>();
    final Set<String> locked = ConcurrentHashMap.newKeySet();
    private final HttpServer server;

    NameServer() throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/records/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring("/records/".length());
            String method = exchange.getRequestMethod();
            if (!method.equals("GET") && locked.contains(name)) {
                exchange.sendResponseHeaders(422, -1);
                return;
            }
            ObjectNode record = switch (method) {
                case "PATCH" ->
                    records.merge(
                            name,
                            JSON.readValue(exchange.getRequestBody(), ObjectNode.class),
                            (old, fields) -> old.deepCopy().setAll(fields));
                case "DELETE" -> records.remove(name);
                default -> records.get(name);
            };
            byte[] body = JSON.writeValueAsBytes(record);
            exchange.sendResponseHeaders(record == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
