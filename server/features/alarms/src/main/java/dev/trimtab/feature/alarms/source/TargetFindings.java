package dev.trimtab.feature.alarms.source;

import com.google.common.collect.Maps;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.feature.alarms.list.KeptAlarms;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks only the targets that have changed, and repeats what was found at the others. For one thread. */
public final class TargetFindings {
    private final Targets targets;
    private final Set<Aspect> aspects;

    /** Only the targets at which something was found or kept. */
    private final Map<TargetId, Recording> recordings = new TreeMap<>();

    private @Nullable Object settings;
    private long lastChange;

    /** @param aspects what a check reads of a target, beside its configuration */
    public TargetFindings(Targets targets, Aspect... aspects) {
        this.targets = targets;
        this.aspects = EnumSet.of(Aspect.CONFIGURATION, aspects);
    }

    /**
     * Adds the findings of all targets.
     *
     * @param settings all else that a check reads; when it changes, each target is checked again
     * @param check what it keeps applies only to the alarms of its target
     */
    public void check(Object settings, BiConsumer<TargetView, Findings> check, Findings findings) {
        if (!settings.equals(this.settings)) {
            this.settings = settings;
            lastChange = 0;
        }
        long newest = targets.changes().last();
        Set<TargetId> due = new TreeSet<>(targets.changes().after(lastChange, aspects));
        due.addAll(
                Maps.filterValues(recordings, one -> one.isOutdated(findings)).keySet());
        for (TargetId target : due) {
            var recording = new Recording(findings);
            targets.findLoaded(target).ifPresent(view -> check.accept(view, recording));
            recordings.compute(target, (_, _) -> recording.end() ? recording : null);
        }
        lastChange = newest;
        recordings.values().forEach(one -> one.found.forEach(step -> step.accept(findings)));
        findings.keep(id -> keeps(id, Recording::keeps));
        findings.keepBriefly(id -> keeps(id, Recording::keepsBriefly));
    }

    private boolean keeps(AlarmId id, BiPredicate<Recording, AlarmId> kind) {
        Recording recording = recordings.get(id.target());
        return recording != null && kind.test(recording, id);
    }

    /** What the check of one target has said and asked. */
    private static final class Recording extends KeptAlarms {
        private final List<Consumer<Findings>> found = new ArrayList<>();
        private final Map<AlarmId, Boolean> asked = new HashMap<>();

        /** Null after the check, so that the findings of earlier checks do not stay on the heap. */
        private @Nullable Findings all;

        Recording(Findings all) {
            this.all = all;
        }

        /** Returns whether it has anything. */
        boolean end() {
            all = null;
            return !(found.isEmpty() && keepsNothing() && asked.isEmpty());
        }

        boolean isOutdated(Findings now) {
            return asked.entrySet().stream().anyMatch(one -> now.isRaised(one.getKey()) != one.getValue());
        }

        @Override
        public void raise(Finding finding) {
            found.add(findings -> findings.raise(finding));
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {
            found.add(findings -> findings.explain(cause, effects));
        }

        @Override
        public boolean isRaised(AlarmId id) {
            return asked.computeIfAbsent(id, Objects.requireNonNull(all)::isRaised);
        }
    }
}
