package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.apigen.SharedComponents;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.document.Encodings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** The OpenAPI document of what all models share. People write it in {@code api-v1.yaml}; it is served as JSON. */
public final class CommonApi {
    public static final String URL = "/openapi/api/v1.json";

    private static final byte[] DOCUMENT = read();

    private CommonApi() {}

    public static byte[] document() {
        return DOCUMENT.clone();
    }

    private static byte[] read() {
        try (InputStream in =
                Objects.requireNonNull(CommonApi.class.getResourceAsStream("/dev/trimtab/api/rest/api-v1.yaml"))) {
            var document = (ObjectNode) DocumentReader.DEFAULT
                    .one(Encodings.decode(in.readAllBytes()))
                    .json();
            document.remove("x-responses"); // parts that the operations have taken in
            SharedComponents.addTo(document);
            return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(document);
        } catch (IOException e) {
            throw new UncheckedIOException("api-v1.yaml cannot be read", e);
        }
    }
}
