package dev.trimtab.app;

import dev.trimtab.access.audit.AuditBackup;
import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.access.audit.OwnTerms;
import dev.trimtab.app.start.FirstPassword;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.archive.ArchiveRetention;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.retention.Retention;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.plugins.ModelPlugins;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.adapter.EncryptedCacheFile;
import dev.trimtab.southbound.records.RecentSnapshots;
import dev.trimtab.store.keys.KeyRewrite;
import dev.trimtab.store.keys.NodeKeys;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * What every node runs, leader or not: the configurations, kept up with the log, with their checkpoints, retention and the audit log. It writes
 * nothing to the store. {@link Services} are started on top of it, once.
 */
final class Standby implements AutoCloseable {
    /** How soon a change of {@code /system/retention} takes effect. */
    private static final Duration RETENTION_POLL = Duration.ofSeconds(30);

    private static final Duration DISK_POLL = Duration.ofSeconds(5);
    private static final Duration PRUNE_EVERY = Duration.ofSeconds(2);

    private final CloseStack parts = new CloseStack();
    private final Supervisor supervisor = new Supervisor();
    private final Library library = new Library();
    private final Loading loading;
    private final RaftConfigStore store;
    private final CheckpointFolder checkpoints;
    private final AuditLog audit;
    private final OwnTerms terms;
    private final ModelPlugins plugins;
    private final TransactionService transactions;
    private final RecentSnapshots recent;
    private final Retention retention;
    private final ArchiveRetention archiveRetention;
    private final KeyRewrite keys;
    private final FirstPassword firstPassword;
    private volatile Supplier<Collection<TargetSnapshot>> held;

    /** Returns when the configurations are restored. The caller closes {@code loading} and {@code store}, after this. */
    Standby(ServerConfig config, Loading loading, RaftConfigStore store, Clock clock) throws IOException {
        this.loading = loading;
        this.store = store;
        this.firstPassword = new FirstPassword(config);
        Path data = config.data();
        Targets targets = loading.targets();
        this.checkpoints = new CheckpointFolder(data.resolve("checkpoints"), store.keyring());
        this.recent = new RecentSnapshots(store, targets);
        this.held = recent::held;
        this.retention = new Retention(store, targets, checkpoints, clock);
        this.keys = new KeyRewrite(
                store.reencryption(),
                checkpoints,
                config.dataKey().watch(),
                () -> EncryptedCacheFile.rewriteAll(config.adapters().cache(), store.keyring()),
                config.cluster().isEmpty());
        try {
            Models models = loading.models();
            Authorizer authorizer = loading.authorizer();
            AuditBackup.unpack(data.resolve("audit"), store.keyring());
            this.audit = parts.keep(AuditLog.open(data.resolve("audit"), config.audit(), authorizer, clock));
            this.terms = config.cluster().isPresent() ? OwnTerms.in(data.resolve("audit")) : OwnTerms.ALL;
            audit.follow(store, terms);
            this.plugins = parts.keep(new ModelPlugins(
                    models, config.plugins().bounds(), config.plugins().tls().orElse(null)));
            loading.program().plugins(plugins::builtIn);
            this.transactions = parts.keep(new TransactionService(
                    store,
                    models,
                    Workflows.checked(plugins, store, models, targets, authorizer, library),
                    targets,
                    authorizer,
                    audit,
                    clock,
                    TransactionSettings.DEFAULT
                            .withCommitTimeout(config.limits().commitTimeout())
                            .withOperationsMax(config.limits().setOperationsMax())
                            .withModels(config.limits().models())));
            transactions.follow(checkpoints, () -> held.get());
            this.archiveRetention =
                    new ArchiveRetention(store, targets, transactions.earlierTargets(), new AgeLimit(clock));
            parts.keep(new LogLevels(targets));
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** Starts the controllers that every node runs. Whoever reads the log must have told {@link #retention} by now. */
    void startControllers() {
        audit.controllers().forEach(this::supervise);
        retention.keepFor(Workflows.firstNeeded(store));
        retention.keepFor(audit::firstNeeded);
        retention.keepFor(ConfirmedCommits.firstNeeded(store));
        retention.keepFor(archiveRetention::firstNeeded);
        supervise(retention.controller(RETENTION_POLL));
        supervise(Periodic.onEveryNode("archive-retention", RETENTION_POLL, archiveRetention::deleteOld));
        supervise(keys);
        supervise(Periodic.onEveryNode("disk-space", DISK_POLL, store::requireDiskSpace));
        firstPassword.watch(store).ifPresent(job -> supervise(Periodic.onEveryNode("first-password", DISK_POLL, job)));
    }

    ArchiveRetention archiveRetention() {
        return archiveRetention;
    }

    /** Starts what a follower runs beside them. */
    void startFollowing() {
        supervise(Periodic.onEveryNode("sent-revisions", PRUNE_EVERY, recent::prune));
    }

    private void supervise(Controller controller) {
        parts.keep(supervisor.start(controller));
    }

    /** Begins to take commands, when the configurations have all of the log. For the leader, once. */
    void lead(String node) throws IOException {
        long term = transactions.lead();
        terms.add(term);
        audit.lead(node, term);
    }

    /** Whether it knows all that the backends were sent. If not, a new one does, as far as the history goes back. */
    boolean knowsWhatBackendsHold() {
        return recent.isComplete();
    }

    /** Tells the reconcilers what the backends hold. Called right after {@code southbound} is made. */
    void handOver(Southbound southbound) {
        recent.handOver();
        held = southbound::held;
        recent.clear();
    }

    Library library() {
        return library;
    }

    Loading loading() {
        return loading;
    }

    RaftConfigStore store() {
        return store;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    CheckpointFolder checkpoints() {
        return checkpoints;
    }

    NodeKeys keys() {
        return keys.status();
    }

    AuditLog audit() {
        return audit;
    }

    ModelPlugins plugins() {
        return plugins;
    }

    TransactionService transactions() {
        return transactions;
    }

    @Override
    public void close() {
        supervisor.markDown();
        parts.close();
    }
}
