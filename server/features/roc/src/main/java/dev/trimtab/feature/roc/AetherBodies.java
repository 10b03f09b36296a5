package dev.trimtab.feature.roc;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.nio.charset.StandardCharsets;

/** The body of a write at a URL of the model {@code aether}, which may be written as for Aether's ROC. */
final class AetherBodies {
    private AetherBodies() {}

    /** The body as the model has it. That of any other request is not looked at. */
    static byte[] of(Context ctx, ModelRequest request) {
        byte[] body = Json.withoutByteOrderMark(ctx.bodyAsBytes());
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
