package dev.trimtab.app;

import dev.trimtab.access.audit.AuditBackup;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.access.identity.CredentialVerifier;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.identity.RestoredAccounts;
import dev.trimtab.access.identity.Tokens;
import dev.trimtab.access.oidc.OpenIdConnect;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.feature.Features;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.platform.Infrastructure;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.restore.RestoreHold;
import dev.trimtab.app.keys.KeysFeature;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.connection.NamedConnections;
import dev.trimtab.core.feed.ModelReport;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.archive.ArchiveRetention;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.transaction.Canonicalization;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.onboarding.connection.ProxySettings;
import dev.trimtab.plugins.PluginFolder;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.adapter.AdapterOptionsCheck;
import dev.trimtab.southbound.adapter.Adapters;
import dev.trimtab.southbound.netconf.session.CallHome;
import dev.trimtab.southbound.proxy.ProxyHealth;
import dev.trimtab.store.backup.BackupSchedule;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.store.backup.ScheduledBackups;
import dev.trimtab.store.keys.DataKeys;
import dev.trimtab.store.keys.ExposedKeys;
import dev.trimtab.store.keys.NodeKeys;
import dev.trimtab.store.raft.RaftConfigStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What only the leader runs, on top of its {@link Standby}: the services that answer requests, and the controllers that act. */
final class Services implements AutoCloseable {

    private static final Duration RENEWAL_POLL = Duration.ofMinutes(10);

    private final CloseStack parts = new CloseStack();
    private final Clock clock = Clock.systemUTC();
    private final Adapters adapters = new Adapters();
    private final CallHome callHome = parts.keep(new CallHome());
    private final ServerConfig config;
    private final Standby standby;
    private final Targets targets;
    private final ModelReport report;
    private final Proxies proxies;
    private final Platform platform;
    private final Features features;

    /**
     * What the process gives to each set of services that it starts.
     *
     * @param name of this node, noted with the mastership of each target
     * @param keys those of all members
     * @param say gets the sentences that the operator must see
     */
    record Host(
            String name,
            RequestMemory memory,
            Supplier<ClusterStatus> cluster,
            Supplier<SortedMap<String, Optional<NodeKeys>>> keys,
            Instruments instruments,
            Consumer<String> say,
            Consumer<Runnable> whenDeposed) {}

    record PasswordSettings(@Nullable String weak) {}

