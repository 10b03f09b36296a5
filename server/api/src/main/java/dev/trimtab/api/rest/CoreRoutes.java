package dev.trimtab.api.rest;

import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.OPTIONS;

import dev.trimtab.access.identity.People;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.data.FindResource;
import dev.trimtab.api.rest.data.FormResource;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.data.PickResource;
import dev.trimtab.api.rest.data.QuestionResource;
import dev.trimtab.api.rest.data.ViolationResource;
import dev.trimtab.api.rest.history.HistoryResource;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.identity.AccountResource;
import dev.trimtab.api.rest.identity.AuditResource;
import dev.trimtab.api.rest.identity.ProviderResource;
import dev.trimtab.api.rest.identity.RightsResource;
import dev.trimtab.api.rest.identity.SessionListResource;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.ApiPage;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.model.MigrationResource;
import dev.trimtab.api.rest.model.ModelEntryResource;
import dev.trimtab.api.rest.model.ModelResource;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.overview.OverviewResource;
import dev.trimtab.api.rest.target.AccountingResource;
import dev.trimtab.api.rest.target.ArchiveResource;
import dev.trimtab.api.rest.target.AuthorityResource;
import dev.trimtab.api.rest.target.DeviceResource;
import dev.trimtab.api.rest.target.DriftResource;
import dev.trimtab.api.rest.target.ImportResource;
import dev.trimtab.api.rest.target.SelectedBackendsResource;
import dev.trimtab.api.rest.target.SelectedTargets;
import dev.trimtab.api.rest.target.TakeoverResource;
import dev.trimtab.api.rest.target.TargetResource;
import dev.trimtab.api.rest.transaction.ApproverWarnings;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.api.rest.transaction.ChangeRequestResource;
import dev.trimtab.api.rest.transaction.ChangeSetResource;
import dev.trimtab.api.rest.transaction.PastResource;
import dev.trimtab.api.rest.transaction.PendingCommitResource;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.api.rest.transaction.TransactionWrites;
import dev.trimtab.api.rest.workflow.WorkflowInstanceResource;
import dev.trimtab.api.rest.workflow.WorkflowResource;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.view.DeviceTexts;
import dev.trimtab.changes.view.DoubtedVersions;
import dev.trimtab.contract.fleet.FleetApi;
import dev.trimtab.contract.identity.IdentityApi;
import dev.trimtab.contract.models.ModelsApi;
import dev.trimtab.contract.reviews.ReviewsApi;
import dev.trimtab.contract.server.ServerApi;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.TransactionsApi;
import dev.trimtab.contract.workflows.WorkflowsApi;
import dev.trimtab.core.runtime.controller.Health;
import dev.trimtab.core.runtime.controller.Supervisor;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Wires the handlers that every server has, whatever its features. */
final class CoreRoutes {
    private static final String MODEL = "/{model}/{version}/{target}";

    private final RestApi api;
    private final Platform services;
    private final SessionResource session;
    private final Router routes;
    private final ChangeService changes;
    private final ChangeCodec codec;

    CoreRoutes(RestApi api, Platform services, SessionResource session) {
        this.api = api;
        this.services = services;
        this.session = session;
        this.routes = api.routes();
        this.changes = api.changes();
        this.codec = api.codec();
    }

    void declared(ProviderResource provider) {
        pages();
        sessions(provider);
        accounts();
        targets();
        backends();
        data();
        transactions();
        changeSets();
        workflows();
        models();
        server();
    }

    /** The nodes of all models. They come last, since their URLs fit nearly all others. */
    void nodes() {
        Map<HandlerType, ForPrincipal> data = api.unguarded(NodeUrls.OF_DATA);
        Stream.of(
                        TargetsApi.GET_DATA,
                        TargetsApi.REPLACE_DATA,
                        TargetsApi.ADD_DATA,
                        TargetsApi.UPDATE_DATA,
                        TargetsApi.DELETE_DATA)
                .forEach(one ->
                        routes.delegate(one, Objects.requireNonNull(data.get(HandlerType.findOrCreate(one.method())))));
        routes.add(
                TargetsApi.GET_DATA.route(),
                Map.of(OPTIONS, session.conditional(Objects.requireNonNull(data.get(OPTIONS)))));
        Map<HandlerType, Handler> ofModel = api.nodes(NodeUrls.OF_MODEL);
        routes.add(MODEL, ofModel);
        routes.add(MODEL + "/<path>", ofModel);
    }

