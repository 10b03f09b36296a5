package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.BOOLEAN;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.ChangeInfo;
import java.util.stream.Collectors;
import java.util.Optional;
import java.util.stream.Stream;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rooms with lamps, each room at a controller of its own, which may be behind a system; a lamp is created after its room. */
class ObjectsBackendTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TargetId HOUSE = new TargetId("house");
    private static final URI ONE = URI.create("http://one");
    private static final URI TWO = URI.create("http://two");
    private static final ObjectKind ROOM = new ObjectKind(1, "room", true);
    private static final ObjectKind LAMP = new ObjectKind(2, "lamp", true);
    private static final Duration SOON = Duration.ofMillis(20);

    private final FakeSystems systems = new FakeSystems(ROOM, LAMP);
    private final List<String> translated = new ArrayList<>();
    private final ObjectNode house = JSON.createObjectNode();
    private final Path folder;
    private ObjectsBackend backend;

    ObjectsBackendTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.backend = open();
        house.putArray("house:colour").addObject().put("name", "warm").put("kelvin", 2700);
        house.putArray("house:room");
        room("kitchen", ONE);
        room("attic", TWO);
    }

    private ObjectsBackend open() throws IOException {
        var settings = new ObjectsSettings(SOON, SOON, Duration.ofMinutes(5));
        return new ObjectsBackend(new Rooms(translated), systems, settings, folder, Set.of());
    }

    @AfterEach
    void close() {
        backend.close();
    }

    @Test
    void objectsAreCreatedInTheirOrderAndDeletedInReverse() throws Exception {
        apply();
        ((ArrayNode) house.path("house:room")).remove(1);
        apply();

        assertThat(systems.log())
                .containsSubsequence(
                        "put room 'attic'", "put lamp 'attic'", "delete lamp 'attic'", "delete room 'attic'");
    }

    @Test
    void onlyWhatAChangeCanTouchIsTranslatedAgain() throws Exception {
        apply();
        translated.clear();

        at("/house:room/0").put("lamps", 3);
        apply();

        assertThat(translated).containsExactly("kitchen");
    }

    @Test
    void whatAPartRefersToIsAReasonToTranslateItAgain() throws Exception {
        apply();
        translated.clear();
        int writes = systems.log().size();

        at("/house:colour/0").put("kelvin", 4000);
        apply();

        assertThat(translated).containsExactly("attic", "kitchen");
        assertThat(systems.log().subList(writes, systems.log().size()))
                .containsExactlyInAnyOrder("put lamp 'attic'", "put lamp 'kitchen'");
    }

    @Test
    void aSystemThatRefusesKeepsNoOtherFromTheChange() {
        systems.refuse(TWO, "no more rooms");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessage("no more rooms");

        assertThat(systems.objects(ONE, LAMP)).containsOnlyKeys("kitchen");
        assertThat(status(TWO)).isEqualTo("refused");
        assertThat(status(ONE)).isEqualTo("in-sync");
    }

    @Test
    void aSystemThatIsSilentGetsItsPartWhenItIsBack() {
        backend.resume(Map.of());
        systems.silence(TWO);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        assertThat(status(TWO)).isEqualTo("unreachable");

        systems.behave(TWO);
        await().untilAsserted(() -> {
            assertThat(systems.objects(TWO, LAMP)).containsOnlyKeys("attic");
            assertThat(status(TWO)).isEqualTo("in-sync");
        });
    }

    @Test
    void aChangeThatNeedsNothingOfASystemDoesNotMakeItInSync() throws Exception {
        apply();
        backend.close();
        systems.silence(TWO);
        var once = new ObjectsSettings(Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1));
        backend = new ObjectsBackend(new Rooms(translated), systems, once, folder, Set.of());
        backend.resume(Map.of());
        await().until(() -> status(TWO).equals("unreachable"));

        at("/house:room/0").put("lamps", 3);
        apply();

        assertThat(status(TWO)).isEqualTo("unreachable");
    }

    @Test
    void aSystemThatForgotIsRepairedAndTheWorkOfOthersStays() throws Exception {
        var foreign = new ObjectKey(ROOM, ONE, "cellar");
        backend.resume(Map.of());
        apply();

        systems.forget(ONE);
        systems.tamper(foreign, JSON.createObjectNode());

        await().untilAsserted(() -> assertThat(systems.objects(ONE, ROOM)).containsOnlyKeys("cellar", "kitchen"));
    }

    @Test
    void aRestartedAdapterDeletesWhatItMadeBefore() throws Exception {
        apply();
        backend.close();

        backend = open();
        house.removeAll();
        apply();

        assertThat(systems.objects(ONE, ROOM)).isEmpty();
        assertThat(systems.objects(TWO, ROOM)).isEmpty();
    }

    @Test
    void whatARefusedChangeFindsAtASystemIsAsItWasAfterwards() {
        var cellar = new ObjectKey(LAMP, ONE, "cellar");
        var kitchen = new ObjectKey(LAMP, ONE, "kitchen");
        ObjectNode handmade = JSON.createObjectNode().put("count", 9);
        systems.tamper(cellar, handmade);
        systems.tamper(kitchen, handmade);
        room("cellar", ONE);
        systems.refuse(kitchen, "no more lamps");

        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);
        house.putArray("house:room");
        assertThatCode(this::apply).doesNotThrowAnyException();

        assertThat(systems.objects(ONE, LAMP)).isEqualTo(Map.of("cellar", handmade, "kitchen", handmade));
        assertThat(systems.objects(ONE, ROOM)).isEmpty();
        assertThat(systems.log()).containsSubsequence("put lamp 'cellar'", "put lamp 'cellar'");
    }

    @Test
    void whatOthersChangedAgainSinceStaysAsTheyWantIt() {
        var cellar = new ObjectKey(LAMP, ONE, "cellar");
        ObjectNode theirs = JSON.createObjectNode().put("count", 10);
        systems.tamper(cellar, JSON.createObjectNode().put("count", 9));
        room("cellar", ONE);
        systems.holdUp(new ObjectKey(LAMP, ONE, "kitchen"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        systems.tamper(cellar, theirs);
        house.putArray("house:room");
        assertThatCode(this::apply).doesNotThrowAnyException();

        assertThat(systems.objects(ONE, LAMP)).isEqualTo(Map.of("cellar", theirs));
    }

    @Test
    void othersGetBackWhatTheyHadAlsoWhenTheLastOfSeveralRequestsDidNotArrive() {
        var cellar = new ObjectKey(LAMP, ONE, "cellar");
        ObjectNode handmade = JSON.createObjectNode().put("count", 9);
        systems.tamper(cellar, handmade);
        room("cellar", ONE);
        systems.holdUp(new ObjectKey(LAMP, ONE, "kitchen"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        at("/house:room/2").put("lamps", 5);
        systems.holdUp(cellar);
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        house.putArray("house:room");
        assertThatCode(this::apply).doesNotThrowAnyException();

        assertThat(systems.objects(ONE, LAMP)).isEqualTo(Map.of("cellar", handmade));
    }

    @Test
    void anObjectOfOthersThatTheSystemDoesNotTakeBackIsInTheWayOfNoChange() {
        var cellar = new ObjectKey(LAMP, ONE, "cellar");
        systems.tamper(cellar, JSON.createObjectNode().put("count", 9));
        room("cellar", ONE);
        systems.holdUp(new ObjectKey(LAMP, ONE, "kitchen"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        systems.refuse(cellar, "no more lamps");
        ((ArrayNode) house.path("house:room")).remove(2);

        assertThatCode(this::apply).doesNotThrowAnyException();
        assertThat(systems.objects(ONE, LAMP)).containsOnlyKeys("cellar", "kitchen");
    }

    @Test
    void whatWasNeverSentIsNotTheAdaptersOwn() {
        var cellar = new ObjectKey(LAMP, ONE, "cellar");
        ObjectNode handmade = JSON.createObjectNode().put("count", 9);
        room("cellar", ONE);
        systems.holdUp(cellar); // so that the lamp of the kitchen does not get its turn
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        systems.tamper(new ObjectKey(LAMP, ONE, "kitchen"), handmade);
        systems.refuse(cellar, "no more lamps");
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        assertThat(systems.objects(ONE, LAMP)).isEqualTo(Map.of("kitchen", handmade));
    }

    @Test
    void whatOthersDeletedIsNotMadeAgainForThemWhenALateRequestArrives() throws Exception {
        systems.tamper(
                new ObjectKey(LAMP, ONE, "kitchen"), JSON.createObjectNode().put("count", 9));
        systems.holdUp(new ObjectKey(LAMP, ONE, "kitchen"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        systems.forget(ONE);
        house.putArray("house:room");
        apply();

        systems.arrive();
        backend.resume(Map.of());

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).isEmpty());
    }

    @Test
    void aRequestThatArrivesAfterTheDeleteLeavesNothingBehind() throws Exception {
        backend.resume(Map.of());
        loseTheLampOfTheKitchen();

        systems.arrive();

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).isEmpty());
        assertThat(status(ONE)).isEqualTo("none");
    }

    @Test
    void aRequestThatTheClientRepeatedLeavesNothingBehindEither() throws Exception {
        backend.resume(Map.of());
        systems.holdUpFirst(new ObjectKey(LAMP, ONE, "kitchen"));
        apply();
        house.putArray("house:room");
        apply();

        systems.arrive();

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).isEmpty());
    }

    @Test
    void anEndpointThatCannotBeAskedForLateRequestsKeepsNoOtherFromItsRepair() throws Exception {
        at("/house:room/1").put("system", ONE.toString());
        systems.holdUp(new ObjectKey(LAMP, TWO, "attic"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        ((ArrayNode) house.path("house:room")).remove(1);
        apply();

        systems.silence(TWO);
        systems.forget(ONE);
        backend.resume(Map.of());

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).containsOnlyKeys("kitchen"));
    }

    @Test
    void aRequestThatWasRefusedWhenItWasRepeatedLeavesNothingBehindEither() {
        var lamp = new ObjectKey(LAMP, ONE, "kitchen");
        systems.holdUpFirst(lamp);
        systems.refuse(lamp, "no more lamps");
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        systems.arrive();
        backend.resume(Map.of());

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).isEmpty());
    }

    @Test
    void whatArrivedLateIsNotTakenForTheWorkOfOthers() throws Exception {
        loseTheLampOfTheKitchen();
        systems.arrive();
        room("kitchen", ONE);
        room("pantry", ONE);
        systems.refuse(new ObjectKey(LAMP, ONE, "pantry"), "no more lamps");

        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        assertThat(systems.objects(ONE, LAMP)).isEmpty();
    }

    @Test
    void aRequestThatArrivesLateOverTheWorkOfOthersIsTakenBack() throws Exception {
        ObjectNode handmade = JSON.createObjectNode().put("count", 9);
        systems.tamper(new ObjectKey(LAMP, ONE, "kitchen"), handmade);
        backend.resume(Map.of());
        loseTheLampOfTheKitchen();

        systems.arrive();

        await().untilAsserted(() -> assertThat(systems.objects(ONE, LAMP)).isEqualTo(Map.of("kitchen", handmade)));
    }

    @Test
    void anObjectOfAnotherTargetIsNotTakenOver() throws Exception {
        apply();

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.apply(new TargetId("other"), new Configuration(house.deepCopy())))
                .withMessageContaining("belongs to another target");
    }

    @Test
    void anObjectThatMayStillArriveForAnotherTargetIsNotToBeHadYet() throws Exception {
        ObjectNode same = house.deepCopy();
        loseTheLampOfTheKitchen();

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> backend.apply(new TargetId("other"), new Configuration(same)))
                .withMessageContaining("may still arrive");
    }

    @Test
    void aLedgerThatCannotBeWrittenForAWhileKeepsNobodyFromTheSystemsLater() throws Exception {
        ObjectsBackend another = open();
        Path inTheWay = Files.createDirectories(folder.resolve("ledgers/house.ledger.next")); // as good as a full disk
        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> another.apply(HOUSE, new Configuration(house)));

        Files.delete(inTheWay);

        assertThat(CompletableFuture.supplyAsync(() -> isAccepted(another)))
                .succeedsWithin(Duration.ofSeconds(20), BOOLEAN)
                .isTrue();
        another.close();
    }

    @Test
    void afterALossOfItsFilesTheAdapterDeletesWhatItMadeAndNothingOfOthers() throws Exception {
        apply();
        var theirs = JSON.createObjectNode().put("count", 9);
        systems.tamper(new ObjectKey(LAMP, ONE, "cellar"), theirs);
        systems.tamper(new ObjectKey(LAMP, ONE, "garden"), theirs);
        room("cellar", ONE); // never arrived
        restartEmpty();
        house.putArray("house:room");
        systems.silence(TWO);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        assertThat(status(TWO)).isEqualTo("unreachable");
        assertThat(systems.objects(ONE, LAMP)).containsOnlyKeys("cellar", "garden");

        systems.behave(TWO);
        apply();
        assertThat(systems.objects(TWO, LAMP)).isEmpty();
    }

    @Test
    void refusalAfterALossOfItsFilesLeavesEverythingAsItWas() throws Exception {
        apply();
        restartEmpty();
        at("/house:room/0").put("name", "cellar");
        systems.refuse(new ObjectKey(LAMP, ONE, "cellar"), "too dark");

        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        assertThat(systems.objects(ONE, ROOM)).containsOnlyKeys("kitchen");
        assertThat(systems.objects(ONE, LAMP)).containsOnlyKeys("kitchen");
    }

    private void restartEmpty() throws IOException {
        backend.close();
        Files.delete(folder.resolve("ledgers/house.ledger"));
        backend = open();
        backend.remind(HOUSE, List.of(new Configuration(house.deepCopy())));
    }

    /** It was sent and not answered, and then deleted before it was there. */
    private void loseTheLampOfTheKitchen() throws BackendException {
        systems.holdUp(new ObjectKey(LAMP, ONE, "kitchen"));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        house.putArray("house:room");
        apply();
    }

    private boolean isAccepted(ObjectsBackend by) {
        try {
            by.apply(HOUSE, new Configuration(house));
            return true;
        } catch (BackendException e) {
            return false;
        }
    }

    private void room(String name, URI controller) {
        ((ArrayNode) house.path("house:room"))
                .addObject()
                .put("name", name)
                .put("controller", controller.toString())
                .put("colour", "warm")
                .put("lamps", 1);
    }

    private ObjectNode at(String pointer) {
        return (ObjectNode) house.at(pointer);
    }

    /** The change has consent to take over the rooms and their lamps. */
    private void apply() throws BackendException {
        Set<String> objects = house.findValuesAsText("name").stream()
                .flatMap(name -> Stream.of(ONE, TWO)
                        .flatMap(system -> Stream.of(ROOM, LAMP).map(kind -> new ObjectKey(kind, system, name).toString())))
                .collect(Collectors.toSet());
        backend.apply(
                HOUSE,
                new Configuration(house.deepCopy()),
                new ChangeInfo(Optional.empty(), false, false, 0, Set.of(), false, false, objects));
    }

    private String status(URI system) {
        try {
            for (var entry : JSON.readTree(backend.state(HOUSE)).at("/trimtab-adapter:systems/system")) {
                if (entry.path("name").asText().equals(system.toString())) {
                    return entry.path("status").asText();
                }
            }
            return "none";
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** @param translated gets the name of each room that is translated */
    private record Rooms(List<String> translated) implements Translation {
        @Override
        public boolean isAllOrNothing() {
            return true;
        }

        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.list("house:room", "name");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode room, Wanted wanted) throws UntranslatableException {
            String name = room.text("name");
            translated.add(name);
            URI controller = URI.create(room.text("controller"));
            URI system = room.optionalText("system").map(URI::create).orElse(controller);
            ConfigNode colour = configuration.entry("house:colour", "name", room, "colour");
            ObjectNode lamp =
                    JSON.createObjectNode().put("count", room.number("lamps")).put("kelvin", colour.number("kelvin"));
            wanted.add(new WantedObject(
                    new ObjectKey(ROOM, controller, name), system, room.path(), JSON.createObjectNode()));
            wanted.add(new WantedObject(new ObjectKey(LAMP, controller, name), system, room.path(), lamp));
        }
    }
}
