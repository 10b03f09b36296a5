package dev.trimtab.app;

import com.google.common.collect.ImmutableSortedMap;
import dev.trimtab.api.gnmi.GnmiServer;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.rest.RestServer;
import dev.trimtab.app.start.FirstPassword;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.TelemetrySettings;
import dev.trimtab.instruments.metrics.CertificateMetrics;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import io.javalin.util.JavalinException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One server: store, {@link Standby}, {@link Services} and edges, started in this order and stopped in the reverse. Or a {@link ClusterNode}. */
public final class Server implements AutoCloseable {
    static final Duration START_MAX = Duration.ofSeconds(60);
    /** Noted with the mastership of each target. */
    private static final String NAME = "server-1";

    private final CloseStack parts = new CloseStack();
    private final boolean showsPassword;
    private CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private int gnmiPort;
    private int restPort;

    private Server(boolean showsPassword) {
        this.showsPassword = showsPassword;
    }

    private void open(ServerConfig config, int clusterVersion, Consumer<String> say) throws IOException {
        Path data = dataFolder(config.data());
        Instruments instruments = openInstruments(config.telemetry(), data);
        if (config.cluster().isPresent()) {
            var node = new ClusterNode(
                    config, config.cluster().get().withVersionKnown(clusterVersion), parts, instruments, say);
            failure = node.failure();
            gnmiPort = node.gnmiPort();
            restPort = node.restPort();
        } else {
            openSingleNode(config, data, instruments, say);
        }
    }

    private Instruments openInstruments(TelemetrySettings settings, Path data) {
        Instruments instruments = parts.keep(new Instruments(settings));
        try {
            instruments.serve(settings, data);
        } catch (JavalinException e) {
            throw StartException.cannotListen(
                    "the port for metrics", settings.metricsAddress(), settings.metricsPort(), e);
        }
        return instruments;
    }

    private void openSingleNode(ServerConfig config, Path data, Instruments instruments, Consumer<String> say)
            throws IOException {
        Clock clock = Clock.systemUTC();
        var certificates = config.certificates().watch(config.credentials());
        parts.keep(instruments.metrics().add(new CertificateMetrics(certificates::ends))::run);
        Loading loading = parts.keep(new Loading(config, clock));
        RaftConfigStore store = openStore(config, data, say);
        Standby standby = parts.keep(new Standby(config, loading, store, clock));
        failure = store.failure();
        store.onFsync(instruments.metrics()::fsync);
        var _ = failure.thenRun(standby.supervisor()::markDown);
        var host = new Services.Host(
                NAME,
                RequestMemory.ofHeap(),
                () -> ClusterStatus.ofSingleNode(certificates.ends()),
                () -> ImmutableSortedMap.of(NAME, Optional.of(standby.keys())),
                instruments,
                say,
                _ -> {});
        Services services = parts.keep(new Services(config, standby, host));
        parts.keep(certificates.addStored(services::storedCertificates)::run);
        standby.startControllers();
        gnmiPort = parts.keep(GnmiServer.start(config.ofGnmi(), services.platform()))
                .port();
        restPort = parts.keep(RestServer.start(config.ofRest(), services.platform(), services.features()))
                .port();
        parts.keep(loading.targets().feed()::close); // before the edges: whoever waits for changes returns
        parts.keep(standby.supervisor()::markDown);
    }

    private RaftConfigStore openStore(ServerConfig config, Path data, Consumer<String> say) {
        boolean isNew = !RaftConfigStore.isIn(data);
        KeyWrapper key =
                isNew ? config.dataKey().readOrMake() : config.dataKey().read();
        RaftConfigStore store = parts.keep(RaftConfigStore.open(RaftSettings.singleNode(data, key)
                .withTimeouts(START_MAX, config.limits().commitTimeout())));
        new FirstPassword(config).ensure(store, showsPassword, say);
        if (isNew) {
            say.accept(config.dataKey().advice());
        }
        return store;
    }

    /**
     * Starts a server and returns when it serves.
     *
     * @param say gets the sentences that the person who starts it must see
     * @throws StartException in one sentence, when it cannot start; nothing is left running
     */
    public static Server start(ServerConfig config, Consumer<String> say) {
        return start(config, ClusterSettings.VERSION, say);
    }

    /** The same where {@code say} writes to a log, which must not get the first password. */
    static Server startLogging(ServerConfig config, Consumer<String> say) {
        return start(new Server(false), config, ClusterSettings.VERSION, say);
    }

    /** The same as a release with another cluster version would; for tests of upgrades. */
    static Server start(ServerConfig config, int clusterVersion, Consumer<String> say) {
        return start(new Server(true), config, clusterVersion, say);
    }

    private static Server start(Server server, ServerConfig config, int clusterVersion, Consumer<String> say) {
        try {
            server.open(config, clusterVersion, say);
            return server;
        } catch (StartException e) {
            server.close();
            throw e;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw new StartException("the server cannot start: " + e.getMessage(), e);
        }
    }

    private static Path dataFolder(Path folder) {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new StartException("the data folder " + folder.toAbsolutePath() + " is a file");
        }
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new StartException("the data folder " + folder.toAbsolutePath() + " cannot be made: " + e, e);
        }
        if (!Files.isWritable(folder)) {
            throw new StartException("the data folder " + folder.toAbsolutePath() + " is not writable");
        }
        return folder;
    }

    /** Completes with the reason when the server can store nothing more, until it is started again. */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    public int gnmiPort() {
        return gnmiPort;
    }

    public int restPort() {
        return restPort;
    }

    @Override
    public void close() {
        parts.close();
    }
}
