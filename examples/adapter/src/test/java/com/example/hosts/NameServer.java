package com.example.hosts;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A stand-in for the system. Test against the real program if you can. */
final class NameServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, ObjectNode> records = new ConcurrentHashMap<>();
    private final HttpServer server;

    NameServer() throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/records/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring("/records/".length());
            Object answer = switch (exchange.getRequestMethod()) {
                case "PATCH" ->
                    records.merge(
                            name,
                            JSON.readValue(exchange.getRequestBody(), ObjectNode.class),
                            (old, fields) -> old.deepCopy().setAll(fields));
                case "DELETE" -> records.remove(name);
                default -> records.values();
            };
            byte[] body = JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(answer == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
