package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("rare")
class InnerPartsTest {
    private static final ObjectKind LAMP = new ObjectKind(1, "lamp", true);
    private static final URI HUB = URI.create("http://hub");

    private final AtomicInteger translated = new AtomicInteger();

    private boolean isByKey;
    private int asked;

    /** A lamp takes the colour of its room. Two lamps with one label conflict. */
    private record Lamp(String colour, AtomicInteger translated) implements EntryTranslation {
        @Override
        public void translate(ConfigNode lamp, Wanted wanted) throws UntranslatableException {
            translated.incrementAndGet();
            wanted.add(new WantedObject(
                    new ObjectKey(LAMP, HUB, lamp.text("label")),
                    HUB,
                    lamp.path(),
                    JsonNodeFactory.instance.objectNode().put("colour", colour)));
        }
    }

    private final Translation rooms = new Translation() {
        @Override
        public Omissions omissions() {
            return new Omissions().always("It is for people.", "note");
        }

        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.list("h:room", "name");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode room, Wanted wanted) throws UntranslatableException {
            var how = new Lamp(room.text("colour"), translated);
            if (isByKey) {
                wanted.addEachByKey(room, "lamp", "name", how, _ -> {
                    asked++;
                    return how;
                });
            } else {
                wanted.addEach(room, "lamp", "name", _ -> how);
            }
        }
    };

    @Test
    void onlyTheChangedEntryIsTranslatedAgain() {
        var translator = new Translator(rooms);
        List<JsonNode> lamps = IntStream.range(0, 100)
                .mapToObj(i -> lamp("l" + i, "l" + i))
                .collect(Collectors.toCollection(ArrayList::new));
        translator.translate(house(List.of(room("hall", "red", lamps))));

        lamps.set(7, lamp("l7", "seven"));
        translator.translate(house(List.of(room("hall", "red", lamps))));
        assertThat(translated).hasValue(101);

        translator.translate(house(List.of(room("hall", "blue", lamps))));
        assertThat(translated).hasValue(201);
    }

    @Test
    void onlyNewKeysAreAskedForWhileTheInputsStay() {
        isByKey = true;
        var translator = new Translator(rooms);
        translator.translate(house(List.of(room("hall", "red", List.of(lamp("a", "a"), lamp("b", "b"))))));

        translator.translate(house(
                List.of(room("hall", "red", List.of(lamp("a", "a"), lamp("b", "x"), lamp("c", "c"))))));

        assertThat(asked).isEqualTo(3);
        assertThat(translated).hasValue(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void randomEditsGiveWhatAFreshTranslationGives(boolean byKey) {
        isByKey = byKey;
        var random = new Random(67);
        var translator = new Translator(rooms);
        Map<String, JsonNode> all = new TreeMap<>();
        List<Map<String, JsonNode>> lamps = List.of(new HashMap<>(), new HashMap<>());
        for (int round = 0; round < 500; round++) {
            int room = random.nextInt(2);
            String name = room + "-" + random.nextInt(100);
            if (random.nextInt(5) == 0) {
                lamps.get(room).remove(name);
            } else {
                ObjectNode lamp = lamp(name, random.nextInt(150) == 0 ? "0-0" : name);
                lamps.get(room)
                        .put(
                                name,
                                random.nextInt(60) == 0 ? lamp.put(random.nextInt(3) == 0 ? "watt" : "note", 5) : lamp);
            }
            switch (random.nextInt(30)) {
                case 0 -> all.remove("r" + room);
                case 1 ->
                    all.put(
                            "r" + room,
                            room("r" + room, "red", lamps.get(room).values()).without("colour"));
                default ->
                    all.put(
                            "r" + room,
                            room(
                                    "r" + room,
                                    random.nextInt(20) == 0 ? "blue" : "red",
                                    lamps.get(room).values()));
            }
            JsonNode house = house(all.values());

            SystemContent now = translator.translate(house).getOrDefault(HUB, SystemContent.NOTHING);
            SystemContent fresh = new Translator(rooms).translate(house).getOrDefault(HUB, SystemContent.NOTHING);
            assertThat(now.objects()).isEqualTo(fresh.objects());
            assertThat(now.violations()).containsExactlyInAnyOrderElementsOf(fresh.violations());
            assertThat(translator.remarks(house))
                    .containsExactlyInAnyOrderElementsOf(Translations.remarks(rooms, house));
        }
    }

    @Test
    void unreadLeafOfAnEntryIsReported() {
        JsonNode house =
                house(List.of(room("hall", "red", List.of(lamp("a", "a").put("watt", 5)))));

        assertThat(Translations.unaccounted(rooms, house))
                .containsExactly(Path.parse("/room[name=hall]/lamp[name=a]/watt"));
    }

    private static ObjectNode lamp(String name, String label) {
        return JsonNodeFactory.instance.objectNode().put("name", name).put("label", label);
    }

    private static ObjectNode room(String name, String colour, Collection<JsonNode> lamps) {
        ObjectNode room =
                JsonNodeFactory.instance.objectNode().put("name", name).put("colour", colour);
        room.putArray("lamp").addAll(lamps);
        return room;
    }

    private static JsonNode house(Collection<JsonNode> rooms) {
        ObjectNode house = JsonNodeFactory.instance.objectNode();
        house.putArray("h:room").addAll(rooms);
        return house;
    }
}
