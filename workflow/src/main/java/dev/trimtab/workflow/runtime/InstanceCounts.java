package dev.trimtab.workflow.runtime;

import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Shows how many instances there are below {@code /system/workflows}, and deletes those that ended long ago. Not thread-safe. */
public final class InstanceCounts {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration KEPT = Duration.ofDays(30);
    /** Most instances that have ended: they share the room for records with everything else. */
    private static final int ENDED_MAX = 5000;
    /** Most bytes of them. Without room for records nobody could be given a password, and no workflow could go on. */
    private static final long ENDED_BYTES_MAX = 16 << 20;

    private final Targets targets;
    private final Definitions definitions;
    private final Instances instances;
    private final InstantSource clock;
    private final AgeLimit age;
    private Map<Path, String> shown = Map.of();
    private Instant looked = Instant.MIN;

    public InstanceCounts(Targets targets, Definitions definitions, Instances instances, InstantSource clock) {
        this.targets = targets;
        this.definitions = definitions;
        this.instances = instances;
        this.clock = clock;
        this.age = new AgeLimit(clock);
    }

    /**
     * Does nothing if it was called within the last second: it looks at every instance.
     *
     * @param savePosition saves how far the log was read, and gives that index. An instance keeps its transaction from starting it again;
     *     once it is deleted, only the position does.
     */
    public void look(LongSupplier savePosition) {
        Instant now = clock.instant();
        if (!now.isBefore(looked) && now.isBefore(looked.plus(PACE))) {
            return;
        }
        looked = now;
        List<Instances.Kept> all = instances.all();
        show(all, now);
        List<Instances.Kept> old = old(all);
        if (!old.isEmpty()) {
            String unfinished = Triggers.idPrefix(savePosition.getAsLong() + 1); // it may be retried
            List<RecordChange> removals = old.stream()
                    .filter(kept -> !kept.instance().id().startsWith(unfinished))
                    .map(kept -> RecordChange.remove(kept.record()))
                    .toList();
            if (!removals.isEmpty()) {
                instances.commit(removals);
            }
        }
    }

    private void show(List<Instances.Kept> all, Instant now) {
        Map<Workflow.Id, int[]> counts = new HashMap<>();
        for (Instances.Kept kept : all) {
            Instance instance = kept.instance();
            if (instance.ended() == null) {
                int[] count = counts.computeIfAbsent(Workflow.Id.of(instance), _ -> new int[2]);
                count[instance.state().status() == State.Status.FAILED ? 1 : 0]++;
            }
        }
        Map<Path, String> present = new HashMap<>();
        for (Workflow workflow : definitions.all()) {
            int[] count = counts.getOrDefault(workflow.id(), new int[2]);
            present.put(
                    workflow.instances(),
                    "{\"trimtab-system:running\": " + count[0] + ", \"trimtab-system:failed\": " + count[1] + "}");
        }
        if (!present.equals(shown)) {
            List<Edit> edits = new ArrayList<>();
            shown.keySet().stream()
                    .filter(path -> !present.containsKey(path))
                    .forEach(path -> edits.add(new Edit.Delete(path, "{}")));
            present.forEach((path, json) -> edits.add(new Edit.Put(path, json, null)));
            targets.report(TargetId.SYSTEM, edits, now);
            shown = present;
        }
    }

    private static Instant end(Instances.Kept kept) {
        return Objects.requireNonNull(kept.instance().ended());
    }

    private List<Instances.Kept> old(List<Instances.Kept> all) {
        List<Instances.Kept> ended = all.stream()
                .filter(kept -> kept.instance().ended() != null)
                .sorted(Comparator.comparing(InstanceCounts::end).reversed())
                .toList();
        List<Instances.Kept> old = new ArrayList<>();
        Instant limit = age.of(KEPT, () -> ended.stream().map(InstanceCounts::end));
        long bytes = 0;
        for (int i = 0; i < ended.size(); i++) {
            bytes += ended.get(i).record().value().length;
            if (i >= ENDED_MAX || bytes > ENDED_BYTES_MAX || end(ended.get(i)).isBefore(limit)) {
                old.add(ended.get(i));
            }
        }
        return old;
    }
}
