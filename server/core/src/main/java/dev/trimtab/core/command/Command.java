package dev.trimtab.core.command;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One atomic change, as an edge decoded it.
 *
 * @param operations in the order the protocol applies them; each sees what the ones before it did
 * @param comment why, for the history; at most 1,000 characters
 * @param idempotencyKey at most 200 characters; a second command of the same principal with the same key answers the first one's
 *     result; empty for none
 * @param expected revisions that targets must be at (REST's If-Match); none for a target that is not named
 * @param dryRun whether to stop before the commit
 * @param records changed with the configuration, all or nothing, and also if the configuration is as the command wants it already
 * @param undo whether it rolls back an earlier transaction
 * @param confirmation null unless it is to be undone if nobody confirms it in time
 * @param undone what the transaction changed that it takes back; empty if it names none
 */
public record Command(
        Principal principal,
        List<Operation> operations,
        String comment,
        String idempotencyKey,
        Map<TargetId, Revision> expected,
        boolean dryRun,
        List<RecordChange> records,
        Undo undo,
        @Nullable Confirmation confirmation,
        Map<TargetId, TargetChange> undone) {

    /** Whether a command takes something back, and who wants that. */
    public enum Undo {
        NONE,
        /** Its author says so, and nothing proves it. Adapters spare what they adopted; every rule holds as for any change. */
        CLAIMED,
        /** Somebody asks for it, or has said what it consists of. */
        REQUESTED,
        /** A recovery from Git. It allocates no value, because the backends still have the earlier ones. */
        RECOVERY,
        /** A recovery that allocates the values that the files lack. */
        RECOVERY_WITH_ALLOCATION,
        /** The server takes back exactly one transaction, as was agreed when that was made.  */
        AUTOMATIC
    }

    public Command {
        operations = List.copyOf(operations);
        expected = Map.copyOf(expected);
        records = List.copyOf(records);
    }

    /** A command that needs no confirmation. */
    public Command(
            Principal principal,
            List<Operation> operations,
            String comment,
            String idempotencyKey,
            Map<TargetId, Revision> expected,
            boolean dryRun,
            List<RecordChange> records,
            Undo undo) {
        this(principal, operations, comment, idempotencyKey, expected, dryRun, records, undo, null, Map.of());
    }

    /** A command that undoes nothing. */
    public Command(
            Principal principal,
            List<Operation> operations,
            String comment,
            String idempotencyKey,
            Map<TargetId, Revision> expected,
            boolean dryRun,
            List<RecordChange> records) {
        this(principal, operations, comment, idempotencyKey, expected, dryRun, records, Undo.NONE);
    }

    /** A command that changes no record. */
    public Command(
            Principal principal,
            List<Operation> operations,
            String comment,
            String idempotencyKey,
            Map<TargetId, Revision> expected,
            boolean dryRun) {
        this(principal, operations, comment, idempotencyKey, expected, dryRun, List.of());
    }

    /** A model's plugin is told so. */
    public boolean isUndo() {
        return undo != Undo.NONE && undo != Undo.CLAIMED;
    }

    public boolean isRecovery() {
        return undo == Undo.RECOVERY || undo == Undo.RECOVERY_WITH_ALLOCATION;
    }

    /** Adapters are told so. */
    public boolean isUndoForAdapters() {
        return undo != Undo.NONE;
    }

    /** A command without options. */
    public Command(Principal principal, List<Operation> operations) {
        this(principal, operations, "", "", Map.of(), false);
    }

    /** The same as a confirmed commit; as a plain one for null. */
    public Command awaiting(@Nullable Confirmation wanted) {
        return new Command(
                principal, operations, comment, idempotencyKey, expected, dryRun, records, undo, wanted, undone);
    }

    /** The same as the undo of a transaction with these changes. */
    public Command undoing(Map<TargetId, TargetChange> changes) {
        return new Command(
                principal, operations, comment, idempotencyKey, expected, dryRun, records, undo, confirmation, changes);
    }

    /** The same with these records in place of its own. */
    public Command with(List<RecordChange> others) {
        return new Command(
                principal, operations, comment, idempotencyKey, expected, dryRun, others, undo, confirmation, undone);
    }

    /** That of its principal, unless the server takes a transaction back in their name. */
    public Source source() {
        if (undo != Undo.AUTOMATIC) {
            return principal.source();
        }
        boolean unlocks = records.stream().anyMatch(record -> record.key().startsWith(Confirmation.LOCKS));
        return unlocks ? Source.PENDING_UNDO : Source.REFUSAL_UNDO;
    }

    /** The same as a dry run. */
    public Command asDryRun() {
        return new Command(principal, operations, comment, "", expected, true, List.of(), undo, confirmation, undone);
    }
}
