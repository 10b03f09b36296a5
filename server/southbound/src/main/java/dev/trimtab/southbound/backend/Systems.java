package dev.trimtab.southbound.backend;

import dev.trimtab.model.Path;
import java.util.List;

/** The systems behind an adapter. Only {@link #suspend} writes to them; any thread may ask. Source: ADR 130. */
public interface Systems {
    /**
     * Compares the systems with a configuration.
     *
     * @param configuration as JSON; empty for the one that the adapter confirmed last
     */
    Findings observe(String configuration) throws BackendRefusedException, BackendUnavailableException;

    /**
     * The result of a comparison.
     *
     * @param unknown why a system could not be compared; empty if all were. There are differences at the others then
     */
    record Findings(List<Inspection.Difference> differences, String unknown) {}

    /** The drift that the adapter has corrected by itself since the last call. */
    List<Inspection.Difference> takeCorrections() throws BackendRefusedException, BackendUnavailableException;

    /** Makes the next Set correct the drift. */
    void prepareCorrection(boolean isAutomatic) throws BackendRefusedException, BackendUnavailableException;

    /**
     * Accepts the system that now answers at an address as the right one. The next Set deletes there the objects that were meant for other
     * systems.
     */
    default void trust(String system) throws BackendRefusedException, BackendUnavailableException {
        throw new BackendRefusedException("this adapter does not ask its systems who they are");
    }

    /**
     * Sends nothing of a configuration but its suspensions, such as those of SIM cards. Returns the nodes that this call has suspended.
     *
     * @param only after a restore, the nodes to suspend; otherwise empty
     */
    default List<Path> suspend(String configuration, List<Path> only) throws BackendUnavailableException {
        return List.of();
    }

    /**
     * Returns the access that a configuration gives, but that the systems have revoked. Each difference has the value that would revoke it
     * in the configuration too.
     */
    default List<Inspection.Difference> revocations(String configuration)
            throws BackendRefusedException, BackendUnavailableException {
        return List.of();
    }
}
