package dev.trimtab.api.rest.data;

import static dev.trimtab.contract.Dtos.each;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.apigen.FormSchema;
import dev.trimtab.contract.targets.NodeActionDto;
import dev.trimtab.contract.targets.NodeActionsDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.Optional;

/** YANG actions and RPCs: which ones a node has, and POST to the node's URL with the action's name after it. */
public record ActionResource(ActionService actions, ReadService reads, Targets targets) {

    /** The actions of the node at {@code path}, with the schemas of their forms. */
    public NodeActionsDto list(Call<?> call) {
        TargetId target = call.target();
        Path node = call.query().pathOrRoot("path");
        LoadedModel model = reads.read(call.principal(), Action.READ, target).model();
        return new NodeActionsDto(each(actions.offers(call.principal(), target, node), offer -> dto(offer, model)));
    }

    private static NodeActionDto dto(ActionService.Offer offer, LoadedModel model) {
        var action = new NodeActionDto(
                offer.action().name(), offer.path().toString(), offer.mayCall(), offer.isImplemented());
        if (!offer.isImplemented()) { // a vendor's model has thousands of these
            return action;
        }
        return action.withInput(FormSchema.whole(model, offer.action().input()))
                .withOutput(FormSchema.whole(model, offer.action().output()));
    }

    /** Calls the action at {@code path}, for clients that know no model. The answer always has a body. */
    public void post(Call<?> call) {
        Path path = call.query().path("path");
        call.ctx().result(call(call.ctx(), call.principal(), call.target(), path));
    }

    /** Answers the requests whose URL names an action, and leaves all others to {@code data}. */
    public ForPrincipal or(NodeUrls urls, ForPrincipal data) {
        return (ctx, principal) -> {
            TargetId target = urls.target(ctx);
            Optional<LoadedModel> model = targets.findLoaded(target).map(TargetView::model);
            Optional<Path> action = model.flatMap(loaded -> named(ctx, urls, loaded));
            if (action.isEmpty()
                    || reads.toward(principal, target, action.get()).isEmpty()) {
                data.handle(ctx, principal);
            } else if (ctx.method().equals(HandlerType.POST)) {
                urls.query(ctx);
                TagList.requireNoneFails(ctx);
                byte[] output = call(ctx, principal, target, action.get());
                SchemaAction schema = SchemaAction.at(model.orElseThrow().root(), action.get())
                        .orElseThrow();
                if (schema.output().children().isEmpty()) {
                    ctx.status(204);
                } else {
                    ctx.result(output);
                }
            } else {
                ResourceRoutes.allow(ctx, "POST");
            }
        };
    }

    /** What is wrong with a URL is told later, to those who may see the target. */
    private static Optional<Path> named(Context ctx, NodeUrls urls, LoadedModel model) {
        try {
            return urls.action(ctx, model);
        } catch (FailureException _) {
            return Optional.empty();
        }
    }

    private byte[] call(Context ctx, Principal principal, TargetId target, Path path) {
        if (ctx.header("Idempotency-Key") != null) {
            throw Json.malformed("a call takes no Idempotency-Key: each one is carried out");
        }
        Media answer = Media.accepted(ctx);
        var input = new Value.Json(
                Json.withoutByteOrderMark(ctx.bodyAsBytes()), Media.ofBody(ctx).strict());
        byte[] output =
                actions.call(principal, target, path, input, answer.strict(), WriteOptions.requestsApproval(ctx));
        ctx.contentType(answer.type());
        return output;
    }
}
