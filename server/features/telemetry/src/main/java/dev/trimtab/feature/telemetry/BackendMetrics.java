package dev.trimtab.feature.telemetry;

import dev.trimtab.api.metrics.Samples;
import dev.trimtab.core.past.PastService;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** How each backend stands, as {@code /system/targets/target/state} shows it. */
public record BackendMetrics(Targets targets, PastService past) implements Consumer<Samples> {
    /** Most backends with series of their own. Those that are not in sync come first. */
    private static final int LABELLED_MAX = 10_000;

    private static final List<String> STATES =
            List.of("in-sync", "not-verified", "pending", "drifted", "unreachable", "refused");
    private static final Path TARGETS = Path.parse("/system/targets/target");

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
        TargetView system = targets.require(TargetId.SYSTEM);
        List<Backend> all = new ArrayList<>();
        Optional<NormalizedNode> list =
                system.read(PathResolver.resolve(system.model(), TARGETS).id(), Content.STATE);
        for (MapEntryNode entry : entries(list.orElse(null))) {
            String target = text(entry, "name");
            NormalizedNode state = child(entry, "state");
            Collection<MapEntryNode> named = entries(child(state, "backend"));
            named.forEach(backend -> all.add(backend(target, text(backend, "name"), backend)));
            if (named.isEmpty() && STATES.contains(text(state, "sync"))) {
                all.add(backend(target, BackendId.DEFAULT, state));
            }
        }
        return all;
    }

    private Backend backend(String target, String name, @Nullable NormalizedNode state) {
        return new Backend(
                target,
                name,
                text(state, "connection").equals("connected"),
                text(state, "sync").isEmpty() ? "pending" : text(state, "sync"),
                Math.max(
                        0,
                        past.revisions(new TargetId(target))
                                .count(number(state, "applied-revision"), number(state, "intended-revision"))));
    }

    private static Collection<MapEntryNode> entries(@Nullable NormalizedNode list) {
        return list instanceof MapNode entries ? entries.body() : List.of();
    }

    private static @Nullable NormalizedNode child(@Nullable NormalizedNode parent, String name) {
        return parent instanceof DataContainerNode container
                ? container.childByArg(
                        new NodeIdentifier(QName.create(container.name().getNodeType(), name)))
                : null;
    }

    private static String text(@Nullable NormalizedNode parent, String leaf) {
        NormalizedNode node = child(parent, leaf);
        return node == null ? "" : node.body().toString();
    }

    private static long number(@Nullable NormalizedNode parent, String leaf) {
        NormalizedNode node = child(parent, leaf);
        return node == null ? 0 : ((Number) node.body()).longValue();
    }
}
