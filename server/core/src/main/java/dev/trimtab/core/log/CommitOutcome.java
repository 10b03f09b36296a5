package dev.trimtab.core.log;

import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;

/** The store's outcome of one append. */
public sealed interface CommitOutcome {
    /** Durable, at {@code index}; 0 for an append that changes records only. */
    record Committed(long index) implements CommitOutcome {}

    /** Refused: {@code target}, now at {@code actual}, is not as the append's base has it; the revisions may be equal. */
    record Conflict(TargetId target, Revision actual) implements CommitOutcome {}

    /** Refused: the record {@code key} is not at the version that the append names. */
    record RecordConflict(String key) implements CommitOutcome {}
}
