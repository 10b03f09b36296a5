package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.contract.server.ServerApi;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document of what all models share, as the server merges it from its fragments. */
final class CommonApiTest {
    private static JsonNode document;
    private static Map<String, Set<HandlerType>> resources;

    @BeforeAll
    static void askServerWithAllFeatures(@TempDir Path folder) {
        try (var rest = AllFeatures.rest(folder)) {
            document = rest.get(CommonApi.URL).json();
            resources = rest.server().resources();
        }
    }

    /** A new endpoint is described there, and what is described there is served. */
    @Test
    void documentHasTheEndpointsThatTheServerHas() {
        Stream<String> described = document.get("paths").properties().stream()
                .flatMap(path -> path.getValue().propertyStream().map(verb -> verb.getKey() + " " + path.getKey()))
                .filter(operation -> !operation.startsWith("parameters "));

        Stream<String> served = resources.entrySet().stream()
                .filter(resource ->
                        !isPage(resource.getKey()) && !isOfModels(resource.getKey()) && !isAlias(resource.getKey()))
                .flatMap(resource -> resource.getValue().stream()
                        .filter(method -> !method.equals(HandlerType.OPTIONS))
                        .map(method -> method.name().toLowerCase(Locale.ROOT) + " "
                                + resource.getKey().replace('<', '{').replace('>', '}')));

        assertThat(described.toList()).containsExactlyInAnyOrderElementsOf(served.toList());
    }

    private static boolean isPage(String path) {
        return path.equals("/")
                || path.startsWith("/openapi/ui/")
                || path.startsWith("/portal")
                || path.startsWith("/manual");
    }

    /** Other URLs of what is described, for the clients of Aether's ROC. */
    private static boolean isAlias(String path) {
        return path.startsWith("/aether-roc-api/") || path.endsWith("-openapi3.yaml");
    }

    /** Those are described by the documents of the models. */
    private static boolean isOfModels(String path) {
        return path.startsWith("/{model}/{version}/{target}");
    }

    @Test
    void everyReferenceLeadsSomewhereAndEveryOperationHasANameOfItsOwn() {

        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allSatisfy(reference -> assertThat(
                                document.at(reference.substring(1)).isMissingNode())
                        .as(reference)
                        .isFalse());
        assertThat(document.get("paths").findValuesAsText("operationId"))
                .hasSizeGreaterThan(30)
                .doesNotHaveDuplicates();
    }

    /** The start notices an operation without a handler only in a fragment that has some handlers. */
    @Test
    void everyFragmentInTheRepositoryIsServed() throws IOException {
        Path server = Path.of(System.getProperty("trimtab.home"), "server");
        var isFragment = server.getFileSystem().getPathMatcher("glob:**/src/main/openapi/*.yaml");
        List<String> declared = new ArrayList<>();
        try (Stream<Path> files = Files.walk(server, 6)) {
            for (Path file : files.filter(isFragment::matches).toList()) {
                Pattern.compile("operationId: (\\w+)")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(id -> declared.add(id.group(1)));
            }
        }

        assertThat(document.findValuesAsText("operationId")).containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void documentHasNoDirectivesOfTheGenerator() {
        assertThat(document.toString()).doesNotContain("x-parts", "x-right", "x-record", "x-cacheable", "x-route");
    }

    @Test
    void serverWithoutFeaturesListsNoneOfTheirOperations(@TempDir Path folder) {
        try (var rest = new RestFixture(folder, List.of())) {
            JsonNode core = rest.get(CommonApi.URL).json();

            assertThat(core.findValuesAsText("operationId"))
                    .contains("listTargets")
                    .doesNotContain("listLoops", "listAlarms", "makePlan", "importSimCards");
            assertThat(core.toString()).doesNotContain("LoopHold", "{\"name\":\"loops\"");
            assertThat(core.findValuesAsText("$ref"))
                    .noneMatch(reference -> core.at(reference.substring(1)).isMissingNode());
        }
    }

    @Test
    void operationWithoutHandlerFailsTheDocument() {
        var incomplete = new CommonApi();
        incomplete.add(ServerApi.GET_HEALTH);

        assertThatIllegalStateException()
                .isThrownBy(incomplete::text)
                .withMessageContaining("getReady")
                .withMessageNotContaining("getHealth");
    }
}
