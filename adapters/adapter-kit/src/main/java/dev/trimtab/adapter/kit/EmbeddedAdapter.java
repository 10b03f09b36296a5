package dev.trimtab.adapter.kit;

import dev.trimtab.adapter.kit.internal.SetTrace;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.grpc.GrpcServers;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Clock;
import java.util.Set;

/** The gNMI service of an adapter that runs inside the server. It keeps the contract of {@link AdapterServer}. */
public final class EmbeddedAdapter implements AutoCloseable {
    /** The server bounds its targets and transactions itself. */
    private static final int UNBOUNDED = Integer.MAX_VALUE;
    /** The server has decided on imported violations and waived rules. */
    private static final Tolerance AS_STORED = new Tolerance(Set.of(), Tolerance.CONSTRAINTS);

    private final Backend backend;
    private final AdapterService service;

    /** Starts the adapter's backend. */
    public EmbeddedAdapter(Adapter adapter, AdapterContext context) throws IOException {
        this(adapter.start(context), context);
    }

    /** Serves a backend that has been started with this context, and closes it in the end. */
    public EmbeddedAdapter(Backend backend, AdapterContext context) throws IOException {
        this.backend = backend;
        var targets = new AdapterTargets(
                ServedModel.of(context.model()), AS_STORED, backend, new AcceptedMarks(context.storage()), UNBOUNDED);
        this.service = new AdapterService(context.model(), targets, UNBOUNDED, Clock.systemUTC());
        try {
            targets.resume();
        } catch (IOException | RuntimeException e) {
            backend.close();
            throw e;
        }
    }

    public ServerServiceDefinition service() {
        return SetTrace.around(GrpcServers.service(service));
    }

    /** The service for YANG actions, which is served beside gNMI. */
    public ServerServiceDefinition actions() {
        return GrpcServers.service(new ActionsService(backend));
    }

    @Override
    public void close() {
        backend.close();
    }
}
