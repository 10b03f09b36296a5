package dev.trimtab.app.rest.target;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.app.rest.http.Json;
import dev.trimtab.app.rest.http.Media;
import dev.trimtab.app.rest.http.Query;
import dev.trimtab.app.rest.http.RestServices;
import dev.trimtab.app.rest.http.RestSettings;
import dev.trimtab.app.rest.http.WriteOptions;
import dev.trimtab.app.rest.node.ModelRequest;
import dev.trimtab.app.rest.transaction.Changes;
import dev.trimtab.app.rest.transaction.TransactionJson;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.southbound.drift.Drift;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a backend has that differs from its configuration: {@code /api/v1/targets/{target}/drift}. */
public final class DriftResource {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ReadService reads;
    private final RestServices.Backends backends;
    private final Changes changes;
    private final RestSettings settings;

    public DriftResource(RestServices services, Changes changes, RestSettings settings) {
        this.reads = services.reads();
        this.backends = services.backends();
        this.changes = changes;
        this.settings = settings;
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        VisibleTarget target = target(ctx, principal);
        Optional<Drift> drift = backends.drift(id(target));
        ObjectNode body = Json.object().put("known", drift.isPresent());
        drift.ifPresent(found -> body.put("checked", found.checked().toString())
                .put("more", found.count() > found.edits().size()));
        body.set("edits", TransactionJson.edits(visible(target, drift, target.visibility())));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    /** Gives the backend the configuration again. It is no change of that, but whoever may not make one may not do this either. */
    public void correct(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        TargetId target = id(target(ctx, principal));
        if (!reads.mayChangeAll(principal, target)) {
            throw new Failure.Denied(principal.subject() + " may not change all of target " + target).asException();
        }
        requireBackend(target);
        backends.correct(target);
        ctx.status(202)
                .contentType(Media.JSON.type())
                .result(Json.bytes(Json.object().put("target", target.value())));
    }

    /** Makes what the backend has the configuration, as any other change of the caller. Secrets that the caller may not see are taken over too. */
    public void adopt(Context ctx, Principal principal) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        VisibleTarget target = target(ctx, principal);
        requireBackend(id(target));
        Optional<Drift> drift = backends.drift(id(target));
        if (drift.isEmpty()) {
            throw new Failure.Unavailable("what the backend has", RETRY).asException();
        }
        List<Edit> edits = visible(target, drift, target.visibility().revealing());
        List<Operation> operations = Drift.adoption(target.view().snapshot(), edits);
        if (options.comment().isEmpty()) {
            options = options.commented("taken over from the backend");
        }
        var request = new Changes.Request(principal, operations, Map.of(id(target), target.revision()), options);
        changes.answerWithTransaction(ctx, changes.commit(request), options);
    }

    private void requireBackend(TargetId target) {
        if (!backends.has(target)) {
            throw new Failure.FailedPrecondition("target " + target + " has no backend", List.of()).asException();
        }
    }

    private VisibleTarget target(Context ctx, Principal principal) {
        return reads.read(principal, Action.READ, ModelRequest.target(ctx.pathParam("target")));
    }

    private static TargetId id(VisibleTarget target) {
        return target.view().snapshot().target();
    }

    private static List<Edit> visible(VisibleTarget target, Optional<Drift> drift, Visibility visibility) {
        return drift.map(found -> VisibleEdits.of(target.model(), found.edits(), visibility))
                .orElse(List.of());
    }
}
