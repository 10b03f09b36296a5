package dev.trimtab.api.rest.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.model.Path;
import java.util.Optional;

/** What the server observes of targets and models, as the target {@code system} has it. */
public final class SystemState {
    private final ReadService reads;

    public SystemState(ReadService reads) {
        this.reads = reads;
    }

    /** Adds what {@code principal} may see of the state of an entry of {@code system}. */
    public void add(Principal principal, Path entry, ObjectNode json) {
        add(reads.observed(principal, entry), json);
    }

    /**
     * Adds the members of a state to an answer.
     *
     * @param state as JSON
     */
    public static void add(Optional<String> state, ObjectNode json) {
        state.ifPresent(text -> json.putRawValue("state", new RawValue(text)));
    }
}
