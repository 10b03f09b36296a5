package dev.trimtab.api.rest;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.OPTIONS;
import static io.javalin.http.HandlerType.PATCH;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import dev.trimtab.api.identity.People;
import dev.trimtab.api.rest.data.Conditions;
import dev.trimtab.api.rest.data.FindResource;
import dev.trimtab.api.rest.data.FormResource;
import dev.trimtab.api.rest.data.ListPages;
import dev.trimtab.api.rest.data.ModelReads;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.data.PickResource;
import dev.trimtab.api.rest.http.BodyMemory;
import dev.trimtab.api.rest.http.Fingerprints;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.HttpsCertificate;
import dev.trimtab.api.rest.http.JettyProblems;
import dev.trimtab.api.rest.http.Origins;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.RequestObserver;
import dev.trimtab.api.rest.http.RequestRate;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.RestServices;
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
import dev.trimtab.api.rest.target.DriftResource;
import dev.trimtab.api.rest.target.ImportResource;
import dev.trimtab.api.rest.target.TargetResource;
import dev.trimtab.api.rest.transaction.ApprovalResource;
import dev.trimtab.api.rest.transaction.ChangeSetResource;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.PastResource;
import dev.trimtab.api.rest.transaction.PendingCommitResource;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.api.rest.transaction.TransactionWrites;
import dev.trimtab.api.rest.workflow.WorkflowInstanceResource;
import dev.trimtab.api.rest.workflow.WorkflowResource;
import dev.trimtab.app.start.Edges;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.audit.AuditEvent;
import dev.trimtab.core.audit.AuditEvent.Action;
import dev.trimtab.core.list.ListService;
import dev.trimtab.core.start.StartException;
import dev.trimtab.feature.gitops.rest.AuthorityResource;
import dev.trimtab.feature.gitops.rest.PlanResource;
import dev.trimtab.feature.gitops.rest.RecoveryResource;
import dev.trimtab.feature.gitops.rest.RepositoryResource;
import dev.trimtab.feature.roc.AetherPatchResource;
import dev.trimtab.feature.roc.RocRoutes;
import dev.trimtab.feature.roc.RocValues;
import dev.trimtab.feature.rollouts.RolloutResource;
import dev.trimtab.feature.rollouts.Rollouts;
import dev.trimtab.feature.telemetry.TelemetryRoutes;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.compression.Gzip;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.util.JavalinException;
import jakarta.servlet.DispatcherType;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.jetty.server.LocalConnector;

/**
 * Serves REST; each request has a virtual thread of its own.
 *
 * <p>Routes are few, since those of the models are resolved at run time: a plugin that is loaded has its API.
 */
public final class RestServer implements AutoCloseable {
    private static final String MODEL = "/{model}/{version}/{target}";

    private final RestSettings settings;
    private final RestServices services;
    private final TransactionJson json;
    private final Changes changes;
    private final Configurations configurations;
    private final ListPages pages;
    private final Fingerprints fingerprints;
    private final Map<String, Set<HandlerType>> resources = new TreeMap<>();
    private final Optional<HttpsCertificate> certificate;
    private final boolean hasPort;
    private final Javalin javalin;

    private RestServer(RestSettings settings, RestServices services, boolean hasPort) {
        this.hasPort = hasPort;
        this.settings = settings;
        this.services = services;
        this.json = new TransactionJson(services.backends());
        this.changes = new Changes(services, json);
        this.configurations = new Configurations(services);
        this.pages = new ListPages(new ListService(services.reads()));
        this.fingerprints = new Fingerprints(services.identities().keyedHash());
        this.certificate = settings.tls().filter(_ -> hasPort).map(HttpsCertificate::new);
        this.javalin = Javalin.create(this::configure);
    }

    /**
     * Starts a server, which serves on return.
     *
     * @throws dev.trimtab.core.start.StartException in one sentence, when it cannot
     */
    public static RestServer start(ServerConfig config, Edges core) {
        return start(RestSettings.of(config), RestServices.of(core));
    }

    static RestServer start(RestSettings settings, RestServices services) {
        var server = new RestServer(settings, services, true);
        try {
            server.javalin.start();
            server.certificate.ifPresent(HttpsCertificate::start);
        } catch (JavalinException e) {
            throw StartException.cannotListen("REST", settings.host(), settings.port(), e);
        }
        return server;
    }

    /** The same for a {@link RestFront}, which has the ports and hands requests to {@link #handler}. */
    static RestServer startWithoutPort(RestSettings settings, RestServices services) {
        var server = new RestServer(settings, services, false);
        server.javalin.start();
        return server;
    }

    org.eclipse.jetty.server.Handler handler() {
        return javalin.jettyServer().server().getHandler();
    }

    /** The port it listens at, once started. */
    public int port() {
        return javalin.port();
    }

