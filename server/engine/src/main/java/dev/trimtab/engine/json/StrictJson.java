package dev.trimtab.engine.json;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.io.IOException;

/** Reads JSON trees within a bound: I-JSON (RFC 7493), so no name twice, and numbers as exact as they came. */
public final class StrictJson {
    /**
     * Most names and values in one text. Each takes up to 64 bytes in a tree, so that a text of a few megabytes could fill the heap; this many
     * take an eighth of it.
     */
    public static final long TOKENS_MAX = Runtime.getRuntime().maxMemory() / 8 / 64;

    public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .errorReportConfiguration(ErrorReportConfiguration.builder()
                            .maxErrorTokenLength(4) // it may be a secret that lacks its quotes
                            .build())
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(TOKENS_MAX)
                            .build())
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private StrictJson() {}

    /**
     * Parses a JSON text.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} and the place of the mistake
     */
    public static JsonNode read(byte[] text) {
        try {
            JsonNode node = MAPPER.readTree(text);
            if (node != null && !node.isMissingNode()) {
                return node;
            }
        } catch (JsonProcessingException e) {
            JsonLocation place = e.getLocation();
            String where = place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
            throw malformed("the body is not JSON" + where + ": " + SyntaxErrors.cause(e));
        } catch (IOException _) {
            throw malformed("the body is not JSON in UTF-8");
        }
        throw malformed("the body is empty");
    }

    private static RuntimeException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }
}
