package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.adapter.kit.DurableFile;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SdCoreClientTest {
    @Test
    void aDeleteWithoutAnAnswerIsNotTakenForAPutThatMayArriveLate(@TempDir Path folder) throws Exception {
        var requests = new AtomicInteger();
        HttpServer core = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        core.createContext("/", exchange -> {
            if (requests.incrementAndGet() > 1) {
                exchange.sendResponseHeaders(200, -1);
            }
            exchange.close();
        });
        core.start();
        var address = URI.create("http://localhost:" + core.getAddress().getPort());
        var group = new ObjectKey(Kinds.DEVICE_GROUP, address, "cameras");
        var http = new JsonHttp(new HttpPatience(Duration.ofSeconds(20), 2, Duration.ZERO), Login.NONE);

        var listings = new Listings(http, Clock.systemUTC(), Duration.ZERO);

        try (var client = new SdCoreClient(
                http,
                Subscribers.open(new DurableFile(folder.resolve("subscribers")), http, listings, Clock.systemUTC()),
                listings,
                Duration.ZERO)) {
            client.delete(group);
            client.put(
                    new WantedObject(
                            group, address, dev.trimtab.model.Path.ROOT, JsonNodeFactory.instance.objectNode()),
                    false);

            assertThat(requests).hasValue(3);
            assertThat(client.mayArriveLate(group)).isFalse();
        } finally {
            core.stop(0);
        }
    }
}