    /** Returns when they run. */
    Services(ServerConfig config, Standby standby, Host node) throws IOException {
        this.config = config;
        this.standby = standby;
        this.targets = standby.loading().targets();
        this.report = new ModelReport(standby.loading().models(), targets, clock);
        this.proxies = parts.keep(new Proxies(
                ProxySettings.committed(targets, credentials()),
                standby.loading().outboundProxy()));
        try {
            standby.lead(node.name());
            RaftConfigStore store = standby.store();
            var host = parts.keep(new AdapterHost(
                    adapters,
                    config.adapters(),
                    new AdapterHost.Services(
                            standby.loading().models(),
                            targets,
                            store,
                            store.generation(),
                            credentials(),
                            proxies,
                            store.keyring(),
                            store::confirmLeadership)));
            supervise(host.connectionFollower());
            Southbound southbound = southbound(host, node);
            standby.transactions()
                    .extend(new CommitPorts(
                            List.of(new AdapterOptionsCheck(adapters, NamedConnections.section(targets))),
                            List.of(),
                            Optional.empty(),
                            Optional.empty(),
                            List.of()));
            standby.plugins().start(report);

            this.features = parts.keep(new Features(
                    infrastructure(southbound, node),
                    FeatureList.of(
                            config,
                            callHome,
                            southbound.unrestored(),
                            host::access,
                            new KeysFeature.Local(
                                    new DataKeys(store.reencryption(), () -> askForKeys(node), clock),
                                    config.credentials(),
                                    config.backups().map(BackupSchedule::folder),
                                    config.cluster().isPresent()))));
            this.platform = features.platform();
            startControllers(southbound, node);
            config.callHome().ifPresent(address -> callHome.listen(address.host(), address.port()));
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** What the edges call. */
    Platform platform() {
        return platform;
    }

    List<Feature> features() {
        return features.all();
    }

    /** The certificates in the store's credentials, each by {@code NAME/FILE}. */
    Map<String, CredentialFile> storedCertificates() {
        return credentials().storedCertificates();
    }

    private ServerCredentials credentials() {
        return new ServerCredentials(config.credentials(), targets);
    }

    private Southbound southbound(AdapterHost host, Host node) {
        var connector = parts.keep(Protocols.of(
                credentials(), proxies, callHome, config.limits().messageBytesMax(), host, standby.store(), targets));
        var southbound = new Southbound(
                standby.store(),
                targets,
                connector,
                clock,
                node.name(),
                config.limits().reportedLeavesMax());
        standby.handOver(southbound);
        node.whenDeposed().accept(southbound::disconnect);
        return southbound;
    }

    private Infrastructure infrastructure(Southbound southbound, Host node) {
        RaftConfigStore store = standby.store();
        Authorizer authorizer = standby.loading().authorizer();
        var tokenSettings =
                new Tokens.Settings("trimtab", "trimtab", config.limits().tokenLifetime());
        var passwords = SystemSection.of(targets, "passwords", PasswordSettings.class);
        Optional<OpenIdConnect> oidc = standby.loading().provider().map(provider -> provider.on(store));
        List<CredentialVerifier> foreign =
                new ArrayList<>(config.clients().stream().toList());
        oidc.ifPresent(each -> foreign.addAll(each.verifiers()));
        return new Infrastructure(
                store,
                targets,
                standby.loading().models(),
                standby.plugins(),
                authorizer,
                standby.audit(),
                standby.transactions(),
                southbound,
                adapters.builtIn(),
                new Backups(
                        authorizer,
                        targets,
                        store.keyring(),
                        List.of(
                                standby.checkpoints().afterErasures(store),
                                store,
                                standby.checkpoints(),
                                new AuditBackup(standby.audit(), store.keyring()))),
                Identities.of(
                        store,
                        authorizer,
                        Tokens.open(store, tokenSettings, clock),
                        foreign,
                        () -> Optional.ofNullable(passwords.in(targets).weak()).map("refuse"::equals),
                        standby.audit(),
                        clock),
                oidc.map(OpenIdConnect::signIns),
                credentials(),
                proxies,
                standby.library(),
                node.memory(),
                standby.supervisor(),
                node.cluster(),
                node.instruments(),
                config.limits().eventStreamsMax(),
                clock);
    }

    /** Models come first, and values in their canonical form: backends and workflows must see both. */
    private void startControllers(Southbound southbound, Host node) throws IOException {
        Consumer<String> say = node.say();
        TransactionService transactions = platform.kernel().transactions();
        Identities identities = platform.base().identities();
        Path hold = config.data().resolve(BackupFile.HOLD);
        if (Files.exists(hold)) {
            new RestoredAccounts(standby.store()).holdAllBut(Files.readAllLines(hold));
        } else if (Files.exists(config.data().resolve(BackupFile.KEY_IDS))) {
            new RestoredAccounts(standby.store()).release(); // the backup may be of a time when accounts waited
        }
        identities
                .signingKey()
                .endSessionsOfBackup()
                .ifPresent(tokens -> say.accept("the restore has ended all sessions"
                        + (tokens.isEmpty() || Files.exists(hold)
                                ? ""
                                : ". These tokens are valid again, even if they were revoked after the backup: "
                                        + String.join(", ", tokens) + ". 'trimtab sessions --all' lists them")));
        var restore = new RestoreHold(platform.kernel(), platform.workflows(), southbound);
        noteKeysOfRestore(restore.isDue());
        if (Files.exists(hold) || restore.isDue()) {
            restore.begin(Files.exists(hold));
            Files.deleteIfExists(hold);
        }
        identities.sessionList().controllers().forEach(this::supervise);
        supervise(PluginFolder.open(
                config.plugins(),
                config.data(),
                new PluginFolder.Services(
                        platform.kernel().models(), standby.plugins(), adapters, transactions, report)));
        Canonicalization.ofLoading(transactions, targets, say).ifPresent(this::supervise);
        Canonicalization.run(transactions, targets, say);
        supervise(transactions.confirmedCommits().timer());
        ArchiveRetention retention = standby.archiveRetention();
        supervise(Periodic.onLeader("archive-renewal", RENEWAL_POLL, () -> retention.renewOld(southbound.archive())));
        supervise(new ProxyHealth(targets, proxies, clock).controller());

        parts.keep(southbound)
                .start(
                        standby.supervisor(),
                        transactions,
                        node.instruments().applyObserver(),
                        standby.audit(),
                        platform.ownership()::isOfEnvironment);
        parts.keep(platform.workflows())
                .start(standby.supervisor(), config.data().resolve("workflows"));
        config.backups()
                .ifPresent(schedule -> supervise(
                        new ScheduledBackups(schedule, platform.base().backups(), standby.store(), targets, clock)));
        parts.keep(features.start());
        supervise(platform.changes().restoreImports());
    }

    private SortedMap<String, Optional<NodeKeys>> askForKeys(Host node) {
        SortedMap<String, Optional<NodeKeys>> reports = node.keys().get();
        new ExposedKeys(standby.store())
                .noteReports(reports.values(), standby.store().keyring());
        return reports;
    }

    /** A recovered cluster has no file with their ids. */
    private void noteKeysOfRestore(boolean isRestored) throws IOException {
        Path file = config.data().resolve(BackupFile.KEY_IDS);
        if (Files.exists(file) || isRestored) {
            List<String> ids = Files.exists(file)
                    ? Files.readAllLines(file)
                    : standby.store().keyring().keyFile().ids();
            new ExposedKeys(standby.store()).add(ids, ExposedKeys.Event.RESTORE);
            Files.deleteIfExists(file);
        }
    }

    private void supervise(Controller controller) {
        parts.keep(standby.supervisor().start(controller));
    }

    @Override
    public void close() {
        parts.close();
    }
}
