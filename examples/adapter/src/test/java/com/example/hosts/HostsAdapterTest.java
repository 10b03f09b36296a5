package com.example.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter as the server finds and starts it, against a name server on loopback. */
class HostsAdapterTest {
    private final Map<String, byte[]> records = new ConcurrentHashMap<>();

    @Test
    void hostsBecomeRecordsAndDeletedOnesGo(@TempDir Path folder) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/records/", this::serve);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Adapter adapter = ServiceLoader.load(Adapter.class).findFirst().orElseThrow();
        try (Backend backend = adapter.start(new FakeContext(AdapterModel.load(new HostsModel().describe()), folder))) {
            backend.apply(new TargetId("office"), hosts(url, "a", "b"));
            assertEquals(Set.of("/records/a", "/records/b"), records.keySet());

            backend.apply(new TargetId("office"), hosts(url, "b"));
            assertEquals(Set.of("/records/b"), records.keySet());

            backend.apply(new TargetId("office"), hosts(url.replace("127.0.0.1", "localhost"), "b"));
            assertEquals(Set.of("/records/b"), records.keySet(), "another name of the same server deletes nothing");
        } finally {
            server.stop(0);
        }
    }

    private static Configuration hosts(String url, String... names) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("hosts:name-server", url);
        for (String name : names) {
            json.withArrayProperty("hosts:host").addObject().put("name", name).put("address", "10.0.0.1");
        }
        return new Configuration(json);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (exchange.getRequestMethod().equals("PUT")) {
                records.put(path, exchange.getRequestBody().readAllBytes());
            }
            byte[] record = exchange.getRequestMethod().equals("DELETE") ? records.remove(path) : records.get(path);
            exchange.sendResponseHeaders(record == null ? 404 : 200, record == null ? -1 : record.length);
            if (record != null) {
                exchange.getResponseBody().write(record);
            }
        }
    }
}
