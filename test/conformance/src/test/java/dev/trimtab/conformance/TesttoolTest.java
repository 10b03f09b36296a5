package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Ports;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server with OpenDaylight's netconf-testtool, which takes any login. A second target at the same device shows what it has. */
@Needs("netconf-testtool")
class TesttoolTest {
    @Test
    void changesArriveAlsoAfterAReconnectAndItsModelIsFetched(@TempDir Path folder) throws Exception {
        Path modules = Files.createDirectory(folder.resolve("yang"));
        Files.writeString(modules.resolve("router.yang"), RouterTarget.yang());
        int port = Ports.freeBlock();
        Process device = Program.installed("netconf-testtool")
                .in(Map.of("JAVA_HOME", System.getProperty("java.home")))
                .startInto(
                        folder.resolve("testtool.log"),
                        "--ip",
                        "127.0.0.1",
                        "--starting-port",
                        "" + port,
                        "--md-sal",
                        "true",
                        "--schemas-dir",
                        modules.toString());
        try (AcmeServer server = AcmeServer.startEmpty(folder.resolve("server"));
                var clients = server.clients();
                var relay = Relay.to(port)) {
            RouterTarget.addModel(clients);
            RouterTarget target =
                    RouterTarget.add(clients, credentials(clients, relay.port()), relay.port(), ",'drift':'report'");

            target.apply(
                    "PUT",
                    "",
                    "{'configuration':{'host-name':'a','user':[{'name':'u','class':'c'},{'name':'v'}]},'clock':{'zone':'UTC'}}");
            relay.cut();
            target.apply(
                    "PUT",
                    "?allow-effects=delete",
                    "{'configuration':{'location':'<roof>','user':[{'name':'u','uid':7}]},'clock':{'zone':'CET'}}");

            RouterTarget reader = RouterTarget.add(clients, credentials(clients, port), port, "");
            reader.awaitInSync();
            assertThat(reader.send("GET", reader.entry() + "/import", "").toString())
                    .contains("<roof>", "CET", "user")
                    .doesNotContain("host-name", "class", "UTC");
            JsonNode model = target.send(
                    "POST",
                    "/api/v1/netconf/model",
                    "{'address':'127.0.0.1','port':%d,'credentials':'%s','implement':['router']}"
                            .formatted(port, reader.name()));
            assertThat(model.findValuesAsText("text")).anyMatch(text -> text.contains("container health"));

            try (var wiper = RouterTarget.add(clients, credentials(clients, port), port, ",'exclusive':true")) {
                wiper.apply("PUT", "/clock", "{'zone':'CET'}");
            }
            JsonNode removal =
                    target.send("PUT", target.url("/configuration?allow-effects=delete"), "{'location':'<roof>'}");
            target.awaitWords("/api/v1/transactions/" + removal.path("transaction"), "not-verified");
            assertThat(reader.send("GET", reader.entry() + "/import", "").toString())
                    .doesNotContain("user");

            for (String order : List.of("z a y b x", "b x c z w a y", "y a w z c x b d v")) {
                assertAppliedOnlyIfInOrder(target, reader, List.of(order.split(" ")));
            }
        } finally {
            device.destroyForcibly().waitFor();
        }
    }

    /** The device may keep an ordered list in its own order. */
    private static void assertAppliedOnlyIfInOrder(RouterTarget target, RouterTarget reader, List<String> order) {
        String rules = order.stream().map("{'name':'%s'}"::formatted).collect(Collectors.joining(","));
        JsonNode answer =
                target.send("PUT", target.url("/configuration?allow-effects=overwrite"), "{'rule':[" + rules + "]}");
        String status = await().until(
                        () -> target.send("GET", "/api/v1/transactions/" + answer.path("transaction"), "")
                                .findPath("status")
                                .asText(),
                        one -> !one.equals("pending"));

        List<String> shown = reader.send("GET", reader.entry() + "/import", "")
                .findPath("rule")
                .findValuesAsText("name");

        assertThat(shown).containsExactlyInAnyOrderElementsOf(order);
        assertThat(status).as("%s", shown).isEqualTo(shown.equals(order) ? "applied" : "differs");
    }

    /** Waits until the device shows its host key. */
    private static JsonNode credentials(Clients clients, int port) {
        String question = "{\"address\":\"127.0.0.1\",\"port\":" + port + "}";
        Clients.Answer key = await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> clients.rest("POST", "/api/v1/netconf/host-key", question, ""),
                        answer -> answer.status() == 200);
        return JsonNodeFactory.instance
                .objectNode()
                .put("username", "netconf")
                .put("password", "secret")
                .put("known_hosts", key.body().path("known-hosts").asText());
    }
}
