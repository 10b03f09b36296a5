package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.testing.Scale;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A translator that goes from one configuration to the next must come to the same as a new one. */
@Tag("rare")
class TranslatorTest {
    private static final ObjectKind LAMP = new ObjectKind(1, "lamp", true);

    private int translated;

    /** Lamps take their colour from another list. Two lamps with one label conflict. */
    private final Translation lamps = new Translation() {
        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.container("h:house").list("lamp", "name");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode lamp, Wanted wanted) throws UntranslatableException {
            translated++;
            ConfigNode colour = configuration.container("h:house").entry("colour", "name", lamp, "colour");
            URI system = URI.create("http://s" + lamp.text("system"));
            var key = new ObjectKey(LAMP, URI.create("http://hub"), lamp.text("label"));
            wanted.add(new WantedObject(
                    key,
                    system,
                    lamp.path(),
                    JsonNodeFactory.instance.objectNode().put("kelvin", colour.text("kelvin"))));
        }
    };

    @Test
    void randomEditsGiveWhatAFreshTranslationGives() {
        var random = new Random(47);
        var translator = new Translator(lamps);
        Map<String, JsonNode> all = new HashMap<>();
        Map<String, JsonNode> colours = new HashMap<>();
        List<JsonNode> history = new ArrayList<>();
        for (int round = 0; round < Scale.of(400, 10_000); round++) {
            for (int edits = random.nextInt(10) == 0 ? 100 : 1 + random.nextInt(3); edits > 0; edits--) {
                String name = "l" + random.nextInt(150);
                String colour = "c" + random.nextInt(3);
                String label = random.nextInt(150) == 0 ? "l0" : name;
                switch (random.nextInt(12)) {
                    case 0 -> colours.put(colour, colour(colour, random.nextInt(5)));
                    case 1, 2 -> all.remove(name);
                    default ->
                        all.put(name, lamp(name, label, random.nextInt(80) == 0 ? "none" : colour, random.nextInt(3)));
                }
            }
            JsonNode house = house(all.values(), colours.values());

            assertThat(described(translator.translate(house)))
                    .isEqualTo(described(new Translator(lamps).translate(house)));
            history.addFirst(house);
            if (random.nextInt(3) == 0) {
                JsonNode before = history.get(random.nextInt(Math.min(3, history.size())));
                JsonNode after = history.get(random.nextInt(Math.min(3, history.size())));
                Translator.Transition both = translator.transition(before, after);
                assertThat(described(both.before())).isEqualTo(described(new Translator(lamps).translate(before)));
                assertThat(described(both.after())).isEqualTo(described(new Translator(lamps).translate(after)));
            }
            assertThat(translator.remarks(house))
                    .containsExactlyInAnyOrderElementsOf(Translations.remarks(lamps, house));
        }
    }

    @Test
    void aChangeInAContainerTranslatesOnePartAndLeavesOtherSystemsAsTheyAre() {
        var translator = new Translator(lamps);
        List<JsonNode> colours = List.of(colour("c", 1));
        JsonNode other = lamp("b", "b", "c", 2);
        var before = translator.translate(house(List.of(lamp("a", "a", "c", 1), other), colours));
        translated = 0;

        var after = translator.translate(house(List.of(lamp("a", "renamed", "c", 1), other), colours));

        assertThat(translated).isOne();
        assertThat(after.get(URI.create("http://s2"))).isSameAs(before.get(URI.create("http://s2")));
    }

    @Test
    void aChangeIsTranslatedOnceWhetherItsEffectsComeFirstOrLast() {
        var translator = new Translator(lamps);
        translator.translate(oneLampAt(1));

        translator.transition(oneLampAt(1), oneLampAt(2));
        translator.translate(oneLampAt(2));
        translator.translate(oneLampAt(3));
        translator.transition(oneLampAt(2), oneLampAt(3));

        assertThat(translated).isEqualTo(3);
    }

    /** Otherwise an object would be deleted at its old system before the new one has it. */
    @Test
    void aPreviewDoesNotChangeWhatARunningChangeServes() {
        var translator = new Translator(lamps);
        Map<URI, SystemContent> running = translator.translate(oneLampAt(1));

        translator.preview(oneLampAt(2));

        assertThat(running.values())
                .singleElement()
                .matches(content -> content.serves(content.objects().getFirst().origin()));
    }

    private static JsonNode oneLampAt(int system) {
        return house(List.of(lamp("a", "a", "c", system)), List.of(colour("c", 1)));
    }

    private static Map<URI, List<Object>> described(Map<URI, SystemContent> systems) {
        Map<URI, List<Object>> described = new HashMap<>();
        systems.forEach((system, content) ->
                described.put(system, List.of(content.objects(), Set.copyOf(content.violations()))));
        return described;
    }

    private static JsonNode colour(String name, int kelvin) {
        return JsonNodeFactory.instance.objectNode().put("name", name).put("kelvin", kelvin);
    }

    private static JsonNode lamp(String name, String label, String colour, int system) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("label", label)
                .put("colour", colour)
                .put("system", system);
    }

    private static JsonNode house(Collection<JsonNode> lamps, Collection<JsonNode> colours) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode house = root.putObject("h:house");
        house.putArray("lamp").addAll(lamps);
        house.putArray("colour").addAll(colours);
        return root;
    }
}
