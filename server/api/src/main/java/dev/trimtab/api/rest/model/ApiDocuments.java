package dev.trimtab.api.rest.model;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.apigen.ApiPart;
import dev.trimtab.apigen.OpenApiDocument;
import dev.trimtab.contract.models.DocumentDto;
import dev.trimtab.contract.models.DocumentListDto;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The OpenAPI documents: {@code /openapi}. Whoever is known may read them: they describe models, and hold no configuration. A large
 * model has several, so that each has a bound, and each is made while it is sent.
 */
public record ApiDocuments(Models models, CommonApi common) {

    /** Returns the URL of the document that begins at the model's root; that of a small model is the only one. */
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

    public DocumentListDto index() {
        List<DocumentDto> all =
                new ArrayList<>(List.of(new DocumentDto("api v1", "What all models share", CommonApi.URL)));
        for (ServedModel served : models.all()) {
            for (ApiPart part : ApiPart.of(served.model())) {
                String name = (served.model().id() + " " + part.name()).strip();
                all.add(new DocumentDto(name, served.model().title(), url(part)));
            }
        }
        return new DocumentListDto(all);
    }

    /** The document of what all models share, or one of the newest patch of a model; as YAML it is the same text, since a JSON text is one of YAML 1.2. */
    public void document(Call<?> call) {
        send(call.ctx(), "/" + String.join("/", Urls.segments(call.ctx().req().getRequestURI())));
    }

    /** Answers with the document of that URL. */
    public void send(Context ctx, String url) {
        ctx.contentType(url.endsWith(".yaml") ? "application/yaml" : Media.JSON.type());
        String json = url.replaceFirst("\\.yaml$", ".json");
        if (json.equals(CommonApi.URL)) {
            ctx.result(common.text());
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
                .filter(served -> url.startsWith(base(served.id())))
                .flatMap(served -> ApiPart.of(served.model()).stream())
                .filter(part -> url(part).equals(url))
                .reduce((_, newer) -> newer);
    }
}
