package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What all deployers of one target use.
 *
 * @param wake has the worker of that cluster make a pass
 */
record Shared(
        TargetId target,
        Access access,
        LifecycleSettings settings,
        Path cacheFolder,
        TargetState state,
        Consumer<String> wake) {
    Owner owner(String cluster) {
        return new Owner(target, cluster);
    }
}
