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
 * One atomic change, ready for its commit.
 *
 * @param operations in the order the protocol applies them; each sees what the ones before it did
 * @param expected revisions that targets must be at (REST's If-Match); none for a target that is not named
 * @param records changed with the configuration, all or nothing, and also if the configuration is as the command wants it already
 * @param confirmation null unless it is to be undone if nobody confirms it in time
 */
public record Command(
        Principal principal,
        List<Operation> operations,
        Map<TargetId, Revision> expected,
        List<RecordChange> records,
        Terms terms,
        Provenance provenance,
        @Nullable Confirmation confirmation) {

    public Command {
        operations = List.copyOf(operations);
        expected = Map.copyOf(expected);
        records = List.copyOf(records);
    }

    /** A command that changes no record, undoes nothing and needs no confirmation. */
    public Command(Principal principal, List<Operation> operations, Map<TargetId, Revision> expected, Terms terms) {
        this(
                principal,
                operations,
                expected,
                List.of(),
                terms,
                new Provenance(principal.source(), Map.of(), Map.of()),
                null);
    }

    /** The same without consent. */
    public Command(
            Principal principal,
            List<Operation> operations,
            String comment,
            String idempotencyKey,
            Map<TargetId, Revision> expected,
            boolean dryRun) {
        this(principal, operations, expected, new Terms(comment, idempotencyKey, dryRun));
    }

    /** A command without options. */
    public Command(Principal principal, List<Operation> operations) {
        this(principal, operations, Map.of(), Terms.NONE);
    }

    public String comment() {
        return terms.comment();
    }

    public boolean dryRun() {
        return terms.dryRun();
    }

    public Source source() {
        return provenance.source();
    }

    public Map<TargetId, Lineage> lineages() {
        return provenance.lineages();
    }

    public boolean is(Trait trait) {
        return source().is(trait);
    }

    public boolean mustPass(Check check) {
        return source().mustPass(check);
    }

    /** Returns this command as a confirmed commit, or as a plain one for null. */
    public Command awaiting(@Nullable Confirmation wanted) {
        return new Command(principal, operations, expected, records, terms, provenance, wanted);
    }

    /** Returns this command with other terms. */
    public Command on(Terms others) {
        return new Command(principal, operations, expected, records, others, provenance, confirmation);
    }

    /** Returns this command with these records in place of its own. */
    public Command with(List<RecordChange> others) {
        return new Command(principal, operations, expected, others, terms, provenance, confirmation);
    }

    private Command with(Provenance other) {
        return new Command(principal, operations, expected, records, terms, other, confirmation);
    }

    public Command expecting(Map<TargetId, Revision> revisions) {
        return new Command(principal, operations, revisions, records, terms, provenance, confirmation);
    }

    /** Returns this command with more operations after its own. */
    public Command followedBy(List<Operation> more) {
        List<Operation> all = Stream.concat(operations.stream(), more.stream()).toList();
        return new Command(principal, all, expected, records, terms, provenance, confirmation);
    }

    /** Returns this command as one of another source than its principal's. */
    public Command from(Source other) {
        return with(new Provenance(other, provenance.undone(), lineages()));
    }

    /** Returns this command as the undo of a transaction with these changes. */
    public Command undoing(Map<TargetId, TargetChange> changes) {
        return with(new Provenance(source(), changes, Map.copyOf(Maps.transformValues(changes, Lineage::undoOf))));
    }

    public Command withLineages(Map<TargetId, Lineage> others) {
        return with(new Provenance(source(), provenance.undone(), others));
    }

    public Command withNoOverwrite(boolean wanted) {
        return on(terms.withNoOverwrite(wanted));
    }

    /** Returns this command with more consent. */
    public Command allowing(Consent more) {
        return more.isNone() ? this : on(terms.allowing(more));
    }

    /** Returns this command of a client as a proposal. */
    public Command asProposal() {
        return from(is(Trait.UNDO) ? Source.PROPOSED_UNDO : Source.PROPOSAL);
    }

    /** Returns this command as a dry run, which has no key and no records. */
    public Command asDryRun() {
        return on(terms.withKey("").asDryRun()).with(List.of());
    }

    public Lineage lineageAt(TargetId target) {
        Lineage lineage = lineages().getOrDefault(target, is(Trait.UNDO_AT_BACKENDS) ? Lineage.UNDO : Lineage.NONE);
        return confirmation == null ? lineage : lineage.timed();
    }

    /** Returns true also for an undo that has waited for its approval as a change set. */
    public boolean isUndoAtBackends() {
        return is(Trait.UNDO_AT_BACKENDS) || lineages().values().stream().anyMatch(Lineage::isUndo);
    }

    /** The right that its operations need. */
    public Action right() {
        return is(Trait.PROPOSES) ? Action.PROPOSE : Action.WRITE;
    }

    /** The targets of its operations and of its expected revisions. */
    public Set<TargetId> targets() {
        Set<TargetId> targets = new HashSet<>(expected.keySet());
        operations.forEach(operation -> targets.add(operation.target()));
        return targets;
    }
}
