package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.SyntaxErrors;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Reads and writes JSON trees: I-JSON (RFC 7493), so no name twice, and numbers as exact as they came. */
public final class Json {
    /**
     * Most names and values in one text. Each takes up to 64 bytes in a tree, so that a text of a few megabytes could fill the heap; this many
     * take an eighth of it.
     */
    public static final long TOKENS_MAX = Runtime.getRuntime().maxMemory() / 8 / 64;

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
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

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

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

    /** A body without the byte order mark that some editors write; RFC 8259, section 8.1, allows to ignore it. */
    public static byte[] withoutByteOrderMark(byte[] body) {
        boolean hasMark =
                body.length >= 3 && body[0] == (byte) 0xEF && body[1] == (byte) 0xBB && body[2] == (byte) 0xBF;
        return hasMark ? Arrays.copyOfRange(body, 3, body.length) : body;
    }

    /** Writes to a stream piece by piece. */
    public static JsonGenerator generator(OutputStream out) throws IOException {
        return MAPPER.createGenerator(out);
    }

    public static byte[] bytes(JsonNode node) {
        try {
            return MAPPER.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("a JSON tree in memory cannot be written", e);
        }
    }

    public static RuntimeException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }
}
