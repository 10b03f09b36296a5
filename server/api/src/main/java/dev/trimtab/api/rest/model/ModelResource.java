package dev.trimtab.api.rest.model;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.raw;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.apigen.FormSchema;
import dev.trimtab.contract.models.FoundNodesDto;
import dev.trimtab.contract.models.ModelDto;
import dev.trimtab.contract.models.ModelListDto;
import dev.trimtab.contract.models.ModelModuleDto;
import dev.trimtab.contract.models.ModelsApi;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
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
import java.util.List;
import java.util.stream.Stream;

/** The models that are loaded, and their YANG: {@code /api/v1/models}. Whoever is known may read them: they hold no configuration. */
public record ModelResource(Models models, ReadService reads, Hints hints) {
    private static final String YANG = "application/yang;charset=utf-8";

    public ModelListDto list(Call<?> call) {
        return new ModelListDto(
                each(models.all(), served -> dto(served, call.principal())),
                nullIfEmpty(models.loading().stream()
                        .map(ModelId::toString)
                        .sorted()
                        .toList()));
    }

    public ModelDto get(Call<?> call) {
        return dto(served(call), call.principal());
    }

    /** The result includes the state of the model's code, if the caller may see that. */
    private ModelDto dto(ServedModel model, Principal principal) {
        ModelId id = model.id();
        List<ModelModuleDto> modules = each(
                model.outline().modules(),
                one -> new ModelModuleDto(
                        one.name(),
                        one.revision(),
                        one.namespace(),
                        ModelsApi.GET_YANG.url(id.name(), id.version(), one.name())));
        JsonNode state = raw(reads.observed(principal, ModelOperations.path(id)).orElse(null));
        return new ModelDto(id.name(), id.version(), model.description().title(), ApiDocuments.url(id), modules, state);
    }

    /** The JSON schema of the node that {@code path} names, for programs that draw forms; without a path that of the root. */
    public JsonNode schema(Call<?> call) {
        Path path = call.query().pathOrRoot("path");
        LoadedModel model = served(call).model();
        ObjectNode schema = SchemaAction.at(model.root(), path)
                .map(action -> FormSchema.whole(model, action.input()))
                .orElseGet(() -> FormSchema.of(model, PathResolver.schemaNode(model, path)));
        hints.addTo(schema, model);
        UsedOnce.addTo(schema, model);
        return schema;
    }

    /** Finds nodes by the words in their paths. */
    public FoundNodesDto nodes(Call<?> call) {
        var search = NodeSearch.of(call.query());
        LoadedModel model = served(call).model();
        return search.in(model, hints.of(model));
    }

    /** The text of one module or submodule, named with or without its revision. */
    public void yang(Call<?> call) {
        String name = call.param("module");
        String text = served(call).description().sources().stream()
                .filter(source -> isCalled(source, name))
                .map(YangSource::text)
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("the model has no module '" + name + "'").asException());
        call.ctx().contentType(YANG).result(text);
    }

    private static boolean isCalled(YangSource source, String name) {
        String file = source.fileName();
        return file.equals(name + ".yang") || file.startsWith(name + "@");
    }

    private ServedModel served(Call<?> call) {
        String name = call.param("model");
        String version = call.param("version");
        Stream<ServedModel> loading = models.loading().stream()
                .filter(id -> id.name().equals(name) && id.version().equals(version))
                .map(models::require);
        return Stream.concat(loading, models.all().stream())
                .filter(model ->
                        model.id().name().equals(name) && model.id().version().equals(version))
                .findFirst()
                .orElseThrow(() -> ModelEntryResource.notServed(name, version));
    }
}
