package dev.trimtab.app.gnmi;

import dev.trimtab.app.identity.Credentials;
import dev.trimtab.app.start.Edges;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.app.start.StartException;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.controller.Periodic;
import dev.trimtab.core.controller.Supervised;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.grpc.GrpcServers;
import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gNMI server: gNMI itself, for callers that say who they are, and reflection and health for everybody.
 *
 * <p>Every RPC has a virtual thread, so that one that waits holds nobody up.
 */
public final class GnmiServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GnmiServer.class);
    /** Clients of gNMI probe often: gnmic every 10 s. */
    private static final Duration PROBES_MIN = Duration.ofSeconds(5);
    /** Between two looks at the files of the TLS settings. */
    private static final Duration TLS_LOOKS = Duration.ofMinutes(1);
    /** More than there may be subscriptions, so that one too many is told so and does not wait. */
    private static final int CALLS_PER_CONNECTION_MAX = 16_384;

    private static final Duration HEALTH_POLL = Duration.ofSeconds(1);

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HealthStatusManager health = new HealthStatusManager();
    private final GnmiSettings settings;
    private final GnmiService service;
    private final ServerTls tls;
    private final Server server;
    private final Supervisor supervisor;
    private @Nullable Supervised healthUpdates;

    /**
     * @param authenticator who sent a request; throws {@link dev.trimtab.engine.failure.FailureException} with {@code Unauthenticated}
     * @param others further services on the same port, behind the same authentication
     * @throws IOException when the file of the client authorities cannot be used
     */
    GnmiServer(
            GnmiSettings settings,
            GnmiServices services,
            BiFunction<Credentials, Origin, Principal> authenticator,
            InstantSource clock,
            BindableService... others)
            throws IOException {
        this.settings = settings;
        this.supervisor = services.supervisor();
        this.service = new GnmiService(services, settings, clock);
        this.tls = new ServerTls(TLS_LOOKS);
        var open = new OpenCalls();
        var memory = new MessageMemory(services.memory());
        var builder = builder(credentials())
                .addStreamTracerFactory(open)
                .addStreamTracerFactory(memory)
                .addService(ServerInterceptors.intercept(
                        GrpcServers.service(service), memory, new AuthInterceptor(authenticator)));
        for (BindableService one :
                List.of(health.getHealthService(), ProtoReflectionServiceV1.newInstance(), reflectionOfOldClients())) {
            builder.addService(ServerInterceptors.intercept(GrpcServers.service(one), open));
        }
        for (BindableService other : others) {
            builder.addService(ServerInterceptors.intercept(
                    GrpcServers.service(other), memory, new AuthInterceptor(authenticator), open));
        }
        this.server = builder.build();
    }

    private ServerCredentials credentials() throws IOException {
        GnmiSettings.Tls files = settings.tls();
        return files == null ? InsecureServerCredentials.create() : tls.credentials(files);
    }

    private NettyServerBuilder builder(ServerCredentials credentials) {
        return NettyServerBuilder.forAddress(new InetSocketAddress(settings.address(), settings.port()), credentials)
                .executor(executor)
                .maxInboundMessageSize(settings.messageBytesMax())
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .keepAliveTime(settings.keepAlive().toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveTime(PROBES_MIN.toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    @SuppressWarnings("deprecation") // v1alpha is what most installed clients ask for
    private static BindableService reflectionOfOldClients() {
        return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
    }

    /**
     * A server on the settings of the process, serving.
     *
     * @throws IOException when the file of the client authorities cannot be used
     * @throws StartException when it cannot listen, or its certificate cannot be used
     */
    public static GnmiServer start(ServerConfig config, Edges core) throws IOException {
        var services = new GnmiServices(
                core.models(), core.reads(), core.transactions(), core.southbound(), core.memory(), core.supervisor());
        var server = new GnmiServer(
                GnmiSettings.of(config),
                services,
                core.identities().authenticator()::authenticate,
                Clock.systemUTC(),
                new AdminService(core));
        server.start();
        return server;
    }

    /**
     * Begins to serve; called once.
     *
     * @throws StartException when it cannot listen, or its certificate cannot be used
     */
    void start() {
        try {
            server.start();
        } catch (IOException e) {
            throw StartException.cannotListen("gNMI", settings.address(), settings.port(), e);
        }
        updateHealth();
        healthUpdates = supervisor.start(Periodic.onEveryNode("grpc-health", HEALTH_POLL, this::updateHealth));
        log.atInfo()
                .addKeyValue("port", port())
                .addKeyValue("tls", settings.tls() != null)
                .log("gNMI is served");
    }

    private void updateHealth() {
        ServingStatus status = supervisor.isReady() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        health.setStatus("gnmi.gNMI", status);
    }

    /** The port it listens at. */
    public int port() {
        return server.getPort();
    }

    /** Subscriptions that are being answered. */
    public int subscriptions() {
        return service.subscriptions();
    }

    /** Lets calls end for two seconds, then cancels what still runs. */
    @Override
    public void close() {
        if (healthUpdates != null) {
            healthUpdates.close();
        }
        health.enterTerminalState();
        GrpcServers.stop(server);
        executor.shutdownNow();
        tls.close();
    }
}
