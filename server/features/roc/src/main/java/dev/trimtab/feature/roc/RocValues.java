package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.apigen.Verb;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.queries.pick.PickService;
import io.javalin.http.Context;
import java.util.Set;

/** {@code .../values} below the URL of a leaf, or of an entry for its one key: the values that the model allows there. */
public record RocValues(Configurations configurations, PickService picks) {

    /** Answers what {@code node} does not know, so that a node or key of the name {@code values} comes first. */
    public ForPrincipal or(ForPrincipal node) {
        return (ctx, principal) -> {
            try {
                node.handle(ctx, principal);
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.UnknownNode) || !ctx.path().matches(".*/values/?")) {
                    throw e;
                }
                answer(ctx, principal, e);
            }
        };
    }

    private void answer(Context ctx, Principal principal, FailureException unknown) {
        Query query = Query.of(ctx, Set.of("change-set"));
        ModelRequest request = ModelRequest.of(
                ctx,
                NodeUrls.OF_VALUES,
                Verb.GET,
                configurations.versions(),
                target -> configurations.one(query, principal, target));
        SchemaNode node = request.place().node();
        Path leaf = request.path();
        if (node.keys().size() == 1) {
            leaf = leaf.child(node.keys().getFirst());
        } else if (node.kind() != SchemaNode.Kind.LEAF && node.kind() != SchemaNode.Kind.LEAF_LIST) {
            throw unknown;
        }
        ArrayNode values = Json.array();
        for (String value : picks.all(request.visible(), () -> configurations.all(query, principal), leaf)) {
            values.addObject().put("label", value).put("value", value);
        }
        ctx.contentType(Media.JSON.type()).result(Json.bytes(values));
    }
}
