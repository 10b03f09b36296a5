package dev.trimtab.feature.telemetry;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.state.Sync;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** How each backend stands, as {@code /system/targets/target/state} shows it. */
public record BackendMetrics(Targets targets, PastService past) implements Consumer<Samples> {
    /** Most backends with series of their own. Those that are not in sync come first. */
    private static final int LABELLED_MAX = 10_000;

    private static final Set<Sync> STATES = EnumSet.complementOf(EnumSet.of(Sync.NONE));

    private record Backend(String target, String name, boolean isUp, Sync sync, long behind) {
        boolean isInSync() {
            return sync == Sync.IN_SYNC;
        }
    }

    @Override
    public void accept(Samples samples) {
        List<Backend> all = backends();
        Samples.Family total = samples.gauge("backends", "Backends by their state", "sync");
        STATES.forEach(state ->
                total.add(all.stream().filter(one -> one.sync() == state).count(), state.word()));
        Samples.Family up = samples.gauge("backend_up", "1 if the backend is connected", "target", "backend");
        Samples.Family inSync = samples.gauge(
                "backend_in_sync", "1 if the backend has confirmed the configuration", "target", "backend");
        Samples.Family behind = samples.gauge(
                "backend_revisions_behind", "Revisions that the backend has not confirmed", "target", "backend");
        Samples.Family problem = samples.gauge(
                "backend_out_of_sync",
                "1 for a backend that is not in sync, with its state",
                "target",
                "backend",
                "sync");
        all.stream()
                .sorted(Comparator.comparing(Backend::isInSync))
                .limit(LABELLED_MAX)
                .forEach(one -> {
                    up.add(one.isUp() ? 1 : 0, one.target(), one.name());
                    inSync.add(one.isInSync() ? 1 : 0, one.target(), one.name());
                    behind.add(one.behind(), one.target(), one.name());
                    if (!one.isInSync()) {
                        problem.add(1, one.target(), one.name(), one.sync().word());
                    }
                });
    }

    private List<Backend> backends() {
        DataNode system = DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE);
        List<Backend> all = new ArrayList<>();
        for (DataNode entry : system.at("system", "targets").entries("target")) {
            String target = entry.text("name");
            DataNode state = entry.at("state");
            List<DataNode> named = state.entries("backend");
            named.forEach(backend -> all.add(backend(target, backend.text("name"), backend)));
            if (named.isEmpty() && state.at("sync").exists() && STATES.contains(Sync.in(state))) {
                all.add(backend(target, BackendId.DEFAULT, state));
            }
        }
        return all;
    }

    private Backend backend(String target, String name, DataNode state) {
        return new Backend(
                target,
                name,
                state.text("connection").equals("connected"),
                Sync.in(state),
                Math.max(
                        0,
                        past.revisions(new TargetId(target))
                                .count(state.number("applied-revision"), state.number("intended-revision"))));
    }
}
