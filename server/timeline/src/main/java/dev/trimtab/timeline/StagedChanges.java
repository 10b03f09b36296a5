package dev.trimtab.timeline;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.workflow.runtime.WorkflowRun;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Describes the changes that a workflow makes in waves or verifies. The history shows all transactions of one as one row. Thread-safe. */
public interface StagedChanges {
    /** Where a staged change stands, if its transactions do not show that. */
    enum Stand {
        UNKNOWN,
        RUNNING,
        STOPPED,
        /** It has stopped because a member may still have the change after the undo. */
        NOT_UNDONE,
        UNDONE
    }

    /**
     * One staged change, as a reader may see it.
     *
     * @param started empty if its record is deleted
     * @param comment of its author; empty if that is not known, and an empty text if the author gave none
     * @param heading if this is not empty, the comment says more than the edits, and the row has this text and the comment in their place
     * @param page of the portal; empty if the reader cannot open one
     * @param problem why it has stopped or gone back; may be empty
     */
    record Note(
            Optional<Instant> started,
            Optional<String> comment,
            String heading,
            Optional<String> page,
            Stand stand,
            String problem) {}

    /** Returns empty if the run is no staged change. */
    Optional<Note> of(Principal reader, WorkflowRun run);

    /** Returns the first loss that the verification of a transaction has found and the reader may see, such as "eth1 of r1 went down". */
    Optional<String> loss(Principal reader, long transaction);

    /** Returns what the verification of a transaction has not watched, in sentences for a reader. Returns empty unless it has passed. */
    Optional<List<String>> passedWithout(Principal reader, long transaction);

    /** Returns a comment or a problem without the ids of staged changes. */
    String withoutIds(String text);
}
