package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.core.authz.Principal;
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
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Adds and removes models: PUT and DELETE of {@code /api/v1/models/{model}/{version}}.
 *
 * <p>The body of a PUT is the model's entry in the configuration of the target {@code system}: {@code {"title", "source":
 * [{"file-name", "text", "implemented"}], ...}}; the change is one of that target.
 */
public final class ModelEntryResource {
    private final Models models;
    private final Changes changes;
    private final RestSettings settings;

    public ModelEntryResource(Models models, Changes changes, RestSettings settings) {
        this.models = models;
        this.changes = changes;
        this.settings = settings;
    }

    public void put(Context ctx, Principal principal) {
        ModelId id = id(ctx);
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
        change(ctx, principal, operation);
        models.findLoaded(id).ifPresent(served -> addWarnings(ctx, served.warnings()));
    }

    private static void addWarnings(Context ctx, List<String> warnings) {
        if (!warnings.isEmpty()) {
            var answer = (ObjectNode) Json.read(String.valueOf(ctx.result()).getBytes(StandardCharsets.UTF_8));
            warnings.forEach(answer.putArray("warnings")::add);
            ctx.result(Json.bytes(answer));
        }
    }

    public void delete(Context ctx, Principal principal) {
        change(ctx, principal, ModelOperations.remove(models, id(ctx)));
    }

    private void change(Context ctx, Principal principal, Operation operation) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        CommitResult result = changes.commit(new Changes.Request(principal, List.of(operation), Map.of(), options));
        boolean isNew = !options.dryRun() && ModelWrites.isNew(result.targets().get(TargetId.SYSTEM), operation.path());
        changes.answer(ctx, principal, result, options, isNew ? 201 : 200);
    }

    private static ModelId id(Context ctx) {
        return id(ctx.pathParam("model"), ctx.pathParam("version"));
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
