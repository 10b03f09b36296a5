package dev.trimtab.adapter.kit;

import dev.trimtab.model.TargetId;
import java.util.List;

/** Compares an adapter's systems with a configuration, and writes nothing there. Thread-safe. Source: ADR 130. */
public interface Observer {
    /**
     * Where the systems differ. After a restore the server asks before it has sent any configuration.
     *
     * @throws BackendRefusedException if a system cannot be read at all; the backend then stays held
     */
    List<Inspector.Difference> observe(TargetId target, Configuration configuration) throws BackendException;

    /** The drift that the adapter has corrected by itself since the last call, for the audit log. Asks no system. */
    default List<Inspector.Difference> takeCorrections(TargetId target) {
        return List.of();
    }

    /**
     * The access that a configuration gives and the systems have taken away. After a restore, a person decides whether it comes back.
     *
     * @return for each, a leaf with the value that takes the access away in the configuration too, or an entry without a value, to be deleted
     */
    default List<Inspector.Difference> revocations(TargetId target, Configuration configuration)
            throws BackendException {
        return List.of();
    }
}
