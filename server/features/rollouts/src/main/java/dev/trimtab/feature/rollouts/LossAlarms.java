package dev.trimtab.feature.rollouts;

import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.rollouts.health.Losses;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Raises one alarm for each target that has lost a routing neighbour or a LAG member. One thread checks; any may read. Source: ADR 167. */
final class LossAlarms implements AlarmSource {
    static final AlarmType LOST = new AlarmType(
            "neighbour-lost",
            "Check the changes and the drift just before the loss. If the loss is intended, close this alarm, and Trimtab forgets the loss.");

    /** A session that is only reset is up again by then. */
    private static final Duration DELAY = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final int VERSIONS_MAX = 20;
    private static final int EDITS_MAX = 200;

    private final Kernel kernel;
    private final DeviceArchive archive;
    private final Map<TargetId, Recent> recent = new HashMap<>();
    private final Backends backends;
    private final Table<Losses> table;
    private final Map<LoadedModel, Losses.Lists> byModel = new HashMap<>();
    private final Set<TargetId> losing = ConcurrentHashMap.newKeySet();
    private long lastChange;

    /** What the last versions of a device have added and deleted, at one stamp of its archive. */
    private record Recent(long stamp, List<Edited> newestFirst) {}

    private record Edited(Path path, boolean isDeleted) {}

    LossAlarms(Kernel kernel, Backends backends) {
        this.kernel = kernel;
        this.backends = backends;
        archive = new DeviceArchive(kernel.store(), kernel.clock());
        table = new Table<>(kernel.store(), "rollouts/losses/", Codec.json(Rollout.JSON, Losses.class));
    }

    @Override
    public String name() {
        return "neighbours";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(LOST);
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public boolean isIdle() {
        return losing.isEmpty();
    }

    /** The targets that have lost something, also while their alarm still waits. */
    List<TargetId> losing() {
        return List.copyOf(losing);
    }

    Losses at(TargetId target) {
        return table.get(target.value()).orElse(Losses.NONE);
    }

    @Override
    public void check(Findings findings) {
        long newest = kernel.targets().changes().last();
        if (lastChange == 0 || changed(EnumSet.of(Aspect.CONFIGURATION)).contains(TargetId.SYSTEM)) {
            followSystem();
        }
        Set<TargetId> due = new HashSet<>(losing);
        due.addAll(changed(EnumSet.allOf(Aspect.class)));
        for (TargetId target : due) {
            kernel.targets().findLoaded(target).ifPresent(view -> check(view, findings));
        }
        lastChange = newest;
    }

    private Set<TargetId> changed(Set<Aspect> aspects) {
        return kernel.targets().changes().after(lastChange, aspects);
    }

    /** Forgets the targets that are removed. If a hint names other lists, all targets are due. */
    private void followSystem() {
        table.removeIf(row -> kernel.targets().settings(new TargetId(row.id())).isEmpty());
        recent.keySet().removeIf(target -> kernel.targets().settings(target).isEmpty());
        losing.removeIf(target -> kernel.targets().settings(target).isEmpty());
        byModel.keySet()
                .removeIf(model -> kernel.targets().ofModel(model.id().name()).isEmpty());
        byModel.replaceAll((model, earlier) -> {
            Losses.Lists now = lists(model);
            lastChange = now.paths().equals(earlier.paths()) ? lastChange : 0;
            return now;
        });
    }

    private Losses.Lists lists(LoadedModel model) {
        return new Losses.Lists(model, new Hints(kernel.reads()).of(model));
    }

    private void check(TargetView view, Findings findings) {
        TargetId target = view.snapshot().target();
        if (!backends.drives(target) && !backends.isObserved(target) && !losing.contains(target)) {
            return;
        }
        AlarmId id = LOST.at(Resource.of(target));
        Losses stored = at(target);
        Losses losses = findings.closedAt(id).map(stored::withoutLostBefore).orElse(stored);
        Losses.Lists lists = byModel.computeIfAbsent(view.model(), this::lists);
        boolean isKnown = lists.paths().isEmpty()
                || (view.reported().isPresent() && backends.reaches(target) && !backends.lacksHealth(target));
        if (isKnown) {
            losses = losses.after(
                    view,
                    lists,
                    backends.isStreaming(target),
                    entry -> isDeleted(target, entry),
                    kernel.clock().instant());
        }
        if (!losses.equals(stored)) {
            table.put(target.value(), losses);
        }
        if (losses.lost().isEmpty()) {
            losing.remove(target);
            return;
        }
        losing.add(target);
        if (isKnown) {
            findings.raise(new Finding(id, Severity.MAJOR, target + " has lost " + losses.counts()).after(DELAY));
        } else {
            findings.keep(id::equals);
        }
    }

    /**
     * Whether the last comparison or a recent version has found an entry deleted at the device. A device that samples says nothing of the
     * last entry of a list, so that one seems to go on working.
     */
    private boolean isDeleted(TargetId target, Path entry) {
        long stamp = archive.stamp(target);
        Recent edits = recent.compute(
                target, (_, known) -> known != null && known.stamp() == stamp ? known : recent(target, stamp));
        return backends.lastDrift(target).stream()
                        .flatMap(one -> one.drift().stream())
                        .flatMap(drift -> drift.edits().stream())
                        .anyMatch(edit -> edit.before() == null && Nodes.isWithin(entry, edit.path()))
                || edits.newestFirst().stream()
                        .filter(edit -> Nodes.isWithin(entry, edit.path()))
                        .limit(1)
                        .anyMatch(Edited::isDeleted);
    }

    private Recent recent(TargetId target, long stamp) {
        return new Recent(
                stamp,
                archive.of(target, new ArchiveService(kernel).addedBy(target), Long.MAX_VALUE)
                        .limit(VERSIONS_MAX)
                        .flatMap(version -> Stream.concat(
                                version.deviceEdits().stream(),
                                version.ownEdits().stream().filter(Edit.Put.class::isInstance)))
                        .filter(edit -> edit instanceof Edit.Delete || edit.before() == null)
                        .limit(EDITS_MAX)
                        .map(edit -> new Edited(edit.path(), edit instanceof Edit.Delete))
                        .toList());
    }
}
