package dev.trimtab.feature.roc;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.ApiDocuments;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.node.SystemState;
import dev.trimtab.api.rest.target.TargetResource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.history.History;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.queries.pick.PickService;
import dev.trimtab.southbound.BackendService;
import dev.trimtab.southbound.Backends;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The routes of Aether's ROC. Each is there twice: at the root, and below {@link #ROOT}, where answers have the forms that ROC's
 * generated clients expect.
 */
public record RocFeature(
        Kernel kernel, PickService picks, History history, Backends backends, BackendService backendService)
        implements Feature {
    static final String ROOT = "/aether-roc-api";

    private static final Map<String, String> DOCUMENTS = Map.of(
            "aether-top-level-openapi3.yaml", CommonApi.URL,
            "aether-2.0.0-openapi3.yaml", "/openapi/aether/v2.0.x.json",
            "aether-2.1.0-openapi3.yaml", "/openapi/aether/v2.1.x.json");

    @Override
    public void routes(RestApi api) {
        api.use(new RocDialect(new RocValues(api.configurations(), picks)));
        ResourceRoutes routes = api.routes();
        SessionResource session = api.session();
        Handler patch =
                session.known(new AetherPatchResource(api.configurations(), api.changes(), api.settings())::patch);
        Handler targets =
                session.known(new TargetResource(api.configurations(), new SystemState(kernel.reads()))::names);
        var transactions = new RocTransactions(history, backends);
        var documents = new ApiDocuments(kernel.models());
        for (String base : List.of("", ROOT)) {
            routes.add(
                    base + "/aether-roc-api",
                    Map.of(HandlerType.PATCH, base.isEmpty() ? patch : RocTransactions.answeringId(patch)));
            routes.get(base + "/targets", targets);
            routes.get(base + "/transactions", session.known(transactions::list));
            routes.post(
                    base + "/sdcore/synchronize/{service}",
                    session.administers(new RocSynchronize(kernel.reads(), backends, backendService)::post));
            routes.get(
                    base + "/spec",
                    session.known((ctx, _) -> document(ctx, documents, "aether-top-level-openapi3.yaml")));
            routes.get(
                    base + "/spec/{document}",
                    session.known((ctx, _) -> document(ctx, documents, ctx.pathParam("document"))));
            DOCUMENTS
                    .keySet()
                    .forEach(name ->
                            routes.get(base + "/" + name, session.known((ctx, _) -> document(ctx, documents, name))));
        }
        Map<HandlerType, Handler> ofRoc = new HashMap<>(api.nodes(NodeUrls.OF_MODEL));
        ofRoc.replaceAll((method, handler) -> belowRoot(
                method.equals(HandlerType.GET) || method.equals(HandlerType.OPTIONS)
                        ? handler
                        : RocTransactions.answeringId(handler)));
        routes.add(ROOT + "/aether/{version}/{target}", ofRoc);
        routes.add(ROOT + "/aether/{version}/{target}/<path>", ofRoc);
    }

    private static Handler belowRoot(Handler handler) {
        return ctx -> {
            ctx.attribute(NodeUrls.PREFIX, ROOT);
            handler.handle(ctx);
        };
    }

    private static void document(Context ctx, ApiDocuments documents, String name) {
        Query.of(ctx, Set.of());
        String url = DOCUMENTS.get(name);
        if (url == null) {
            throw new Failure.NotFound(
                            "there is no document " + name + "; there are " + new TreeSet<>(DOCUMENTS.keySet()))
                    .asException();
        }
        boolean wantsYaml = String.valueOf(ctx.header("Accept")).contains("yaml");
        documents.send(ctx, wantsYaml ? url.replaceFirst("json$", "yaml") : url);
    }
}
