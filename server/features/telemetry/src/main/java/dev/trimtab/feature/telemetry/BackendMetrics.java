package dev.trimtab.feature.telemetry;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** How each backend stands, as {@code /system/targets/target/state} shows it. */
public record BackendMetrics(Targets targets, PastService past) implements Consumer<Samples> {
    /** Most backends with series of their own. Those that are not in sync come first. */
    private static final int LABELLED_MAX = 10_000;

    private static final List<String> STATES =
            List.of("in-sync", "not-verified", "pending", "drifted", "held", "unreachable", "refused");

    private record Backend(String target, String name, boolean isUp, String sync, long behind) {
        boolean isInSync() {
            return sync.equals("in-sync");
        }
    }

    @Override
    public void accept(Samples samples) {
        List<Backend> all = backends();
        Samples.Family total = samples.gauge("backends", "Backends by their state", "sync");
        STATES.forEach(state ->
                total.add(all.stream().filter(one -> one.sync().equals(state)).count(), state));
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
                        problem.add(1, one.target(), one.name(), one.sync());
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
            if (named.isEmpty() && STATES.contains(state.text("sync"))) {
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
                state.text("sync").isEmpty() ? "pending" : state.text("sync"),
                Math.max(
                        0,
                        past.revisions(new TargetId(target))
                                .count(state.number("applied-revision"), state.number("intended-revision"))));
    }
}
