package dev.trimtab.core.feed;

import dev.trimtab.model.TargetId;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Tells background work which targets have changed, so that it need not scan all. Unlike the {@link ChangeFeed}, it has no edits and never
 * lags: it keeps one number for each target. Thread-safe.
 */
public final class TargetChanges {
    /** What has changed of a target. */
    public enum Aspect {
        /** Its configuration, model or settings, or whether it exists and is loaded. */
        CONFIGURATION,
        /** Its entry in the state of {@code /system/targets}. */
        STATUS,
        /** Its own state. */
        STATE
    }

    /** The number of each target's last change, in ascending order. */
    private final Map<Aspect, SequencedMap<TargetId, Long>> lastChanges = new EnumMap<>(Aspect.class);

    private final List<Consumer<Aspect>> watchers = new CopyOnWriteArrayList<>();
    private long last;

    /** Called when the change can be read. */
    void add(TargetId target, Aspect aspect) {
        synchronized (this) {
            of(aspect).putLast(target, ++last);
        }
        watchers.forEach(watcher -> watcher.accept(aspect));
    }

    /** The number of the newest change; 0 before the first. */
    public synchronized long last() {
        return last;
    }

    /** The targets with a change after the one with this number, also removed ones. Costs what it gives. */
    public synchronized Set<TargetId> after(long number, Set<Aspect> aspects) {
        Set<TargetId> changed = new HashSet<>();
        for (Aspect aspect : aspects) {
            for (Map.Entry<TargetId, Long> one : of(aspect).reversed().entrySet()) {
                if (one.getValue() <= number) {
                    break;
                }
                changed.add(one.getKey());
            }
        }
        return changed;
    }

    private SequencedMap<TargetId, Long> of(Aspect aspect) {
        return lastChanges.computeIfAbsent(aspect, _ -> new LinkedHashMap<>());
    }

    /** Calls {@code wakeUp} after each change of these aspects, until the result is run. It must return quickly. */
    public Runnable watch(Set<Aspect> aspects, Runnable wakeUp) {
        Consumer<Aspect> watcher = aspect -> {
            if (aspects.contains(aspect)) {
                wakeUp.run();
            }
        };
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    public Runnable watchConfigurations(Runnable wakeUp) {
        return watch(Set.of(Aspect.CONFIGURATION), wakeUp);
    }
}
