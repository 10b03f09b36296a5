package dev.trimtab.api.rest.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.apigen.ApiPart;
import dev.trimtab.apigen.OpenApiDocument;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * The OpenAPI documents: {@code /openapi}. Whoever is known may read them: they describe models, and hold no configuration. A large
 * model has several, so that each has a bound, and each is made while it is sent.
 */
public final class ApiDocuments {
    private final Models models;

    public ApiDocuments(Models models) {
        this.models = models;
    }

    /** Of the document that begins at the model's root; that of a small model is the only one. */
    static String url(ModelId model) {
        return base(model) + ".json";
    }

    private static String url(ApiPart part) {
        ModelId model = part.model().id();
        return part.name().isEmpty() ? url(model) : base(model) + "/" + part.name() + ".json";
    }

    private static String base(ModelId model) {
        return "/openapi/" + model.name() + "/" + model.pathVersion();
    }

    public void index(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        ArrayNode documents = body.putArray("documents");
        documents
                .addObject()
                .put("name", "api v1")
                .put("title", "What all models share")
                .put("url", CommonApi.URL);
        for (ServedModel served : models.all()) {
            for (ApiPart part : ApiPart.of(served.model())) {
                documents
                        .addObject()
                        .put("name", (served.model().id() + " " + part.name()).strip())
                        .put("title", served.model().title())
                        .put("url", url(part));
            }
        }
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    /** The document of what all models share, or one of the newest patch of a model; as YAML it is the same text, since a JSON text is one of YAML 1.2. */
    public void document(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        send(ctx, "/" + String.join("/", Urls.segments(ctx.req().getRequestURI())));
    }

    /** Answers with the document of that URL. */
    public void send(Context ctx, String url) {
        ctx.contentType(url.endsWith(".yaml") ? "application/yaml" : Media.JSON.type());
        String json = url.replaceFirst("\\.yaml$", ".json");
        if (json.equals(CommonApi.URL)) {
            ctx.result(CommonApi.document());
            return;
        }
        ApiPart part = part(json).orElseThrow(() -> new Failure.NotFound("there is no document " + url).asException());
        ctx.minSizeForCompression(0); // its size is not known when the first piece is sent
        try {
            OpenApiDocument.write(part, ctx.outputStream());
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    private Optional<ApiPart> part(String url) {
        return models.all().stream()
                .map(ServedModel::model)
                .filter(model -> url.startsWith(base(model.id())))
                .flatMap(model -> ApiPart.of(model).stream())
                .filter(part -> url(part).equals(url))
                .reduce((_, newer) -> newer);
    }
}
