package dev.trimtab.southbound.observe;

import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;

/**
 * Access that a configuration gives and a backend has taken away, such as that of a SIM card or an account.
 *
 * @param json the value of the leaf that takes it away in the configuration too; empty if the node has to be deleted
 */
public record Revocation(Path path, String json) {
    /** The card or the account. */
    public Path entry() {
        return json.isEmpty() ? path : path.parent();
    }

    public Operation operation(TargetId target) {
        return json.isEmpty()
                ? new Operation.Delete(target, path)
                : new Operation.Replace(target, path, new Value.Json(json.getBytes(StandardCharsets.UTF_8), true));
    }
}
