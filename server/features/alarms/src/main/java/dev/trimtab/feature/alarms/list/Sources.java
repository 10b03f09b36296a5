package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the sources of all features, and knows whether the list is fresh. Thread-safe. */
public final class Sources {
    private static final Duration TICK = Duration.ofMillis(500);

    private final List<SourceRunner> runners;
    private final AlarmList list;
    private final AlarmTree tree;
    private boolean wasFresh;

    public Sources(List<AlarmSource> sources, AlarmList list, AlarmTree tree) {
        this.runners = sources.stream()
                .map(source -> new SourceRunner(source, list, tree.targets()))
                .toList();
        this.list = list;
        this.tree = tree;
    }

    /** The types of some sources, by their names. */
    public static SortedMap<String, AlarmType> types(List<AlarmSource> sources) {
        SortedMap<String, AlarmType> types = new TreeMap<>();
        sources.stream().flatMap(source -> source.types().stream()).forEach(type -> {
            if (types.put(type.name(), type) != null) {
                throw new IllegalStateException("two sources raise " + type.name());
            }
        });
        return types;
    }

    public List<Controller> controllers() {
        List<Controller> all = new ArrayList<>(runners);
        all.add(Periodic.onLeader("alarms", TICK, this::maintain));
        return all;
    }

    private void maintain() {
        boolean isFresh = unchecked().isEmpty();
        if (isFresh != wasFresh) {
            tree.showFresh(isFresh);
            wasFresh = isFresh;
        }
        list.maintain();
    }

    /** Why the list may lack an alarm, a sentence each; empty while it is fresh. They name nothing that somebody may not see. */
    public List<String> unchecked() {
        Stream<String> loading =
                tree.targets().loading().isEmpty() ? Stream.empty() : Stream.of("Models are still being loaded.");
        return Stream.concat(loading, runners.stream().flatMap(runner -> runner.unchecked().stream()))
                .toList();
    }
}
