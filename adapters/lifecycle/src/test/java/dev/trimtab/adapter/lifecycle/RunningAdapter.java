package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.Followed;
import dev.trimtab.fixtures.GnmiTestClient;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import dev.trimtab.proto.gnmi.SubscriptionList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The adapter behind gNMI, with a client that follows its state as the server does. JSON may have single quotes. */
final class RunningAdapter implements AutoCloseable {
    private static final LoadedModel MODEL = AdapterModel.load(new LifecyclePlugin().describe());

    private final AdapterServer server;
    private final GnmiTestClient client;
    private final Followed state;

    RunningAdapter(FakeContext context, Path folder) throws IOException {
        Path files = Files.createTempDirectory(folder, "adapter");
        server = new AdapterServer(
                        AdapterSettings.of("127.0.0.1", 0, files), MODEL, new LifecycleAdapter().start(context))
                .start();
        client = new GnmiTestClient(server.port(), "edge");
        state = client.follow("/", SubscriptionList.Mode.STREAM);
    }

    static FakeContext context(Path folder) {
        return new FakeContext(MODEL, folder).option("poll-seconds", "1");
    }

    void replace(String path, Object json) {
        client.replace(path, json.toString().replace('\'', '"'));
    }

    void update(String path, String json) {
        client.update(path, json.replace('\'', '"'));
    }

    void delete(String path) {
        client.delete(path);
    }

    String get(String path) {
        return client.get(path);
    }

    void pin(String cluster, String version) {
        update("/cluster[name=" + cluster + "]/deployment[name=hello]", "{'version':'" + version + "'}");
    }

    Map<String, String> leaves() {
        return state.leaves();
    }

    /** The leaves of state alone. */
    String reported() {
        return leaves().entrySet().stream()
                .filter(leaf -> leaf.getKey().matches(".*/(state|systems)/.*"))
                .toList()
                .toString();
    }

    /** Waits until the leaves below a path, each written {@code name=value}, include each of these texts. */
    void expect(String path, String... texts) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            String shown = new TreeMap<>(leaves())
                    .entrySet().stream()
                            .filter(leaf -> leaf.getKey().startsWith(path + "/")
                                    && leaf.getKey().lastIndexOf('/') == path.length())
                            .map(leaf -> leaf.getKey().substring(path.length() + 1) + "="
                                    + leaf.getValue().replace("\"", ""))
                            .collect(Collectors.joining("\n"));
            assertThat(shown).as("%s in %s", path, reported()).contains(texts);
        });
    }

    /** As {@link #expect}, for the deployment {@code hello} on a cluster. */
    void expectOn(String cluster, String... texts) {
        expect("/cluster[name=" + cluster + "]/state/deployment[name=hello]", texts);
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
