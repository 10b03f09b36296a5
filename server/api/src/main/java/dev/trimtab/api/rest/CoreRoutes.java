package dev.trimtab.api.rest;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.PATCH;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.data.ActionResource;
import dev.trimtab.api.rest.data.FindResource;
import dev.trimtab.api.rest.data.FormResource;
import dev.trimtab.api.rest.data.PickResource;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.identity.AccountResource;
import dev.trimtab.api.rest.identity.AuditResource;
import dev.trimtab.api.rest.identity.ProviderResource;
import dev.trimtab.api.rest.identity.RightsResource;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.ApiDocuments;
import dev.trimtab.api.rest.model.ApiPage;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.model.MigrationResource;
import dev.trimtab.api.rest.model.ModelEntryResource;
import dev.trimtab.api.rest.model.ModelResource;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.node.SystemState;
import dev.trimtab.api.rest.target.AccountingResource;
import dev.trimtab.api.rest.target.AuthorityResource;
import dev.trimtab.api.rest.target.DriftResource;
import dev.trimtab.api.rest.target.ImportResource;
import dev.trimtab.api.rest.target.TargetResource;
import dev.trimtab.api.rest.transaction.ApproverWarnings;
import dev.trimtab.api.rest.transaction.ChangeRequestResource;
import dev.trimtab.api.rest.transaction.ChangeSetResource;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.PastResource;
import dev.trimtab.api.rest.transaction.PendingCommitResource;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.api.rest.transaction.TransactionWrites;
import dev.trimtab.api.rest.workflow.WorkflowInstanceResource;
import dev.trimtab.api.rest.workflow.WorkflowResource;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Action;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.Map;

/** The resources that every server has, whatever its features. */
final class CoreRoutes {
    private static final String MODEL = "/{model}/{version}/{target}";

    private final RestApi api;
    private final Platform services;
    private final ResourceRoutes routes;
    private final SessionResource session;
    private final RestSettings settings;
    private final TransactionJson json;
    private final Changes changes;
    private final Configurations configurations;

    CoreRoutes(RestApi api, Platform services) {
        this.api = api;
        this.services = services;
        this.routes = api.routes();
        this.session = api.session();
        this.settings = api.settings();
        this.json = api.json();
        this.changes = api.changes();
        this.configurations = api.configurations();
    }

    /** The nodes of all models. They come last, since their URLs fit nearly all others. */
    void models() {
        routes.add("/api/v1/targets/{target}/data", api.nodes(NodeUrls.OF_DATA));
        Map<HandlerType, Handler> ofModel = api.nodes(NodeUrls.OF_MODEL);
        routes.add(MODEL, ofModel);
        routes.add(MODEL + "/<path>", ofModel);
    }

    /** What needs no credentials. */
    void open(ProviderResource provider) {
        var health = new HealthResource(services.supervisor());
        routes.get("/api/v1/health", health::health);
        routes.get("/api/v1/ready", health::ready);
        routes.get("/api/v1/live", health::live);
        routes.add("/api/v1/login", Map.of(GET, provider::ways, POST, session::login));
        routes.get("/api/v1/oidc/login", provider::begin);
        routes.get("/api/v1/oidc/callback", provider::finish);
        routes.post("/api/v1/oidc/device", provider::device);
        routes.post("/api/v1/oidc/token", provider::token);
        routes.post("/api/v1/logout", session::logout);
        routes.get("/", PortalPage::start);
        routes.get("/portal", PortalPage::get);
        routes.get("/portal/<path>", PortalPage::get);
        routes.get("/manual/", ManualPage::get);
        routes.get("/manual/<path>", ManualPage::get);
        routes.get("/openapi/ui/", ApiPage::file);
        routes.get("/openapi/ui/{file}", ApiPage::file);
    }

    void documents() {
        var documents = new ApiDocuments(services.models());
        routes.get("/openapi", session.known(documents::index));
        routes.get("/openapi/{model}/<document>", session.known(documents::document));
    }

