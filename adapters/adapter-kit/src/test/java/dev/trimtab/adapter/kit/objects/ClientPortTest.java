package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.model.TargetId;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The optional parts of the client port, with racks and the devices that refer to them. */
@SuppressWarnings("NullAway.Init") // each test opens the backend
class ClientPortTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TargetId LAB = new TargetId("lab");
    private static final URI ONE = URI.create("http://one");
    private static final URI TWO = URI.create("http://two");
    private static final ObjectKind RACK = new ObjectKind(1, "rack", true);
    private static final ObjectKind DEVICE = new ObjectKind(2, "device", true);
    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration NEVER = Duration.ofHours(1);

    private final FakeSystems systems = new FakeSystems(RACK, DEVICE);
    private final ObjectNode lab = JSON.createObjectNode();
    private final List<String> commits = new CopyOnWriteArrayList<>();
    private final AtomicInteger identifiers = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private final Set<URI> starting = ConcurrentHashMap.newKeySet();
    private final Set<URI> disconnected = ConcurrentHashMap.newKeySet();
    private final CountDownLatch twoAnswers = new CountDownLatch(1);
    private volatile boolean isTwoSlow;
    private volatile boolean isCommitLost;
    private boolean isBatched;
    private boolean isBackground;
    private boolean isWatching;
    private ClientContext context;
    private ObjectsBackend backend;

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        twoAnswers.countDown();
        backend.close();
    }

    @Test
    void anObjectGetsTheIdentifierOfWhatItRefersToAlsoAfterARestart() throws Exception {
        open(NEVER);
        rack("a", ONE, 1);
        apply(1);
        backend.close();
        open(NEVER);

        rack("a", ONE, 2);
        apply(2);

        assertThat(systems.objects(ONE, DEVICE).get("a")).hasToString("{\"rack\":1,\"units\":2}");
        assertThat(identifiers).hasValue(2);
    }

    @Test
    void aReferenceFollowsAnObjectThatHadToBeCreatedAgain() throws Exception {
        open(SOON);
        rack("a", ONE, 1);
        apply(1);

        systems.delete(new ObjectKey(RACK, ONE, "a"));

        await().until(() -> device(ONE, "a").path("rack").asInt() == 3);
    }

    @Test
    void oneChangeIsOneCommitAndAChangeWithoutWritesIsNone() throws Exception {
        isBatched = true;
        open(NEVER);
        rack("a", ONE, 1);
        rack("b", ONE, 1);
        apply(7);
        apply(8);
        lab.withArray("lab:rack").remove(0);
        apply(9);

        assertThat(commits).containsExactly("7: 4 writes", "9: 2 writes");
    }

    @Test
    void writesWhoseCommitFailedAreSentAgain() throws Exception {
        isBatched = true;
        open(NEVER);
        rack("a", ONE, 1);
        isCommitLost = true;
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> apply(1));

        isCommitLost = false;
        apply(1);

        assertThat(commits).containsExactly("1: 2 writes");
    }

    @Test
    void aSystemIsWaitingUntilItsWatchSaysThatItIsReady() throws Exception {
        isWatching = true;
        starting.add(ONE);
        open(NEVER);
        rack("a", ONE, 1);
        apply(1);
        assertThat(health(ONE)).isEqualTo("waiting accepted, not ready yet: it starts");

        starting.clear();
        context.changed(ONE);

        await().until(() -> health(ONE).equals("in-sync "));
    }

    @Test
    void aWatchedSystemIsNotPolledAndItsDriftIsRepairedOnAnEvent() throws Exception {
        isWatching = true;
        open(SOON);
        rack("a", ONE, 1);
        apply(1);
        var seen = new AtomicInteger(-1);
        await().pollInterval(SOON.multipliedBy(10)).until(() -> seen.getAndSet(reads.get()) == reads.get());

        systems.forget(ONE);
        context.changed(ONE);

        await().until(() -> systems.objects(ONE, DEVICE).containsKey("a"));
    }

    @Test
    void inTheBackgroundASystemThatHangsHoldsUpNoOtherAndNoLaterChange() throws Exception {
        isBackground = true;
        isTwoSlow = true;
        open(NEVER);
        rack("a", ONE, 1);
        rack("b", TWO, 1);
        apply(1);
        rack("a", ONE, 2);
        rack("b", TWO, 2);
        apply(2);

        await().until(() -> health(ONE).equals("in-sync "));
        assertThat(units(ONE, "a")).isEqualTo(2);
        assertThat(health(TWO)).startsWith("waiting");

        twoAnswers.countDown();
        await().until(() -> health(TWO).equals("in-sync "));
        assertThat(units(TWO, "b")).isEqualTo(2);
    }

    @Test
    void inTheBackgroundARefusedObjectHoldsUpNoOtherObject() throws Exception {
        isBackground = true;
        systems.refuse(new ObjectKey(DEVICE, ONE, "a"), "no such type");
        open(SOON);
        rack("a", ONE, 1);
        rack("b", ONE, 1);
        apply(1);
        await().until(() -> health(ONE).equals("refused no such type"));
        assertThat(units(ONE, "b")).isEqualTo(1);

        lab.withArray("lab:rack").remove(0);
        apply(2);

        await().until(() -> health(ONE).equals("in-sync "));
        assertThat(systems.objects(ONE, RACK)).containsOnlyKeys("b");
    }

    @Test
    void inTheBackgroundASystemThatWasAwayGetsEachTransactionAndOneThatIsRemovedIsLeft() throws Exception {
        isBackground = true;
        isBatched = true;
        systems.silence(ONE);
        open(SOON);
        for (int number = 1; number <= 3; number++) {
            rack("a", ONE, number);
            apply(number);
        }
        await().until(() -> health(ONE).startsWith("unreachable"));
        systems.behave(ONE);
        await().until(() -> health(ONE).equals("in-sync "));
        assertThat(commits).containsExactly("1: 2 writes", "2: 1 writes", "3: 1 writes");

        lab.removeAll();
        apply(4);

        await().until(() -> health(ONE).equals("none") && disconnected.contains(ONE));
        assertThat(systems.objects(ONE, RACK)).isEmpty();
    }

    @Test
    void inTheBackgroundAChangeOfOneOfManySystemsIsOneWriteAndOnePartOfTheState() throws Exception {
        isBackground = true;
        systems.silence(TWO);
        open(NEVER);
        int count = Scale.of(100, 1000);
        for (int i = 0; i < count; i++) {
            rack("r" + i, URI.create("http://s" + i), 1);
        }
        rack("b", TWO, 1);
        apply(1);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> backend.stateParts(LAB).orElseThrow().values().stream()
                        .noneMatch(part -> part.contains("waiting")));
        var before = backend.stateParts(LAB).orElseThrow();

        starting.add(URI.create("http://s7"));
        rack("r7", URI.create("http://s7"), 2);
        apply(2);

        await().until(() -> health(URI.create("http://s7")).contains("it starts"));
        assertThat(systems.log().stream().skip(2L * count)).containsExactly("put device 'r7'");
        assertThat(backend.stateParts(LAB).orElseThrow().entrySet())
                .filteredOn(part -> !part.getValue().equals(before.get(part.getKey())))
                .extracting(part -> part.getKey().toString())
                .containsExactly("/systems/system[name=http://s7]");
    }

    @Test
    void inTheBackgroundAChangeIsPendingUntilItsSystemsHaveItAlsoAfterARestart() throws Exception {
        isBackground = true;
        systems.silence(TWO);
        open(SOON);
        rack("a", ONE, 1);
        rack("b", TWO, 1);
        applyRevision(1);
        awaitDelivery(1, "pending 1 of 2 systems; the system 'http://two': ");

        backend.close();
        backend = new ObjectsBackend(
                new Racks(), new Client(), new ObjectsSettings(SOON, NEVER, NEVER), folder, Set.of());
        backend.resume(Map.of(LAB, new Configuration(lab.deepCopy())));
        rack("a", ONE, 2);
        applyRevision(2);

        awaitDelivery(2, "applied");
        awaitDelivery(1, "pending 1 of 2 systems; the system 'http://two': ");
        systems.behave(TWO);
        awaitDelivery(1, "applied");
        assertThat(units(TWO, "b")).isEqualTo(1);
    }

    @Test
    void inTheBackgroundARemovalWaitsForItsSystemAndAReleasedTargetLeavesNoChanges() throws Exception {
        isBackground = true;
        open(SOON);
        rack("a", ONE, 1);
        applyRevision(1);
        awaitDelivery(1, "applied");
        systems.silence(ONE);

        lab.removeAll();
        applyRevision(2);

        awaitDelivery(2, "pending 0 of 1 system; the system 'http://one': ");
        systems.behave(ONE);
        awaitDelivery(2, "applied");
        backend.release(LAB);
        applyRevision(1);
        assertThat(backend.deliveries(LAB)).extracting(Delivery::revision).containsExactly(1L);
    }

    private void applyRevision(long revision) throws BackendException {
        backend.apply(LAB, new Configuration(lab.deepCopy()), new ChangeInfo(Optional.empty(), false, false, revision));
    }

    private void awaitDelivery(long revision, String start) {
        await().untilAsserted(() -> assertThat(backend.deliveries(LAB))
                .filteredOn(delivery -> delivery.revision() == revision)
                .map(delivery -> delivery.status() + " " + delivery.reason())
                .singleElement()
                .asString()
                .startsWith(start));
    }

    @Test
    void aPreviewNamesTheWritesAndMakesNone() throws Exception {
        open(NEVER);
        rack("a", ONE, 1);
        rack("b", TWO, 1);
        apply(1);
        List<String> writes = systems.log();
        rack("a", ONE, 2);

        assertThat(backend.preview(LAB, new Configuration(lab.deepCopy())))
                .containsExactly(new Preview("http://one", "update device 'a' of http://one\n", false));

        assertThat(systems.log()).isEqualTo(writes);
        apply(2);
        assertThat(units(ONE, "a")).isEqualTo(2);
    }

    private void open(Duration checkInterval) throws IOException {
        backend = new ObjectsBackend(
                new Racks(), new Client(), new ObjectsSettings(checkInterval, NEVER, NEVER), folder, Set.of());
        backend.resume(Map.of());
    }

    private void rack(String name, URI system, int units) {
        lab.withArray("lab:rack").removeIf(rack -> rack.path("name").asText().equals(name));
        lab.withArray("lab:rack")
                .addObject()
                .put("name", name)
                .put("system", system.toString())
                .put("units", units);
    }

    private void apply(long number) throws BackendException {
        backend.apply(LAB, new Configuration(lab.deepCopy()), new TransactionInfo(number, "ada", "", Instant.EPOCH));
    }

    private int units(URI system, String device) {
        return device(system, device).path("units").asInt();
    }

    private JsonNode device(URI system, String name) {
        return systems.objects(system, DEVICE).getOrDefault(name, MissingNode.getInstance());
    }

    private String health(URI system) throws IOException {
        for (JsonNode entry : JSON.readTree(backend.state(LAB)).at("/trimtab-adapter:systems/system")) {
            if (entry.path("name").asText().equals(system.toString())) {
                return entry.path("status").asText() + " "
                        + entry.path("reason").asText();
            }
        }
        return "none";
    }

    private static final class Racks implements Translation {
        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.list("lab:rack", "name");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode rack, Wanted wanted) throws UntranslatableException {
            URI system = URI.create(rack.text("system"));
            var key = new ObjectKey(RACK, system, rack.key("name"));
            ObjectNode device = JSON.createObjectNode()
                    .<ObjectNode>set("rack", key.reference())
                    .put("units", rack.number("units"));
            wanted.add(new WantedObject(key, system, rack.path(), JSON.createObjectNode()));
            wanted.add(new WantedObject(new ObjectKey(DEVICE, system, key.name()), system, rack.path(), device));
        }
    }

    private final class Client implements SystemClient {
        @Override
        public List<ObjectKind> kinds() {
            return systems.kinds();
        }

        @Override
        public void attach(ClientContext given) {
            context = given;
        }

        @Override
        public void put(WantedObject object, boolean isKnown) throws BackendException {
            if (isTwoSlow && object.system().equals(TWO)) {
                await().forever().until(() -> twoAnswers.getCount() == 0);
            }
            systems.put(
                    new WantedObject(object.key(), object.system(), object.origin(), context.resolve(object.body())),
                    isKnown);
            if (context.identifier(object.key()).isEmpty()) {
                context.identify(object.key(), IntNode.valueOf(identifiers.incrementAndGet()));
            }
        }

        @Override
        public void delete(ObjectKey key) throws BackendException {
            systems.delete(key);
        }

        @Override
        public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
            reads.incrementAndGet();
            return systems.read(endpoint, keys);
        }

        @Override
        public boolean isHeld(JsonNode sent, JsonNode held) {
            return context.isHeld(sent, held);
        }

        @Override
        public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
            return isBatched
                    ? Optional.of(new Collected(
                            transaction.map(TransactionInfo::number).orElse(0L)))
                    : Optional.empty();
        }

        @Override
        public boolean wantsEachTransaction() {
            return isBatched;
        }

        @Override
        public Optional<String> notReady(URI system, List<WantedObject> wanted) {
            return starting.contains(system) ? Optional.of("it starts") : Optional.empty();
        }

        @Override
        public boolean isWatching(URI system) {
            return isWatching;
        }

        @Override
        public void disconnect(URI system) {
            disconnected.add(system);
        }

        @Override
        public boolean convergesInBackground() {
            return isBackground;
        }

        @Override
        public void close() {}

        private final class Collected implements Batch {
            private final long number;
            private final List<WantedObject> puts = new ArrayList<>();
            private final List<ObjectKey> deletes = new ArrayList<>();

            private Collected(long number) {
                this.number = number;
            }

            @Override
            public void put(WantedObject object, boolean isKnown) {
                puts.add(object);
            }

            @Override
            public void delete(ObjectKey key) {
                deletes.add(key);
            }

            @Override
            public void commit() throws BackendException {
                if (isCommitLost) {
                    throw new BackendUnavailableException("the commit got no answer");
                }
                for (WantedObject object : puts) {
                    Client.this.put(object, false);
                }
                for (ObjectKey key : deletes) {
                    Client.this.delete(key);
                }
                commits.add(number + ": " + (puts.size() + deletes.size()) + " writes");
            }
        }
    }
}
