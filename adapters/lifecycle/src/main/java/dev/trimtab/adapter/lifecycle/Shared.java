package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What all deployers of one target use.
 *
 * @param wake has the worker of that cluster make a pass
 * @param foreign cluster and id of each configured release that was last seen to be somebody else's
 */
record Shared(
        TargetId target,
        Access access,
        LifecycleSettings settings,
        Path cacheFolder,
        TargetState state,
        Consumer<String> wake,
        TargetStorage storage,
        ReleaseLedger ledger,
        ChangeTracker changes,
        Fence fence,
        DriftPolicy drift,
        Set<List<String>> foreign) {
    Owner owner(String cluster) {
        return new Owner(target, cluster);
    }
}
