package dev.trimtab.core.command;

import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
 * @param source that of its principal, unless it undoes something
 * @param confirmation null unless it is to be undone if nobody confirms it in time
 * @param undone what the transaction changed that it takes back; empty if it names none
 * @param lineages of the targets where it is an import, or an undo that names its transaction
 * @param noOverwrite whether it is refused if it may overwrite a value that somebody else has set at a backend
 * @param consent the destructive effects that it may have
 */
public record Command(
        Principal principal,
        List<Operation> operations,
        String comment,
        String idempotencyKey,
        Map<TargetId, Revision> expected,
        boolean dryRun,
        List<RecordChange> records,
        Source source,
        @Nullable Confirmation confirmation,
        Map<TargetId, TargetChange> undone,
        Map<TargetId, Lineage> lineages,
        boolean noOverwrite,
        Consent consent) {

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
            Source source) {
        this(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                null,
                Map.of(),
                Map.of(),
                false,
                Consent.NONE);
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
        this(principal, operations, comment, idempotencyKey, expected, dryRun, records, principal.source());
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

    public boolean is(Trait trait) {
        return source.is(trait);
    }

    public boolean mustPass(Check check) {
        return source.mustPass(check);
    }

    /** A command without options. */
    public Command(Principal principal, List<Operation> operations) {
        this(principal, operations, "", "", Map.of(), false);
    }

    /** Returns this command as a confirmed commit, or as a plain one for null. */
    public Command awaiting(@Nullable Confirmation wanted) {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                wanted,
                undone,
                lineages,
                noOverwrite,
                consent);
    }

    /** Returns this command as the undo of a transaction with these changes. */
    public Command undoing(Map<TargetId, TargetChange> changes) {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                confirmation,
                changes,
                Map.copyOf(Maps.transformValues(changes, Lineage::undoOf)),
                noOverwrite,
                consent);
    }

    public Command withLineages(Map<TargetId, Lineage> others) {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                confirmation,
                undone,
                others,
                noOverwrite,
                consent);
    }

    public Command withNoOverwrite(boolean wanted) {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                confirmation,
                undone,
                lineages,
                wanted,
                consent);
    }

    /** Returns this command with more operations after its own. */
    public Command followedBy(List<Operation> more) {
        return new Command(
                principal,
                Stream.concat(operations.stream(), more.stream()).toList(),
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                source,
                confirmation,
                undone,
                lineages,
                noOverwrite,
                consent);
    }

    /** Returns this command with more consent. */
    public Command allowing(Consent more) {
        return more.isNone()
                ? this
                : new Command(
                        principal,
                        operations,
                        comment,
                        idempotencyKey,
                        expected,
                        dryRun,
                        records,
                        source,
                        confirmation,
                        undone,
                        lineages,
                        noOverwrite,
                        consent.and(more));
    }

    public Lineage lineageAt(TargetId target) {
        Lineage lineage = lineages.getOrDefault(target, is(Trait.UNDO_AT_BACKENDS) ? Lineage.UNDO : Lineage.NONE);
        return confirmation == null ? lineage : lineage.timed();
    }

    /** Returns true also for an undo that has waited for its approval as a change set. */
    public boolean isUndoAtBackends() {
        return is(Trait.UNDO_AT_BACKENDS) || lineages.values().stream().anyMatch(Lineage::isUndo);
    }

    /** Returns this command with these records in place of its own. */
    public Command with(List<RecordChange> others) {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                others,
                source,
                confirmation,
                undone,
                lineages,
                noOverwrite,
                consent);
    }

    /** Returns this command of a client as a proposal. */
    public Command asProposal() {
        return new Command(
                principal,
                operations,
                comment,
                idempotencyKey,
                expected,
                dryRun,
                records,
                is(Trait.UNDO) ? Source.PROPOSED_UNDO : Source.PROPOSAL,
                confirmation,
                undone,
                lineages,
                noOverwrite,
                consent);
    }

    /** The right that its operations need. */
    public Action right() {
        return is(Trait.PROPOSES) ? Action.PROPOSE : Action.WRITE;
    }

    /** Returns this command as a dry run. */
    public Command asDryRun() {
        return new Command(
                principal,
                operations,
                comment,
                "",
                expected,
                true,
                List.of(),
                source,
                confirmation,
                undone,
                lineages,
                noOverwrite,
                consent);
    }

    /** The targets of its operations and of its expected revisions. */
    public Set<TargetId> targets() {
        Set<TargetId> targets = new HashSet<>(expected.keySet());
        operations.forEach(operation -> targets.add(operation.target()));
        return targets;
    }
}
