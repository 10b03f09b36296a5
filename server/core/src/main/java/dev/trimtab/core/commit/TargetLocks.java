package dev.trimtab.core.commit;

import com.google.common.base.Suppliers;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.TargetId;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Locks the targets of a slow command. Commands for those targets wait in their order; commands for other targets go on.
 *
 * <p>A command gets all its targets at once or none of them, so that no two can wait for each other. A dry run changes nothing, and
 * neither waits nor is waited for. Not thread-safe.
 */
final class TargetLocks {
    private final WorkingTrees trees;
    private final Set<TargetId> locked = new HashSet<>();

    TargetLocks(WorkingTrees trees) {
        this.trees = trees;
    }

    /** Tests the queue's commands in their order. One that has to wait holds up the later ones for all its targets. */
    Predicate<PendingCommand> mayBegin() {
        if (locked.isEmpty()) {
            return _ -> true;
        }
        Set<TargetId> ahead = new HashSet<>();
        return pending -> {
            Set<TargetId> wanted = wanted(pending);
            boolean isFree = areFree(wanted) && Collections.disjoint(ahead, wanted);
            if (!isFree) {
                ahead.addAll(wanted);
            }
            return isFree;
        };
    }

    /** The targets that a command may change. Those of the renderer's output are known from its last attempt. */
    Set<TargetId> wanted(PendingCommand pending) {
        Command command = pending.command();
        Set<TargetId> wanted = new HashSet<>(command.dryRun() ? Set.of() : pending.dependencies());
        Supplier<Set<TargetId>> known = Suppliers.memoize(trees::configurable);
        for (Operation operation : command.dryRun() ? List.<Operation>of() : command.operations()) {
            wanted.add(operation.target());
            if (operation.target().equals(TargetId.SYSTEM)) {
                wanted.addAll(TargetCatalog.named(operation.path(), known.get()));
            }
        }
        return wanted;
    }

    boolean areFree(Set<TargetId> targets) {
        return Collections.disjoint(locked, targets);
    }

    void lock(Set<TargetId> targets) {
        locked.addAll(targets);
    }

    void unlock(Set<TargetId> targets) {
        locked.removeAll(targets);
    }
}
