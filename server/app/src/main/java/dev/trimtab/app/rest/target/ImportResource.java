package dev.trimtab.app.rest.target;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.app.rest.http.Json;
import dev.trimtab.app.rest.http.Media;
import dev.trimtab.app.rest.http.Query;
import dev.trimtab.app.rest.http.RestServices;
import dev.trimtab.app.rest.http.RestSettings;
import dev.trimtab.app.rest.http.WriteOptions;
import dev.trimtab.app.rest.node.ModelRequest;
import dev.trimtab.app.rest.transaction.Changes;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.southbound.drift.DeviceConfiguration;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A device that exists already, as the configuration of its target: {@code /api/v1/targets/{target}/import}. Only for those who may change
 * all of the target: what the device has was never judged by the rules of a reader.
 */
public final class ImportResource {
    private final ReadService reads;
    private final RestServices.Backends backends;
    private final Changes changes;
    private final RestSettings settings;

    public ImportResource(RestServices services, Changes changes, RestSettings settings) {
        this.reads = services.reads();
        this.backends = services.backends();
        this.changes = changes;
        this.settings = settings;
    }

    /** What an import would take, and what it would leave; for those who may also read all of the target. Secrets are masked as everywhere. */
    public void preview(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        TargetId target = target(ctx, principal);
        VisibleTarget present = reads.read(principal, Action.READ, target);
        if (!present.visibility().seesAllOf(Path.ROOT)) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
        DeviceConfiguration found = backends.read(target);
        ObjectNode body = Json.object();
        body.putRawValue("configuration", new RawValue(found.seen(present.model(), present.visibility())));
        ArrayNode foreign = body.putArray("foreign");
        found.foreign()
                .forEach(one -> foreign.addObject()
                        .put("path", one.path().toString())
                        .put("rule", one.rule())
                        .put("message", one.message()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void commit(Context ctx, Principal principal) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        TargetId target = target(ctx, principal);
        var value = new Value.Json(backends.read(target).json().getBytes(StandardCharsets.UTF_8), true);
        if (options.comment().isEmpty()) {
            options = options.commented("imported from the backend");
        }
        List<Operation> all = List.of(new Operation.Replace(target, Path.ROOT, value));
        changes.answerWithTransaction(
                ctx, changes.commit(new Changes.Request(principal, all, Map.of(), options)), options);
    }

    private TargetId target(Context ctx, Principal principal) {
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        reads.read(principal, Action.READ, target);
        if (!reads.mayChangeAll(principal, target)) {
            throw new Failure.Denied(principal.subject() + " may not change all of target " + target).asException();
        }
        return target;
    }
}
