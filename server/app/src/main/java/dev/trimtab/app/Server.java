package dev.trimtab.app;

import dev.trimtab.app.adapter.AdapterHost;
import dev.trimtab.app.adapter.Adapters;
import dev.trimtab.app.audit.AuditLog;
import dev.trimtab.app.ci.CredentialFiles;
import dev.trimtab.app.ci.EndpointProbe;
import dev.trimtab.app.ci.SourceCheck;
import dev.trimtab.app.gnmi.GnmiServer;
import dev.trimtab.app.identity.Account;
import dev.trimtab.app.identity.CredentialVerifier;
import dev.trimtab.app.identity.FirstAccounts;
import dev.trimtab.app.identity.Identities;
import dev.trimtab.app.identity.Tokens;
import dev.trimtab.app.oidc.OpenIdConnect;
import dev.trimtab.app.plugin.ModelPlugins;
import dev.trimtab.app.plugin.PluginFolder;
import dev.trimtab.app.policy.PolicyAuthorizer;
import dev.trimtab.app.raft.RaftConfigStore;
import dev.trimtab.app.raft.RaftSettings;
import dev.trimtab.app.rest.RestServer;
import dev.trimtab.app.rollout.RolloutSteps;
import dev.trimtab.app.southbound.GnmiConnector;
import dev.trimtab.app.start.Edges;
import dev.trimtab.app.start.RequestMemory;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.app.start.StartException;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.backup.Backups;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.checkpoint.CheckpointFolder;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.controller.Controller;
import dev.trimtab.core.controller.Periodic;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.encryption.DataKey;
import dev.trimtab.core.event.Events;
import dev.trimtab.core.history.History;
import dev.trimtab.core.past.PastService;
import dev.trimtab.core.pick.PickService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.retention.Retention;
import dev.trimtab.core.southbound.Southbound;
import dev.trimtab.core.target.ChangeFeed;
import dev.trimtab.core.target.ModelReport;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.Canonicalization;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.WorkflowServices;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One server: store, services, controllers and edges, started in this order and stopped in the reverse. */
public final class Server implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Server.class);
    private static final Duration START_MAX = Duration.ofSeconds(60);
    /** How soon a change of {@code /system/retention} takes effect. */
    private static final Duration RETENTION_LOOK = Duration.ofSeconds(30);

    private static final Duration DISK_POLL = Duration.ofSeconds(5);
    /** Noted with the mastership of each target. */
    private static final String NAME = "server-1";
    /** Who makes what devices have the configuration, where a target's settings say so. */
    private static final Principal BACKENDS = new Principal("backends", Set.of(Account.ADMINISTRATOR), "configuration");

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Clock clock = Clock.systemUTC();
    private final Supervisor supervisor = new Supervisor();
    private CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private int gnmiPort;
    private int restPort;

    private Server() {}

    /** What is slow to load and needs no store, so that it loads while the store opens. */
    private record Loading(
            Targets targets,
            ModelLoader program,
            CompletableFuture<Models> models,
            CompletableFuture<Authorizer> policy,
            CompletableFuture<Optional<OpenIdConnect>> provider) {}

    /** The data folder, opened. */
    private record Storage(Path folder, DataKey key, RaftConfigStore store, CheckpointFolder checkpoints) {}

    /** What the edges call, and what only controllers need beside it. */
    private record Services(
            Targets targets, ModelPlugins plugins, Adapters adapters, ModelReport report, Edges edges) {}

    private void open(ServerConfig config, Consumer<String> say) throws IOException {
        Path data = dataFolder(config.data());
        Loading loading = beginLoading(config);
        Storage storage = openStore(config, data, say);
        Services services = startServices(config, storage, loading);
        startControllers(config, storage, services, say);
        startEdges(config, services);
    }

    private Loading beginLoading(ServerConfig config) {
        var targets = new Targets(new ChangeFeed(config.limits().changesHeld()));
        CompletableFuture<Authorizer> policy = CompletableFuture.supplyAsync(() -> config.opa()
                .map(opa -> PolicyAuthorizer.at(opa, targets))
                .orElseGet(() -> PolicyAuthorizer.inProcess(targets)));
        ModelLoader program = keep(new ModelLoader());
        CompletableFuture<Models> loaded = CompletableFuture.supplyAsync(program::load);
        CompletableFuture<Optional<OpenIdConnect>> provider =
                CompletableFuture.supplyAsync(() -> provider(config, clock));
        return new Loading(targets, program, loaded, policy, provider);
    }

    private Storage openStore(ServerConfig config, Path data, Consumer<String> say) throws IOException {
        boolean isNew = !RaftConfigStore.isIn(data);
        DataKey key = isNew ? config.dataKey().readOrMake() : config.dataKey().read();
        RaftConfigStore store = keep(RaftConfigStore.open(RaftSettings.singleNode(data, key)
                .withTimeouts(START_MAX, config.limits().commitTimeout())));
        failure = store.failure();
        var _ = failure.thenRun(supervisor::markDown);
        FirstAccounts.ensure(store)
                .ifPresent(password -> say.accept("user admin has the password " + password
                        + " ; it is shown this once, and kept as a hash only"));
        if (isNew) {
            say.accept(config.dataKey().advice());
        }
        return new Storage(data, key, store, new CheckpointFolder(data.resolve("checkpoints"), key));
    }

    /** Restores the configurations, and builds what answers requests. */
    private Services startServices(ServerConfig config, Storage storage, Loading loading) throws IOException {
        RaftConfigStore store = storage.store();
        Targets targets = loading.targets();
        Models models = ready(loading.models());
        Authorizer authorizer = ready(loading.policy());
        var tokenSettings =
                new Tokens.Settings("trimtab", "trimtab", config.limits().tokenLifetime());
        Optional<OpenIdConnect> oidc = ready(loading.provider());
        List<CredentialVerifier> foreign =
                new ArrayList<>(config.clients().stream().toList());
        oidc.ifPresent(each -> foreign.addAll(each.verifiers()));
        AuditLog audit = keep(AuditLog.open(storage.folder().resolve("audit"), config.audit(), authorizer, clock));
        audit.follow(store);
        var identities =
                Identities.of(store, authorizer, Tokens.open(store, tokenSettings, clock), foreign, audit, clock);

        ModelPlugins plugins = keep(new ModelPlugins(
                models, config.plugins().bounds(), config.plugins().tls().orElse(null)));
        loading.program().plugins(plugins::builtIn);
        var transactions = keep(new TransactionService(
                store,
                models,
                Workflows.checked(plugins, store, models, targets, authorizer),
                targets,
                authorizer,
                audit,
                clock,
                TransactionSettings.DEFAULT
                        .withCommitTimeout(config.limits().commitTimeout())
                        .withOperationsMax(config.limits().setOperationsMax())
                        .withModels(config.limits().models())));
        var adapters = new Adapters();
        var host = keep(new AdapterHost(
                adapters,
                config.adapters(),
                new AdapterHost.Services(models, targets, store, store.generation(), config.credentials())));
        var connector = new GnmiConnector(config.credentials(), config.limits().messageBytesMax(), host);
        var southbound = new Southbound(
                store, targets, connector, clock, NAME, config.limits().reportedLeavesMax());
        transactions.start(storage.checkpoints(), southbound::held);
        var report = new ModelReport(models, targets, clock);
        plugins.start(report);

        var reads = new ReadService(targets, authorizer, audit);
        var history = new History(store, targets, models, authorizer);
        var changeSets = new ChangeSets(store, transactions, reads, clock);
        var workflows = new Workflows(
                new WorkflowServices(
                        store,
                        targets,
                        transactions,
                        reads,
                        southbound::drives,
                        clock,
                        functions(host),
                        new CredentialFiles(config.credentials())),
                models,
                authorizer);
        var edges = new Edges(
                transactions,
                reads,
                history,
                new PastService(store, models, reads),
                new Events(
                        store,
                        history,
                        reads,
                        targets,
                        models,
                        changeSets,
                        config.limits().eventStreamsMax()),
                new PickService(plugins),
                changeSets,
                workflows,
                southbound,
                models,
                authorizer,
                new Backups(authorizer, targets, storage.key(), List.of(store, storage.checkpoints())),
                identities,
                oidc.map(OpenIdConnect::signIns),
                audit,
                RequestMemory.ofHeap(),
                supervisor);
        return new Services(targets, plugins, adapters, report, edges);
    }

    /** The functions of workflows that are written outside their engine. */
    private static Map<String, StepFunction> functions(AdapterHost host) {
        Map<String, StepFunction> functions = new HashMap<>(RolloutSteps.functions());
        functions.put("source.check", new SourceCheck(host::access));
        functions.put("trimtab.probe", new EndpointProbe(host::access));
        return Map.copyOf(functions);
    }

    /** Models come first, and values in their canonical form: backends and workflows must see both. */
    private void startControllers(ServerConfig config, Storage storage, Services services, Consumer<String> say)
            throws IOException {
        Edges core = services.edges();
        TransactionService transactions = core.transactions();
        supervise(PluginFolder.open(
                config.plugins(),
                storage.folder(),
                new PluginFolder.Services(
                        core.models(), services.plugins(), services.adapters(), transactions, services.report())));
        Canonicalization.run(transactions, services.targets(), say);
        core.southbound()
                .onAdoption((target, present, operations) -> transactions.commit(new Command(
                        BACKENDS, operations, "taken over from the backend", "", Map.of(target, present), false)));
        keep(core.southbound()).start(supervisor);
        keep(core.workflows()).start(supervisor, storage.folder().resolve("workflows"));
        core.audit().controllers().forEach(this::supervise);

        var retention = new Retention(storage.store(), services.targets(), storage.checkpoints(), clock);
        retention.keepFor(Workflows.firstNeeded(storage.store()));
        retention.keepFor(core.audit()::firstNeeded);
        supervise(retention.controller(RETENTION_LOOK));
        supervise(Periodic.onEveryNode("disk-space", DISK_POLL, storage.store()::requireDiskSpace));
    }

    private void startEdges(ServerConfig config, Services services) throws IOException {
        gnmiPort = keep(GnmiServer.start(config, services.edges())).port();
        restPort = keep(RestServer.start(config, services.edges())).port();
        keep(services.targets().feed()::close); // closed first: whoever waits for changes returns
    }

    private void supervise(Controller controller) {
        keep(supervisor.start(controller));
    }

    private static <T> T ready(CompletableFuture<T> part) {
        try {
            return part.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StartException start ? start : e;
        }
    }

    /**
     * Starts a server and returns when it serves.
     *
     * @param say gets the sentences that the person who starts it must see
     * @throws StartException in one sentence, when it cannot start; nothing is left running
     */
    public static Server start(ServerConfig config, Consumer<String> say) {
        var server = new Server();
        try {
            server.open(config, say);
            return server;
        } catch (StartException e) {
            server.close();
            throw e;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw new StartException("the server cannot start: " + e.getMessage(), e);
        }
    }

    private <T extends AutoCloseable> T keep(T part) {
        parts.push(part);
        return part;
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

    private static Optional<OpenIdConnect> provider(ServerConfig config, Clock clock) {
        try {
            return config.oidc().map(settings -> OpenIdConnect.open(settings, clock));
        } catch (IllegalStateException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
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
        supervisor.markDown();
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                log.atWarn().setCause(e).log("a part of the server did not close cleanly");
            }
        }
    }
}
