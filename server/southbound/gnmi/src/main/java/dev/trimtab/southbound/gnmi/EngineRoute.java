package dev.trimtab.southbound.gnmi;

import dev.trimtab.adapter.kit.entries.RemoteSystem;
import dev.trimtab.proto.adapter.v1.Description;
import dev.trimtab.southbound.adapter.AdapterException;
import dev.trimtab.southbound.adapter.RemoteAdapters;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A backend without gNMI may be an adapter for entries. Its engine runs in the server, and answers the gNMI calls of that connection.
 * Thread-safe. Source: ADR 243.
 */
final class EngineRoute implements AutoCloseable {
    private final Supplier<RemoteAdapters.Lease> leases;
    private final Duration timeout;
    private RemoteAdapters.@Nullable Lease lease;
    private volatile boolean isAdapter;
    private boolean isClosed;

    EngineRoute(Supplier<RemoteAdapters.Lease> leases, Duration timeout) {
        this.leases = leases;
        this.timeout = timeout;
    }

    /** Whether the backend was such an adapter when it was asked last. */
    boolean isAdapter() {
        return isAdapter;
    }

    /** Asks the backend, and returns a channel to its engine, or empty if it is no such adapter. Blocks. */
    Optional<ManagedChannel> open(Channel network) throws BackendUnavailableException {
        var adapter = new RemoteSystem.Connection(network, timeout);
        Description description;
        try {
            description = adapter.describe();
        } catch (StatusRuntimeException e) {
            try {
                throw GnmiStatuses.translated(e);
            } catch (BackendRefusedException _) {
                isAdapter = false;
                return Optional.empty();
            }
        }
        isAdapter = true;
        try {
            return Optional.of(InProcessChannelBuilder.forName(lease().connect(adapter, description))
                    .idleTimeout(3650, TimeUnit.DAYS)
                    .build());
        } catch (AdapterException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    private synchronized RemoteAdapters.Lease lease() throws BackendUnavailableException {
        if (isClosed) {
            throw new BackendUnavailableException("the connection is closed");
        }
        if (lease == null) {
            lease = leases.get();
        }
        return lease;
    }

    synchronized void disconnect() {
        if (lease != null) {
            lease.disconnect();
        }
    }

    @Override
    public void close() {
        endLeasing().ifPresent(RemoteAdapters.Lease::close); // it may wait for the engine, so without the lock
    }

    private synchronized Optional<RemoteAdapters.Lease> endLeasing() {
        isClosed = true;
        return Optional.ofNullable(lease);
    }
}