    private void pages() {
        routes.add("/", Map.of(GET, PortalPage::start));
        routes.add("/portal", Map.of(GET, PortalPage::get));
        routes.add("/portal/<path>", Map.of(GET, PortalPage::get));
        routes.add("/manual/", Map.of(GET, ManualPage::get));
        routes.add("/manual/<path>", Map.of(GET, ManualPage::get));
        routes.add("/openapi/ui/", Map.of(GET, ApiPage::file));
        routes.add("/openapi/ui/{file}", Map.of(GET, ApiPage::file));
    }

    private void sessions(ProviderResource provider) {
        routes.answer(IdentityApi.GET_LOGIN_WAYS, provider::ways);
        routes.handle(IdentityApi.LOG_IN_WITH_PROVIDER, provider::begin);
        routes.handle(IdentityApi.RETURN_FROM_PROVIDER, call -> provider.finish(call.ctx()));
        routes.answer(IdentityApi.LOG_IN_ON_ANOTHER_DEVICE, provider::device);
        routes.answer(IdentityApi.GET_TOKEN_OF_DEVICE, provider::token);
        routes.answer(IdentityApi.LOGIN, session::login);
        routes.handle(IdentityApi.LOGOUT, session::logout);
        routes.answer(
                IdentityApi.GET_ME,
                call -> session.me(call)
                        .withFeatures(services.features().names())
                        .withRefusedSettings(services.features().refusedSettings()));
        routes.answer(IdentityApi.CHANGE_MY_PASSWORD, session::changePassword);
        var list = new SessionListResource(services.base().identities().sessionList(), session);
        routes.answer(IdentityApi.LIST_SESSIONS, list::list);
        routes.answer(IdentityApi.END_SESSIONS, list::endAll);
        routes.handle(IdentityApi.END_SESSION, list::end);
    }

    private void accounts() {
        People people = services.base().identities().people();
        var accounts = new AccountResource(services.kernel(), people, services.changeSets(), services.changeRequests());
        routes.answer(
                IdentityApi.GET_RIGHTS, new RightsResource(services.kernel().authorizer(), people)::get);
        routes.answer(IdentityApi.LIST_USERS, accounts::users);
        routes.answer(IdentityApi.ADD_USER, accounts::addUser);
        routes.answer(IdentityApi.GET_USER, accounts::user);
        routes.answer(IdentityApi.CHANGE_USER, accounts::changeUser);
        routes.handle(IdentityApi.REMOVE_USER, call -> accounts.remove(call, People.Kind.USER));
        routes.answer(IdentityApi.SET_PASSWORD, accounts::setPassword);
        routes.answer(IdentityApi.LIST_SERVICE_ACCOUNTS, accounts::serviceAccounts);
        routes.answer(IdentityApi.ADD_SERVICE_ACCOUNT, accounts::addServiceAccount);
        routes.answer(IdentityApi.GET_SERVICE_ACCOUNT, accounts::serviceAccount);
        routes.answer(IdentityApi.CHANGE_SERVICE_ACCOUNT, accounts::changeServiceAccount);
        routes.handle(IdentityApi.REMOVE_SERVICE_ACCOUNT, call -> accounts.remove(call, People.Kind.SERVICE));
        routes.answer(IdentityApi.CREATE_TOKEN, accounts::createToken);
        routes.handle(IdentityApi.REVOKE_TOKEN, accounts::revokeToken);
        routes.handle(
                IdentityApi.LIST_AUDIT_EVENTS,
                new AuditResource(
                        services.base().audit(),
                        services.kernel().reads(),
                        services.kernel().models())::list);
    }

