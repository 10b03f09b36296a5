package dev.trimtab.southbound.driver;

import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.southbound.apply.StartupSaver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;
import java.util.List;
import java.util.Optional;

/** Finds out whether a backend is a device or an adapter. No other step of delivery asks. Thread-safe. */
public final class Drivers implements AutoCloseable {
    private final StartupSaver saver;
    private final BackendContext context;
    private final Backend backend;
    private final DeviceDriver device;
    private final AdapterDriver adapter;
    private final Releases releases;
    private final Hold hold;

    /** The last session in which the backend has named its modules. */
    private volatile Identity identity = new Identity(-1, false);

    private record Identity(long session, boolean isAdapter) {}

    /** What both drivers work with. */
    public record Parts(BackendContext context, Backend backend, Backlog backlog, long term, Neighbours neighbours) {}

    public Drivers(Parts parts, SetAside setAside, Releases releases, Hold hold) {
        this.saver = new StartupSaver(parts.context(), parts.backend(), parts.term());
        this.context = parts.context();
        this.releases = releases;
        this.hold = hold;
        this.backend = parts.backend();
        this.device = new DeviceDriver(parts, setAside, hold, saver);
        this.adapter = new AdapterDriver(parts, releases, hold);
    }

    /** Blocks until the backend has answered once in this session. */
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
        Backend.Features features = backend.features();
        return identity.isAdapter()
                || context.connection().adapter() != null
                || features.hasEffects()
                || features.wantsEachTransaction();
    }

    /** The preview from the plan alone, which does not try the change at the device; empty for an adapter. Blocks. */
    public Optional<List<BackendPreview>> planned(TargetChange change, TargetSnapshot present) {
        try {
            return get() instanceof DeviceDriver
                    ? Optional.of(
                            new DevicePreview(device.planner(context.state()), change, present).all(_ -> List.of()))
                    : Optional.empty();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return Optional.of(List.of(BackendPreview.unknown(context.id(), String.valueOf(e.getMessage()))));
        }
    }

    /** Whether a change is the undo of an adapter's import, which writes nothing. Does not block. */
    public boolean onlyReleases(Lineage change) {
        return adapter.onlyReleases(change);
    }

    /** The access that a configuration would give back; empty if that cannot be read. What was configured since the restore is not revoked. */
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
        TargetSnapshot given = Nodes.written(confirmed, hold.unsentInBackup(context.log(), confirmed, configuration));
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
        } catch (BackendUnavailableException _) {
            return false;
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
