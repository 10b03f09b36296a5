package dev.trimtab.adapter.kit;

/** How an object came into an adapter's ledger. An object that is not in the ledger is foreign, and is never changed. Source: ADR 86. */
public enum Provenance {
    /** The adapter made it. */
    CREATED,
    /** It was there before, or nobody can tell. It is changed in place, and what the model does not describe stays. */
    ADOPTED;

    /** Whether the object is deleted when it leaves the configuration. Otherwise it is released, and stays at its system. */
    public boolean isDeletedOnRemoval(boolean isUndo) {
        return this == CREATED || !isUndo;
    }
}
