package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;

/** Carries out a YANG action or RPC at the system behind an adapter. Thread-safe; may be called during a change. */
@FunctionalInterface
public interface AdapterAction {
    /**
     * Carries out one call. The server waits 30 seconds, and never repeats it.
     *
     * @return the members of the output; an empty object for none
     * @throws BackendRefusedException if nothing was done; the caller is told the reason
     * @throws BackendUnavailableException if the system has not answered
     */
    JsonNode call(Call call) throws BackendException;

    /**
     * One call. The caller has the right to it, and the input is valid.
     *
     * @param node that the action is on, with keys; the root for an RPC. The server has it, and may not have sent it yet
     * @param input its members with plain names and with their defaults
     * @param caller the name of the user or workflow
     */
    record Call(TargetId target, Path node, JsonNode input, String caller) {
        /** Without the input, which may have secrets. */
        @Override
        public String toString() {
            return "call at " + target + ":" + node;
        }
    }
}
