package dev.trimtab.core.log;

import java.util.Optional;

/** Carries out an {@link Erasure}. A store does not know what is in a transaction, so it needs one. */
public interface Eraser {

    /** Its erasure, from which replicas make their own eraser. */
    Erasure erasure();

    /** The transaction without the secrets; empty if it has none of them. */
    Optional<CommittedTransaction> erase(CommittedTransaction committed);
}
