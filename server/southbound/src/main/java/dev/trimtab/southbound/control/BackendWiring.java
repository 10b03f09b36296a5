package dev.trimtab.southbound.control;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.runner.LoopListener;
import dev.trimtab.southbound.runner.Runner;
import dev.trimtab.southbound.state.ChangeWatcher;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemHealth;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Connects one backend, and passes its sessions, its state and its events to its loop. */
record BackendWiring(BackendController of, Runner runner, UnsavedEdits unsavedEdits) implements Observation.Deliveries {
    /** Opens a connection. Each change of its session wakes the loop and updates the observation. */
    Backend open() {
        of.stream().reset();
        var observe = new AtomicReference<Runnable>(() -> {});
        Runnable onSession = () -> {
            of.submit(new Event.Signalled());
            observe.get().run();
        };
        Backend device = of.shared()
                .connector()
                .connect(
                        of.id().target(),
                        of.connection(),
                        () -> of.hold().record().identity(),
                        onSession);
        Backend opened =
                of.connection().isObserved() ? new ReadOnlyBackend(of.id().target(), device) : device;
        ChangeWatcher watcher = watchChanges(opened);
        of.shared()
                .targets()
                .find(of.id().target())
                .map(view -> new Observation(of.id(), view.model(), context(), of.report(), watcher))
                .ifPresent(observation -> {
                    of.observe(observation);
                    observe.set(() -> observation.look(opened));
                });
        onSession.run(); // the first session may have begun before the observation existed
        return opened;
    }

    private Observation.Context context() {
        return new Observation.Context(
                of.connection(),
                of.shared().targets(),
                of.shared().clock(),
                of.shared().telemetry(),
                of.stream(),
                this,
                systems -> reported(List.copyOf(systems)));
    }

    private void reported(List<SystemHealth> systems) {
        List<SystemHealth> earlier = of.status().systems();
        of.submit(new Event.SystemsReported(systems));
        if (systems.stream().anyMatch(one -> earlier.stream().anyMatch(one::renews))) {
            of.drivers()
                    .map(Drivers::parts)
                    .ifPresent(parts -> Thread.startVirtualThread(
                            () -> of.shared().corrections().collect(parts.context(), parts.backend())));
        }
    }

    @Override
    public Object confirmed() {
        return List.of(of.state().sent().revisions(), of.holdsCommit());
    }

    @Override
    public boolean awaitRest(Duration patience) throws InterruptedException {
        return runner.await(state -> !state.delivery().activity().isBusy(), patience);
    }

    /** Asks a device for its events. Returns null unless they have to come from its streamed values. */
    private @Nullable ChangeWatcher watchChanges(Backend backend) {
        var listener = new LoopListener(runner, backend, unsavedEdits);
        if (of.connection().adapter() != null
                || of.connection().drift().events() == ConnectionSettings.Drift.Events.OFF) {
            listener.unavailable("the setting connection/drift-events is off");
            return null;
        }
        if (backend.watchChanges(listener)) {
            return null;
        }
        listener.unavailable(
                of.connection().telemetry().isEnabled()
                        ? "no subscription to the device brings values of its configuration"
                        : "the setting connection/telemetry is off");
        // At a device that has drifted, the return of a configured value is an event too.
        return new ChangeWatcher(listener, () -> of.status().differs() ? List.of() : of.sent());
    }
}
