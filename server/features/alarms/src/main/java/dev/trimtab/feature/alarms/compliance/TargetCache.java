package dev.trimtab.feature.alarms.compliance;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A result for each target, computed again only when what it depends on has changed. For one thread. */
final class TargetCache<T> {
    private Map<TargetId, Entry<T>> entries = Map.of();

    private record Entry<T>(Object version, T result) {}

    /** The results for these targets. A {@code version} is equal for as long as the result is, and must not hold the tree. */
    List<T> of(List<TargetView> views, Function<TargetView, Object> version, Function<TargetView, T> compute) {
        Map<TargetId, Entry<T>> next = new HashMap<>();
        for (TargetView view : views) {
            Entry<T> known = entries.get(view.snapshot().target());
            Object now = version.apply(view);
            next.put(
                    view.snapshot().target(),
                    known != null && known.version().equals(now) ? known : new Entry<>(now, compute.apply(view)));
        }
        entries = next;
        return next.values().stream().map(Entry::result).toList();
    }
}
