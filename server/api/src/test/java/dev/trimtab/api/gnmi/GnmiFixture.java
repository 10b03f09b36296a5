package dev.trimtab.api.gnmi;

import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.PlainChanges;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.TelemetrySettings;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangResources;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.testing.Timeouts;
import io.grpc.Context;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A whole server behind a real socket, on the in-memory store, with a small model and Aether 2.1. */
final class GnmiFixture implements AutoCloseable {
    /** May do everything. */
    static final Credentials.Basic ADMIN = new Credentials.Basic("admin", "right");
    /** May read everything and write nothing. */
    static final Credentials.Basic READER = new Credentials.Basic("reader", "right");
    /** May read and write everything but {@code /box/name}. */
    static final Credentials.Basic PARTIAL = new Credentials.Basic("partial", "right");
    /** May do nothing. */
    static final Credentials.Basic NOBODY = new Credentials.Basic("nobody", "right");

    /** Loaded once: parsing the modules takes most of a test's time. */
    private static final ServedModel SYSTEM = ServedModel.of(SystemModel.load());

    private static final List<ServedModel> OTHERS = List.of(
            served(new ModelDescription(
                    new ModelId("demo", "1.0.0"),
                    "Demo",
                    new YangResources(GnmiFixture.class.getClassLoader())
                            .implemented("yang", "demo", "demo-notes")
                            .imported("yang", "ietf-yang-metadata@2016-08-05")
                            .sources())),
            served(new Aether21Plugin().describe()));

    static final int MEMORY = 1 << 30;

    final Targets targets;
    final TransactionService transactions;
    final GnmiServer server;
    final Supervisor supervisor = new Supervisor();
    final RequestMemory memory = new RequestMemory(MEMORY, _ -> true);
    final ConfigStore store = ConfigStore.inMemory();
    /** Of the newest call, as the server sees it. */
    volatile Context call = Context.ROOT;

    /** Users who are no longer let in. */
    final Set<String> withdrawn = ConcurrentHashMap.newKeySet();

    private final Supervised timer;
    private final ChangeFeed feed;
    private final Southbound southbound;

    GnmiFixture(GnmiSettings settings, int changesHeld, Connector connector) throws IOException {
        var models = new Models(SYSTEM, OTHERS);
        Clock clock = Clock.systemUTC();
        feed = new ChangeFeed(changesHeld);
        targets = new Targets(feed);
        Authorizer authorizer = GnmiFixture::decide;
        transactions = new TransactionService(
                store,
                models,
                Plugins.NONE,
                targets,
                authorizer,
                clock,
                TransactionSettings.DEFAULT.withCommitTimeout(Timeouts.COMMIT).withOperationsMax(1000));
        transactions.start();
        timer = supervisor.start(transactions.confirmedCommits().timer());
        southbound = new Southbound(store, targets, connector, clock, "test");
        southbound.start(supervisor, transactions);
        var reads = new ReadService(
                targets, authorizer, Audit.NONE, new ReadService.OnDemandState(_ -> {}, southbound.states()));
        var kernel = new Kernel(store, models, targets, authorizer, transactions, reads, clock);
        var services = new GnmiServices(
                models,
                reads,
                new Ownership(kernel, List::of),
                new PastService(store, models, reads),
                transactions,
                PlainChanges.of(kernel, southbound),
                memory,
                supervisor,
                new Instruments(TelemetrySettings.DEFAULT));
        server = new GnmiServer(settings, services, this::authenticate, clock);
        server.start();
    }

    static GnmiFixture start() throws IOException {
        return new GnmiFixture(GnmiSettings.at("127.0.0.1", 0), 10_000, (_, _, _) -> {
            throw new IllegalStateException("no target of this test has a backend");
        });
    }

    private static ServedModel served(ModelDescription description) {
        return ServedModel.of(LoadedModel.load(description));
    }

    /** As {@code name}; closes with the client. */
    GnmiClient client(Credentials.Basic name) {
        return new GnmiClient(server.port(), name);
    }

    private Principal authenticate(Credentials credentials, Origin origin) {
        call = Context.current();
        if (credentials instanceof Credentials.Basic(String user, String password)
                && password.equals("right")
                && !withdrawn.contains(user)) {
            return new Principal(user, Set.of(), "password", origin);
        }
        throw new Failure.Unauthenticated("name and password are wrong").asException();
    }

    private static PolicyDecision decide(Principal principal, Action action, TargetId target) {
        return switch (principal.subject()) {
            case "admin" -> PolicyDecision.EVERYTHING;
            case "reader" ->
                (action == Action.WRITE || action == Action.PROPOSE)
                        ? PolicyDecision.NOTHING
                        : PolicyDecision.EVERYTHING;
            case "operator" -> action == Action.REVEAL ? PolicyDecision.NOTHING : PolicyDecision.EVERYTHING;
            case "writer" ->
                action == Action.WRITE
                        ? PolicyDecision.EVERYTHING
                        : new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/box/size"))));
            case "partial" ->
                new PolicyDecision(List.of(
                        new PathRule(PathRule.Effect.ALLOW, Path.ROOT),
                        new PathRule(PathRule.Effect.DENY, Path.parse("/box/name"))));
            default -> PolicyDecision.NOTHING;
        };
    }

    @Override
    public void close() {
        server.close();
        timer.close();
        feed.close();
        southbound.close();
        transactions.close();
    }
}
