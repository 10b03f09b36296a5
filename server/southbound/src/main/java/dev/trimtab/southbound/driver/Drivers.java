package dev.trimtab.southbound.driver;

import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;

/** Finds out whether a backend is a device or an adapter. No other step of delivery asks. Thread-safe. */
public final class Drivers implements AutoCloseable {
    private final BackendContext context;
    private final Backend backend;
    private final DeviceDriver device;
    private final AdapterDriver adapter;

    /** The last session in which the backend has named its modules. */
    private volatile Identity identity = new Identity(-1, false);

    private record Identity(long session, boolean isAdapter) {}

    /** What both drivers work with. */
    public record Parts(BackendContext context, Backend backend, Backlog backlog, long term) {}

    public Drivers(Parts parts, SetAside setAside, Releases releases, Hold hold) {
        this.context = parts.context();
        this.backend = parts.backend();
        this.device = new DeviceDriver(parts, setAside, hold);
        this.adapter = new AdapterDriver(parts, releases);
    }

    /** Blocks until the backend has answered once in this session. */
    public Driver get() throws BackendUnavailableException {
        long session = backend.session();
        if (session == 0) {
            throw new BackendUnavailableException(
                    backend.problem().isEmpty() ? "there is no connection" : backend.problem());
        }
        if (identity.session() != session) {
            identity = new Identity(session, SystemsBehind.areToldWith(Observation.modules(backend)));
        }
        Backend.Features features = backend.features();
        return identity.isAdapter()
                        || context.connection().adapter() != null
                        || features.hasEffects()
                        || features.wantsEachTransaction()
                ? adapter
                : device;
    }

    @Override
    public void close() {
        adapter.close();
    }
}
