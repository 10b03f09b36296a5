package dev.trimtab.api.rest;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.OPTIONS;
import static io.javalin.http.HandlerType.PATCH;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.data.ActionResource;
import dev.trimtab.api.rest.data.Conditions;
import dev.trimtab.api.rest.data.Dialect;
import dev.trimtab.api.rest.data.ListPages;
import dev.trimtab.api.rest.data.ModelReads;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.data.SelectedReads;
import dev.trimtab.api.rest.http.Fingerprints;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.ApiDocuments;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.api.rest.transaction.PreviewJson;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.queries.list.ListService;
import dev.trimtab.timeline.edit.EditSentences;
import dev.trimtab.timeline.edit.TransactionJson;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.HashMap;
import java.util.Map;

/** What resources are added to and built from, while the REST server starts. */
public final class RestApi {
    private final Platform platform;
    private final RestSettings settings;
    private final Router routes;
    private final SessionResource session;
    private final TransactionJson json;
    private final ChangeCodec codec;
    private final Configurations configurations;
    private final ApiDocuments documents;
    private final ActionResource actions;
    private final ListPages pages;
    private final Fingerprints fingerprints;
    private Dialect dialect = Dialect.NONE;

    RestApi(Platform platform, RestSettings settings, Router routes, SessionResource session, CommonApi document) {
        this.platform = platform;
        this.settings = settings;
        this.routes = routes;
        this.session = session;
        var hints = new Hints(platform.kernel().reads());
        this.json = new TransactionJson(platform.base().backends(), platform.past());
        var devices = new DeviceViews(
                platform.kernel(), platform.past(), platform.base().backends());
        this.codec = new ChangeCodec(
                settings,
                json,
                () -> new EditSentences(platform.kernel().targets(), hints::of),
                new PreviewJson(platform.backendService()),
                platform.kernel().transactions().confirmedCommits());
        this.configurations = new Configurations(
                platform.kernel(),
                platform.past(),
                platform.changeSets(),
                devices,
                changes().versions());
        this.documents = new ApiDocuments(platform.kernel().models(), document);
        this.actions = new ActionResource(
                platform.actions(), platform.kernel().reads(), platform.kernel().targets());
        this.pages = new ListPages(new ListService(platform.kernel().reads()));
        this.fingerprints = new Fingerprints(platform.base().identities().signingKey()::keyedHash);
    }

    /** Sets the dialect of the handlers that {@link #nodes} makes from now on. */
    public void use(Dialect other) {
        dialect = other;
    }

    /** The handlers of every node of a target. */
    public Map<HandlerType, Handler> nodes(NodeUrls urls) {
        Map<HandlerType, Handler> guarded = new HashMap<>();
        unguarded(urls)
                .forEach((method, handler) -> guarded.put(
                        method, method.equals(GET) ? session.known(handler) : session.conditional(handler)));
        return guarded;
    }

    Map<HandlerType, ForPrincipal> unguarded(NodeUrls urls) {
        var reads = new ModelReads(configurations, pages, urls, fingerprints, platform.ownership(), dialect);
        ModelWrites writes = writes(urls);
        return Map.of(
                GET, actions.or(urls, urls == NodeUrls.OF_MODEL ? dialect.get(reads::get) : reads::get),
                PUT, actions.or(urls, writes::put),
                POST, actions.or(urls, writes::post),
                PATCH, actions.or(urls, writes::patch),
                DELETE, actions.or(urls, writes::delete),
                OPTIONS, actions.or(urls, reads::options));
    }

    SelectedReads selectedReads() {
        return new SelectedReads(platform.kernel().reads(), configurations, pages);
    }

    ModelWrites writes(NodeUrls urls) {
        var conditions = new Conditions(configurations, platform.past(), fingerprints, changes());
        return new ModelWrites(configurations, urls, conditions, changes(), codec, dialect);
    }

    public RestSettings settings() {
        return settings;
    }

    public Router routes() {
        return routes;
    }

    public ApiDocuments documents() {
        return documents;
    }

    ActionResource actions() {
        return actions;
    }

    public TransactionJson json() {
        return json;
    }

    public Fingerprints fingerprints() {
        return fingerprints;
    }

    public ChangeService changes() {
        return platform.changes();
    }

    public ChangeCodec codec() {
        return codec;
    }

    public Configurations configurations() {
        return configurations;
    }
}
