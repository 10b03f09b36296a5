package dev.trimtab.workflow.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells one principal how instances stand: at first all that have not ended, then those that stand otherwise, about once a second. Of an
 * instance that has changed often it tells the end only. Not thread-safe.
 */
public final class InstanceUpdates {
    private static final Duration PACE = Duration.ofSeconds(1);

    private final Instances instances;
    private final LongSupplier changes;
    private final Supplier<Function<Instance, Optional<Instance>>> visible;
    /** Those that have not ended, as far as the principal knows. */
    private final Set<String> told = new HashSet<>();

    private long newest = -1;
    private long seenChanges = -1;
    private long looked = System.nanoTime() - PACE.toNanos();

    /** What is new about an instance. */
    public sealed interface News {
        record Changed(Instance instance) implements News {}

        /** It was deleted, or the principal may no longer see it. */
        record Gone(String id) implements News {}
    }

    /** @param changes grows with each change of an instance */
    InstanceUpdates(
            Instances instances, LongSupplier changes, Supplier<Function<Instance, Optional<Instance>>> visible) {
        this.instances = instances;
        this.changes = changes;
        this.visible = visible;
    }

    /** What is new since the last call; does not wait. */
    public List<News> next() {
        List<News> news = new ArrayList<>();
        long now = System.nanoTime();
        long present = changes.getAsLong();
        if (present != seenChanges && now - looked >= PACE.toNanos()) {
            looked = now;
            seenChanges = present;
            look(news);
        }
        return news;
    }

    private void look(List<News> news) {
        Function<Instance, Optional<Instance>> shown = visible.get();
        boolean isFirst = newest < 0;
        Set<String> gone = new HashSet<>(told);
        long last = newest;
        for (Instances.Kept kept : instances.all()) {
            Instance instance = kept.instance();
            newest = Math.max(newest, kept.record().version());
            if (kept.record().version() <= last) {
                gone.remove(instance.id());
                continue;
            }
            Instance seen = shown.apply(instance).orElse(null);
            if (seen != null) {
                gone.remove(instance.id());
                if (!isFirst || instance.ended() == null) {
                    news.add(new News.Changed(seen));
                }
                if (instance.ended() == null) {
                    told.add(instance.id());
                } else {
                    told.remove(instance.id());
                }
            }
        }
        newest = Math.max(newest, 0);
        told.removeAll(gone);
        gone.forEach(id -> news.add(new News.Gone(id)));
    }
}
