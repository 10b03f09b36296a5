package dev.trimtab.core.port.resume;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Work of many transactions that another server can go on with, after it has restored the configurations. Thread-safe. */
public interface UnfinishedWork {
    /** Of a server that has no such work. */
    UnfinishedWork NONE = new UnfinishedWork() {
        @Override
        public List<Item> list(Principal principal) {
            return List.of();
        }

        @Override
        public List<Item> read(JsonNode json) {
            return List.of();
        }
    };

    /** The work in progress, as far as a principal may see it. */
    List<Item> list(Principal principal);

    /**
     * Reads an array of what {@link Item#json} gives.
     *
     * @throws IllegalArgumentException for anything else
     */
    List<Item> read(JsonNode json);

    /** One piece of work, at its last safe step. */
    interface Item {
        String target();

        /** Unique within its target. */
        String name();

        JsonNode json();

        /**
         * Takes a restored configuration back to that step.
         *
         * @param restored the value that a leaf is restored to
         */
        List<Operation> operations(Function<Path, Optional<String>> restored);

        /** Goes on with it, and says in a sentence how that went. */
        String resume(Principal principal, boolean isPaused);
    }
}
