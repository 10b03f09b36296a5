package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an adapter in a process of its own says of a system becomes alarms. */
class AdapterAlarmsTest {
    private static final URI CORE = URI.create("http://core.example");
    private static final TargetId ACME = new TargetId("acme");

    private volatile Consumer<TargetId> listener = _ -> {};
    private final SystemsHealth health = new SystemsHealth(Clock.systemUTC(), target -> listener.accept(target));

    private final Backend backend = new Backend() {
        @Override
        public void apply(TargetId target, Configuration configuration) {
            health.changed(target, CORE, null);
        }

        @Override
        public String state(TargetId target) {
            return JsonNodeFactory.instance
                    .objectNode()
                    .set("trimtab-adapter:systems", health.systems(target))
                    .toString();
        }

        @Override
        public void onStateChange(Consumer<TargetId> next) {
            listener = next;
        }

        @Override
        public void resume(Map<TargetId, Configuration> accepted) {}

        @Override
        public void close() {}
    };

    @Test
    @SuppressWarnings("try") // the adapter is closed early
    void itsFaultsRiseAndClear(@TempDir Path folder) throws IOException {
        var settings = AdapterSettings.of("127.0.0.1", 0, Files.createDirectory(folder.resolve("adapter")));
        try (var server = new RunningServer(folder, Map.of());
                var adapter = new AdapterServer(settings, AdapterModel.load(new Aether21Plugin().describe()), backend)
                        .start()) {
            server.send(
                    "POST",
                    "/api/v1/targets",
                    "{'name': 'acme', 'model': 'aether', 'version': '2.1.0', 'connection': {'address': '127.0.0.1', 'port': "
                            + adapter.port() + ", 'tls': false}}");
            server.send("PUT", "/aether/v2.1.x/acme/site/berlin", "{}");
            Consumer<List<String>> awaitAlarms = wanted -> await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(server.send("GET", "/api/v1/alarms", "")
                                    .body()
                                    .path("alarms"))
                            .map(alarm -> alarm.path("severity").asText() + " "
                                    + alarm.path("text").asText())
                            .isEqualTo(wanted));
            var fan = new SystemAlarm("fan 1", SystemAlarm.Severity.MAJOR, "A fan has\u0000stopped");

            health.alarms(
                    ACME,
                    CORE,
                    List.of(new SystemAlarm("licence", SystemAlarm.Severity.WARNING, "The licence ends"), fan));
            awaitAlarms.accept(List.of(
                    "major http://core.example of acme: A fan has stopped",
                    "warning http://core.example of acme: The licence ends"));

            health.alarms(ACME, CORE, List.of(fan));
            awaitAlarms.accept(List.of("major http://core.example of acme: A fan has stopped"));

            health.alarms(ACME, CORE, List.of());
            awaitAlarms.accept(List.of());
            health.leftBehind(ACME, CORE, List.of("slice 'old'"));
            awaitAlarms.accept(
                    List.of("warning http://core.example of acme has objects of Trimtab that the configuration lacks"));

            health.leftBehind(ACME, CORE, List.of());
            health.changed(ACME, CORE, new BackendUnavailableException("no answer", new IOException()));
            awaitAlarms.accept(List.of("major http://core.example of acme is unavailable: no answer"));
            adapter.close();
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(server.send("GET", "/api/v1/alarms", "")
                                    .body()
                                    .at("/alarms/0/beneath/0/qualifier")
                                    .asText())
                            .isEqualTo(CORE.toString()));
        }
    }
}
