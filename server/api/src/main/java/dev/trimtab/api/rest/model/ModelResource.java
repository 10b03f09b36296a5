package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.SystemState;
import dev.trimtab.apigen.FormSchema;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.YangSource;
import io.javalin.http.Context;
import java.util.Set;
import java.util.stream.Stream;

/** The models that are loaded, and their YANG: {@code /api/v1/models}. Whoever is known may read them: they hold no configuration. */
public final class ModelResource {
    private static final String YANG = "application/yang;charset=utf-8";

    private final Models models;
    private final SystemState state;
    private final Hints hints;

    public ModelResource(Models models, SystemState state, Hints hints) {
        this.models = models;
        this.state = state;
        this.hints = hints;
    }

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("models");
        for (ServedModel served : models.all()) {
            list.add(json(served.model(), principal));
        }
        models.loading().stream()
                .map(ModelId::toString)
                .sorted()
                .forEach(id -> body.withArrayProperty("loading").add(id));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ctx.contentType(Media.JSON.type()).result(Json.bytes(json(model(ctx), principal)));
    }

    /** With what the server knows of the model's code, where the caller may see that. */
    private ObjectNode json(LoadedModel model, Principal principal) {
        ModelId id = model.id();
        ObjectNode json = Json.object()
                .put("name", id.name())
                .put("version", id.version())
                .put("title", model.title())
                .put("openapi", ApiDocuments.url(id));
        ArrayNode modules = json.putArray("modules");
        model.modules()
                .forEach(module -> modules.addObject()
                        .put("name", module.name())
                        .put("revision", module.revision())
                        .put("namespace", module.namespace())
                        .put("yang", "/api/v1/models/" + id.name() + "/" + id.version() + "/yang/" + module.name()));
        state.add(principal, ModelOperations.path(id), json);
        return json;
    }

    /** The JSON schema of the node that {@code path} names, for programs that draw forms; without a path that of the root. */
    public void schema(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path"));
        Path path = query.text("path") == null ? Path.ROOT : query.path("path");
        LoadedModel model = model(ctx);
        ObjectNode schema = SchemaAction.at(model.root(), path)
                .map(action -> FormSchema.whole(model, action.input()))
                .orElseGet(() -> FormSchema.of(model, PathResolver.schemaNode(model, path)));
        hints.addTo(schema, model);
        UsedOnce.addTo(schema, model);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(schema));
    }

    /** Finds nodes by the words in their paths. */
    public void nodes(Context ctx, Principal principal) {
        var search = NodeSearch.of(Query.of(ctx, Set.of("q", "kind", "limit")));
        LoadedModel model = model(ctx);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(search.in(model, hints.of(model))));
    }

    /** The text of one module or submodule, named with or without its revision. */
    public void yang(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        String name = ctx.pathParam("module");
        String text = model(ctx).description().sources().stream()
                .filter(source -> isCalled(source, name))
                .map(YangSource::text)
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("the model has no module '" + name + "'").asException());
        ctx.contentType(YANG).result(text);
    }

    private static boolean isCalled(YangSource source, String name) {
        String file = source.fileName();
        return file.equals(name + ".yang") || file.startsWith(name + "@");
    }

    private LoadedModel model(Context ctx) {
        String name = ctx.pathParam("model");
        String version = ctx.pathParam("version");
        Stream<ServedModel> loading = models.loading().stream()
                .filter(id -> id.name().equals(name) && id.version().equals(version))
                .map(models::require);
        return Stream.concat(loading, models.all().stream())
                .map(ServedModel::model)
                .filter(model ->
                        model.id().name().equals(name) && model.id().version().equals(version))
                .findFirst()
                .orElseThrow(() -> ModelEntryResource.notServed(name, version));
    }
}
