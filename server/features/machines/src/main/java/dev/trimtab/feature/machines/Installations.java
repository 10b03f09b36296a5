package dev.trimtab.feature.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.adapter.provisioning.configrepo.InstallPlan;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.feature.machines.Installation.Phase;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps one record for each machine, and shows it as the machine's state. Thread-safe.
 *
 * <p>A record alone installs nothing. That takes a {@link Permit}, which is only in this leader's memory. So no copy of the data brings a
 * used request back.
 */
final class Installations {
    private static final String REPORTER = "feature machines";

    private final Kernel kernel;
    private final Table<Installation> table;
    private final Map<Resource, Permit> permits = new HashMap<>();
    private final Plans plans = new Plans();
    private final UUID leadership = UUID.randomUUID();
    private final Multiset<Resource> requests = HashMultiset.create();

    /** Only of the targets that have records. */
    private final Map<TargetId, Shown> shown = new ConcurrentHashMap<>();

    private volatile boolean isStarted;
    private volatile Runnable wakeUp = () -> {};

    /** Allows one installation, with the files of this fingerprint. */
    record Permit(String fingerprint, Duration readyWithin) {}

    private record Shown(long transaction, Map<Resource, Installation> machines) {
        static final Shown UNREAD = new Shown(-1, Map.of());
    }

    Installations(Kernel kernel) {
        this.kernel = kernel;
        table = new Table<>(kernel.store(), "installation/", Installation.CODEC);
    }

    /** One machine's record and permit, during {@link #with}. */
    final class Slot {
        private final Resource id;
        private final Machine machine;
        private final Instant now = kernel.clock().instant().truncatedTo(ChronoUnit.SECONDS);

        private Slot(Resource id, TargetView view) {
            this.id = id;
            machine = new Machine(view, id.path());
        }

        Machine machine() {
            return machine;
        }

        InstallPlan plan() {
            return plans.of(machine);
        }

        /** Changes with each request, each leader and each start, and never comes back. */
        String nonce() {
            return leadership + " " + requests.count(id);
        }

        Instant now() {
            return now;
        }

        Optional<Installation> get() {
            return table.get(id.toString()).flatMap(this::update);
        }

        Optional<Permit> permit() {
            return get().filter(one -> one.phase() == Phase.REQUESTED).map(_ -> permits.get(id));
        }

        /** The permit goes first, so it is gone even if the write fails. */
        void put(Installation next) {
            permits.remove(id);
            table.put(id.toString(), next);
        }

        void put(Installation request, Permit permit) {
            put(request);
            permits.put(id, permit);
            requests.add(id);
        }

        void remove() {
            permits.remove(id);
            table.remove(id.toString());
        }

        /** Stores what time and changes have made of a record. */
        private Optional<Installation> update(Installation stored) {
            Optional<Installation> current = current(stored);
            if (!current.equals(Optional.of(stored))) {
                current.ifPresentOrElse(this::put, this::remove);
            }
            return current;
        }

        /** What a record means now; empty if its machine is gone. */
        private Optional<Installation> current(Installation stored) {
            if (!machine.node().exists()) {
                return Optional.empty();
            }
            Installation one = stored.at(now);
            if (one.phase() == Phase.REQUESTED) {
                return Optional.of(withdrawal(one)
                        .map(why -> one.overdue(now, "The request was withdrawn: " + why + "."))
                        .orElse(one));
            }
            boolean isReplaced =
                    !one.macs().isEmpty() && machine.macs().stream().noneMatch(one.macs()::contains);
            return Optional.of(
                    isReplaced && one.phase() == Phase.READY
                            ? one.overdue(
                                    now, "Its MAC addresses have changed. If it is still installed, call mark-ready.")
                            : one);
        }

        private Optional<String> withdrawal(Installation request) {
            Permit permit = permits.get(id);
            if (permit == null) {
                return Optional.of("the server has restarted, or has another leader");
            }
            if (!request.macs().equals(machine.macs())) {
                return Optional.of("the machine's MAC addresses have changed");
            }
            if (!hasFilesOf(permit)) {
                return Optional.of("the machine's boot files have changed");
            }
            return machine.protector().map(protector -> "the " + protector + " protects the machine");
        }

