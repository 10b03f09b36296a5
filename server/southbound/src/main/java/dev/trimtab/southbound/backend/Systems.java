package dev.trimtab.southbound.backend;

import java.util.List;

/** The systems behind an adapter. Only {@link #suspend} writes to them; any thread may ask. Source: ADR 130. */
public interface Systems {
    /**
     * Where they differ from a configuration.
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
    void prepareCorrection() throws BackendRefusedException, BackendUnavailableException;

    /** Says that whoever answers at a system's address is the right system. The next Set deletes there what was meant for others. */
    default void trust(String system) throws BackendRefusedException, BackendUnavailableException {
        throw new BackendRefusedException("this adapter does not ask its systems who they are");
    }

    /** Sends nothing of a configuration but its suspensions, such as those of SIM cards. Returns whether the systems lacked any. */
    default boolean suspend(String configuration) throws BackendUnavailableException {
        return false;
    }

    /** The access that they have taken away and a configuration gives, as the values that would take it away there. */
    default List<Inspection.Difference> revocations(String configuration)
            throws BackendRefusedException, BackendUnavailableException {
        return List.of();
    }
}
