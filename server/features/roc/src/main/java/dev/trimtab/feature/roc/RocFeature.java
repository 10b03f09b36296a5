package dev.trimtab.feature.roc;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.Router;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.contract.Endpoint;
import dev.trimtab.contract.roc.RocApi;
import dev.trimtab.contract.roc.TargetNameDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.ModelId;
import dev.trimtab.queries.pick.PickService;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.service.BackendService;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The routes of Aether's ROC. Each is there twice: at the root, and below {@link #ROOT}, where answers have the forms that ROC's
 * generated clients expect. Only enterprises exist there, and the ID tokens of ROC's portal count.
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
    public String name() {
        return "roc";
    }

    @Override
    public void routes(RestApi api) {
        api.use(new RocDialect(new RocValues(api.configurations(), picks)));
        Router routes = api.routes();
        var patches = new AetherPatchResource(api.configurations(), api.changes(), api.codec());
        Handler patch = routes.handle(RocApi.PATCH_AETHER, patches::patch);
        Map<Endpoint<?, ?>, Handler> aliases = Map.of(
                RocApi.PATCH_AETHER, RocTransactions.answeringId(patch),
                RocApi.LIST_TARGET_NAMES,
                        routes.answer(RocApi.LIST_TARGET_NAMES, call -> names(call, api.configurations())),
                RocApi.LIST_AETHER_TRANSACTIONS,
                        routes.answer(RocApi.LIST_AETHER_TRANSACTIONS, new RocTransactions(history, backends)::list),
                RocApi.SYNCHRONIZE_AETHER,
                        routes.answer(
                                RocApi.SYNCHRONIZE_AETHER,
                                new RocSynchronize(kernel.reads(), backends, backendService)::post),
                RocApi.GET_AETHER_SPEC,
                        routes.handle(
                                RocApi.GET_AETHER_SPEC, call -> document(call, api, "aether-top-level-openapi3.yaml")),
                RocApi.GET_AETHER_DOCUMENT,
                        routes.handle(RocApi.GET_AETHER_DOCUMENT, call -> document(call, api, call.param("document"))));
        aliases.forEach((endpoint, handler) -> routes.alias(ROOT + endpoint.route(), endpoint, belowRoot(handler)));
        for (String name : DOCUMENTS.keySet()) {
            Handler handler = routes.checked(RocApi.GET_AETHER_SPEC, call -> document(call, api, name));
            routes.alias("/" + name, RocApi.GET_AETHER_SPEC, handler);
            routes.alias(ROOT + "/" + name, RocApi.GET_AETHER_SPEC, belowRoot(handler));
        }
        Map<HandlerType, Handler> ofRoc = new HashMap<>(api.nodes(NodeUrls.OF_MODEL));
        ofRoc.replaceAll((method, handler) -> belowRoot(
                method.equals(HandlerType.GET) || method.equals(HandlerType.OPTIONS)
                        ? handler
                        : RocTransactions.answeringId(handler)));
        routes.add(ROOT + "/aether/{version}/{target}", ofRoc);
        routes.add(ROOT + "/aether/{version}/{target}/<path>", ofRoc);
    }

    private List<TargetNameDto> names(Call<?> call, Configurations configurations) {
        return Stream.concat(
                        configurations.all(call.query(), call.principal()).stream()
                                .map(target -> target.view().snapshot().target()),
                        configurations.loading(call.principal()).stream())
                .filter(target -> kernel.targets()
                        .settings(target)
                        .map(TargetSettings::model)
                        .map(model -> shows(call.ctx(), model))
                        .orElse(!isBelowRoot(call.ctx())))
                .map(target -> new TargetNameDto(target.value()))
                .toList();
    }

    /** Whether the targets of a model exist at the URL of a request. */
    static boolean shows(Context ctx, ModelId model) {
        return !isBelowRoot(ctx) || model.name().equals("aether");
    }

    static boolean isBelowRoot(Context ctx) {
        return ctx.attribute(NodeUrls.PREFIX) != null;
    }

    private static Handler belowRoot(Handler handler) {
        return ctx -> {
            ctx.attribute(NodeUrls.PREFIX, ROOT);
            ctx.attribute(SessionResource.TAKES_ID_TOKENS, true);
            handler.handle(ctx);
        };
    }

    private static void document(Call<?> call, RestApi api, String name) {
        String url = DOCUMENTS.get(name);
        if (url == null) {
            throw new Failure.NotFound(
                            "there is no document " + name + "; there are " + new TreeSet<>(DOCUMENTS.keySet()))
                    .asException();
        }
        boolean wantsYaml = String.valueOf(call.ctx().header("Accept")).contains("yaml");
        api.documents().send(call.ctx(), wantsYaml ? url.replaceFirst("json$", "yaml") : url);
    }
}
