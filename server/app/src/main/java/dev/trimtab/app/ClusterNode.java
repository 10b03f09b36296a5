package dev.trimtab.app;

import dev.trimtab.access.audit.AuditCopier;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.api.gnmi.GnmiFront;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.rest.RestFront;
import dev.trimtab.api.rest.RestServer;
import dev.trimtab.app.doctor.SupportBundle;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.AuditNodes;
import dev.trimtab.cluster.ClusterView;
import dev.trimtab.cluster.LocalNode;
import dev.trimtab.cluster.MemberHeaps;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.NodeCommands;
import dev.trimtab.cluster.Routing;
import dev.trimtab.cluster.inventory.Certificates;
import dev.trimtab.cluster.inventory.NodeInventory;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.metrics.CertificateMetrics;
import dev.trimtab.instruments.metrics.ClusterMetrics;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.raft.LostTransactions;
import dev.trimtab.store.raft.RaftSettings;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One node of a cluster: its ports stay open and its member runs, while {@link LeadershipManager} starts and closes the services behind them. */
final class ClusterNode {
    private static final Duration ROLE_POLL = Duration.ofMillis(20);
    private static final Duration TLS_POLL = Duration.ofMinutes(1);

    private final ServerConfig config;
    private final Consumer<String> say;
    private final RequestMemory memory = RequestMemory.ofHeap();
    private final Supervisor supervisor = new Supervisor();
    private final Instruments instruments;
    private final LocalNode node;
    private final ClusterView view;
    private final AuditCopier auditCopier;
    private final Certificates certificates;
    private final GnmiFront gnmi;
    private final RestFront rest;

    /** Returns when its ports are open. It may be waiting for a cluster then, or catching up. What it starts goes into {@code parts}. */
    ClusterNode(
            ServerConfig config,
            ClusterSettings cluster,
            CloseStack parts,
            Instruments instruments,
            Consumer<String> say)
            throws IOException {
        this.config = config;
        this.say = say;
        this.instruments = instruments;
        var tls = new ClusterTls(cluster.tls());
        var store = RaftSettings.singleNode(config.data(), config.dataKey().readShared())
                .withTimeouts(Server.START_MAX, config.limits().commitTimeout());
        LocalNode local = parts.keep(new LocalNode(cluster, tls, store));
        this.node = local;
        var routing = new Routing(config.limits().commitTimeout());
        var roles = new LeadershipManager(config, node, routing, this::lead);
        NodeClient client =
                parts.keep(new NodeClient(tls, cluster.electionTimeout().multipliedBy(4)));
        this.certificates = config.certificates().watch(config.credentials());
        var inventory = new NodeInventory(
                new LostTransactions(config.data()),
                config.plugins().folder(),
                config.credentials(),
                certificates,
                tls,
                roles::keys,
                Clock.systemUTC());
        parts.keep(instruments.metrics().add(new CertificateMetrics(certificates::ends))::run);
        this.view = new ClusterView(node, roles, routing, client, inventory);
        this.auditCopier = new AuditCopier(
                config.data().resolve("audit"),
                config.audit(),
                new AuditNodes(view, routing, client),
                Clock.systemUTC());
        var commands = new NodeCommands(
                node,
                roles,
                routing,
                view,
                client,
                auditCopier,
                () -> SupportBundle.ofNode(
                        config, view.status(), instruments.metrics().scrape()));
        try {
            this.gnmi = parts.keep(GnmiFront.start(config.ofGnmi(), cluster, tls, routing, memory));
            this.rest = parts.keep(RestFront.start(config.ofRest(), cluster, tls, routing, commands));
        } finally {
            parts.keep(roles);
        }
        roles.checkSettings();
        instruments.metrics().setStalled(() -> routing.stall().isPresent());
        // Closing the services says that too, but may wait for a disk that hangs.
        routing.onChange(() -> instruments.metrics().leads(routing.current() instanceof Routing.Local));
        parts.keep(instruments.metrics().add(new ClusterMetrics(view::self))::run);
        parts.keep(supervisor.start(Periodic.onEveryNode("cluster-route", ROLE_POLL, roles::route)));
        parts.keep(supervisor.start(new RoleController(roles)));
        parts.keep(commands::handOver);
        parts.keep(roles::startNoMore);
        parts.keep(supervisor.start(Periodic.onEveryNode("cluster-tls", TLS_POLL, tls::reload)));
        commands.controllers().forEach(controller -> parts.keep(supervisor.start(controller)));
        auditCopier.controllers().forEach(controller -> parts.keep(supervisor.start(controller)));
        // Otherwise the first request after an election would pay for it.
        Thread.ofPlatform().daemon().name("trimtab-warm-up").start(() -> {
            Identities.warmUp();
            RestServer.warmUp();
        });
        if (view.self().role() == Role.WAITING) {
            say.accept("node " + cluster.address() + " is in no cluster yet: it waits for 'trimtab cluster init' or "
                    + (cluster.join().isEmpty() ? "'trimtab cluster join'" : "for a cluster at cluster-join"));
        }
    }

    private void lead(Standby standby, String member, CloseStack parts, Consumer<Runnable> whenOver)
            throws IOException {
        standby.audit().shareThrough(auditCopier);
        Services services = parts.keep(new Services(
                config,
                standby,
                new Services.Host(member, memory, view::status, view::keys, instruments, say, whenOver)));
        parts.keep(certificates.addStored(services::storedCertificates)::run);
        var heaps = new MemberHeaps(
                standby.store(), view::heaps, standby.transactions().admission().memory()::heap);
        parts.keep(standby.supervisor().start(heaps.controller()));
        parts.keep(gnmi.serve(services.platform()));
        parts.keep(rest.serve(services.platform(), services.features()));
        parts.keep(standby.loading().targets().feed()::close); // before the edges: whoever waits for changes returns
    }

    /** Closing services writes files, which an interrupt would break. */
    private record RoleController(LeadershipManager roles) implements Controller {
        @Override
        public String name() {
            return "cluster-role";
        }

        @Override
        public boolean isLeaderOnly() {
            return false;
        }

        @Override
        public boolean isInterruptible() {
            return false;
        }

        @Override
        public Thread.Builder thread() {
            return Thread.ofPlatform();
        }

        @Override
        public void run(Context context) throws InterruptedException {
            do {
                roles.follow();
            } while (context.sleep(ROLE_POLL));
        }
    }

    CompletableFuture<Throwable> failure() {
        return node.failure();
    }

    int gnmiPort() {
        return gnmi.port();
    }

    int restPort() {
        return rest.port();
    }
}
