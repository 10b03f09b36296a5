package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.api.rest.model.CommonApi;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document of what all models share, {@code api-v1.yaml}. */
final class CommonApiTest {
    private static JsonNode document() throws IOException {
        return new ObjectMapper().readTree(CommonApi.document());
    }

    /** A new endpoint is described there, and what is described there is served. */
    @Test
    void documentHasTheEndpointsThatTheServerHas(@TempDir Path folder) throws IOException {
        Stream<String> described = document().get("paths").properties().stream()
                .flatMap(path -> path.getValue().propertyStream().map(verb -> verb.getKey() + " " + path.getKey()))
                .filter(operation -> !operation.startsWith("parameters "));
        Map<String, Set<HandlerType>> resources;
        try (var rest = AllFeatures.rest(folder)) {
            resources = rest.server().resources();
        }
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
    void everyReferenceLeadsSomewhereAndEveryOperationHasANameOfItsOwn() throws IOException {
        JsonNode document = document();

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
}
