package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The adapter as it runs inside the server, before a simulated core. The card of device {@code a} has keys, which the core lacks. */
abstract class KeysFixture {

    static final String IMSI = "208930100000099";
    static final String K = "465b5ce8b199b49faa5f0a2ee238a6bc";
    static final String OP = "cdc202d5123e20f62b6d676ac72cb318";
    static final String OPC = "cd63cb71954a9f4e48a5994e37a02baf";
    static final String OTHER_K = "0396eb317b6d1c36f19c1c84cd6ffd16";
    static final String OTHER_OPC = "53c15671c60a4b731c55b4a441c0bde2";
    static final String CARD = "/site[site-id=hall]/sim-card[sim-id=a]";

    private static final Duration SOON = Duration.ofMillis(20);
    static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(30), 1, SOON, SOON, Duration.ofMinutes(5), Duration.ofMinutes(5));

    final SimulatedSdCore core = SimulatedSdCore.start();
    final Works acme = new Works("acme").addSite("hall", 1, core);
    final ObjectNode card = acme.at("/sim-card/0").put("imsi", IMSI);
    final ObjectNode keys = card.putObject(SimCards.KEYS).put("k", K).put("opc", OPC);

    /** Each status with its reason that the core has had. */
    final List<String> statuses = new CopyOnWriteArrayList<>();

    FakeContext context;
    ObjectsBackend backend;

    @TempDir
    Path folder;

    @BeforeEach
    void open() throws IOException {
        context = new FakeContext(AdapterModel.load(new Aether21Plugin().describe()), folder);
        start();
    }

    @AfterEach
    void close() {
        backend.close();
        core.close();
    }

    private void start() throws IOException {
        var started = new ObjectsBackend(
                new SdCoreTranslation(),
                SdCoreAdapter.client(
                        SETTINGS,
                        context.encryptedFile(Subscribers.FILE),
                        CoreOptions.NONE,
                        context.access().proxies()),
                SETTINGS.objects(),
                context);
        backend = started;
    }

    /** Starts the checks in the background. */
    void watch() {
        ObjectsBackend watched = backend;
        watched.onStateChange(target -> statuses.add(status(watched, target)));
        watched.resume(Map.of());
    }

    /** Another node leads: it has the storage, and neither memory nor cache. */
    void changeLeader() throws IOException {
        backend.close();
        Files.deleteIfExists(context.cacheFolder().resolve(Subscribers.FILE));
        start();
    }

    void restore(Map<String, String> backup) throws IOException {
        backend.close();
        context.restore(backup);
        start();
    }

    void apply() throws BackendException {
        backend.apply(acme.id, acme.configuration());
    }

    Attachment attach() {
        return core.phones().attach(IMSI, K, OPC);
    }

    void assertAttaches() {
        assertThat(attach()).isInstanceOf(Attachment.Session.class);
    }

    long sqn() {
        return core.sequenceNumber(IMSI).orElseThrow();
    }

    String status() {
        return status(backend, acme.id);
    }

    private static String status(Backend backend, TargetId target) {
        JsonNode system = state(backend, target).at("/trimtab-adapter:systems/system/0");
        return (system.path("status").asText() + " " + system.path("reason").asText()).strip();
    }

    JsonNode site() {
        return state(backend, acme.id).at("/onf-site:site/0");
    }

    private static JsonNode state(Backend backend, TargetId target) {
        try {
            return new ObjectMapper().readTree(backend.state(target));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is not in effect, apart from sessions that last. */
    List<String> listed() {
        return backend.remarks(acme.id).stream()
                .filter(remark -> remark.status() != Remark.Status.NOT_NEEDED
                        && !remark.reason().contains(PhoneFixture.LASTS))
                .map(remark -> remark.status() + " " + remark.path())
                .toList();
    }
}
