package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * A command that its thread goes on building after its batch has ended. Source: ADR 16.
 *
 * @param system that it is built on
 * @param bases of the targets that are locked for it
 * @param thread ends the work when it is cancelled
 * @param finished what comes of it; nothing if it was answered
 */
record SlowBuild(
        PendingCommand pending,
        WorkingTree.BaseSnapshot system,
        Map<TargetId, WorkingTree.BaseSnapshot> bases,
        Future<?> thread,
        CompletableFuture<Optional<Finished>> finished) {

    void cancelIfGivenUp() {
        if (pending.isGivenUp()) {
            thread.cancel(true);
        }
    }

    /** Whether its targets are as they were. One that got another model has another tree, perhaps at the same revision. */
    boolean isCurrent(WorkingTrees trees) {
        boolean hasSameTemplates = trees.renderStates().renderer().stream()
                .allMatch(by -> by.isSame(
                        system.root(),
                        trees.require(TargetId.SYSTEM).committed().root()));
        return hasSameTemplates
                && bases.values().stream()
                        .allMatch(base -> trees.find(base.tree().target())
                                        .filter(base.tree()::equals)
                                        .isPresent()
                                && base.tree().committed().isSameAs(base));
    }
}
