package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.aether.v2_0.Aether20Plugin;
import dev.trimtab.plugin.fabric.FabricPlugin;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How people see models: the hints that a model brings along, and those that are configured. */
@Tag("rare")
final class HintsTest {
    private static final String SCHEMA = "/api/v1/models/aether/2.1.0/schema?path=";
    private static final String HINTS = "/api/v1/targets/system/data?path=/system/hints/hint";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @Test
    void hintsOfAetherAreOnesThatCouldBeConfiguredAndNameWhatIsInTheModel() throws IOException {
        try (var file = HintsTest.class.getResourceAsStream("/yang/aether/2.1.0/hints.json")) {
            for (JsonNode hint : RestFixture.JSON.readTree(file)) {
                ((ObjectNode) hint).put("model", "elsewhere");
                Answer stored = rest.post(HINTS, hint.toString().replace("'", "\\u0027")); // the fixture takes ' for "
                assertThat(stored.status()).as(hint + ": " + stored.text()).isEqualTo(201);
                String path = hint.get("path").asText();
                assertThat(schema(path).status()).as(path).isEqualTo(200);
                hint.path("column")
                        .forEach(column -> assertThat(
                                        schema(path + "/" + column.asText()).status())
                                .as(path + "/" + column.asText())
                                .isEqualTo(200));
                for (String side : new String[] {"left", "right"}) {
                    if (hint.has(side)) {
                        assertThat(schema(path + "/" + hint.get(side).asText())
                                        .json()
                                        .get("x-yang-kind")
                                        .asText())
                                .isEqualTo("list");
                    }
                }
            }
        }
        assertThat(rest.delete("/api/v1/targets/system/data?path=/system/hints").status())
                .isEqualTo(200);
    }

    @Test
    void guidesOfAetherNameWhatIsInTheModel() {
        for (String list : new String[] {"/site", "/site/slice", "/site/device-group", "/site/device"}) {
            JsonNode guide = schema(list).json().at("/x-hint/guide");
            String parent = list.substring(0, list.lastIndexOf('/') + 1);
            var paths = Stream.of("path", "entry-of")
                    .flatMap(member -> guide.findValuesAsText(member).stream())
                    .map(path -> (path.startsWith("/") ? path : parent + path).replaceAll("\\[[^]]*]", ""));

            assertThat(paths)
                    .isNotEmpty()
                    .allSatisfy(path -> assertThat(schema(path).status()).isEqualTo(200));
        }
    }

    @Test
    void hintsOfAether20NameWhatIsInThatVersion() throws IOException {
        assertHintsFit(LoadedModel.load(new Aether20Plugin().describe()), "/yang/aether/2.0.0/hints.json");
    }

    @Test
    void hintsOfLifecycleNameWhatIsInTheModel() throws IOException {
        assertHintsFit(LoadedModel.load(new LifecyclePlugin().describe()), "/yang/lifecycle/1.0.0/hints.json");
        assertHintsFit(LoadedModel.load(new FabricPlugin().describe()), "/yang/fabric/1.0.0/hints.json");
    }

    @Test
    void hintsOfTheOtherModelsCouldBeConfiguredAndLeadToNodes() throws IOException {
        List<LoadedModel> models = List.of(
                rest.platform.kernel().targets().require(TargetId.SYSTEM).model(),
                LoadedModel.load(new LifecyclePlugin().describe()),
                LoadedModel.load(new ProvisioningPlugin().describe()));
        for (LoadedModel model : models) {
            String name = model.id().name();
            try (var file = HintsTest.class.getResourceAsStream("/yang/" + name + "/1.0.0/hints.json")) {
                JsonNode all = RestFixture.JSON.readTree(file);
                all.forEach(hint -> assertLeadsToNodes(model, ((ObjectNode) hint).put("model", name)));
                String body = "{'hint': " + all.toString().replace("'", "\\u0027") + "}";
                Answer tried = rest.put("/api/v1/targets/system/data?dry-run=true&path=/system/hints", body);
                assertThat(tried.status()).as(tried.text()).isLessThan(300);
            }
        }
    }

    private static void assertLeadsToNodes(LoadedModel model, JsonNode hint) {
        String own = hint.get("path").asText();
        Stream<URI> fromLeaf = Stream.of("/pick-of", "/units-of", "/calls/credentials")
                .map(member -> hint.at(member).asText())
                .filter(way -> !way.isEmpty())
                .map(way -> URI.create(own + "/").resolve(way));
        Stream<URI> fromList = Stream.of("path", "entry-of")
                .flatMap(member -> hint.path("guide").findValuesAsText(member).stream())
                .map(path -> URI.create(own).resolve(path.replaceAll("\\[[^]]*]", "")));
        Stream.concat(Stream.of(URI.create(own)), Stream.concat(fromLeaf, fromList))
                .forEach(path -> PathResolver.schemaNode(model, Path.parse(path.toString())));
    }

    private static void assertHintsFit(LoadedModel model, String hints) throws IOException {
        try (var file = HintsTest.class.getResourceAsStream(hints)) {
            for (JsonNode hint : RestFixture.JSON.readTree(file)) {
                String path = hint.get("path").asText();
                Stream.concat(
                                hint.path("health").findValues("leaf").stream(),
                                Stream.of(hint.path("column"), hint.path("first"))
                                        .flatMap(JsonNode::valueStream))
                        .map(member -> path + "/" + member.asText())
                        .forEach(member -> PathResolver.schemaNode(model, Path.parse(member)));
                assertThat(PathResolver.schemaNode(model, Path.parse(path)).config() || hint.has("health"))
                        .as(path)
                        .isTrue();
            }
        }
    }

    @Test
    void configuredHintTakesThePlaceOfTheOneThatCameWithTheModelForEveryReader() {
        assertThat(schema("/site/slice/mbr").json().get("title").asText()).isEqualTo("Bandwidth");

        rest.post(HINTS, "{'model': 'aether', 'path': '/site/slice/mbr', 'title': 'Speed'}");
        rest.post(HINTS, "{'model': 'aether', 'path': '/template', 'icon': 'card', 'menu': 1}");

        JsonNode slice = asNobody("/site/slice");
        assertThat(slice.at("/items/properties/mbr/title").asText()).isEqualTo("Speed");
        JsonNode root = asNobody("/");
        assertThat(root.at("/properties/template/x-hint/icon").asText()).isEqualTo("card");
        assertThat(root.at("/x-menu/0/path").asText()).isEqualTo("/template");
        assertThat(root.at("/x-menu/1/path").asText()).isEqualTo("/site");
    }

    private static JsonNode asNobody(String path) {
        return rest.sendAs(RestFixture.basic("nobody"), "GET", SCHEMA + path, "")
                .json();
    }

    private static Answer schema(String path) {
        return rest.get(SCHEMA + URLEncoder.encode(path, StandardCharsets.UTF_8));
    }
}
