package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.data.Dialect;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Takes bodies as Aether's ROC does, answers with its numbers below {@link RocFeature#ROOT}, and adds its {@code /values}. */
record RocDialect(RocValues values) implements Dialect {
    @Override
    public ForPrincipal get(ForPrincipal ofNodes) {
        return values.or(ofNodes);
    }

    @Override
    public void write(Context ctx, VisibleTarget visible, Match match, JsonWriter.Options options) throws IOException {
        if (!RocFeature.isBelowRoot(ctx) || options.strict()) {
            Dialect.super.write(ctx, visible, match, options);
        } else {
            new AetherNumbers(visible.model().id())
                    .toRoc(match.instance().schema(), visible.json(match, options), ctx.outputStream());
        }
    }

    @Override
    public byte[] body(Context ctx, ModelRequest request, byte[] body) {
        ModelId model = request.visible().model().id();
        if (request.urls() != NodeUrls.OF_MODEL
                || !AetherNumbers.isAether(model)
                || Media.ofBody(ctx).strict()) {
            return body;
        }
        var numbers = new AetherNumbers(model);
        // In a PUT, what is left out as unchanged would be deleted.
        boolean hasAdditional = !ctx.method().equals(HandlerType.PUT)
                && new String(body, StandardCharsets.ISO_8859_1).contains(AetherPatch.ADDITIONAL);
        if (!hasAdditional && !numbers.convertsRequests()) {
            return body;
        }
        JsonNode value = Json.read(body);
        if (hasAdditional) {
            value.findValues(AetherPatch.ADDITIONAL).forEach(additional -> requireTarget(additional, request.target()));
            AetherPatch.clean(value);
        }
        return Json.bytes(numbers.fromRoc(request.target(), request.place().node(), value));
    }

    private static void requireTarget(JsonNode additional, TargetId target) {
        String named = AetherPatch.targetOf(additional, target.value());
        if (!named.equals(target.value())) {
            throw Json.malformed(
                    AetherPatch.ADDITIONAL + " names the target '" + named + "', and the URL '" + target + "'");
        }
    }
}
