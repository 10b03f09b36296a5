package dev.trimtab.api.gnmi;

import dev.trimtab.access.identity.Credentials;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.grpc.GrpcServers;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A port with gRPC services, and beside them reflection and health for everybody.
 *
 * <p>Every RPC has a virtual thread, so that one that waits holds nobody up.
 */
final class GrpcListener implements AutoCloseable {
    /** Clients of gNMI probe often: gnmic every 10 s. */
    private static final Duration PROBES_MIN = Duration.ofSeconds(5);
    /** More than there may be subscriptions, so that one too many is told so and does not wait. */
    private static final int CALLS_PER_CONNECTION_MAX = 16_384;

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HealthStatusManager health = new HealthStatusManager();
    private final InetSocketAddress address;
    private final Server server;

    /** @param services each behind a {@link MessageMemory} of the same {@code memory} */
    GrpcListener(
            InetSocketAddress address,
            ServerCredentials credentials,
            GnmiSettings settings,
            RequestMemory memory,
            List<ServerServiceDefinition> services) {
        this.address = address;
        var open = new OpenCalls();
        var builder = NettyServerBuilder.forAddress(address, credentials)
                .executor(executor)
                .maxInboundMessageSize(settings.messageBytesMax())
                .maxInboundMetadataSize(Credentials.HEADER_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .keepAliveTime(settings.keepAlive().toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveTime(PROBES_MIN.toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addStreamTracerFactory(open)
                .addStreamTracerFactory(new MessageMemory(memory));
        Stream.concat(
                        services.stream(),
                        Stream.of(
                                        health.getHealthService(),
                                        ProtoReflectionServiceV1.newInstance(),
                                        reflectionOfOldClients())
                                .map(GrpcServers::service))
                .forEach(service -> builder.addService(ServerInterceptors.intercept(service, open)));
        this.server = builder.build();
    }

    @SuppressWarnings("deprecation") // v1alpha is what most installed clients ask for
    private static BindableService reflectionOfOldClients() {
        return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
    }

    /**
     * Begins to serve; called once.
     *
     * @param name of the port, for people
     * @throws StartException when it cannot listen
     */
    void start(String name) {
        try {
            server.start();
        } catch (IOException e) {
            throw StartException.cannotListen(name, address.getHostString(), address.getPort(), e);
        }
    }

    void setServing(boolean isServing) {
        ServingStatus status = isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        health.setStatus("gnmi.gNMI", status);
    }

    int port() {
        return server.getPort();
    }

    /** Lets calls end for two seconds, then cancels what still runs. */
    @Override
    public void close() {
        health.enterTerminalState();
        GrpcServers.stop(server);
        executor.shutdownNow();
    }
}
