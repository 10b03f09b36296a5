package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.Blame;
import dev.trimtab.queries.past.Difference;
import dev.trimtab.queries.past.PastService;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Set;

/** What became of a target: below {@code /api/v1/targets/{target}}. */
public final class PastResource {
    private final PastService past;
    private final ReadService reads;

    public PastResource(PastService past, ReadService reads) {
        this.past = past;
        this.reads = reads;
    }

    /** The difference between two revisions; the second is the present one where it is left out. */
    public void difference(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("from", "to"));
        Revision from = query.revision("from")
                .orElseThrow(() -> Json.malformed("query parameter 'from' is missing: the revision to compare with"));
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        Revision to = query.revision("to")
                .orElseGet(() -> reads.read(principal, Action.READ, target).revision());
        Difference difference = past.difference(principal, target, from, to);
        ObjectNode body = Json.object().put("target", target.value());
        body.set("from", side(difference.from()));
        body.set("to", side(difference.to()));
        body.set("edits", TransactionJson.edits(difference.edits()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    /** Who set each leaf at or below a path. A target may be large, so the answer is sent while it is made. */
    public void blame(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path"));
        Path path = query.text("path") == null ? Path.ROOT : query.path("path");
        Blame blame = past.blame(principal, ModelRequest.target(ctx.pathParam("target")), path);
        ctx.contentType(Media.JSON.type());
        ctx.minSizeForCompression(0); // its size is not known when the first piece is sent
        try (JsonGenerator out = Json.generator(ctx.outputStream())) {
            out.writeStartObject();
            out.writeStringField(
                    "target", blame.target().view().snapshot().target().value());
            out.writeNumberField("revision", blame.target().revision().value());
            if (blame.before().isPresent()) {
                out.writeStringField("before", blame.before().get().toString());
            }
            out.writeArrayFieldStart("transactions");
            for (Transaction transaction : blame.transactions()) {
                out.writeTree(TransactionJson.head(transaction));
            }
            out.writeEndArray();
            out.writeArrayFieldStart("leaves");
            for (Blame.Leaf leaf : blame.leaves()) {
                write(leaf, out);
            }
            out.writeEndArray();
            out.writeEndObject();
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    private static void write(Blame.Leaf leaf, JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeStringField("path", leaf.path().toString());
        out.writeFieldName("value");
        out.writeRawValue(leaf.json());
        if (leaf.transaction() > 0) {
            out.writeNumberField("transaction", leaf.transaction());
        }
        if (leaf.isOfService()) {
            out.writeBooleanField("service", true);
        }
        out.writeEndObject();
    }

    private static ObjectNode side(VisibleTarget target) {
        ModelId model = target.model().id();
        return Json.object()
                .put("revision", target.revision().value())
                .put("model", model.name())
                .put("version", model.version());
    }
}
