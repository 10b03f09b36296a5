package dev.trimtab.api.platform;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.rest.model.HealthPlaces;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.port.action.PluginActions;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.queries.event.Events;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.queries.pick.PickService;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.service.BackendService;
import dev.trimtab.workflow.runtime.WorkflowServices;
import dev.trimtab.workflow.runtime.Workflows;

/** The services of a leader. Only the wiring of edges and features may use it. */
public record Platform(
        Infrastructure base,
        FeaturePorts features,
        Kernel kernel,
        Ownership ownership,
        ActionService actions,
        History history,
        PastService past,
        PickService picks,
        ChangeSets changeSets,
        ChangeRequests changeRequests,
        ChangeService changes,
        Events events,
        Workflows workflows,
        BackendService backendService) {

    /** Makes them, and starts nothing. */
    public static Platform of(Infrastructure base, FeaturePorts features) {
        ConfigStore store = base.store();
        Targets targets = base.targets();
        TransactionService transactions = base.transactions();
        var reads = new ReadService(
                targets,
                base.authorizer(),
                base.audit(),
                new ReadService.OnDemandState(
                        features::beforeRead, base.backends().states()));
        targets.needs().declareHealth(new HealthPlaces(reads, targets));
        var kernel = new Kernel(store, base.models(), targets, base.authorizer(), transactions, reads, base.clock());
        var actions = new ActionService(
                reads, base.authorizer(), transactions.admission(), base.audit(), ActionService.TIMEOUT);
        actions.actions().add(new PluginActions(base.plugins(), reads));
        actions.actions().add((target, action) -> base.backends().action(target.target(), action));
        var history = new History(store, targets, base.models(), base.authorizer());
        var changeSets = new ChangeSets(store, transactions, reads, base.clock());
        var changeRequests = new ChangeRequests(kernel, changeSets, features::reviewers, base.audit());
        var past = new PastService(store, base.models(), reads);
        var changes = new ChangeService(
                new DeviceViews(kernel, past, base.backends()), changeSets, changeRequests, features::deferredChanges);
        var ofWorkflows = new WorkflowServices(
                store,
                targets,
                transactions,
                changes,
                reads,
                base.backends()::drives,
                base.clock(),
                base.library(),
                base.logins(),
                actions,
                changeRequests::status,
                id -> changeRequests.withdrawAll(request -> request.id().equals(id)),
                base.identities().people()::now,
                base.instruments().tracing());
        return new Platform(
                base,
                features,
                kernel,
                new Ownership(kernel, features::owners),
                actions,
                history,
                past,
                new PickService(base.plugins()),
                changeSets,
                changeRequests,
                changes,
                new Events(
                        store,
                        history,
                        reads,
                        targets,
                        base.models(),
                        changeSets,
                        changeRequests,
                        base.eventStreamsMax()),
                new Workflows(ofWorkflows, base.models(), base.authorizer()),
                new BackendService(base.backends(), reads, transactions));
    }
}
