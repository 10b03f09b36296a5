package dev.trimtab.api.platform;

import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.oidc.SignIns;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.port.action.PluginActions;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.queries.event.Events;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.queries.pick.PickService;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.BackendService;
import dev.trimtab.southbound.Backends;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.WorkflowServices;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Makes the services of a leader. Only the wiring of edges and features may use it. Thread-safe. */
public final class Platform {
    private final Infrastructure base;
    private final ReadService reads;
    private final History history;
    private final PastService past;
    private final Events events;
    private final PickService picks;
    private final ChangeSets changeSets;
    private final ChangeRequests changeRequests;

    private final Workflows workflows;
    private final Kernel kernel;
    private final FeaturePorts features;

    private final ActionService actions;
    private final Ownership ownership;

    /** Starts nothing. */
    public Platform(Infrastructure base, FeaturePorts features) {
        this.features = features;
        this.base = base;
        ConfigStore store = base.store();
        Targets targets = base.targets();
        reads = new ReadService(
                targets,
                base.authorizer(),
                base.audit(),
                new ReadService.OnDemandState(features::beforeRead, base.backends()::refresh));
        kernel = new Kernel(store, base.models(), targets, base.authorizer(), base.transactions(), reads, base.clock());
        ownership = new Ownership(kernel, features::owners);
        actions = new ActionService(
                reads, base.authorizer(), base.transactions().admission(), base.audit(), ActionService.TIMEOUT);
        actions.actions().add(new PluginActions(base.plugins(), reads));
        actions.actions().add((target, action) -> base.backends().action(target.target(), action));
        history = new History(store, targets, base.models(), base.authorizer());
        past = new PastService(store, base.models(), reads);
        picks = new PickService(base.plugins());
        changeSets = new ChangeSets(store, base.transactions(), reads, base.clock());
        events = new Events(store, history, reads, targets, base.models(), changeSets, base.eventStreamsMax());
        changeRequests = new ChangeRequests(kernel, changeSets, features::reviewers);

        workflows = new Workflows(
                new WorkflowServices(
                        store,
                        targets,
                        base.transactions(),
                        reads,
                        base.backends()::drives,
                        base.clock(),
                        base.library(),
                        base.logins(),
                        actions),
                base.models(),
                base.authorizer());
    }

    public Kernel kernel() {
        return kernel;
    }

    public FeaturePorts features() {
        return features;
    }

    public BackendService backendService() {
        return new BackendService(backends(), reads, transactions());
    }

    public ReadService reads() {
        return reads;
    }

    public ActionService actions() {
        return actions;
    }

    public History history() {
        return history;
    }

    public PastService past() {
        return past;
    }

    public Events events() {
        return events;
    }

    public PickService picks() {
        return picks;
    }

    public ChangeSets changeSets() {
        return changeSets;
    }

    public ChangeRequests changeRequests() {
        return changeRequests;
    }

    public Workflows workflows() {
        return workflows;
    }

    public Ownership ownership() {
        return ownership;
    }

    public ConfigStore store() {
        return base.store();
    }

    public Targets targets() {
        return base.targets();
    }

    public Models models() {
        return base.models();
    }

    public Authorizer authorizer() {
        return base.authorizer();
    }

    public AuditLog audit() {
        return base.audit();
    }

    public TransactionService transactions() {
        return base.transactions();
    }

    public Backends backends() {
        return base.backends();
    }

    public Set<String> adapters() {
        return base.adapters();
    }

    public Backups backups() {
        return base.backups();
    }

    public Identities identities() {
        return base.identities();
    }

    public Optional<SignIns> signIns() {
        return base.signIns();
    }

    public CredentialSource logins() {
        return base.logins();
    }

    public RequestMemory memory() {
        return base.memory();
    }

    public Supervisor supervisor() {
        return base.supervisor();
    }

    public Supplier<ClusterStatus> cluster() {
        return base.cluster();
    }

    public Instruments instruments() {
        return base.instruments();
    }

    public InstantSource clock() {
        return base.clock();
    }

    public Library library() {
        return base.library();
    }
}
