package dev.trimtab.core.action;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Principal;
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
    /** The path of the action itself. */
    public Path actionPath() {
        return path.child(action.name());
    }

    /** Without the input, which may have secrets. */
    @Override
    public String toString() {
        return "call " + target + ":" + actionPath();
    }
}
