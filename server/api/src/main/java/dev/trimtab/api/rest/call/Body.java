package dev.trimtab.api.rest.call;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.contract.Endpoint;
import dev.trimtab.contract.Member;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;

/** Reads a request's JSON object, and checks its members against the endpoint's declaration. */
public final class Body {
    /** Whoever can reach the server may send such objects. The largest user takes 20,000 bytes. */
    private static final int BYTES_MAX = 64 << 10;

    private Body() {}

    /**
     * An empty body is an object without members.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for a member that is unknown, missing or of another type
     */
    public static <B> B read(byte[] bytes, Endpoint<B, ?> endpoint) {
        JsonNode object = bytes.length == 0 ? Json.object() : Json.read(bytes);
        if (!object.isObject()) {
            throw Json.malformed("the body is not a JSON object");
        }
        List<String> known = endpoint.members().stream().map(Member::name).toList();
        object.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw Json.malformed("the body has '" + name + "', which is unknown here; known are " + known);
            }
        });

        for (Member member : endpoint.members()) {
            JsonNode value = object.get(member.name());
            if (value != null && !member.kind().accepts(value)) {
                throw Json.malformed("'" + member.name() + "' in the body is not "
                        + member.kind().description());
            }
            if (value == null && member.isRequired()) {
                throw Json.malformed(
                        member.kind() == Member.Kind.TEXT
                                ? "the body needs the text '" + member.name() + "'"
                                : "'" + member.name() + "' is missing: "
                                        + member.kind().description());
            }
        }
        return endpoint.request(object);
    }

    /** @throws ProblemException with status 413 for a body that is too large */
    static byte[] bounded(Context ctx) {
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

    /** @throws ProblemException with status 413 for a file that is too large, and 415 for a form */
    static byte[] file(Context ctx, int bytesMax) {
        if (ctx.isMultipart()) {
            throw ProblemException.ofStatus(
                    415, "the body is the file itself, not a form; with curl, use --data-binary @FILE");
        }
        try {
            byte[] bytes = ctx.req().getContentLengthLong() > bytesMax
                    ? null
                    : ctx.bodyInputStream().readNBytes(bytesMax + 1);
            if (bytes == null || bytes.length > bytesMax) {
                throw ProblemException.ofStatus(
                        413, "the file has more than " + bytesMax + " bytes; import it in parts");
            }
            return bytes;
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }
}