    private void targets() {
        var targets = new TargetResource(api.configurations(), services.kernel().reads(), services.features());
        ModelWrites entries = api.writes(NodeUrls.OF_TARGETS);
        routes.answerJson(TargetsApi.LIST_TARGETS, targets::list);
        routes.delegate(TargetsApi.ADD_TARGET, entries::post);
        routes.answerJson(TargetsApi.GET_TARGET, targets::get);
        routes.delegate(TargetsApi.UPDATE_TARGET, entries::patch);
        routes.delegate(TargetsApi.DELETE_TARGET, entries::delete);
        routes.answer(TargetsApi.GET_URL, targets::url);
        var authority = new AuthorityResource(services.ownership());
        routes.answerJson(TargetsApi.GET_AUTHORITY, authority::get);
        routes.answerJson(TargetsApi.OVERRIDE_AUTHORITY, authority::override);
        routes.handle(TargetsApi.END_OVERRIDE, authority::endOverride);
    }

    private void backends() {
        routes.answer(
                TargetsApi.GET_ACCOUNTING,
                new AccountingResource(
                        services.kernel().reads(), services.base().backends())::get);
        var device = new DeviceResource(api.configurations().devices());
        routes.answer(TargetsApi.GET_DEVICE, device::get);
        routes.answer(TargetsApi.LIST_DEVICE_VERSIONS, device::versions);
        var archive = new ArchiveResource(
                new DeviceTexts(services.kernel()),
                new DoubtedVersions(services.kernel(), services.base().backends()));
        routes.answer(TargetsApi.GET_DEVICE_TEXT, archive::text);
        routes.answer(TargetsApi.ACCEPT_DEVICE_VERSION, archive::accept);
        var drift = new DriftResource(services.backendService());
        routes.answer(TargetsApi.GET_DRIFT, drift::get);
        routes.answer(TargetsApi.CORRECT_DRIFT, drift::correct);
        var targets = new SelectedTargets(services.kernel().reads(), services.backendService()::drives);
        var takeovers = new TakeoverResource(changes, codec, targets);
        routes.handle(TargetsApi.ADOPT_DRIFT, takeovers::adopt);
        var selected = new SelectedBackendsResource(targets, services.backendService(), drift);
        routes.answer(TargetsApi.COMPARE_SELECTED, selected::compare);
        routes.answer(TargetsApi.CORRECT_SELECTED, selected::correct);
        routes.answer(TargetsApi.ADOPT_SELECTED, takeovers::adoptAll);
        routes.answer(TargetsApi.IMPORT_SELECTED, takeovers::importAll);
        var imports = new ImportResource(services.backendService().imports());
        routes.answer(TargetsApi.PREVIEW_IMPORT, imports::preview);
        routes.handle(TargetsApi.IMPORT_CONFIGURATION, takeovers::importOne);
        routes.answer(TargetsApi.GET_IMPORT_PROGRESS, imports::progress);
    }

    private void data() {
        routes.answer(TargetsApi.LIST_ACTIONS, api.actions()::list);
        routes.handle(TargetsApi.CALL_ACTION, api.actions()::post);
        var find = new FindResource(api.configurations());
        routes.answer(TargetsApi.LIST_REFERENCES, find::references);
        routes.answer(
                TargetsApi.LIST_STORED_VIOLATIONS,
                new ViolationResource(api.configurations(), services.kernel())::list);
        routes.answer(TargetsApi.SEARCH, find::search);
        routes.handle(FleetApi.GET_SELECTED_DATA, api.selectedReads()::get);
        routes.handle(
                FleetApi.ASK_TARGETS,
                new QuestionResource(services.kernel().reads(), services.base().backends())::get);
        routes.answer(FleetApi.GET_OVERVIEW, new OverviewResource(services.kernel(), services.features())::get);
        var picks = new PickResource(api.configurations(), services.picks());
        var forms = new FormResource(services.changeSets(), services.kernel().transactions(), picks);
        routes.answer(TargetsApi.GET_PICK_LIST, picks::get);
        routes.answer(TargetsApi.GET_PICK_LIST_AFTER, forms::pickList);
        routes.answer(TargetsApi.CHECK_CONDITIONS, forms::conditions);
        routes.answer(TargetsApi.GET_VALUE_AFTER, forms::value);
    }