    /** What all models share. */
    void shared() {
        var transactions = new TransactionResource(services.history(), json, changes, settings);
        var writes = new TransactionWrites(changes, services.changeSets(), settings);
        routes.add(
                "/api/v1/transactions",
                Map.of(GET, session.known(transactions::list), POST, session.conditional(writes::post)));
        routes.get("/api/v1/transactions/{index}", session.known(transactions::get));
        routes.post("/api/v1/transactions/{index}/rollback", session.known(transactions::rollBack));
        pendingCommits();
        changeSets();
        workflows();
        var events = new EventResource(
                services.events(), services.workflows(), session, new EventJson(json), settings.heartbeat());
        routes.get("/api/v1/events", session.known(events::get));
        var migrations = new MigrationResource(services.reads(), changes, settings);
        routes.post("/api/v1/migrations", session.known(migrations::post));
        var state = new SystemState(services.reads());
        accounts();
        var targets = new TargetResource(configurations, state);
        var entriesOfTargets = api.writes(NodeUrls.OF_TARGETS);
        routes.add(
                "/api/v1/targets",
                Map.of(GET, session.known(targets::list), POST, session.conditional(entriesOfTargets::post)));
        routes.add(
                "/api/v1/targets/{target}",
                Map.of(
                        GET, session.known(targets::get),
                        PATCH, session.conditional(entriesOfTargets::patch),
                        DELETE, session.conditional(entriesOfTargets::delete)));
        routes.get("/api/v1/targets/{target}/url", session.known(targets::url));
        routes.get("/api/v1/version", session.known(new VersionResource(services.models(), services.adapters())::get));
        var controllers = new ControllerResource(services.supervisor(), services.authorizer());
        routes.get("/api/v1/controllers", session.guarded(AuditEvent.Action.READ, controllers::list));
        var cluster = new ClusterResource(services.cluster(), services.authorizer());
        routes.get("/api/v1/cluster", session.guarded(AuditEvent.Action.READ, cluster::get));
        routes.get("/api/v1/audit", session.known(new AuditResource(services.audit())::list));
        routes.get("/api/v1/targets/{target}/accounting", session.known(new AccountingResource(services)::get));
        var authority = new AuthorityResource(services.ownership());
        routes.get("/api/v1/targets/{target}/authority", session.known(authority::get));
        routes.add(
                "/api/v1/targets/{target}/overrides",
                Map.of(
                        POST,
                        session.administers(authority::override),
                        DELETE,
                        session.administers(authority::endOverride)));
        var drift = new DriftResource(services, changes, settings);
        routes.get("/api/v1/targets/{target}/drift", session.known(drift::get));
        routes.post("/api/v1/targets/{target}/drift/correct", session.administers(drift::correct));
        routes.post("/api/v1/targets/{target}/drift/adopt", session.known(drift::adopt));
        var imports = new ImportResource(services, changes, settings);
        routes.add(
                "/api/v1/targets/{target}/import",
                Map.of(
                        GET,
                        session.guarded(Action.READ, imports::preview),
                        POST,
                        session.guarded(Action.CHANGE, imports::commit)));
        routes.get("/api/v1/backup", session.administers(new BackupResource(services.backups())::get));
        var actions = new ActionResource(services);
        routes.add(
                "/api/v1/targets/{target}/actions",
                Map.of(GET, session.known(actions::list), POST, session.known(actions::post)));
        routes.get("/api/v1/targets/{target}/import/progress", session.guarded(Action.READ, imports::progress));
        var find = new FindResource(configurations);
        routes.get("/api/v1/targets/{target}/references", session.known(find::references));
        routes.get("/api/v1/search", session.known(find::search));
        var past = new PastResource(services.past(), services.reads());
        routes.get("/api/v1/targets/{target}/diff", session.known(past::difference));
        routes.get("/api/v1/targets/{target}/blame", session.known(past::blame));
        var picks = new PickResource(configurations, services.picks());
        var forms = new FormResource(services, picks);
        routes.add(
                "/api/v1/targets/{target}/pick-list",
                Map.of(GET, session.known(picks::get), POST, session.known(forms::pickList)));
        routes.post("/api/v1/targets/{target}/conditions", session.known(forms::conditions));
        routes.post("/api/v1/targets/{target}/tried-value", session.known(forms::value));
        var models = new ModelResource(services.models(), state, new Hints(services.reads()));
        var entries = new ModelEntryResource(services.models(), changes, settings);
        routes.get("/api/v1/models", session.known(models::list));
        routes.add(
                "/api/v1/models/{model}/{version}",
                Map.of(
                        GET, session.known(models::get),
                        PUT, session.conditional(entries::put),
                        DELETE, session.known(entries::delete)));
        routes.get("/api/v1/models/{model}/{version}/schema", session.known(models::schema));
        routes.get("/api/v1/models/{model}/{version}/nodes", session.known(models::nodes));
        routes.get("/api/v1/models/{model}/{version}/yang/{module}", session.known(models::yang));
    }

