package dev.trimtab.api.rest.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ListEntries;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.transaction.ChangeCodec;
import dev.trimtab.api.rest.transaction.MistakeJson;
import dev.trimtab.apigen.Resource;
import dev.trimtab.apigen.Verb;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Options;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.model.Violation;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** PUT, POST, PATCH and DELETE of the resources of models: each becomes the operations of one command. */
public record ModelWrites(
        Configurations configurations,
        NodeUrls urls,
        Conditions conditions,
        ChangeService changes,
        ChangeCodec codec,
        Dialect dialect) {
    private static final String ANYTHING = "*";
    private static final Set<String> PATCH_PARAMETERS = WriteOptions.parametersAnd("create");

    /** Makes the node what the body says; with {@code If-None-Match: *} only if it does not exist. */
    public void put(Context ctx, Principal principal) {
        ModelRequest request = request(ctx, principal, Verb.PUT);
        Value value = body(ctx, request);
        Operation operation = ANYTHING.equals(ctx.header("If-None-Match"))
                ? new Operation.Create(request.target(), request.path(), value)
                : new Operation.Replace(request.target(), request.path(), value);
        change(ctx, principal, request, List.of(operation), Created.IF_NEW);
    }

    /** On a list creates an entry, which must not exist; elsewhere creates the node or merges the body into it. */
    public void post(Context ctx, Principal principal) {
        ModelRequest request = request(ctx, principal, Verb.POST);
        Operation operation = request.place().kind() == Resource.Kind.LIST
                ? new Operation.Create(request.target(), newEntry(ctx, request), body(ctx, request))
                : new Operation.Update(request.target(), request.path(), body(ctx, request));
        change(ctx, principal, request, List.of(operation), Created.ALWAYS);
    }

    /** Merges the body into the node; the list entries that the URL names must exist, unless the query has {@code create}. */
    public void patch(Context ctx, Principal principal) {
        ModelRequest request = request(ctx, principal, Verb.PATCH);
        Query query = urls.query(ctx, PATCH_PARAMETERS);
        boolean strict = Media.ofBody(ctx).strict();
        List<Operation> operations = new ArrayList<>();
        if (!query.truth("create", false)) {
            request.place().entry().ifPresent(entry -> operations.add(new Operation.Require(request.target(), entry)));
        }
        operations.addAll(MergePatch.operations(request.target(), request.place(), bytes(ctx, request), strict));
        change(ctx, principal, request, operations, Created.NEVER, WriteOptions.of(ctx, query, codec.settings(), null));
    }

    public void delete(Context ctx, Principal principal) {
        ModelRequest request = request(ctx, principal, Verb.DELETE);
        refuseEmptyKey(ctx, request);
        Options options = options(ctx);
        List<Operation> delete = List.of(new Operation.Delete(request.target(), request.path()));
        if (!request.path().isRoot() && !changes.isRepeated(new Change(principal, delete, options))) {
            try {
                request.visible().require(request.path(), Content.CONFIG);
            } catch (FailureException e) {
                throw offeringImport(principal, delete, e);
            }
        }
        change(ctx, principal, request, delete, Created.NEVER, options);
    }

    /** A client that puts an empty key into the URL of an entry does not mean the whole list. */
    private void refuseEmptyKey(Context ctx, ModelRequest request) {
        if (urls == NodeUrls.OF_MODEL
                && request.place().kind() == Resource.Kind.LIST
                && ctx.req().getRequestURI().endsWith("/")) {
            throw Json.malformed("the key of the entry is empty; to delete all of " + request.path()
                    + ", leave out the slash at the end of the URL");
        }
    }

    private ModelRequest request(Context ctx, Principal principal, Verb verb) {
        return ModelRequest.of(
                ctx, urls, verb, configurations.versions(), target -> configurations.present(principal, target));
    }

    private Options options(Context ctx) {
        return WriteOptions.of(ctx, urls.query(ctx, WriteOptions.PARAMETERS), codec.settings(), null);
    }

    private Value body(Context ctx, ModelRequest request) {
        return new Value.Json(bytes(ctx, request), Media.ofBody(ctx).strict());
    }

    /** The path of the entry in the body, whose keys say where it goes. */
    private static Path newEntry(Context ctx, ModelRequest request) {
        JsonNode entry = Json.read(ctx.bodyAsBytes());
        return ListEntries.path(request.path(), request.place().node(), entry)
                .map(path -> PathResolver.canonical(request.visible().model(), path))
                .map(request.visible().view().snapshot()::canonical)
                .orElseThrow(() -> {
                    String keys = String.join(", ", request.place().node().keys());
                    var missing = new Violation(
                            request.path(), "key", null, "the body is no object with the key: " + keys, null);
                    return new Failure.Invalid(request.target(), List.of(missing)).asException();
                });
    }

    private RuntimeException offeringImport(Principal principal, List<Operation> operations, FailureException refusal) {
        return changes.offer(principal, operations)
                .<RuntimeException>map(offer -> MistakeJson.offering(offer, Problems.of(refusal.failure())))
                .orElse(refusal);
    }

    /** Says when a change is answered with 201. */
    private enum Created {
        NEVER,
        IF_NEW,
        /** Creates the node, or merges into it. */
        ALWAYS
    }

    private void change(
            Context ctx, Principal principal, ModelRequest request, List<Operation> operations, Created created) {
        change(ctx, principal, request, operations, created, options(ctx));
    }

    private void change(
            Context ctx,
            Principal principal,
            ModelRequest request,
            List<Operation> operations,
            Created created,
            Options options) {
        Answer answer;
        try {
            answer = conditions.commit(ctx, principal, request, operations, options);
        } catch (FailureException e) {
            throw e.failure() instanceof Failure.Invalid ? offeringImport(principal, operations, e) : e;
        }
        Path path = operations.getLast().path();
        TargetChange change = answer.result().targets().get(request.target());
        boolean isNew = switch (created) {
            case NEVER -> false;
            case ALWAYS -> true;
            case IF_NEW ->
                request.isOtherVersion()
                        ? change != null
                                && request.visible()
                                        .find(path, Content.CONFIG, false)
                                        .isEmpty()
                        : isNew(change, path);
        };
        if (isNew && !options.terms().dryRun()) {
            ctx.header("Location", request.url(path));
        }
        if (change != null && !options.terms().dryRun() && !request.isOtherVersion()) {
            Path tagged = isNew ? path : request.path();
            conditions
                    .tag(principal, request.target(), change, tagged)
                    .filter(tag -> !tag.equals(ctx.header(TagList.IF_NONE_MATCH))) // Javalin would answer with 304
                    .ifPresent(tag -> ctx.header("ETag", tag));
        }
        codec.send(ctx, answer, isNew && !options.terms().dryRun() ? 201 : 200);
    }

    /** Whether nothing stood at {@code path} before. */
    public static boolean isNew(@Nullable TargetChange change, Path path) {
        return change != null
                && change.edits().stream()
                        .anyMatch(edit -> edit instanceof Edit.Put put
                                && put.before() == null
                                && put.path().contains(path));
    }

    private byte[] bytes(Context ctx, ModelRequest request) {
        return dialect.body(ctx, request, Json.withoutByteOrderMark(ctx.bodyAsBytes()));
    }
}
