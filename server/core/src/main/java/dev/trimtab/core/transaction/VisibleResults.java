package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.RenderStates;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.history.VisibleChanges;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.memory.WorkingMemory;
import java.util.List;
import java.util.function.Supplier;

/** Gives the author of a command as much of its result as they may read. Thread-safe. */
final class VisibleResults {
    private final VisibleChanges changes;
    private final DryRunChanges dryRuns;
    private final AllocatedValues allocated;
    private final VisibleFailures failures;
    private final StoredViolations violations;

    VisibleResults(Models models, Targets targets, Authorizer authorizer, Jumps jumps, RenderStates renderStates) {
        this.changes = new VisibleChanges(models, authorizer);
        this.dryRuns = new DryRunChanges(changes, targets, authorizer, jumps);
        this.allocated = new AllocatedValues(models, targets, authorizer, renderStates);
        this.failures = new VisibleFailures(authorizer);
        this.violations = new StoredViolations(models, authorizer);
    }

    /** @param effects asks the adapters for the destructive effects */
    CommitResult of(Command command, CommitResult whole, Supplier<List<DestructiveEffect>> effects) {
        // It is committed, so nothing may refuse it any more.
        CommitResult result = WorkingMemory.UNBOUNDED.charging(() -> changes.of(whole, command.principal())
                .withAllocated(allocated.of(command, whole.targets()))
                .withNotices(violations.seenBy(command, whole.notices()))
                .asUndo(command.isUndoAtBackends())
                .withEffects(effects.get()));
        return command.dryRun()
                ? result.withTargets(dryRuns.of(command, result.targets()))
                        .withObjections(failures.ofObjections(command, result.objections()))
                : result.withNamed(new CommitResult.Named(command.targets(), command.operations()));
    }

    CommitResult of(Principal reader, CommitResult earlier) {
        return changes.of(earlier, reader);
    }

    /** @param allowed the command with only the operations that its principal may do */
    Preview preview(Command command, Command allowed, Preview whole) {
        return whole.seen(
                dryRuns.of(allowed, whole.changes()),
                mistaken -> failures.of(command, mistaken),
                violations.seenBy(command, whole.notices()));
    }

    VisibleFailures failures() {
        return failures;
    }
}
