package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.TransactionInfo;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** For a system that takes several writes together, or that needs a check before them. Optional abilities of a {@link SystemClient}. */
public interface ClientBatches {
    /** Called before each change with the new configuration, for what the client needs beside objects, such as the name of a login. */
    default void configure(ConfigNode configuration) throws BackendException {}

    /**
     * Refuses writes that an endpoint would accept and then not carry out as they are meant. Called before the first write of each change
     * and repair, while no other target writes to the system. Changes nothing.
     */
    default void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendException {}

    /** Checks writes for a client that has to know where they come from. */
    default void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeSource source)
            throws BackendException {
        check(endpoint, puts, deletes);
    }

    /**
     * Repeats those refusals of {@link Translation#combine} that protect other targets, which may have written since the translation.
     * Called together with {@link #check}.
     *
     * @param puts has only the objects that are about to be written, and no configuration; only its refusals count
     */
    default void checkOtherTargets(Combination puts) {}

    /**
     * Begins the writes of one change at an endpoint. Not called if there is nothing to write.
     *
     * @param transaction empty for a repair, and if the server does not say
     * @return empty if each write stands alone; then {@link SystemClient#put} and {@link SystemClient#delete} are called
     */
    default Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) throws BackendException {
        return Optional.empty();
    }

    /**
     * Splits these writes into batches that stand alone: an accepted one is not rolled back. Between two, other targets get the system, and
     * a long change is answered as unfinished. Source: ADR 129.
     *
     * @return each key once, with the most urgent batch first; empty for an atomic change
     */
    default List<List<ObjectKey>> split(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        return List.of();
    }
}
