package dev.trimtab.app;

import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.identity.Account;
import dev.trimtab.api.identity.CredentialVerifier;
import dev.trimtab.api.identity.Identities;
import dev.trimtab.api.identity.Tokens;
import dev.trimtab.api.instruments.Instruments;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.oidc.OpenIdConnect;
import dev.trimtab.app.start.Edges;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.approval.Approvals;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.backup.Backups;
import dev.trimtab.core.backup.ScheduledBackups;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.controller.Controller;
import dev.trimtab.core.event.Events;
import dev.trimtab.core.history.History;
import dev.trimtab.core.past.PastService;
import dev.trimtab.core.pick.PickService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.southbound.Southbound;
import dev.trimtab.core.start.Parts;
import dev.trimtab.core.target.ModelReport;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.Canonicalization;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.ci.EndpointProbe;
import dev.trimtab.feature.ci.SourceCheck;
import dev.trimtab.feature.gitops.GitMetrics;
import dev.trimtab.feature.gitops.GitOps;
import dev.trimtab.feature.rollouts.RolloutSteps;
import dev.trimtab.feature.telemetry.Telemetry;
import dev.trimtab.plugins.ModelPlugins;
import dev.trimtab.plugins.PluginFolder;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.adapter.Adapters;
import dev.trimtab.southbound.gnmi.GnmiConnector;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.WorkflowServices;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What only the leader runs, on top of its {@link Standby}: the services that answer requests, and the controllers that act. */
final class Services implements AutoCloseable {
    /** Who makes what devices have the configuration, where a target's settings say so. */
    private static final Principal BACKENDS = new Principal("backends", Set.of(Account.ADMINISTRATOR), "configuration");

    private final Parts parts = new Parts();
    private final Clock clock = Clock.systemUTC();
    private final Adapters adapters = new Adapters();
    private final ServerConfig config;
    private final Standby standby;
    private final Targets targets;
    private final ModelReport report;
    private final Edges edges;

    /**
     * What the process gives to each set of services that it starts.
     *
     * @param name of this node, noted with the mastership of each target
     * @param say gets the sentences that the operator must see
     */
    record Host(
            String name,
            RequestMemory memory,
            Supplier<ClusterStatus> cluster,
            Instruments instruments,
            Consumer<String> say) {}

    /** Returns when they run. */
    Services(ServerConfig config, Standby standby, Host node) throws IOException {
        this.config = config;
        this.standby = standby;
        this.targets = standby.loading().targets();
        this.report = new ModelReport(standby.loading().models(), targets, clock);
        try {
            standby.lead();
            this.edges = startServices(node);
            startControllers(edges, node.say());
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** What the edges call. */
    Edges edges() {
        return edges;
    }

    private Edges startServices(Host node) {
        RaftConfigStore store = standby.store();
        Models models = standby.loading().models();
        Authorizer authorizer = standby.loading().authorizer();
        AuditLog audit = standby.audit();
        ModelPlugins plugins = standby.plugins();
        TransactionService transactions = standby.transactions();
        var tokenSettings =
                new Tokens.Settings("trimtab", "trimtab", config.limits().tokenLifetime());
        Optional<OpenIdConnect> oidc = standby.loading().provider().map(provider -> provider.on(store));
        List<CredentialVerifier> foreign =
                new ArrayList<>(config.clients().stream().toList());
        oidc.ifPresent(each -> foreign.addAll(each.verifiers()));
        var identities =
                Identities.of(store, authorizer, Tokens.open(store, tokenSettings, clock), foreign, audit, clock);

        var host = parts.keep(new AdapterHost(
                adapters,
                config.adapters(),
                new AdapterHost.Services(
                        models, targets, store, store.generation(), config.credentials(), store::confirmLeadership)));
        var connector = new GnmiConnector(
                config.credentials(),
                config.limits().messageBytesMax(),
                host,
                target -> targets.find(target).map(TargetView::model));
        var southbound = new Southbound(
                store, targets, connector, clock, node.name(), config.limits().reportedLeavesMax());
        standby.handOver(southbound);
        southbound.serve(transactions);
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
        var gitOps = GitOps.of(new GitOps.Parts(
                store,
                targets,
                models,
                authorizer,
                transactions,
                reads,
                workflows,
                southbound.unrestored(),
                config.credentials(),
                config.data().resolve("git")));
        parts.keep(node.instruments().metrics().add(new GitMetrics(gitOps))::run);
        var telemetry = parts.keep(new Telemetry(
                node.instruments(),
                new Telemetry.Services(
                        store,
                        targets,
                        models,
                        authorizer,
                        transactions,
                        changeSets,
                        workflows,
                        standby.supervisor(),
                        new CredentialFiles(config.credentials()),
                        clock)));
        southbound.observe(telemetry.applyObserver());
        return new Edges(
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
                new Approvals(
                        new Approvals.Services(store, targets, models, authorizer, transactions, changeSets, clock)),
                workflows,
                gitOps,
                southbound,
                models,
                authorizer,
                new Backups(authorizer, targets, store.key(), List.of(store, standby.checkpoints())),
                identities,
                oidc.map(OpenIdConnect::signIns),
                audit,
                node.memory(),
                standby.supervisor(),
                node.cluster(),
                telemetry);
    }

    /** The functions of workflows that are written outside their engine. */
    private static Map<String, StepFunction> functions(AdapterHost host) {
        Map<String, StepFunction> functions = new HashMap<>(RolloutSteps.functions());
        functions.put("source.check", new SourceCheck(host::access));
        functions.put("trimtab.probe", new EndpointProbe(host::access));
        return Map.copyOf(functions);
    }

    /** Models come first, and values in their canonical form: backends and workflows must see both. */
    private void startControllers(Edges core, Consumer<String> say) throws IOException {
        TransactionService transactions = core.transactions();
        supervise(PluginFolder.open(
                config.plugins(),
                config.data(),
                new PluginFolder.Services(core.models(), standby.plugins(), adapters, transactions, report)));
        Canonicalization.ofLoading(transactions, targets, say).ifPresent(this::supervise);
        Canonicalization.run(transactions, targets, say);
        supervise(transactions.confirmedCommits().timer());
        core.southbound()
                .onAdoption((target, present, operations) -> transactions.commit(new Command(
                        BACKENDS, operations, "taken over from the backend", "", Map.of(target, present), false)));
        core.southbound().leaveToEnvironment(core.gitOps()::isOfEnvironment);
        parts.keep(core.southbound()).start(standby.supervisor());
        parts.keep(core.workflows()).start(standby.supervisor(), config.data().resolve("workflows"));
        config.backups()
                .ifPresent(schedule -> supervise(new ScheduledBackups(schedule, core.backups(), targets, clock)));
        parts.keep(core.gitOps()).start(standby.supervisor());
    }

    private void supervise(Controller controller) {
        parts.keep(standby.supervisor().start(controller));
    }

    @Override
    public void close() {
        parts.close();
    }
}
