package dev.trimtab.api.rest.identity;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.People;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Right;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What somebody may do at a place, and why: {@code /api/v1/rights}. */
public final class RightsResource {
    private final Authorizer authorizer;
    private final People people;

    public RightsResource(Authorizer authorizer, People people) {
        this.authorizer = authorizer;
        this.people = people;
    }

    public void get(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("target", "path", "user", "groups"));
        @Nullable String name = query.text("target");
        if (name == null) {
            throw Json.malformed("query parameter 'target' is missing: where something is to be done");
        }
        TargetId target = ModelRequest.target(name);
        Path path = query.text("path") == null ? Path.ROOT : query.path("path");
        Principal asked = whose(principal, query);
        ObjectNode body = Json.object()
                .put("user", asked.subject())
                .put("target", target.value())
                .put("path", path.toString());
        ArrayNode rights = body.putArray("rights");
        for (Right right : Right.all(authorizer, asked, target, path)) {
            if (target.equals(TargetId.SYSTEM) || right.action() != Action.AUDIT) {
                add(rights.addObject(), right);
            }
        }
        ctx.contentType(Media.JSON.type()).header("Cache-Control", "no-store").result(Json.bytes(body));
    }

    private Principal whose(Principal principal, Query query) {
        @Nullable String user = query.text("user");
        @Nullable String groups = query.text("groups");
        if (groups != null) {
            return people.imagined(principal, user == null ? "" : user, Set.copyOf(List.of(groups.split(",", -1))));
        }
        return user == null || user.equals(principal.subject()) ? principal : people.principal(principal, user);
    }

    private static void add(ObjectNode json, Right right) {
        json.put("action", word(right.action())).put("access", word(right.access()));
        ArrayNode reasons = json.putArray("reasons");
        for (Right.Reason reason : right.reasons()) {
            ObjectNode one = reasons.addObject()
                    .put("role", reason.role())
                    .put("through", reason.through())
                    .put("access", word(reason.access()));
            ArrayNode rules = one.putArray("rules");
            for (PathRule rule : reason.rules()) {
                rules.addObject()
                        .put("effect", word(rule.effect()))
                        .put("path", rule.path().toString());
            }
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
