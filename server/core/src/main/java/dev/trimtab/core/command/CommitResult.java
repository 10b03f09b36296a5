package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of a command.
 *
 * @param index the transaction; 0 when nothing changed or the command was a dry run
 * @param time when it was committed
 * @param targets the targets it changed; empty when nothing changed
 * @param allocated the values of its allocations, in their order, as far as the principal may read them
 * @param effects what it does that an undo cannot repair; empty in the answer to a repeated request
 * @param isUndo whether it takes a transaction back; false in the answer to a repeated request
 * @param objections of a dry run: why the same command would not be committed as it is
 * @param hidden the targets that only the renderer changed, and of which the principal may not read all. Never shown; for waiting.
 *     Those of which they may read nothing are not in {@code targets}
 * @param named what the command named, whether or not it changed that; for waiting
 */
public record CommitResult(
        long index,
        Instant time,
        Map<TargetId, TargetChange> targets,
        List<Allocated> allocated,
        List<DestructiveEffect> effects,
        boolean isUndo,
        List<Objection> objections,
        Map<TargetId, Revision> hidden,
        Notices notices,
        Named named) {
    /** The targets and operations of a command. */
    public record Named(Set<TargetId> targets, List<Operation> operations) {
        static final Named NOTHING = new Named(Set.of(), List.of());
    }

    public CommitResult {
        targets = Map.copyOf(targets);
        allocated = List.copyOf(allocated);
        effects = List.copyOf(effects);
        objections = List.copyOf(objections);
        hidden = Map.copyOf(hidden);
    }

    public CommitResult(long index, Instant time, Map<TargetId, TargetChange> targets) {
        this(index, time, targets, List.of(), List.of(), false, List.of(), Map.of(), Notices.NONE, Named.NOTHING);
    }

    public CommitResult withAllocated(List<Allocated> values) {
        return new CommitResult(index, time, targets, values, effects, isUndo, objections, hidden, notices, named);
    }

    public CommitResult withTargets(Map<TargetId, TargetChange> others) {
        return new CommitResult(index, time, others, allocated, effects, isUndo, objections, hidden, notices, named);
    }

    public CommitResult withHidden(Map<TargetId, Revision> others) {
        return new CommitResult(index, time, targets, allocated, effects, isUndo, objections, others, notices, named);
    }

    public CommitResult withEffects(List<DestructiveEffect> others) {
        return new CommitResult(index, time, targets, allocated, others, isUndo, objections, hidden, notices, named);
    }

    public CommitResult asUndo(boolean undoes) {
        return new CommitResult(index, time, targets, allocated, effects, undoes, objections, hidden, notices, named);
    }

    public CommitResult withObjections(List<Objection> others) {
        return new CommitResult(index, time, targets, allocated, effects, isUndo, others, hidden, notices, named);
    }

    public CommitResult withNamed(Named others) {
        return new CommitResult(index, time, targets, allocated, effects, isUndo, objections, hidden, notices, others);
    }

    public CommitResult withNotices(Notices others) {
        return new CommitResult(index, time, targets, allocated, effects, isUndo, objections, hidden, others, named);
    }

    /** Throws the first denial of a dry run, but for those of some checks. */
    public void requireNoDenialBut(Check... tolerated) {
        for (Objection objection : objections) {
            if (objection instanceof Objection.Denial(Check check, FailureException refusal)
                    && !List.of(tolerated).contains(check)) {
                throw refusal;
            }
        }
    }

    /** The revision a target came to; for a dry run, would have come to. */
    public Map<TargetId, Revision> revisions() {
        return targets.entrySet().stream()
                .collect(java.util.stream.Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().revision()));
    }
}
