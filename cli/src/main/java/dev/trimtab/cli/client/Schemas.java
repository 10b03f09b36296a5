package dev.trimtab.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;

/** What the model of a target says about its nodes. */
public final class Schemas {
    private final ApiClient api;
    private final String model;

    private Schemas(ApiClient api, String model) {
        this.api = api;
        this.model = model;
    }

    /**
     * Those of the model that the target has now.
     *
     * @throws RefusedException when there is no such target
     */
    public static Schemas of(ApiClient api, String target) {
        JsonNode found = api.send(ApiRequest.get(ResourceUrls.target(target))).body();
        return of(api, found.path("model").asText(), found.path("version").asText());
    }

    /** Those of one version of a model. */
    public static Schemas of(ApiClient api, String model, String version) {
        return new Schemas(api, ResourceUrls.model(model, version));
    }

    /**
     * The JSON schema of one node: its leaves and containers whole, its lists without their entries.
     *
     * @param path keys in it say nothing
     * @throws RefusedException when the model has no such node
     */
    public JsonNode at(ConfigPath path) {
        return api.send(ApiRequest.get(model + "/schema").query("path", path.withoutKeys()))
                .body();
    }
}
