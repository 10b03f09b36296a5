package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.StrictJson;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Reads and writes the JSON trees of bodies. */
public final class Json {
    private static final JsonMapper MAPPER = StrictJson.MAPPER;

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    /** Parses a body; see {@link StrictJson#read}. */
    public static JsonNode read(byte[] text) {
        return StrictJson.read(text);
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
