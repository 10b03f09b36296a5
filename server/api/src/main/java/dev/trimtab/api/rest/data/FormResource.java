package dev.trimtab.api.rest.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.transaction.TransactionRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.pick.InapplicableNodes;
import dev.trimtab.reviews.changeset.ChangeSets;
import io.javalin.http.Context;
import java.util.List;

/**
 * What a form needs to know of values that are typed and not stored anywhere yet: {@code /api/v1/targets/{target}/conditions}, {@code .../tried-value}, and POST of
 * {@code .../pick-list}. The body has them as operations; nothing is changed.
 */
public final class FormResource {
    private final ChangeSets changeSets;
    private final TransactionService transactions;
    private final PickResource picks;

    public FormResource(Platform services, PickResource picks) {
        this.changeSets = services.changeSets();
        this.transactions = services.transactions();
        this.picks = picks;
    }

    public void conditions(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL, "path");
        ObjectNode body = Json.object();
        InapplicableNodes.below(tried(ctx, query, principal), query.path("path"))
                .forEach(body.putArray("inapplicable")::add);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void pickList(Context ctx, Principal principal) {
        Query query = PickResource.query(ctx);
        picks.answer(ctx, query, principal, tried(ctx, query, principal));
    }

    /** The value that the leaf at {@code path} would have. With an operation {@code allocate}, that is the next free one. */
    public void value(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL, "path");
        VisibleTarget target = tried(ctx, query, principal);
        Match leaf = target.require(query.path("path"), Content.CONFIG);
        if (leaf.instance().schema().kind() != SchemaNode.Kind.LEAF) {
            throw Json.malformed("path must name a leaf");
        }
        ObjectNode body = Json.object();
        body.set("value", Json.read(target.json(leaf, new JsonWriter.Options(false, false, Content.CONFIG, 0))));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    private VisibleTarget tried(Context ctx, Query query, Principal principal) {
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        List<Operation> operations = TransactionRequest.operations(ctx.bodyAsBytes(), transactions::checkCount);
        return changeSets
                .tryOut(principal, query.text("change-set"), operations, target)
                .orElseThrow(() -> Targets.notFound(target));
    }
}