        private boolean hasFilesOf(Permit permit) {
            try {
                return plan().fingerprint().equals(permit.fingerprint());
            } catch (FailureException _) {
                return false; // it has no boot files any more
            }
        }
    }

    /** Works on the machine of a call, alone. */
    synchronized JsonNode with(ActionCall call, Function<Slot, JsonNode> work) {
        Resource id = Resource.of(call.target(), new Path(call.path().elements().subList(0, 2)));
        var slot = new Slot(id, kernel.targets().require(call.target()));
        if (!slot.machine.node().exists()) {
            throw new Failure.NotFound(id.place() + " does not exist").asException();
        }
        try {
            return work.apply(slot);
        } finally {
            refresh(call.target());
            wakeUp.run();
        }
    }

    /** The installations as they are shown. */
    Stream<Map.Entry<Resource, Installation>> all() {
        return shown.values().stream().flatMap(one -> one.machines().entrySet().stream());
    }

    /** Whether {@link #all} has the installations of this target. */
    boolean knows(TargetId target) {
        return isStarted && !Shown.UNREAD.equals(shown.get(target));
    }

    boolean hasNoTargets() {
        return kernel.targets().ofModel(ProvisioningPlugin.ID.name()).isEmpty();
    }

    Controller controller() {
        return Periodic.onLeader("installations", Duration.ofSeconds(1), this::sweep)
                .startingNow()
                .idleWhile(() -> all().noneMatch(one -> one.getValue().isOpen()), this::watch);
    }

    private Runnable watch(Runnable wake) {
        wakeUp = wake;
        return kernel.targets().changes().watchConfigurations(() -> {
            if (!shown.isEmpty()) {
                wake.run();
            }
        });
    }

    private synchronized void sweep() {
        if (!isStarted) {
            table.rows()
                    .forEach(row -> shown.putIfAbsent(Resource.parse(row.id()).target(), Shown.UNREAD));
            isStarted = true;
        }
        Instant now = kernel.clock().instant();
        shown.forEach((target, last) -> {
            boolean isSame = kernel.targets()
                    .findLoaded(target)
                    .filter(view -> view.snapshot().transaction() == last.transaction())
                    .isPresent();
            boolean isDue = last.machines().values().stream().anyMatch(one -> one.isLate(now));
            if ((!isSame || isDue) && !kernel.targets().loading().contains(target)) {
                refresh(target);
            }
        });
    }

    /** Stores what time and changes have made of a target's records, and shows them. */
    private void refresh(TargetId target) {
        TargetView view = kernel.targets()
                .find(target)
                .filter(one -> one.model().id().name().equals(ProvisioningPlugin.ID.name()))
                .orElse(null);
        if (view == null) {
            permits.keySet().removeIf(id -> id.target().equals(target));
            table.removeIf(row -> row.id().startsWith(target + ":"));
            shown.remove(target);
            return;
        }
        Map<Resource, Installation> machines = new HashMap<>();
        for (Table.Row<Installation> row : table.rows(target + ":")) {
            var slot = new Slot(Resource.parse(row.id()), view);
            slot.update(row.value()).ifPresent(one -> machines.put(slot.id, one));
        }
        var next = new Shown(view.snapshot().transaction(), machines);
        Shown before = machines.isEmpty() ? shown.remove(target) : shown.put(target, next);
        if (before == null || !before.machines().equals(machines)) {
            show(view, machines);
        }
    }

    /** Another leader keeps the records from now on. */
    synchronized void close() {
        permits.clear();
        shown.keySet().forEach(target -> kernel.targets().findLoaded(target).ifPresent(view -> show(view, Map.of())));
    }

    private void show(TargetView view, Map<Resource, Installation> machines) {
        List<Edit> edits = new ArrayList<>();
        machines.forEach((id, one) -> edits.add(
                new Edit.Put(id.path().child("installation"), one.state().toString(), null)));
        var draft =
                new TreeDraft(view.model().newOperationalTree().takeSnapshot().newModification());
        TreeEdits.write(draft, view.model(), edits);
        var tree = edits.isEmpty() ? null : TreeEdits.after(draft.finish());
        kernel.targets()
                .show(
                        view.snapshot().target(),
                        REPORTER,
                        view.model(),
                        tree,
                        kernel.clock().instant());
    }
}
