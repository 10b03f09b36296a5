package dev.trimtab.southbound.adapter;

import com.google.common.base.Suppliers;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.CacheFile;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Siblings;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.entries.EntryAdapter;
import dev.trimtab.adapter.kit.entries.EntryEngine;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.connection.NamedConnections;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.core.target.ConnectionSettings.Embedded;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an adapter for as long as a connection uses it: once for each target, or once for all if it is shared. Two instances never have the
 * same storage at the same time. Thread-safe.
 */
public final class AdapterHost implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AdapterHost.class);
    /** The name of a shared adapter's slot, used instead of a target's name. No target can have this name. */
    private static final String SHARED = "_shared";
    /** How long a connection with new settings waits for the previous connection to close. */
    private static final Duration HANDOVER = Duration.ofSeconds(5);
    /** The model that an adapter serves, by the model of its target. */
    private static final LoadingCache<LoadedModel, LoadedModel> ADAPTER_MODELS = CacheBuilder.newBuilder()
            .weakKeys()
            .softValues()
            .build(CacheLoader.from(model -> model.shareMarks(AdapterModel.load(model.description()))));

    private static final Supplier<LoadedModel> NO_MODEL = Suppliers.memoize(AdapterModel::empty);

    private final Adapters adapters;
    private final AdapterConfig config;
    private final Services services;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();
    private final Map<String, Siblings> siblings = new ConcurrentHashMap<>();
    private final RemoteAdapters remote;
    private final Supplier<SystemSection<NamedConnections>> connections;
    private volatile boolean closed;

    /**
     * The server's services that adapters use.
     *
     * @param generation see {@link Storage#generation}
     */
    public record Services(
            Models models,
            Targets targets,
            RecordStore store,
            long generation,
            CredentialSource credentials,
            Proxies proxies,
            Keyring key,
            Runnable confirmLeadership) {}

    public AdapterHost(Adapters adapters, AdapterConfig config, Services services) {
        this.adapters = adapters;
        this.config = config;
        this.services = services;
        this.remote = new RemoteAdapters(this, services);
        this.connections = Suppliers.memoize(() -> NamedConnections.section(services.targets()));
        adapters.onWithdrawn(adapter -> slots.values().forEach(slot -> slot.stop(adapter)));
    }

    public RemoteAdapters remote() {
        return remote;
    }

    boolean isClosed() {
        return closed;
    }

    /** The context of an engine whose adapter is in another process. Without a model, it can only release a target. */
    AdapterContext sharedContext(String name, Optional<ModelId> model) {
        Access none = access(AdapterAccess.NONE, services.credentials());
        return new Context(
                model.map(this::adapterModel).orElseGet(NO_MODEL),
                Map.of(),
                Map.of(),
                none,
                _ -> none,
                _ -> Set.of(),
                new RecordStorage(services.store(), name, services.generation()),
                new Siblings(),
                config.cache(),
                services.key(),
                this::requireLeadership);
    }

    private LoadedModel adapterModel(ModelId model) {
        return ADAPTER_MODELS.getUnchecked(services.models().require(model).model());
    }

    /** Returns the work that restarts an adapter when the named connection in its options has changed. */
    public Controller connectionFollower() {
        return Periodic.onLeader(
                        "named-connections",
                        Duration.ofSeconds(1),
                        () -> slots.values().forEach(Slot::stopIfOutdated))
                .idleWhile(() -> true, services.targets().changes()::watchConfigurations);
    }

    private Map<String, String> resolved(Map<String, String> options) {
        return options.containsKey(NamedConnections.OPTION)
                ? connections.get().in(services.targets()).resolve(options)
                : options;
    }

    /** One connection's use of an adapter. */
    public final class Lease implements AutoCloseable {
        private final TargetId target;
        private final Embedded settings;
        private final Access access;
        private final Slot slot;

        private Lease(TargetId target, Embedded settings, Slot slot) {
            this.target = target;
            this.settings = settings;
            this.access = new ListedAccess(settings.access(), services.credentials(), services.proxies());
            this.slot = slot;
        }

        /** Starts the adapter unless it runs, and gives its name on the in-process transport. */
        public String address() throws AdapterException {
            return slot.enter(this);
        }

        @Override
        public void close() {
            slot.leave(this);
        }
    }

    /** Reserves an adapter for one connection. The adapter starts only when the lease is asked for its address. */
    public Lease lease(TargetId target, Embedded settings) throws AdapterException {
        Adapter adapter = adapters.require(settings.name());
        if (!adapter.serves(settings.model())) {
            throw new AdapterException("adapter " + settings.name() + " does not serve model " + settings.model());
        }
        Optional<String> problem = AdapterOptionsCheck.ofShared(adapter, settings.options());
        if (problem.isPresent()) {
            throw new AdapterException(problem.get());
        }
        ModelId model = settings.model();
        String ofModel = adapter instanceof EntryAdapter ? "" : "-" + model.name() + "-" + model.version();
        String scope = adapter.isShared() ? SHARED + ofModel : target.value();
        return new Lease(
                target,
                settings,
                slots.computeIfAbsent(settings.name() + "/" + scope, name -> new Slot(name, adapter.isShared())));
    }

    private record Options(Map<String, String> configured, Map<String, String> resolved) {
        static final Options NONE = new Options(Map.of(), Map.of());
    }

    /** Holds one adapter instance, with its storage and its cache. */
    private final class Slot {
        private final String name;
        private final boolean isShared;
        /** Read without the lock by the adapter's own threads. */
        private final Map<TargetId, List<Lease>> leases = new ConcurrentHashMap<>();

        private @Nullable AdapterInstance instance;
        /** In the place of the instance, for an adapter for entries. */
        private @Nullable EntryInstances entries;

        private @Nullable Adapter code;

        /** The options of a running adapter that takes a named connection, as they are configured and as the adapter got them. */
        private volatile Options options = Options.NONE;

        Slot(String name, boolean isShared) {
            this.name = name;
            this.isShared = isShared;
        }

        synchronized String enter(Lease lease) throws AdapterException {
            awaitHandover(lease);
            if (closed) {
                throw new AdapterException("the server stops");
            }
            List<Lease> ofTarget = leases.computeIfAbsent(lease.target, _ -> new CopyOnWriteArrayList<>());
            if (!ofTarget.contains(lease)) {
                ofTarget.add(lease);
            }
            if (instance != null) {
                return instance.address();
            }
            if (entries == null || code == null) {
                code = adapters.require(lease.settings.name());
            }
            return start(code, lease);
        }

        private void awaitHandover(Lease lease) throws AdapterException {
            long end = System.nanoTime() + HANDOVER.toNanos();
            try {
                while (!isShared
                        && leases.getOrDefault(lease.target, List.of()).stream()
                                .anyMatch(other -> !other.settings.equals(lease.settings))) {
                    if (end - System.nanoTime() <= 0) {
                        throw new AdapterException("adapter " + lease.settings.name()
                                + " is still busy with the target's earlier settings");
                    }
                    TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AdapterException("the connection is closed", e);
            }
        }

        /** Returns the address of the instance for the lease's model. */
        private String start(Adapter adapter, Lease first) throws AdapterException {
            Embedded settings = first.settings;
            try {
                LoadedModel model = adapterModel(settings.model());
                Map<String, String> given =
                        adapter.takesNamedConnection() ? resolved(settings.options()) : settings.options();
                options = adapter.takesNamedConnection() ? new Options(settings.options(), given) : Options.NONE;
                var context = new Context(
                        model,
                        given,
                        config.settings().getOrDefault(settings.name(), Map.of()),
                        isShared
                                ? new ListedAccess(AdapterAccess.NONE, services.credentials(), services.proxies())
                                : first.access,
                        target -> access(target, settings.name()),
                        target -> embedded(target).map(Embedded::name).collect(Collectors.toSet()),
                        new RecordStorage(services.store(), name, services.generation()),
                        siblings.computeIfAbsent(settings.name(), _ -> new Siblings()),
                        privateFolder(config.cache().resolve(name)),
                        services.key(),
                        AdapterHost.this::requireLeadership);
                if (adapter instanceof EntryAdapter small) {
                    if (entries == null) {
                        entries = new EntryInstances(new EntryEngine(small.name(), small.open(context), context));
                    }
                    return entries.address(context);
                }
                instance = new AdapterInstance(adapter.start(context), context);
                return instance.address();
            } catch (IllegalArgumentException | IOException | FailureException e) {
                throw new AdapterException("adapter " + settings.name() + " cannot start: " + e.getMessage(), e);
            } catch (RuntimeException | LinkageError e) { // an adapter's fault concerns only its targets
                var failure = new Failure.Internal(e);
                log.atError()
                        .addKeyValue("adapter", name)
                        .addKeyValue("reference", failure.reference())
                        .setCause(e)
                        .log("an adapter cannot start");
                throw new AdapterException("adapter " + settings.name() + " cannot start: " + e, e);
            }
        }

        /**
         * Returns what the adapter may reach for a target. A shared adapter also asks for targets that have not connected yet. For a
         * removed target, the settings of its lease count.
         */
        private Access access(TargetId target, String adapter) {
            return leases.getOrDefault(target, List.of()).stream()
                    .map(lease -> lease.access)
                    .reduce((_, newer) -> newer)
                    .orElseGet(() -> new ListedAccess(
                            configured(target, adapter::equals), services.credentials(), services.proxies()));
        }

        synchronized void leave(Lease lease) {
            leases.computeIfPresent(lease.target, (_, ofTarget) -> {
                ofTarget.remove(lease);
                return ofTarget.isEmpty() ? null : ofTarget;
            });
            if (leases.isEmpty()) {
                stop();
            }
            notifyAll();
        }

        /** Stops an adapter. Its connections break, and start its replacement when they reconnect. */
        synchronized void stop(Adapter withdrawn) {
            if (withdrawn.equals(code)) {
                stop();
            }
        }

        /** Its backends' connections break, and start the adapter with the new options. */
        void stopIfOutdated() {
            Options started = options;
            try {
                if (!resolved(started.configured()).equals(started.resolved())) {
                    stop();
                }
            } catch (IllegalArgumentException _) {
                // The named connection went with the target or its option, and that change stops the adapter.
            }
        }

        synchronized void stop() {
            AdapterInstance running = instance;
            EntryInstances engine = entries;
            instance = null;
            entries = null;
            options = Options.NONE;
            code = null;
            if (running != null) {
                running.close();
            }
            if (engine != null) {
                engine.close();
            }
        }
    }

    /** The hosts, repositories and credentials that a target's embedded adapters may use; empty if it has none. */
    public Access access(TargetId target) {
        return new ListedAccess(configured(target, _ -> true), services.credentials(), services.proxies());
    }

    /** Access to what is listed, for the server's own use of an adapter's client. */
    public static Access access(AdapterAccess listed, CredentialSource credentials) {
        return access(listed, credentials, Proxies.NONE);
    }

    public static Access access(AdapterAccess listed, CredentialSource credentials, Proxies proxies) {
        return new ListedAccess(listed, credentials, proxies);
    }

    private Stream<Embedded> embedded(TargetId target) {
        return services.targets().settings(target).stream()
                .flatMap(settings -> settings.backends().values().stream())
                .flatMap(connection -> Stream.ofNullable(connection.adapter()));
    }

    private AdapterAccess configured(TargetId target, Predicate<String> adapter) {
        return embedded(target)
                .filter(embedded -> adapter.test(embedded.name()))
                .map(Embedded::access)
                .findFirst()
                .orElse(AdapterAccess.NONE);
    }

    /** Creates a folder that only the server's user can open, for copies of private repositories and charts. */
    public static Path privateFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
        return folder;
    }

    private record Context(
            LoadedModel model,
            Map<String, String> options,
            Map<String, String> settings,
            Access access,
            Function<TargetId, Access> ofTargets,
            Function<TargetId, Set<String>> adaptersOfTargets,
            Storage storage,
            Siblings siblings,
            Path cacheFolder,
            Keyring key,
            Fence fence)
            implements AdapterContext {
        @Override
        public CacheFile encryptedFile(String name) {
            return new EncryptedCacheFile(cacheFolder.resolve(name), key);
        }

        @Override
        public Access access(TargetId target) {
            return ofTargets.apply(target);
        }

        @Override
        public Set<String> adapters(TargetId target) {
            return adaptersOfTargets.apply(target);
        }
    }

    private void requireLeadership() throws BackendUnavailableException {
        try {
            services.confirmLeadership().run();
        } catch (FailureException _) {
            throw new BackendUnavailableException("this node does not lead the cluster");
        }
    }

    /** When this returns, no adapter writes to the store any more. */
    @Override
    public void close() {
        closed = true;
        slots.values().forEach(Slot::stop);
        remote.stop();
    }
}
