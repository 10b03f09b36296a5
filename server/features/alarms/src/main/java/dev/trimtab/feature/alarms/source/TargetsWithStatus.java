package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The targets whose status has a certain leaf. It reads only the status of those that have changed. For one thread. */
final class TargetsWithStatus {
    private final Targets targets;
    private final String leaf;
    private final Set<TargetId> found = new TreeSet<>();
    private long lastChange;

    TargetsWithStatus(Targets targets, String leaf) {
        this.targets = targets;
        this.leaf = leaf;
    }

    List<TargetId> get() {
        long newest = targets.changes().last();
        for (TargetId target : targets.changes().after(lastChange, Set.of(Aspect.STATUS))) {
            if (BackendAlarms.status(targets, target).at(leaf).exists()) {
                found.add(target);
            } else {
                found.remove(target);
            }
        }
        lastChange = newest;
        return List.copyOf(found);
    }
}
