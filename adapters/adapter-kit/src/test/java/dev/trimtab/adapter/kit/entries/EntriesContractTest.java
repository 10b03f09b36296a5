package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EntriesContractTest {
    private static final String YANG = """
            module db {
              yang-version 1.1; namespace "urn:db"; prefix d;
              list role { key name; leaf name { type string; } leaf limit { type uint8; } leaf password { type string; } }
            }""";
    private static final LoadedModel MODEL = AdapterModel.load(
            new ModelDescription(new ModelId("db", "1.0.0"), "", List.of(new YangSource("db.yang", YANG, true))));

    private final Map<String, ObjectNode> roles =
            new HashMap<>(Map.of("root", JSON.createObjectNode().put("name", "root")));
    private final Entries.Write write = (_, role) -> roles.put(name(role), role);
    private final Entries.Write delete = (_, role) -> roles.remove(name(role));

    private static String name(JsonNode role) {
        return role.path("name").asText();
    }

    private Entries entries(Entries.Write writing, Entries.Write deleting) {
        return Entries.of("/db:role", _ -> List.copyOf(roles.values()), writing, deleting);
    }

    private static void check(Entries entries) throws BackendException {
        new EntriesContract(MODEL, entries)
                .check(
                        "{\"name\":\"Ann\",\"limit\":1,\"password\":\"x\"}",
                        "{\"name\":\"Ann\",\"limit\":2}",
                        "{\"name\":\"bob\"}");
    }

    private static void assertBreaks(Entries entries, String rule) {
        assertThatThrownBy(() -> check(entries))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(rule);
    }

    private static ObjectNode inLowerCase(ObjectNode role) {
        return role.put("name", name(role).toLowerCase(Locale.ROOT));
    }

    @Test
    void systemMayHideSecretsAndUseOtherSpellings() throws BackendException {
        Entries.Write respelling = (call, role) -> {
            role.remove("password");
            write.send(call, inLowerCase(role).put("limit", role.path("limit").asText()));
        };

        check(entries(respelling, delete)
                .withNormalizer(EntriesContractTest::inLowerCase)
                .withReadOfOne((_, keys) -> Optional.ofNullable(roles.get(name(keys)))));

        assertThat(roles).containsOnlyKeys("root");
    }

    @Test
    void writeThatOnlyCreatesIsFoundAndLeavesNothingBehind() {
        assertBreaks(entries((_, role) -> roles.putIfAbsent(name(role), role), delete), "write must change an entry");

        assertThat(roles).containsOnlyKeys("root");
    }

    @Test
    void deleteThatDoesNothingIsFound() {
        assertBreaks(entries(write, (_, _) -> {}), "delete must delete its entry");
    }

    @Test
    void deleteThatHarmsOtherEntriesIsFound() {
        assertBreaks(entries(write, (_, _) -> roles.clear()), "other entries must stay");
    }

    @Test
    void harmToAnEarlierEntryIsFound() {
        assertBreaks(
                entries(write, (_, role) -> roles.keySet().removeAll(List.of(name(role), "root"))),
                "the entries that the system had before");
    }

    @Test
    void readOfOneThatDisagreesIsFound() {
        assertBreaks(
                entries(write, delete).withReadOfOne((_, _) -> Optional.empty()), "the read of one entry must agree");
    }

    @Test
    void entryThatExistsAlreadyIsLeftAlone() {
        roles.put("bob", JSON.createObjectNode().put("name", "bob"));

        assertBreaks(entries(write, delete), "the system has one of the entries already");

        assertThat(roles).containsOnlyKeys("root", "bob");
    }
}
