package dev.trimtab.api.rest.model;

import static dev.trimtab.contract.Dtos.nullIfEmpty;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.data.ModelWrites;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds and removes models: PUT and DELETE of {@code /api/v1/models/{model}/{version}}.
 *
 * <p>The body of a PUT is the model's entry in the configuration of the target {@code system}: {@code {"title", "source":
 * [{"file-name", "text", "implemented"}], ...}}; the change is one of that target.
 */
public record ModelEntryResource(Models models, ChangeService changes, ChangeCodec codec) {
    public void put(Call<?> call) {
        Context ctx = call.ctx();
        ModelId id = id(call);
        Path path = ModelOperations.path(id);
        TagList.refuseTags(ctx);
        if (ctx.header(TagList.IF_MATCH) != null && models.find(id).isEmpty()) {
            throw TagList.failed("model " + id + " is not loaded");
        }
        byte[] entry = Json.withoutByteOrderMark(ctx.bodyAsBytes());
        var body = new Value.Json(entry, Media.ofBody(ctx).strict());
        Operation operation = "*".equals(ctx.header("If-None-Match"))
                ? new Operation.Create(TargetId.SYSTEM, path, body)
                : new Operation.Replace(TargetId.SYSTEM, path, body);
        ApiChangeDto answer = change(
                call,
                Stream.concat(Stream.of(operation), unsaidSettings(id, entry)).toList());
        List<String> warnings = models.findLoaded(id).map(ServedModel::warnings).orElse(List.of());
        ChangeCodec.send(
                ctx,
                answer.withWarnings(nullIfEmpty(Stream.concat(warnings.stream(), answer.warningsOrEmpty().stream())
                        .toList())));
    }

    /** A client that says nothing of secrets reveals none, and likewise takes back no waiver, no move and not the vendor. */
    private Stream<Operation> unsaidSettings(ModelId id, byte[] entry) {
        ObjectNode unsaid = ModelOperations.members(models, id);
        if (!models.vendor(id).isEmpty()) {
            unsaid.put("vendor", models.vendor(id));
        }
        try (JsonParser parser = new JsonFactory().createParser(entry)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.FIELD_NAME) {
                    unsaid.remove(parser.currentName().replace("trimtab-system:", ""));
                }
            }
        } catch (IOException _) {
            return Stream.empty(); // the transaction says what is wrong with it
        }
        return unsaid.isEmpty()
                ? Stream.empty()
                : Stream.of(new Operation.Update(
                        TargetId.SYSTEM,
                        ModelOperations.path(id),
                        new Value.Json(unsaid.toString().getBytes(StandardCharsets.UTF_8), false)));
    }

    public void delete(Call<?> call) {
        ChangeCodec.send(call.ctx(), change(call, List.of(ModelOperations.remove(models, id(call)))));
    }

    private ApiChangeDto change(Call<?> call, List<Operation> operations) {
        Answer answer = changes.make(new Change(call.principal(), operations, codec.options(call)));
        boolean isDryRun = answer.change().isDryRun();
        boolean isNew = !isDryRun
                && ModelWrites.isNew(
                        answer.result().targets().get(TargetId.SYSTEM),
                        operations.getFirst().path());
        return codec.outcome(call.ctx(), answer, isNew ? 201 : 200, isDryRun);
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
