package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The targets that meet a condition, which is tested only when their status changes. For one thread. */
final class TargetsWithStatus {
    private final Targets targets;
    private final Predicate<TargetId> condition;
    private final Set<TargetId> found = new TreeSet<>();
    private long lastChange;

    TargetsWithStatus(Targets targets, String leaf) {
        this(targets, target -> BackendAlarms.status(targets, target).at(leaf).exists());
    }

    TargetsWithStatus(Targets targets, Predicate<TargetId> condition) {
        this.targets = targets;
        this.condition = condition;
    }

    List<TargetId> get() {
        long newest = targets.changes().last();
        for (TargetId target : targets.changes().after(lastChange, Set.of(Aspect.STATUS))) {
            if (condition.test(target)) {
                found.add(target);
            } else {
                found.remove(target);
            }
        }
        lastChange = newest;
        return List.copyOf(found);
    }
}
