package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.testing.LastRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The served OpenAPI documents keep every operation, parameter, response, member and enumerated value of the last release, unless the
 * changelog lists the break.
 */
@Tag("integration")
class OpenApiTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> DOCUMENTS = List.of("api/v1", "aether/v2.0.x", "aether/v2.1.x", "system/v1.0.x");
    /** Members whose content is for people. */
    private static final Set<String> PROSE = Set.of("description", "summary", "title", "example", "examples");
    /** Members whose values programs depend on. Bounds and patterns may grow wider, so only their presence counts. */
    private static final Set<String> NAMES = Set.of("operationId", "$ref", "enum", "type", "in");

    @Test
    void nothingIsRemovedUnlessTheChangelogListsIt(@TempDir Path folder) throws IOException {
        Path released = Release.unpackLastApi(folder.resolve("released"));
        for (var document : servedDocuments(folder.resolve("server")).entrySet()) {
            JsonNode before = JSON.readTree(released.resolve(document.getKey()).toFile());
            assertThat(unlisted(removed(before, document.getValue()), LastRelease.ofCheckout()))
                    .as("removed from %s, and not under 'Changed behaviour' in CHANGELOG.md", document.getKey())
                    .isEmpty();
        }
    }

    @Test
    void listedBreakAllowsOnlyWhatItNames() {
        var release = new LastRelease("## 2\n### Changed behaviour\n- `/a` has lost `p`, and `S` is gone. Use `q`.");
        Set<String> removed = Set.of(
                "paths /a get parameters p",
                "paths /a get parameters p name",
                "paths /a get parameters r",
                "paths /b get parameters p",
                "components schemas S",
                "components schemas S type = object");

        assertThat(unlisted(removed, release))
                .containsExactlyInAnyOrder("paths /a get parameters r", "paths /b get parameters p");
    }

    /** A break is named by its route or component, and by the last word of the outermost thing that is gone. */
    private static List<String> unlisted(Set<String> removed, LastRelease release) {
        return removed.stream()
                .filter(fact -> removed.stream().noneMatch(outer -> fact.startsWith(outer + " ")))
                .filter(fact -> {
                    List<String> words = List.of(fact.split(" ", -1));
                    int owner = Math.min(fact.startsWith("paths") ? 1 : 2, words.size() - 1);
                    return !release.mayBreak(words.get(owner), words.getLast());
                })
                .toList();
    }

    private static Map<String, JsonNode> servedDocuments(Path folder) throws IOException {
        try (var server = new CurrentServer(folder)) {
            return DOCUMENTS.stream()
                    .map(name -> "openapi/" + name + ".json")
                    .collect(Collectors.toMap(path -> path, path -> server.get("/" + path)));
        }
    }

    @Test
    void removalsAreFoundAndAdditionsAreNot() throws IOException {
        JsonNode before = JSON.readTree("""
                {"paths": {"/a": {"get": {"summary": "x", "parameters": [{"name": "p"}, {"name": "q"}]}}},
                 "components": {"schemas": {"S": {"properties": {"title": {"enum": ["u", "v"]}}}}}}""");
        JsonNode after = JSON.readTree("""
                {"paths": {"/a": {"get": {"parameters": [{"name": "r"}, {"name": "q"}]}, "put": {}}},
                 "components": {"schemas": {"S": {"properties": {"title": {"enum": ["v", "w"]}}}}}}""");

        assertThat(removed(before, after))
                .containsExactly(
                        "components schemas S properties title enum = u",
                        "paths /a get parameters p",
                        "paths /a get parameters p name");
    }

    @Test
    void schemaMayBecomeAComponentOnlyUnderItsTitle() throws IOException {
        JsonNode before = JSON.readTree("{\"paths\": {\"a\": {\"title\": \"Plan\", \"type\": \"object\"}}}");
        String after = """
                {"paths": {"a": {"$ref": "#/components/schemas/%1$s"}}, "components": {"schemas": {"%1$s": {"type": "%2$s"}}}}""";

        assertThat(removed(before, JSON.readTree(after.formatted("Plan", "object"))))
                .isEmpty();
        assertThat(removed(before, JSON.readTree(after.formatted("Plan", "string"))))
                .isNotEmpty();
        assertThat(removed(before, JSON.readTree(after.formatted("Other", "object"))))
                .isNotEmpty();
    }

    private static Set<String> removed(JsonNode before, JsonNode after) {
        Set<String> removed = facts(before);
        JsonNode comparable = after.deepCopy();
        inlineNamedSchemas(before, comparable, after);
        removed.removeAll(facts(comparable));
        // A leaf may become optional or empty: every request that was valid still is.
        removed.removeIf(fact -> fact.endsWith(" x-yang-mandatory") || fact.endsWith(" minLength"));
        return removed;
    }

    /** A schema may become a component that has its title as the name. A generated client then has the same class. */
    private static void inlineNamedSchemas(JsonNode before, JsonNode after, JsonNode document) {
        String component = "/components/schemas/" + before.path("title").asText();
        if (after.path("$ref").asText().equals("#" + component)
                && document.at(component) instanceof ObjectNode schema) {
            ((ObjectNode) after).setAll(schema);
        } else {
            before.properties().forEach(one -> inlineNamedSchemas(one.getValue(), after.path(one.getKey()), document));
        }
    }

    private static Set<String> facts(JsonNode document) {
        Set<String> facts = new TreeSet<>();
        List.of("paths", "components").forEach(part -> collect(document.path(part), part, part, facts));
        return facts;
    }

    private static void collect(JsonNode node, String member, String place, Set<String> facts) {
        facts.add(place);
        if (node.isArray()) {
            node.forEach(one -> collect(
                    one, member, one.has("name") ? place + " " + one.get("name").asText() : place, facts));
        } else if (node.isObject()) {
            node.properties().stream()
                    .filter(one -> member.equals("properties") || !PROSE.contains(one.getKey()))
                    .forEach(one -> collect(one.getValue(), one.getKey(), place + " " + one.getKey(), facts));
        } else if (NAMES.contains(member)) {
            facts.add(place + " = " + node.asText());
        }
    }
}