    private void transactions() {
        var transactions =
                new TransactionResource(services.history(), services.kernel().reads(), api.json());
        routes.answer(TransactionsApi.LIST_TRANSACTIONS, transactions::list);
        routes.handle(
                TransactionsApi.LIST_HISTORY,
                new HistoryResource(
                                services.kernel(),
                                services.history(),
                                services.features(),
                                api.json(),
                                codec.sentences())::list);
        var writes = new TransactionWrites(changes, codec, services.kernel().transactions()::checkCount);
        routes.handle(TransactionsApi.COMMIT_TRANSACTION, writes::post);
        routes.answer(TransactionsApi.GET_TRANSACTION, transactions::get);
        routes.handle(TransactionsApi.ROLL_BACK_TRANSACTION, writes::rollBack);
        var commits = new PendingCommitResource(
                services.kernel().transactions().confirmedCommits(),
                services.kernel().reads());
        routes.answer(TransactionsApi.LIST_PENDING_COMMITS, commits::list);
        routes.handle(TransactionsApi.CONFIRM_COMMIT, commits::confirm);
        routes.handle(TransactionsApi.CANCEL_COMMIT, writes::cancel);
        routes.answer(TransactionsApi.EXTEND_COMMIT, commits::extend);
        routes.handle(
                TransactionsApi.MIGRATE_TARGETS,
                new MigrationResource(
                        services.kernel().reads(),
                        services.kernel().transactions(),
                        services.kernel().models(),
                        changes,
                        codec)::post);
        var past = new PastResource(
                services.past(), services.kernel().reads(), api.configurations().devices());
        routes.answer(TransactionsApi.GET_DIFFERENCE, past::difference);
        routes.handle(TransactionsApi.GET_BLAME, past::blame);
        var events = new EventResource(
                services.events(),
                services.kernel().reads(),
                services.workflows(),
                session,
                new EventJson(api.json()),
                api.settings().heartbeat());
        routes.handle(TransactionsApi.FOLLOW_EVENTS, call -> events.get(call.ctx(), call.principal()));
    }

    private void changeSets() {
        var sets = new ChangeSetResource(
                services.changeSets(),
                services.changeRequests(),
                changes,
                codec,
                services.kernel().transactions());
        routes.answer(ReviewsApi.LIST_CHANGE_SETS, sets::list);
        routes.answer(ReviewsApi.CREATE_CHANGE_SET, sets::create);
        routes.answer(ReviewsApi.GO_BACK, sets::goBack);
        routes.answer(ReviewsApi.GET_CHANGE_SET, sets::get);
        routes.answer(ReviewsApi.RENAME_CHANGE_SET, sets::rename);
        routes.handle(ReviewsApi.DELETE_CHANGE_SET, sets::discard);
        routes.answer(ReviewsApi.ADD_OPERATIONS, sets::add);
        routes.answer(ReviewsApi.RESTORE_PLACE, sets::restore);
        routes.answer(ReviewsApi.REMOVE_OPERATION, sets::remove);
        routes.answer(ReviewsApi.REVIEW_CHANGE_SET, sets::review);
        routes.handle(ReviewsApi.COMMIT_CHANGE_SET, sets::commit);
        var warnings = new ApproverWarnings(
                services.base().identities().people(), services.kernel().authorizer());
        var requests = new ChangeRequestResource(
                services.changeRequests(), services.kernel().reads(), services.history(), sets, warnings);
        routes.answer(ReviewsApi.LIST_CHANGE_REQUESTS, requests::list);
        routes.answer(ReviewsApi.CREATE_CHANGE_REQUEST, requests::request);
        routes.answer(ReviewsApi.GET_CHANGE_REQUEST, requests::get);
        routes.handle(ReviewsApi.WITHDRAW_CHANGE_REQUEST, requests::withdraw);
        routes.answer(ReviewsApi.APPROVE_CHANGE_REQUEST, call -> requests.decide(call, true));
        routes.answer(ReviewsApi.REJECT_CHANGE_REQUEST, call -> requests.decide(call, false));
        routes.handle(ReviewsApi.COMMIT_CHANGE_REQUEST, requests::commit);
    }

