package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangResources;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of objects that were there before the adapter. The system has the record {@code theirs} at first. */
class ProvenanceTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final LoadedModel MODEL = AdapterModel.load(new ModelDescription(
            new ModelId("hosts", "1.0.0"),
            "Hosts",
            new YangResources(ProvenanceTest.class.getClassLoader())
                    .implemented("yang/hosts", "hosts")
                    .sources()));
    private static final TargetId LAB = new TargetId("lab");
    private static final URI SERVER = URI.create("http://names");
    private static final ObjectKind RECORD = new ObjectKind(1, "record", true);
    private static final ObjectKey THEIRS = new ObjectKey(RECORD, SERVER, "theirs");
    private static final ChangeInfo UNDO = new ChangeInfo(Optional.empty(), true, false);

    private final FakeSystems systems = new FakeSystems(RECORD);
    private final FakeContext context;
    private ObjectsBackend backend;

    ProvenanceTest(@TempDir Path folder) throws IOException, BackendException {
        context = new FakeContext(MODEL, folder);
        systems.tamper(THEIRS, body("before"));
        backend = open();
        TakeOvers.apply(backend, LAB, hosts("ours", "theirs"), ChangeInfo.NONE);
    }

    private ObjectsBackend open() throws IOException {
        Translation translation = (configuration, _, wanted) -> configuration
                .list("hosts:host", "name")
                .forEach(host -> wanted.add(new WantedObject(
                        new ObjectKey(RECORD, SERVER, host.key("name")), SERVER, host.path(), body("configured"))));
        return new ObjectsBackend(translation, systems, ObjectsSettings.defaults(), context);
    }

    private void restart() throws IOException {
        backend.close();
        backend = open();
    }

    @AfterEach
    void close() {
        backend.close();
    }

    @Test
    void anUndoDeletesWhatWasCreatedAndGivesBackWhatWasAdopted() throws Exception {
        restart();
        assertThat(backend.preview(LAB, hosts(), true))
                .extracting(Preview::text)
                .containsExactly("delete record 'ours' of http://names\nrelease record 'theirs' of http://names\n");

        backend.apply(LAB, hosts(), UNDO);

        assertThat(held()).isEqualTo(Map.of("theirs", body("before")));
        assertThat(context.storage().read("")).isEmpty();
    }

    @Test
    void whatOthersHaveChangedSinceIsReleasedAsItIs() throws Exception {
        systems.tamper(THEIRS, body("later"));

        backend.apply(LAB, hosts(), UNDO);

        assertThat(held()).isEqualTo(Map.of("theirs", body("later")));
    }

    @Test
    void aDeleteDeletesWhatWasAdopted() throws Exception {
        backend.apply(LAB, hosts());

        assertThat(held()).isEmpty();
    }

    @Test
    void anUndoThatFailedCountsAfterARestartWhenALaterChangeArrives() throws Exception {
        failAnUndo();
        restart();

        backend.apply(LAB, hosts("other"));

        assertThat(held()).containsOnlyKeys("theirs", "other");
    }

    @Test
    void itCountsNoMoreOnceTheObjectIsConfiguredAgain() throws Exception {
        failAnUndo();
        backend.apply(LAB, hosts("theirs"));

        backend.apply(LAB, hosts());

        assertThat(held()).isEmpty();
    }

    private void failAnUndo() {
        systems.silence(SERVER);
        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> backend.apply(LAB, hosts(), UNDO));
        systems.behave(SERVER);
    }

    @Test
    void theEntriesOfAnOlderLedgerCountAsAdopted() throws Exception {
        for (Map.Entry<String, String> entry : context.storage().read("").entrySet()) {
            ObjectNode older =
                    JSON.readValue(entry.getValue(), ObjectNode.class).remove(List.of("provenance", "original"));
            context.storage().write(Map.of(entry.getKey(), older.toString()));
        }
        restart();

        backend.apply(LAB, hosts("ours"), UNDO);
        assertThat(held()).containsOnlyKeys("ours", "theirs");

        backend.apply(LAB, hosts());
        assertThat(held()).containsOnlyKeys("theirs");
    }

    @Test
    void aDeposedLeaderNeitherWritesNorDeletesNorReleases() {
        List<String> writes = systems.log();
        context.lead(false);

        for (Configuration next : List.of(hosts("ours", "theirs", "new"), hosts("theirs"), hosts("ours"))) {
            assertThatExceptionOfType(BackendUnavailableException.class)
                    .isThrownBy(() -> backend.apply(LAB, next, UNDO))
                    .withMessageContaining("does not lead");
        }

        assertThat(systems.log()).isEqualTo(writes);
    }

    private Map<String, JsonNode> held() {
        return systems.objects(SERVER, RECORD);
    }

    private static ObjectNode body(String address) {
        return JSON.createObjectNode().put("address", address);
    }

    private static Configuration hosts(String... names) {
        ObjectNode json = JSON.createObjectNode();
        for (String name : names) {
            json.withArrayProperty("hosts:host").addObject().put("name", name);
        }
        return new Configuration(json);
    }
}
