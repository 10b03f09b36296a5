package dev.trimtab.core.port.action;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;

/**
 * One call of an action, by somebody who may call it.
 *
 * @param path of the node that the action is on, which exists; with canonical keys. The root for an RPC
 * @param action the action in the target's model
 * @param input valid, with plain names and with defaults; an empty object if there is none
 */
public record ActionCall(Principal principal, TargetId target, Path path, SchemaAction action, JsonNode input) {
    /** The leaf of an input that repeats the same leaf of a preview's output. */
    public static final String CONFIRMATION = "confirmation";

    /** Keeps the digits of a decimal64. */
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** The path of the action itself. */
    public Path actionPath() {
        return path.child(action.name());
    }

    /**
     * Reads the output that another process has answered with; empty text is no output.
     *
     * @throws FailureException with {@code ActionFailed} if it is too large or no JSON
     */
    public JsonNode output(String json) {
        if (json.length() > ActionService.OUTPUT_BYTES_MAX) {
            throw faultyOutput("has more than " + ActionService.OUTPUT_BYTES_MAX + " bytes");
        }
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException _) {
            throw faultyOutput("is no JSON");
        }
    }

    FailureException faultyOutput(String how) {
        return new Failure.ActionFailed("action " + actionPath() + " was carried out, but its output " + how, false)
                .asException();
    }

    /** Without the input, which may have secrets. */
    @Override
    public String toString() {
        return "call " + target + ":" + actionPath();
    }
}