    private void workflows() {
        var workflows = new WorkflowResource(services.workflows());
        routes.answer(WorkflowsApi.LIST_WORKFLOWS, workflows::list);
        routes.answer(WorkflowsApi.GET_WORKFLOW, workflows::get);
        routes.answer(WorkflowsApi.START_WORKFLOW, workflows::start);
        routes.answer(WorkflowsApi.CANCEL_FAILED_WORKFLOW_INSTANCES, workflows::cancelFailed);
        var instances = new WorkflowInstanceResource(services.workflows());
        routes.answer(WorkflowsApi.LIST_WORKFLOW_INSTANCES, instances::list);
        routes.answer(WorkflowsApi.GET_WORKFLOW_INSTANCE, instances::get);
        routes.answer(WorkflowsApi.RETRY_WORKFLOW_INSTANCE, instances::retry);
        routes.answer(WorkflowsApi.RESUME_WORKFLOW_INSTANCE, instances::resume);
        routes.answer(WorkflowsApi.SKIP_WORKFLOW_STEP, instances::skip);
        routes.answer(WorkflowsApi.CANCEL_WORKFLOW_INSTANCE, instances::cancel);
        routes.answer(WorkflowsApi.DECIDE_WORKFLOW_APPROVAL, instances::decide);
    }

    private void models() {
        var models = new ModelResource(
                services.kernel().models(),
                services.kernel().reads(),
                new Hints(services.kernel().reads()));
        var entries = new ModelEntryResource(services.kernel().models(), changes, codec);
        routes.answer(ModelsApi.LIST_MODELS, models::list);
        routes.answer(ModelsApi.GET_MODEL, models::get);
        routes.handle(ModelsApi.ADD_MODEL, entries::put);
        routes.handle(ModelsApi.REMOVE_MODEL, entries::delete);
        routes.answerJson(ModelsApi.GET_SCHEMA, models::schema);
        routes.answer(ModelsApi.FIND_NODES, models::nodes);
        routes.handle(ModelsApi.GET_YANG, models::yang);
        routes.answer(ModelsApi.LIST_DOCUMENTS, _ -> api.documents().index());
        routes.handle(ModelsApi.GET_DOCUMENT, api.documents()::document);
    }

    private void server() {
        Supervisor supervisor = services.base().supervisor();
        var server = new ServerResource(
                supervisor,
                services.kernel().authorizer(),
                services.base().cluster(),
                services.kernel().models(),
                services.base().adapters());
        routes.answer(ServerApi.GET_HEALTH, call -> server.health(call, supervisor.health()));
        routes.answer(ServerApi.GET_READY, call -> server.health(call, supervisor.isReady() ? Health.UP : Health.DOWN));
        routes.answer(ServerApi.GET_LIVE, call -> server.health(call, Health.UP));
        routes.answer(ServerApi.LIST_CONTROLLERS, server::controllers);
        routes.answerJson(ServerApi.GET_CLUSTER, server::cluster);
        routes.answer(ServerApi.GET_VERSION, _ -> server.version());
        var restore = new RestoreReportResource(
                services.kernel(),
                services.base().identities().people(),
                services.workflows(),
                services.base().backends(),
                new DriftResource(services.backendService()));
        routes.answer(ServerApi.GET_RESTORE_REPORT, restore::get);
        routes.answer(ServerApi.RESUME_AFTER_RESTORE, restore::resume);
        routes.answer(ServerApi.ACKNOWLEDGE_RESTORE, restore::acknowledge);
        routes.handle(ServerApi.TAKE_BACKUP, new BackupResource(services.base().backups())::get);
    }
}