    private void accounts() {
        routes.get("/api/v1/me", session.known(session::me));
        routes.add("/api/v1/me/password", Map.of(PUT, session.administers(session::changePassword)));
        var rights =
                new RightsResource(services.authorizer(), services.identities().people());
        routes.get("/api/v1/rights", session.guarded(Action.READ, rights::get));
        var users = new AccountResource(services, People.Kind.USER);
        routes.add(
                "/api/v1/users",
                Map.of(GET, session.guarded(Action.READ, users::list), POST, session.administers(users::createUser)));
        routes.add("/api/v1/users/{name}", one(users, session));
        routes.add("/api/v1/users/{name}/password", Map.of(PUT, session.administers(users::setPassword)));
        var programs = new AccountResource(services, People.Kind.SERVICE);
        routes.add(
                "/api/v1/service-accounts",
                Map.of(
                        GET,
                        session.guarded(Action.READ, programs::list),
                        POST,
                        session.administers(programs::createServiceAccount)));
        routes.add("/api/v1/service-accounts/{name}", one(programs, session));
        routes.post("/api/v1/service-accounts/{name}/tokens", session.administers(programs::createToken));
        routes.add(
                "/api/v1/service-accounts/{name}/tokens/{token}",
                Map.of(DELETE, session.administers(programs::revokeToken)));
    }

    private static Map<HandlerType, Handler> one(AccountResource accounts, SessionResource session) {
        return Map.of(
                GET, session.guarded(Action.READ, accounts::get),
                PATCH, session.administers(accounts::patch),
                DELETE, session.administers(accounts::delete));
    }

    private void pendingCommits() {
        var commits = new PendingCommitResource(services.transactions().confirmedCommits(), changes, settings);
        routes.get("/api/v1/pending-commits", session.known(commits::list));
        routes.post("/api/v1/pending-commits/{id}/confirm", session.known(commits::confirm));
        routes.post("/api/v1/pending-commits/{id}/cancel", session.known(commits::cancel));
        routes.post("/api/v1/pending-commits/{id}/extend", session.known(commits::extend));
    }

    private void changeSets() {
        var sets = new ChangeSetResource(services.changeSets(), services.changeRequests(), changes, settings);
        var warnings = new ApproverWarnings(services.identities().people(), services.authorizer());
        new ChangeRequestResource(services.changeRequests(), services.history(), sets, warnings, false)
                .addTo(routes, session);
        new ChangeRequestResource(services.changeRequests(), services.history(), sets, warnings, true)
                .addTo(routes, session);
        String one = "/api/v1/change-sets/{id}";
        routes.add("/api/v1/change-sets", Map.of(GET, session.known(sets::list), POST, session.known(sets::create)));
        routes.add(
                one,
                Map.of(
                        GET, session.known(sets::get),
                        PATCH, session.known(sets::rename),
                        DELETE, session.known(sets::discard)));
        routes.add(
                one + "/operations",
                Map.of(POST, session.guarded(Action.CHANGE, sets::add), DELETE, session.known(sets::restore)));
        routes.add(one + "/operations/{number}", Map.of(DELETE, session.known(sets::remove)));
        routes.get(one + "/review", session.known(sets::review));
        routes.post(one + "/commit", session.known(sets::commit));
    }

    private void workflows() {
        var workflows = new WorkflowResource(services.workflows());
        routes.get("/api/v1/workflows", session.known(workflows::list));
        routes.get("/api/v1/workflows/{name}", session.known(workflows::get));
        routes.post("/api/v1/workflows/{name}/instances", session.administers(workflows::start));
        routes.post("/api/v1/workflows/{name}/cancel-failed", session.administers(workflows::cancelFailed));
        var instances = new WorkflowInstanceResource(services.workflows());
        String one = "/api/v1/workflow-instances/{id}";
        routes.get("/api/v1/workflow-instances", session.known(instances::list));
        routes.get(one, session.known(instances::get));
        routes.post(one + "/retry", session.administers(instances::retry));
        routes.post(one + "/skip", session.administers(instances::skip));
        routes.post(one + "/cancel", session.administers(instances::cancel));
        routes.post(one + "/approval", session.administers(instances::decide));
    }
}
