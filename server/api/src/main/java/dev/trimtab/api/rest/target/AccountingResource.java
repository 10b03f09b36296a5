package dev.trimtab.api.rest.target;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.Backends;
import dev.trimtab.southbound.backend.Remark;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What of a target's configuration is not sent as it is written: {@code /api/v1/targets/{target}/accounting}. */
public final class AccountingResource {
    private final ReadService reads;
    private final Backends backends;

    public AccountingResource(Platform services) {
        this.reads = services.reads();
        this.backends = services.backends();
    }

    public void get(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path"));
        TargetId id = ModelRequest.target(ctx.pathParam("target"));
        VisibleTarget target = reads.read(principal, Action.READ, id);
        Path at = ctx.queryParam("path") == null
                ? Path.ROOT
                : target.resolve(query.path("path")).path();
        Optional<List<Remark>> remarks = backends.remarks(id);
        ObjectNode body = Json.object().put("known", remarks.isPresent());
        ArrayNode list = body.putArray("remarks");
        for (Remark remark : remarks.orElse(List.of())) {
            if (remark.concerns(at) && isShown(remark, at, target)) {
                ObjectNode json = list.addObject()
                        .put("path", remark.path().toString())
                        .put("status", remark.status())
                        .put("reason", remark.reason());
                if (!remark.enforced().isEmpty()) {
                    json.put("enforced", remark.enforced());
                }
            }
        }
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    /** A path without some keys says that one of the entries has such a node, so the caller must see one. */
    private static boolean isShown(Remark remark, Path at, VisibleTarget target) {
        List<PathElement> above = at.elements();
        List<PathElement> own = remark.path().elements();
        List<PathElement> inside = new ArrayList<>(own);
        for (int i = 0; i < Math.min(above.size(), own.size()); i++) {
            inside.set(i, own.get(i).keys().isEmpty() ? above.get(i) : own.get(i));
        }
        Path node = new Path(inside);
        if (node.isRoot() || (at.isRoot() && target.visibility().seesAllOf(Path.ROOT))) {
            return true;
        }
        try {
            return !target.find(node, Content.CONFIG, true).isEmpty();
        } catch (FailureException _) {
            return false; // the adapter has another version of the model
        }
    }
}
