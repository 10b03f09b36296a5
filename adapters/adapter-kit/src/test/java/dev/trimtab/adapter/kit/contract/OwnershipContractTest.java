package dev.trimtab.adapter.kit.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.YangResources;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The kit keeps the contract, and the contract finds a client that does not. */
class OwnershipContractTest {
    private static final LoadedModel MODEL = AdapterModel.load(new ModelDescription(
            new ModelId("hosts", "1.0.0"),
            "Hosts",
            new YangResources(OwnershipContractTest.class.getClassLoader())
                    .implemented("yang/hosts", "hosts")
                    .sources()));
    private static final ObjectKind RECORD = new ObjectKind(1, "record", true);
    private static final URI SERVER = URI.create("http://names");

    private final java.nio.file.Path folder;

    enum Fault {
        NONE,
        REPLACES,
        DELETES_ON_RELEASE,
        NAMES_NOTHING,
        DELETES_A_NEIGHBOUR
    }

    OwnershipContractTest(@TempDir java.nio.file.Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKitDestroysNothingByAccident(boolean inBackground) throws IOException {
        for (int seed = 0; seed < Scale.of(3, 100); seed++) {
            OwnershipContract.check(new Hosts(inBackground, Fault.NONE), new FakeContext(MODEL, folder), seed, 4);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REPLACES, 'had theirs, and has'",
        "DELETES_ON_RELEASE, an undo has deleted it",
        "NAMES_NOTHING, no effect named",
        "DELETES_A_NEIGHBOUR, nobody has removed it"
    })
    void aFaultyClientIsFound(Fault fault, String words) {
        assertThatThrownBy(() -> OwnershipContract.check(new Hosts(false, fault), new FakeContext(MODEL, folder), 1, 2))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKitKeepsTheRulesOfDelivery(boolean inBackground) throws IOException {
        DeliveryContract.check(new Hosts(inBackground, Fault.NONE), new FakeContext(MODEL, folder));
    }

    @Test
    void aBrokenRuleIsNamed() {
        assertThatThrownBy(() -> DeliveryContract.check(
                        new Hosts(false, Fault.DELETES_ON_RELEASE), new FakeContext(MODEL, folder)))
                .hasMessageStartingWith("rule 2, an import");
    }

    private static ObjectKey key(String name) {
        return new ObjectKey(RECORD, SERVER, name);
    }

    private static ObjectNode body(String address) {
        return JsonNodeFactory.instance.objectNode().put("address", address);
    }

    /** Records of a name server, to which people add a note. */
    private static final class Hosts implements Subject, Translation, SystemClient {
        private final FakeSystems systems = new FakeSystems(RECORD);
        private final boolean inBackground;
        private volatile String refused = "";
        private final Fault fault;

        Hosts(boolean inBackground, Fault fault) {
            this.inBackground = inBackground;
            this.fault = fault;
        }

        @Override
        public Backend start(AdapterContext context) throws IOException {
            Duration soon = Duration.ofMillis(20);
            return new ObjectsBackend(this, this, new ObjectsSettings(soon, soon, Duration.ofMinutes(5)), context);
        }

        @Override
        public String configuration(SortedMap<Integer, Integer> variants) {
            return variants.entrySet().stream()
                    .map(host -> "{\"name\": \"h%d\", \"address\": \"a%d\"}".formatted(host.getKey(), host.getValue()))
                    .collect(Collectors.joining(",", "{\"hosts:host\": [", "]}"));
        }

        @Override
        public void plant(int entry, boolean isMarked) {
            systems.tamper(key("h" + entry), body("a0").put("note", "theirs"));
        }

        @Override
        public boolean edit(int entry, int variant) {
            systems.tamper(key("h" + entry), body("a" + variant));
            return true;
        }

        @Override
        public long writes() {
            return systems.log().size();
        }

        @Override
        public Optional<Disturbance> outage() {
            systems.silence(SERVER);
            return Optional.of(() -> systems.behave(SERVER));
        }

        @Override
        public Optional<Disturbance> refusal(int entry) {
            refused = "h" + entry;
            return Optional.of(() -> refused = "");
        }

        private JsonNode held(String name) {
            return systems.objects(SERVER, RECORD).getOrDefault(name, MissingNode.getInstance());
        }

        @Override
        public Map<String, Held> objects(int entry) {
            String name = "h" + entry;
            JsonNode held = held(name);
            return held.isMissingNode()
                    ? Map.of()
                    : Map.of(
                            name,
                            new Held(
                                    Path.parse("/host[name=" + name + "]"),
                                    held.path("note").asText()));
        }

        @Override
        public boolean holds(int entry, int variant) {
            return held("h" + entry).path("address").asText().equals("a" + variant);
        }

        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.list("hosts:host", "name");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode host, Wanted wanted) throws UntranslatableException {
            wanted.add(new WantedObject(key(host.text("name")), SERVER, host.path(), body(host.text("address"))));
        }

        @Override
        public List<ObjectKind> kinds() {
            return systems.kinds();
        }

        @Override
        public boolean convergesInBackground() {
            return inBackground;
        }

        @Override
        public void put(WantedObject object, boolean isKnown) throws BackendException {
            if (object.key().name().equals(refused) && !held(refused).equals(object.body())) {
                throw BackendRefusedException.ofNodes(Map.of(object.origin(), "it is locked"));
            }
            ObjectNode body = fault != Fault.REPLACES && held(object.key().name()) instanceof ObjectNode there
                    ? there.deepCopy().setAll(object.body())
                    : object.body();
            systems.put(new WantedObject(object.key(), SERVER, object.origin(), body), isKnown);
        }

        @Override
        public void delete(ObjectKey key) throws BackendException {
            systems.delete(key);
            if (fault == Fault.DELETES_A_NEIGHBOUR) {
                systems.delete(key("h1"));
            }
        }

        @Override
        public void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
            if (fault == Fault.DELETES_ON_RELEASE) {
                delete(key);
            } else {
                SystemClient.super.release(key, original);
            }
        }

        @Override
        public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
            return systems.read(endpoint, keys);
        }

        @Override
        public boolean hasDestructiveEffects() {
            return fault != Fault.NAMES_NOTHING;
        }

        @Override
        public List<DestructiveEffect> effects(List<ObjectChange> changes) {
            return changes.stream()
                    .filter(change -> change instanceof ObjectChange.Deleted)
                    .map(ObjectChange.Deleted.class::cast)
                    .map(deleted -> new DestructiveEffect(
                            SERVER.toString(),
                            DestructiveEffect.Kind.DELETE,
                            deleted.before().origin(),
                            "delete " + deleted.before().key() + ", " + deleted.ownership()))
                    .toList();
        }

        @Override
        public void close() {}
    }
}
