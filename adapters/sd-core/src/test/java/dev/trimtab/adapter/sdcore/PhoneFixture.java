package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The adapter before a simulated core, for tests that ask what a device gets there. */
abstract class PhoneFixture {
    static final String A = "208930100000011";
    static final String B = "208930100000012";
    static final String HALL = "/site[site-id=hall]";
    static final String ALPHA = HALL + "/slice[slice-id=hall-alpha]";
    static final String LASTS = "lasts as it is until the device attaches again";
    private static final Duration SOON = Duration.ofMillis(20);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(30), 1, SOON, SOON, SOON, Duration.ofMinutes(5));

    final SimulatedSdCore core = SimulatedSdCore.start();
    final Works acme = new Works("acme").addSite("hall", 1, core);
    final Works other = new Works("other").addSite("yard", 2, core);
    ObjectsBackend backend;

    @TempDir
    Path folder;

    /** Its checks in the background begin when it is resumed. */
    @BeforeEach
    void open() throws IOException {
        backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
    }

    @AfterEach
    void close() {
        backend.close();
        core.close();
    }

    /** The configuration that was applied last. */
    Configuration applied = new Configuration(JsonNodeFactory.instance.objectNode());

    void apply(Works works) throws BackendException {
        backend.apply(works.id, works.configuration());
        applied = works.configuration();
    }

    void assertRefused(Works works, String... words) {
        int writes = core.writes();
        assertThat(backend.preview(works.id, works.configuration()))
                .singleElement()
                .satisfies(preview -> {
                    assertThat(preview.isRefusal()).isTrue();
                    assertThat(preview.text()).contains(words);
                });
        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> apply(works))
                .withMessageContainingAll(words);
        assertThat(core.writes()).isEqualTo(writes);
    }

    /** Leaves core and ledgers as a release did that checked nothing, and starts the adapter on them. */
    void storeUnchecked(Works... all) throws IOException, BackendException {
        backend.close();
        try (var earlier = new ObjectsBackend(
                new SdCoreTranslation(), new Unchecked(), ObjectsSettings.defaults(), folder, Set.of())) {
            for (Works works : all) {
                earlier.apply(works.id, works.configuration());
            }
        }
        open();
        for (Works works : all) {
            apply(works);
        }
    }

    Attachment.Session attach(String imsi) {
        Attachment attachment = core.phones().attach(imsi);
        assertThat(attachment).isInstanceOf(Attachment.Session.class);
        return (Attachment.Session) attachment;
    }

    /** What is not in effect, apart from sessions that last. */
    List<Remark> listed(Works works) {
        return backend.remarks(works.id).stream()
                .filter(remark -> remark.status() != Remark.Status.NOT_NEEDED
                        && !remark.reason().contains(LASTS))
                .toList();
    }

    List<String> listedPaths(Works works) {
        return listed(works).stream().map(remark -> remark.path().toString()).toList();
    }

    private static final class Unchecked implements SystemClient {
        private final JsonHttp http = new JsonHttp(HttpPatience.defaults(), Login.NONE);

        @Override
        public List<ObjectKind> kinds() {
            return List.of(new ObjectKind(1, "device group", true), new ObjectKind(2, "network slice", true));
        }

        @Override
        public void put(WantedObject object, boolean isKnown) throws BackendException {
            ObjectKey key = object.key();
            URI uri = URI.create(key.endpoint() + "/v1/" + key.kind().name().replace(' ', '-') + "/" + key.name());
            http.send("POST", uri, object.body()).orRefuse(key.toString());
        }

        @Override
        public void delete(ObjectKey key) {
            throw new IllegalStateException("it only creates");
        }

        @Override
        public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) {
            return Map.of();
        }

        @Override
        public void close() {
            http.close();
        }
    }
}