    /** The path of each resource, as it was added, and the methods that it has. */
    Map<String, Set<HandlerType>> resources() {
        return Collections.unmodifiableMap(resources);
    }

    private void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.concurrency.useVirtualThreads = true;
        config.http.maxRequestSize = settings.bodyBytesMax();
        config.http.prefer405over404 = true;
        config.http.compressionStrategy = compression(settings.http().compressionLevel());
        config.contextResolver.ip = ctx -> settings.http()
                .proxies()
                .sender(ctx.req().getRemoteAddr(), Collections.list(ctx.req().getHeaders("X-Forwarded-For")));
        config.jetty.modifyHttpConfiguration(RestConnectors::configure);
        config.jetty.modifyServletContextHandler(
                context -> context.getServletHandler().setDecodeAmbiguousURIs(true));
        config.jetty.modifyServletContextHandler(context -> context.addFilter(
                new RequestObserver(services.telemetry().instruments()), "/*", EnumSet.of(DispatcherType.REQUEST)));
        config.jetty.modifyServletContextHandler(context ->
                context.addFilter(new BodyMemory(services.memory()), "/*", EnumSet.of(DispatcherType.REQUEST)));
        config.jetty.modifyServer(server -> server.setErrorHandler(new JettyProblems()));
        config.jetty.addConnector((server, http) ->
                hasPort ? RestConnectors.forClients(server, http, settings, certificate) : new LocalConnector(server));
        Problems.register(config.routes);
        var origins = new Origins(settings.http().origins());
        config.routes.before(origins::allowTrusted);
        routes(new ResourceRoutes(config.routes, resources), origins);
    }

    private static CompressionStrategy compression(int level) {
        return level == 0 ? CompressionStrategy.NONE : new CompressionStrategy(null, new Gzip(level), null);
    }

    private void routes(ResourceRoutes routes, Origins origins) {
        var rate = new RequestRate(settings.http().requestsPerSecond(), System::nanoTime);
        var provider = new ProviderResource(
                services.signIns(), settings.http().url(), services.identities().authenticator());
        var session = new SessionResource(services.identities(), origins, rate, provider, services.audit());
        open(routes, session, provider);
        documents(routes, session);
        shared(routes, session);
        models(routes, session);
    }

    /** What needs no credentials. */
    private void open(ResourceRoutes routes, SessionResource session, ProviderResource provider) {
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
        routes.get("/openapi/ui/", ApiPage::file);
        routes.get("/openapi/ui/{file}", ApiPage::file);
    }

    private void documents(ResourceRoutes routes, SessionResource session) {
        var documents = new ApiDocuments(services.models());
        routes.get("/openapi", session.known(documents::index));
        routes.get("/openapi/{model}/<document>", session.known(documents::document));
    }

    /** What all models share. */
    private void shared(ResourceRoutes routes, SessionResource session) {
        var transactions = new TransactionResource(services.history(), json, changes, settings);
        var writes = new TransactionWrites(changes, services.changeSets(), settings);
        routes.add(
                "/api/v1/transactions",
                Map.of(GET, session.known(transactions::list), POST, session.conditional(writes::post)));
        routes.get("/api/v1/transactions/{index}", session.known(transactions::get));
        routes.post("/api/v1/transactions/{index}/rollback", session.known(transactions::rollBack));
        pendingCommits(routes, session);
        changeSets(routes, session);
        workflows(routes, session);
        gitOps(routes, session);
        TelemetryRoutes.add(routes, session, services, json);
        var events = new EventResource(
                services.events(), services.workflows(), session, new EventJson(json), settings.heartbeat());
        routes.get("/api/v1/events", session.known(events::get));
        var migrations = new MigrationResource(services.reads(), changes, settings);
        routes.post("/api/v1/migrations", session.known(migrations::post));
        var state = new SystemState(services.reads());
        accounts(routes, session);
        var targets = new TargetResource(configurations, state);
        var entriesOfTargets = writes(NodeUrls.OF_TARGETS);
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
        routes.get("/api/v1/version", session.known(new VersionResource(services.models())::get));
        var controllers = new ControllerResource(services.supervisor(), services.authorizer());
        routes.get("/api/v1/controllers", session.guarded(AuditEvent.Action.READ, controllers::list));
        var cluster = new ClusterResource(services.cluster(), services.authorizer());
        routes.get("/api/v1/cluster", session.guarded(AuditEvent.Action.READ, cluster::get));
        routes.get("/api/v1/audit", session.known(new AuditResource(services.audit())::list));
        routes.get("/api/v1/targets/{target}/accounting", session.known(new AccountingResource(services)::get));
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
        routes.get("/api/v1/models/{model}/{version}/yang/{module}", session.known(models::yang));
    }

    private void accounts(ResourceRoutes routes, SessionResource session) {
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

    private void pendingCommits(ResourceRoutes routes, SessionResource session) {
        var commits = new PendingCommitResource(services.transactions().confirmedCommits(), changes, settings);
        routes.get("/api/v1/pending-commits", session.known(commits::list));
        routes.post("/api/v1/pending-commits/{id}/confirm", session.known(commits::confirm));
        routes.post("/api/v1/pending-commits/{id}/cancel", session.known(commits::cancel));
        routes.post("/api/v1/pending-commits/{id}/extend", session.known(commits::extend));
    }

    private void changeSets(ResourceRoutes routes, SessionResource session) {
        var sets = new ChangeSetResource(services.changeSets(), services.approvals(), changes, settings);
        new ApprovalResource(services.approvals(), services.history(), sets).addTo(routes, session);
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

    private void gitOps(ResourceRoutes routes, SessionResource session) {
        var plans = new PlanResource(services, changes, settings);
        routes.post("/api/v1/export", session.known(plans::export));
        routes.post("/api/v1/plans", session.known(plans::plan));
        routes.post("/api/v1/plans/apply", session.known(plans::apply));
        var repositories = new RepositoryResource(services.gitOps());
        routes.get("/api/v1/repositories", session.known(repositories::list));
        routes.post("/api/v1/repositories/{name}/sync", session.administers(repositories::sync));
        routes.post("/api/v1/repositories/{name}/webhook", repositories::webhook);
        routes.get("/api/v1/sealing-key", session.known(repositories::publicKey));
        routes.add(
                "/api/v1/sealing-key/private",
                Map.of(
                        GET,
                        session.administers(repositories::privateKey),
                        POST,
                        session.administers(repositories::addKey)));
        var recovery =
                new RecoveryResource(services.gitOps(), services.identities().people());
        routes.post("/api/v1/recovery", session.administers(recovery::recover));
        routes.post("/api/v1/targets/{target}/release", session.administers(recovery::release));
        var authority = new AuthorityResource(services.gitOps(), services.reads());
        routes.get("/api/v1/targets/{target}/authority", session.known(authority::get));
        routes.add(
                "/api/v1/targets/{target}/overrides",
                Map.of(
                        POST,
                        session.administers(authority::override),
                        DELETE,
                        session.administers(authority::endOverride)));
    }

    private void workflows(ResourceRoutes routes, SessionResource session) {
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
        var rollouts = new RolloutResource(
                new Rollouts(services.workflows(), services.reads(), services.transactions(), InstantSource.system()));
        routes.add(
                "/api/v1/rollouts",
                Map.of(GET, session.known(rollouts::list), POST, session.administers(rollouts::start)));
        routes.get("/api/v1/rollouts/{id}", session.known(rollouts::get));
        routes.post("/api/v1/rollouts/{id}/pause", session.administers(rollouts::pause));
        routes.post("/api/v1/rollouts/{id}/resume", session.administers(rollouts::resume));
        routes.post("/api/v1/rollouts/{id}/abort", session.administers(rollouts::abort));
    }

    private void models(ResourceRoutes routes, SessionResource session) {
        var patch = new AetherPatchResource(configurations, changes, settings);
        var targets = new TargetResource(configurations, new SystemState(services.reads()));
        routes.add("/api/v1/targets/{target}/data", nodes(NodeUrls.OF_DATA, session));
        Map<HandlerType, Handler> ofModel = nodes(NodeUrls.OF_MODEL, session);
        RocRoutes.add(routes, session, services, session.known(patch::patch), session.known(targets::names), ofModel);
        routes.add(MODEL, ofModel);
        routes.add(MODEL + "/<path>", ofModel);
    }

    /** The handlers of every node of a target. */
    private Map<HandlerType, Handler> nodes(NodeUrls urls, SessionResource session) {
        var reads = new ModelReads(configurations, pages, urls, fingerprints, services.gitOps());
        var writes = writes(urls);
        ForPrincipal get =
                urls == NodeUrls.OF_MODEL ? new RocValues(configurations, services.picks()).or(reads::get) : reads::get;
        return Map.of(
                GET, session.known(get),
                PUT, session.conditional(writes::put),
                POST, session.conditional(writes::post),
                PATCH, session.conditional(writes::patch),
                DELETE, session.conditional(writes::delete),
                OPTIONS, session.conditional(reads::options));
    }

    private ModelWrites writes(NodeUrls urls) {
        var conditions = new Conditions(configurations, services.past(), fingerprints, changes);
        return new ModelWrites(configurations, urls, conditions, changes, settings);
    }

    /** Ends what is being served and takes nothing new. */
    @Override
    public void close() {
        certificate.ifPresent(HttpsCertificate::close);
        javalin.stop();
    }
}
