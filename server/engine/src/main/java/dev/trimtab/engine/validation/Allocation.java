package dev.trimtab.engine.validation;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Set;

/**
 * The options of a request for a free value.
 *
 * @param pool a prefix such as {@code 10.0.0.64/26} or a range of integers such as {@code 800..899}; empty for the leaf's whole pool
 * @param length of the prefix that is wanted; 0 for an address or an integer
 * @param skipped values, addresses and prefixes that are in use elsewhere; only the server gives them, so the JSON lacks them
 */
public record Allocation(String pool, int length, Set<String> skipped) {
    public static final Allocation ANY = new Allocation("", 0);

    private static final JsonFactory JSON = new JsonFactory();
    private static final int POOL_MAX = 64;
    private static final int LENGTH_MAX = 128;

    /** @throws IllegalArgumentException for options beyond their bounds */
    public Allocation {
        if (pool.length() > POOL_MAX || length < 0 || length > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "'pool' has at most " + POOL_MAX + " characters, and 'length' is 1 to " + LENGTH_MAX);
        }
    }

    public Allocation(String pool, int length) {
        this(pool, length, Set.of());
    }

    /**
     * Reads a JSON object with the optional members {@code pool} and {@code length}.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static Allocation parse(String json) {
        String pool = "";
        int length = 0;
        try (JsonParser in = JSON.createParser(json)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw unknown();
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                JsonToken value = in.nextToken();
                if (name.equals("pool") && value == JsonToken.VALUE_STRING) {
                    pool = in.getText();
                } else if (name.equals("length") && value == JsonToken.VALUE_NUMBER_INT) {
                    length = in.getIntValue();
                } else {
                    throw unknown();
                }
            }
        } catch (IOException _) {
            throw unknown();
        }
        return new Allocation(pool, length);
    }

    private static IllegalArgumentException unknown() {
        return new IllegalArgumentException(
                "the options of an allocation are an object with the text 'pool' and the number 'length', both optional");
    }

    /** The form that {@link #parse} reads. */
    public String json() {
        var text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            out.writeStartObject();
            if (!pool.isEmpty()) {
                out.writeStringField("pool", pool);
            }
            if (length > 0) {
                out.writeNumberField("length", length);
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
