package dev.trimtab.api.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.PlainChanges;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.Traces;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.testing.Timeouts;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.WorkflowServices;
import dev.trimtab.workflow.runtime.Workflows;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A store in memory with the target {@code acme} of aether 2.1. */
final class Configured implements AutoCloseable {
    static final TargetId ACME = new TargetId("acme");
    static final Principal ANN = new Principal("ann", Set.of(Account.ADMINISTRATOR), "test");

    final ConfigStore store = ConfigStore.inMemory();
    /** How far the clock of the engines is ahead. */
    volatile Duration ahead = Duration.ZERO;
    /** Whether workflows take the targets to have backends. */
    volatile boolean hasBackends;

    final Targets targets = new Targets(new ChangeFeed(1000));
    private final Models models = new Models(
            ServedModel.of(SystemModel.load()),
            List.of(ServedModel.of(LoadedModel.load(new Aether21Plugin().describe()))));
    private final Authorizer authorizer;
    private final Library library = new Library();
    final TransactionService transactions;

    final ActionService actions;

    /** Where everybody may do everything. */
    Configured() {
        this(_ -> (_, _, _) -> PolicyDecision.EVERYTHING);
    }

    Configured(Function<Targets, Authorizer> policy) {
        authorizer = policy.apply(targets);
        transactions = new TransactionService(
                store,
                models,
                Workflows.checked(Plugins.NONE, store, models, targets, authorizer, library),
                targets,
                authorizer,
                Clock.systemUTC(),
                TransactionSettings.DEFAULT.withCommitTimeout(Timeouts.COMMIT));
        transactions.start();
        actions = new ActionService(reads(), authorizer, transactions.admission(), Audit.NONE, ActionService.TIMEOUT);
        put(TargetId.SYSTEM, "/system/targets/target[name=acme]", "{\"model\": \"aether\", \"version\": \"2.1.0\"}");
    }

    /** The status of a change request, by its id. */
    volatile Function<String, String> changeRequests = _ -> "";

    ReadService reads() {
        return new ReadService(targets, authorizer);
    }

    /** Its delivery is never started, so the tests give the backends' answers themselves. */
    private ChangeService changes() {
        Connector none = (_, _, _) -> {
            throw new IllegalStateException("no target of this test has a backend");
        };
        return PlainChanges.of(
                new Kernel(store, models, targets, authorizer, transactions, reads(), Clock.systemUTC()),
                new Southbound(store, targets, none, Clock.systemUTC(), "test"));
    }

    /** An engine on this store, or on what stands in front of it. */
    Workflows engine(ConfigStore seen) {
        return new Workflows(
                new WorkflowServices(
                        seen,
                        targets,
                        transactions,
                        changes(),
                        reads(),
                        _ -> hasBackends,
                        () -> Instant.now().plus(ahead),
                        library,
                        CredentialSource.NONE,
                        actions,
                        id -> changeRequests.apply(id),
                        _ -> {},
                        Optional::of,
                        Traces.NONE),
                models,
                authorizer);
    }

    /** Adds a workflow that acts with the group {@code operator}. */
    void define(String name, String tasks) {
        var entry = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "definition",
                        "document: {dsl: 1.0.0, namespace: test, name: " + name + ", version: 1.0.0}\n" + tasks);
        entry.putArray("group").add("operator");
        put(TargetId.SYSTEM, "/system/workflows/workflow[name=" + name + "][version=1.0.0]", entry.toString());
    }

    /** What is configured at a place of {@code acme}. */
    JsonNode get(String path) {
        return Configurations.read(
                        reads(), reads().read(ANN, Action.READ, ACME), new Effect.Read("acme", path, "config"))
                .path("value");
    }

    void put(TargetId target, String path, String json) {
        put(ANN, target, path, json);
    }

    void put(Principal principal, TargetId target, String path, String json) {
        transactions.commit(new Command(
                principal,
                List.of(new Operation.Update(
                        target, Path.parse(path), new Value.Json(json.getBytes(StandardCharsets.UTF_8), false)))));
    }

    @Override
    public void close() {
        transactions.close();
        store.close();
    }
}
