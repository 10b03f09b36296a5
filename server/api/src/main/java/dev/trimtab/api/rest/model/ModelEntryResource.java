package dev.trimtab.api.rest.model;

import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;

/**
 * Adds and removes models: PUT and DELETE of {@code /api/v1/models/{model}/{version}}.
 *
 * <p>The body of a PUT is the model's entry in the configuration of the target {@code system}: {@code {"title", "source":
 * [{"file-name", "text", "implemented"}], ...}}; the change is one of that target.
 */
public record ModelEntryResource(Models models, Changes changes) {
    public void put(Call<?> call) {
        Context ctx = call.ctx();
        ModelId id = id(call);
        Path path = ModelOperations.path(id);
        TagList.refuseTags(ctx);
        if (ctx.header(TagList.IF_MATCH) != null && models.find(id).isEmpty()) {
            throw TagList.failed("model " + id + " is not loaded");
        }
        var body = new Value.Json(
                Json.withoutByteOrderMark(ctx.bodyAsBytes()), Media.ofBody(ctx).strict());
        Operation operation = "*".equals(ctx.header("If-None-Match"))
                ? new Operation.Create(TargetId.SYSTEM, path, body)
                : new Operation.Replace(TargetId.SYSTEM, path, body);
        ApiChangeDto answer = change(call, operation);
        Changes.send(
                ctx,
                answer.withWarnings(models.findLoaded(id)
                        .map(served -> nullIfEmpty(served.warnings()))
                        .orElse(null)));
    }

    public void delete(Call<?> call) {
        Changes.send(call.ctx(), change(call, ModelOperations.remove(models, id(call))));
    }

    private ApiChangeDto change(Call<?> call, Operation operation) {
        WriteOptions options = changes.options(call);
        CommitResult result =
                changes.commit(new Changes.Request(call.principal(), List.of(operation), Map.of(), options));
        boolean isNew = !options.dryRun() && ModelWrites.isNew(result.targets().get(TargetId.SYSTEM), operation.path());
        return changes.outcome(call.ctx(), call.principal(), result, options, isNew ? 201 : 200, options.dryRun());
    }

    private static ModelId id(Call<?> call) {
        return id(call.param("model"), call.param("version"));
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for what no model is called */
    static ModelId id(String name, String version) {
        try {
            return new ModelId(name, version);
        } catch (IllegalArgumentException e) {
            throw Json.malformed(String.valueOf(e.getMessage()));
        }
    }

    static RuntimeException notServed(String name, String version) {
        return new Failure.NotFound("model " + name + " " + version + " is not loaded").asException();
    }
}
