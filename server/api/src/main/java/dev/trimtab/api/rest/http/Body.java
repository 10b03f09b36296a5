package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** A request's JSON object, of which every member is known and has its type. */
public final class Body {
    /** Most bytes. Whoever can reach the server may send such objects, and a user with all that one can have takes 20,000. */
    private static final int BYTES_MAX = 64 << 10;

    private final JsonNode object;

    private Body(JsonNode object) {
        this.object = object;
    }

    /**
     * Reads the body; an empty one is an object without members.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for a member that is not {@code known}
     * @throws ProblemException with status 413 for a body that is too large
     */
    public static Body of(Context ctx, Set<String> known) {
        byte[] bytes = bytes(ctx);
        JsonNode object = bytes.length == 0 ? Json.object() : Json.read(bytes);
        if (!object.isObject()) {
            throw Json.malformed("the body is not a JSON object");
        }
        object.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw Json.malformed("the body has '" + name + "', which is unknown here; known are " + known);
            }
        });
        return new Body(object);
    }

    private static byte[] bytes(Context ctx) {
        try {
            byte[] bytes = ctx.bodyInputStream().readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw ProblemException.ofStatus(413, "the body has more than " + BYTES_MAX + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    public String requiredText(String name) {
        return text(name).orElseThrow(() -> Json.malformed("the body needs the text '" + name + "'"));
    }

    public Optional<String> text(String name) {
        return member(name, JsonNode::isTextual, "a text").map(JsonNode::textValue);
    }

    public Optional<Boolean> truth(String name) {
        return member(name, JsonNode::isBoolean, "true or false").map(JsonNode::booleanValue);
    }

    public Optional<Integer> number(String name) {
        return member(name, JsonNode::canConvertToExactIntegral, "a whole number")
                .map(JsonNode::asInt);
    }

    /** An array of texts, in any order. */
    public Optional<Set<String>> texts(String name) {
        return member(name, JsonNode::isArray, "a list of texts").map(array -> {
            Set<String> texts = new HashSet<>();
            for (JsonNode text : array) {
                if (!text.isTextual()) {
                    throw wrong(name, "a list of texts");
                }
                texts.add(text.textValue());
            }
            return texts;
        });
    }

    private Optional<JsonNode> member(String name, java.util.function.Predicate<JsonNode> type, String words) {
        Optional<JsonNode> member = Optional.ofNullable(object.get(name));
        if (member.filter(type.negate()).isPresent()) {
            throw wrong(name, words);
        }
        return member;
    }

    private static RuntimeException wrong(String name, String words) {
        return Json.malformed("'" + name + "' in the body is not " + words);
    }
}
