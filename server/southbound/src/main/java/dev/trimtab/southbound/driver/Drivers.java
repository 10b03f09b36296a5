package dev.trimtab.southbound.driver;

import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.archive.Archiver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.devicetest.SavedDescription;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.hold.Holds;
import dev.trimtab.southbound.loop.Traits;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses the driver for a backend, by finding out whether it is a device or an adapter. No other step of delivery makes that distinction.
 * Thread-safe.
 */
public final class Drivers implements AutoCloseable {
    private final Parts parts;
    private final BackendContext context;
    private final Backend backend;
    private final StartupSaver saver;
    private final DeviceDriver device;
    private final AdapterDriver adapter;
    private final Releases releases;
    private final Archiver archiver;
    private final SavedDescription savedDescription;

    /** The last session in which the backend has named its modules. */
    private volatile Identity identity = new Identity(-1, false);

    private record Identity(long session, boolean isAdapter) {}

    /** The services that both drivers use. */
    public record Parts(
            BackendContext context,
            Backend backend,
            long term,
            Neighbours neighbours,
            Holds holds,
            Supplier<Hold> hold) {
        ChangeSender sender() {
            return new ChangeSender(context.id(), backend, context.results(), context.observer());
        }

        void save(DeliveryPlan plan) throws BackendRefusedException, BackendUnavailableException {
            ChangeSender.save(
                    plan,
                    context.records(),
                    one -> context.overwritten().save(context.id(), one.change(), one.nodes()));
        }
    }

    public Drivers(Parts parts, SetAside setAside, Releases releases, UnsavedEdits edits, DeviceArchive archive) {
        this.parts = parts;
        this.context = parts.context();
        this.backend = parts.backend();
        this.releases = releases;
        this.archiver = new Archiver(context, backend, archive, edits);
        this.savedDescription = new SavedDescription(context, backend, parts.term(), edits);
        this.saver = new StartupSaver(context, backend, parts.term(), edits);
        this.device = new DeviceDriver(parts, setAside, saver);
        this.adapter = new AdapterDriver(parts, releases);
    }

    public Parts parts() {
        return parts;
    }

    public SavedDescription savedDescription() {
        return savedDescription;
    }

    public Archiver archiver() {
        return archiver;
    }

    /** The driver for the commands that only a device gets. */
    public DeviceDriver device() {
        return device;
    }

    /** Returns the kind of the backend, as far as it is known. Does not block. */
    public Traits traits() {
        return new Traits(
                context.connection().isObserved() || !isAdapter(),
                backend.systems().isPresent(),
                backend.inspection().isPresent());
    }

    /** Returns the driver. Blocks until the backend has answered once in this session. */
    public Driver get() throws BackendUnavailableException {
        long session = backend.session();
        if (session == 0) {
            throw new BackendUnavailableException(
                    backend.problem().isEmpty() ? "there is no connection" : backend.problem());
        }
        if (context.connection().isObserved()) {
            return device;
        }
        if (identity.session() != session) {
            identity = new Identity(session, SystemsBehind.areToldWith(Observation.modules(backend)));
        }
        return isAdapter() ? adapter : device;
    }

    /** Says whether the backend has announced itself as an adapter. Does not block. */
    public boolean isAdapter() {
        return identity.isAdapter()
                || context.connection().adapter() != null
                || backend.features().areOfAdapter();
    }

    /** The preview from the plan alone, which does not try the change at the device; empty for an adapter. Blocks. */
    public Optional<List<BackendPreview>> planned(TargetChange change, TargetSnapshot present) {
        try {
            return get() instanceof DeviceDriver
                    ? Optional.of(new DevicePreview(device.planner(), change, present).all(_ -> List.of()))
                    : Optional.empty();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return Optional.of(List.of(BackendPreview.unknown(context.id(), String.valueOf(e.getMessage()))));
        }
    }

    /** Returns the paths of a confirmed or verified change that neither the server nor the device's own timer could restore. Blocks. */
    public List<Path> unrestorable(TargetChange change, TargetSnapshot present) {
        try {
            return backend.session() != 0
                            && !isAdapter()
                            && get() instanceof DeviceDriver
                            && (!change.lineage().is(Lineage.Mark.TIMED) || !backend.usesTimer())
                    ? new DevicePreview(device.planner(), change, present).unrestorable()
                    : List.of();
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return List.of(); // delivery checks this again before it sends the change
        }
    }

    /** The effects for which a correction needs consent, because nobody has allowed them. Empty if the backend cannot be asked. Blocks. */
    public List<DestructiveEffect> heldBack(TargetSnapshot present) {
        try {
            return isAdapter() ? new ConsentGate(context, backend).lacking(present) : device.heldBack();
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return List.of(); // nothing is accepted then, so delivery goes on holding it back
        }
    }

    /** Lets delivery go on with the effects that {@link #heldBack} has named for this configuration. */
    public void acceptEffects(TargetSnapshot present, List<DestructiveEffect> effects) {
        if (isAdapter()) {
            new ConsentGate(context, backend).accept(present, effects);
        } else {
            device.accept(effects);
        }
    }

    /** Returns the effects of what a change deletes at a device. Blocks. */
    public List<DestructiveEffect> effects(TargetSnapshot before, TargetSnapshot after, Lineage lineage)
            throws BackendUnavailableException {
        return new DeviceGate(context.state(), backend).of(device.planner(), before, after, lineage);
    }

    /** Whether a change is the undo of an adapter's import, which writes nothing. Does not block. */
    public boolean onlyReleases(Lineage change) {
        return adapter.onlyReleases(change);
    }

    /**
     * Returns the revoked access that a configuration would give back; empty if the backend cannot be read. Access that was configured
     * since the restore does not count.
     */
    public Optional<List<Revocation>> revocations(TargetSnapshot configuration) {
        if (backend.session() == 0
                && context.connection().adapter() == null
                && !releases.isEnrolled(context.id().target())
                && DeviceAccounts.of(configuration).isEmpty()) {
            return Optional.of(List.of());
        }
        TargetSnapshot confirmed = context.sent()
                .confirmed()
                .filter(one -> one.model().equals(configuration.model()))
                .orElse(configuration);
        TargetSnapshot given =
                Nodes.written(confirmed, parts.hold().get().unsentInBackup(context.log(), confirmed, configuration));
        try {
            return Optional.of(get().revocations(configuration).stream()
                    .filter(one -> one.isOf(given, configuration))
                    .toList());
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return Optional.empty();
        }
    }

    /** Whether the backend answers a small read now. A refusal is an answer. */
    public boolean answers(TargetSnapshot configuration) {
        Instance node = Instance.root(configuration.model());
        for (List<Match> below = Nodes.below(configuration, node);
                !below.isEmpty();
                below = Nodes.isValue(node.schema()) ? List.of() : Nodes.below(configuration, node)) {
            node = below.getFirst().instance();
        }
        try {
            if (get() instanceof DeviceDriver) {
                var _ = backend.read(node.path());
            }
            return true;
        } catch (BackendRefusedException _) {
            return true;
        } catch (BackendUnavailableException e) {
            return e.isThrottled();
        }
    }

    @Override
    public void close() {
        adapter.close();
    }

    public StartupSaver saver() {
        return saver;
    }
}
